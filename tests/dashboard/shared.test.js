// The dashboard of a server that a team shares: it has a control token, and another name than localhost.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { launch, open, start } from "./server.js";

const token = "for-this-test";
const browser = await launch(["--host-resolver-rules=MAP nomad.example 127.0.0.1", "--no-proxy-server"]);
const server = await start({ args: ["--Control:Token", token] });
after(() => Promise.all([browser.close(), server.stop()]));

async function upload(run) {
  const { page, close } = await open({}, browser);
  try {
    await page.goto(`http://nomad.example:${server.port}/_emulator/ui/#state?X-Emulator-Token=${token}`);
    const seed = { ACL: { Tokens: [{ Name: "root", Type: "management" }] } };
    await page.locator("input[type=file]").setInputFiles({ name: "seed.json", mimeType: "application/json", buffer: Buffer.from(JSON.stringify(seed)) });
    await page.getByRole("dialog").getByRole("button", { name: "Upload", exact: true }).click();
    await page.getByLabel("Nodes by state").getByText("no nodes").waitFor();
    await run(page);
  } finally {
    await close();
  }
}

test("an upload works under a host name, and shows its warning", () => upload(async page => {
  await page.getByRole("status").getByText("no secret for 'root'").waitFor();
}));

test("a command is copied without the clipboard of a secure page", () => upload(async page => {
  await page.getByRole("status").getByRole("button", { name: "Copy", exact: true }).click();
  await page.getByRole("button", { name: "Copied" }).waitFor();

  await page.evaluate(() => globalThis.document.body.append(Object.assign(globalThis.document.createElement("textarea"), { id: "pasted" })));
  await page.locator("#pasted").press("ControlOrMeta+v");

  assert.match(await page.locator("#pasted").inputValue(), /^curl .*nomad\.example.*\/_emulator\/state/s);
}));
