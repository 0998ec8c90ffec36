// Input that a user means well works, and each error says what to do.
import assert from "node:assert/strict";
import { test } from "node:test";
import { open, start } from "./server.js";
import { addNodes, click, hold, main, submitDialog, tab, visit, withPage } from "./steps.js";

const rulesOf = async server => (await server.send("GET", "/_emulator/faults")).Faults;

withPage("a rule's path is trimmed, and its placeholders can be typed", async (page, server) => {
  await tab(page, "Faults");
  for (const [i, [path, delay]] of [["/v1/nodes ", " 1ms "], ["all", "none"]].entries()) {
    await page.getByLabel("Path").fill(path);
    await page.getByLabel("Delay").fill(delay);
    await click(page, "Add fault");
    await page.getByRole("cell", { name: `fault-${i + 1}` }).waitFor();
  }
  assert.deepEqual((await rulesOf(server)).map(({ Path, Delay }) => [Path, Delay]), [["/v1/nodes", "1ms"], [undefined, undefined]]);
});

withPage("the fields of a dialog are trimmed", async (page, server) => {
  await click(page, "Add nodes…");
  await submitDialog(page, { Name: " one ", NodePool: "edge ", Datacenter: " dc2", ReadyAfter: "0s " }, "Add");
  const [{ Name, Datacenter }] = await server.send("GET", "/v1/node/pool/edge/nodes");
  assert.deepEqual([Name, Datacenter], ["one", "dc2"]);
});

withPage("a double-click or a second Enter adds one rule", async (page, server) => {
  await tab(page, "Faults");
  await page.getByRole("button", { name: "Add fault" }).dblclick({ delay: 150 });
  await page.getByRole("cell", { name: "fault-1" }).waitFor();
  const release = await hold(page, "**/_emulator/faults");
  await page.getByLabel("Path").fill("/v1/jobs");
  for (let i = 0; i < 2; i++) await page.keyboard.press("Enter");
  release();
  await page.getByRole("cell", { name: "/v1/jobs" }).first().waitFor();
  assert.equal((await rulesOf(server)).length, 2);
});

withPage("a double-click does not press the button that takes the place of the first", async (page, server) => {
  const [id] = await addNodes(server, "one");
  await visit(page, server, `fleet?node=${id}`);
  await page.getByRole("button", { name: "Make ineligible" }).hover();
  await page.mouse.down();
  await page.mouse.up();
  await page.getByRole("button", { name: "Make eligible" }).hover();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await click(page, "Stop heartbeats");
  await page.getByRole("button", { name: "Resume heartbeats" }).waitFor();
  assert.equal((await server.send("GET", `/v1/node/${id}`)).SchedulingEligibility, "ineligible");
});

withPage("a hidden status does not block a rule that needs none", async page => {
  await tab(page, "Faults");
  await page.getByRole("spinbutton", { name: "Status" }).fill("999");
  await page.locator("[name=Effect]").selectOption("drop");
  await click(page, "Add fault");
  await page.getByRole("cell", { name: "closed connection" }).waitFor();
  await page.getByRole("status").getByText('{"Drop":true}').waitFor();
});

withPage("a job in HCL and a snapshot named .. get advice", async page => {
  await tab(page, "Jobs");
  await click(page, "Register a job…");
  await page.locator("[name=Job]").fill('job "web" {}');
  await click(page, "Register");
  await page.getByRole("alert").getByText("nomad job run -output").waitFor();
  await submitDialog(page, {}, "Cancel");

  await tab(page, "State");
  await click(page, "Save a snapshot…");
  await page.getByRole("dialog").getByLabel("Name").fill("..");
  await click(page.getByRole("dialog"), "Save");
  await page.getByRole("alert").getByText("Use another name").waitFor();
});

withPage("a deleted cluster is named, with a way back", async (page, server) => {
  await server.send("POST", "/_emulator/clusters/other", { Seed: "empty" });
  await page.goto(`${server.address}/_emulator/ui/?cluster=other`);
  await page.getByLabel("Nodes by state").getByText("no nodes").waitFor();
  await server.send("DELETE", "/_emulator/clusters/other");
  await page.getByText("The cluster other does not exist").waitFor();
  await page.getByRole("link", { name: "open the default cluster" }).click();
  await page.getByLabel("Nodes by state").getByText("ready").waitFor();
});

withPage("an unknown address opens Nodes", async (page, server) => {
  await visit(page, server, "nodes?by=colour");
  await page.locator("nav [aria-current]").getByText("Nodes").waitFor();
  await main(page).getByRole("heading", { name: "prod-eng" }).waitFor();
});

test("the header and an action say that the server has stopped", async t => {
  const server = await start();
  const { page, close } = await open();
  t.after(close);
  try {
    await visit(page, server, "fleet");
  } finally {
    await server.stop();
  }

  await page.getByText("The server does not respond. Start it again").waitFor();
  await click(page, "+1m");
  await page.getByText(`The server at 127.0.0.1:${server.port} does not respond. Check that it runs`).waitFor();
});
