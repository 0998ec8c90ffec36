// A server, and a page that shows it.
import { spawn } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { chromium } from "playwright-core";

const patience = 60_000;

/** Starts the program; port 0 takes a free one. */
export async function start({ port = 0, clock = "manual", args = [] } = {}) {
  const folder = await mkdtemp(join(tmpdir(), "dashboard-"));
  const ready = join(folder, "ready");
  const child = spawn(process.env.PROGRAM, ["-ready-file", ready, "--Http:Port", String(port), "--Data:Directory", "", "--Clock:Mode", clock, "--Log:Level", "off", ...args], { stdio: ["ignore", "ignore", "inherit"], cwd: folder });
  const ended = new Promise(done => child.once("exit", done));
  const end = Date.now() + patience;
  let address = "";
  while (!address) {
    if (Date.now() > end || child.exitCode !== null) {
      child.kill("SIGKILL");
      throw new Error("The server did not start.");
    }

    await delay(50);
    address = (await readFile(ready, "utf8").catch(() => "")).trim().replace(/\/$/, "");
  }

  return {
    address,
    port: Number(new URL(address).port),
    async send(method, path, body) {
      const response = await fetch(address + path, { method, headers: { "X-Emulator-Unseen": "test" }, body: body && JSON.stringify(body) });
      const text = await response.text();
      if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
      return text && JSON.parse(text);
    },
    async stop() {
      child.kill("SIGTERM");
      await ended;
      await rm(folder, { recursive: true });
    },
  };
}

export const launch = (args = []) => chromium.launch({ executablePath: process.env.CHROMIUM, args: ["--no-sandbox", ...args] });

/** Opens a page with separate storage, in a shared browser or a new one. Errors in the page's own code fail the test that closes it. */
export async function open(options = {}, shared = undefined) {
  const browser = shared ?? await launch();
  const page = await browser.newPage({ viewport: { width: 1400, height: 900 }, ...options });
  page.setDefaultTimeout(patience);
  const errors = [];
  page.on("pageerror", error => errors.push(error));
  return {
    page,
    async close() {
      await (shared ? page.context() : browser).close();
      if (errors.length > 0) throw errors[0];
    },
  };
}
