// The dashboard behind a reverse proxy with HTTPS, as docs/control-api.md promises it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { request } from "node:http";
import { createServer } from "node:https";
import { test } from "node:test";
import { launch, open, start } from "./server.js";

const token = "for-this-test";

/** As nginx does by default, it replaces the header Host with that of the server. */
async function startProxy(server) {
  const options = ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=nomad.example", "-keyout", "-", "-out", "-"];
  const keyAndCertificate = execFileSync("openssl", options, { stdio: ["ignore", "pipe", "ignore"] });
  const proxy = createServer({ key: keyAndCertificate, cert: keyAndCertificate }, (incoming, outgoing) => {
    const headers = { ...incoming.headers, host: `127.0.0.1:${server.port}` };
    const upstream = request(server.address + incoming.url, { method: incoming.method, headers }, response => {
      outgoing.writeHead(response.statusCode, response.headers).flushHeaders();
      response.pipe(outgoing);
    });
    incoming.pipe(upstream).on("error", () => outgoing.destroy());
    outgoing.on("close", () => upstream.destroy());
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  return proxy;
}

test("with a token, the dashboard reads and writes through a proxy with HTTPS", async context => {
  const server = await start({ args: ["--Control:Token", token] });
  context.after(() => server.stop());
  const proxy = await startProxy(server);
  context.after(() => proxy.close().closeAllConnections());
  const browser = await launch(["--host-resolver-rules=MAP nomad.example 127.0.0.1", "--no-proxy-server"]);
  context.after(() => browser.close());
  const { page, close } = await open({ ignoreHTTPSErrors: true }, browser);
  const [{ ID }] = await server.send("GET", "/v1/nodes?filter=Status==ready");

  await page.goto(`https://nomad.example:${proxy.address().port}/_emulator/ui/#fleet?node=${ID}`);
  await page.getByRole("dialog").getByLabel("X-Emulator-Token").fill(token);
  await page.getByRole("button", { name: "Use token" }).click();
  await page.getByRole("button", { name: "Turn off" }).click();

  await page.getByRole("complementary", { name: "Node", exact: true }).getByText("machine off, node ready").waitFor();
  const agent = await fetch(`${server.address}/_emulator/node/${ID}`, { headers: { "X-Emulator-Token": token } });
  assert.equal((await agent.json()).Silent, true);
  await close();
});
