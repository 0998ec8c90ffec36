// Each form can be finished, and shows the server's response.
import assert from "node:assert/strict";
import { addNodes, click, hold, main, runWeb, submitDialog, tab, visit, web, withPage } from "./steps.js";

const [group] = web.TaskGroups;

withPage("an allocation is placed for the chosen group", async (page, server) => {
  await server.send("PUT", "/v1/jobs", { Job: { ...web, TaskGroups: [group, { ...group, Name: "cache", Count: 0 }] } });
  await visit(page, server, "jobs?job=default+web");
  await click(page, "Place an allocation…");
  await page.getByLabel("Task group").selectOption("cache");
  await submitDialog(page, {}, "Place");
  assert.ok((await server.send("GET", "/v1/job/web/allocations")).some(alloc => alloc.TaskGroup === "cache"));
});

withPage("a request with any method leads to a rule", async (page, server) => {
  for (const [i, method] of ["HEAD", "PATCH", "OPTIONS", "PURGE"].entries()) {
    await fetch(`${server.address}/v1/nodes`, { method });
    await tab(page, "Requests");
    await click(main(page).getByRole("row", { name: method }), "Fault…");
    await click(page, "Add fault");
    await page.getByRole("cell", { name: `fault-${i + 1}` }).waitFor();
  }

  const { Faults } = await server.send("GET", "/_emulator/faults");
  assert.deepEqual(Faults.map(rule => rule.Method), ["HEAD", "PATCH", "OPTIONS", undefined]);
});

withPage("the same error of many nodes is shown once", async page => {
  await page.setViewportSize({ width: 1200, height: 500 });
  await click(page, "Add nodes…");
  await page.getByRole("dialog").getByLabel("Number", { exact: true }).fill("200");
  await page.getByRole("dialog").locator("[name=NodePool]").fill("my pool");
  await click(page, "Add");
  const error = await page.getByRole("alert").getByText("my pool").innerText();
  assert.equal(error.split("my pool").length, 2, error);
  assert.match(error, /199 more entries/);
  const { y, height } = await page.getByRole("alert").boundingBox();
  assert.ok(y > 0 && y + height < 500);
});

withPage("the warnings of a job are shown", async page => {
  await tab(page, "Jobs");
  await click(page, "Register a job…");
  const Tasks = [{ ...group.Tasks[0], Resources: { IOPS: 10 } }];
  await submitDialog(page, { Job: JSON.stringify({ ...web, TaskGroups: [{ ...group, Tasks }] }) }, "Register");
  await page.locator("nn-messages p").getByText("IOPS has been deprecated").waitFor();
});

withPage("each field takes a duration as the page writes it", async (page, server) => {
  const { NodeID } = await runWeb(server);
  const sent = text => page.locator("nn-messages article:not(.error)").getByText(text).waitFor();
  await visit(page, server, `fleet?node=${NodeID}`);
  await click(page, "Rehearse drain…");
  await page.locator("[name=Filter]").fill(`ID == "${NodeID}"`);
  await page.locator("[name=Deadline]").fill("1d 2h");
  await click(page, "Rehearse");
  await click(page.getByRole("dialog", { name: "Rehearsal" }), "Close");
  await sent('"Deadline":"24h2h"');
  await click(page, "Drain…");
  await submitDialog(page, { Deadline: "1h 30m" }, "Drain");
  await page.getByText("1h 30m after the start of the drain").waitFor();
  await click(page, "Reboot…");
  await submitDialog(page, { JoinAfter: "1m 30s", ReadyAfter: "500 ms" }, "Reboot");
  await sent('{"JoinAfter":"1m30s","ReadyAfter":"500ms","ByService":false}');
  await click(page, "Add nodes…");
  await submitDialog(page, { JoinAfter: "1d 2h", ReadyAfter: "1m 5s" }, "Add");
  await main(page).getByText("joins in 1d 2h").waitFor();
  await tab(page, "Faults");
  await page.getByLabel("Delay").fill("20 ms");
  await click(page, "Add fault");
  await page.getByRole("cell", { name: "20ms later" }).waitFor();
});

withPage("a key of metadata cannot be typed twice", async page => {
  await tab(page, "Pools");
  await click(page, "Create a pool…");
  await page.getByRole("dialog").getByLabel("Name").fill("edge");
  await page.locator("[name=Meta]").fill('team = a\n"team" = b');
  await click(page, "Create");
  await page.getByRole("alert").getByText("has the key “team” more than once").waitFor();
});

withPage("names are sorted by their numbers", async (page, server) => {
  await server.send("POST", "/_emulator/reset", { Seed: "empty" });
  await addNodes(server, ...Array.from({ length: 30 }, (_, i) => `web-${i + 1}`));
  for (const name of ["x-10", "x-2"]) {
    await addNodes(server, { Name: name, NodePool: name });
    await server.send("PUT", "/v1/jobs", { Job: { ...web, ID: name } });
    await server.send("PUT", `/_emulator/snapshots/${name}`);
    await server.send("POST", `/_emulator/clusters/${name}`, { Seed: "empty" });
  }

  await visit(page, server, "fleet");
  await page.locator("nn-grid canvas").first().focus();
  for (const key of ["Home", "Space", "ArrowRight", "ArrowRight", "Shift+Space"]) await page.keyboard.press(key);
  await click(page, "Drain…");
  await page.getByRole("dialog").getByText("Drains web-1, web-2, web-3, with").waitFor();
  await submitDialog(page, {}, "Cancel");
  for (const panel of ["Nodes", "Pools", "Jobs", "State"]) {
    await tab(page, panel);
    await page.locator("nav [aria-current]").getByText(panel).waitFor();
    const titles = await main(page).locator("h2, h3, td.wide > :first-child").filter({ visible: true }).allInnerTexts();
    const names = titles.join().match(/x-\d+/g);
    assert.deepEqual(names, panel === "State" ? ["x-2", "x-10", "x-2", "x-10"] : ["x-2", "x-10"], panel);
  }
});

withPage("Enter finds a node from Pools, and stays on its panel without a match", async page => {
  const search = async (panel, text) => {
    await tab(page, panel);
    await page.locator("nav [aria-current]").getByText(panel).waitFor();
    await page.getByLabel("Find nodes").fill(text);
    await page.keyboard.press("Enter");
    return new URL(page.url()).hash.split("?")[0];
  };

  assert.equal(await search("Nodes", "nomda-4"), "#fleet");
  await page.getByText("0 nodes match").waitFor();
  assert.equal(await search("Pools", "nomda-4"), "#pools");
  assert.equal(await search("Pools", "prod"), "#pools");
  assert.equal(await search("Pools", "nomad-4"), "#fleet");
  await page.getByRole("complementary", { name: "Node" }).getByRole("heading", { name: "nomad-4" }).waitFor();
});

withPage("a dialog stays while its request runs, also in a browser without closedby", async page => {
  await tab(page, "Pools");
  await click(page, "Create a pool…");
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Name").fill("my pool");
  const release = await hold(page, "**/v1/node/pools");
  await click(page, "Create");
  await dialog.getByRole("progressbar").waitFor();
  await dialog.evaluate(element => element.removeAttribute("closedby"));
  for (let i = 0; i < 3; i++) await page.keyboard.press("Escape");
  await dialog.evaluate(element => element.requestClose());
  release();
  await dialog.getByRole("alert").getByText("my pool").waitFor();
  await page.keyboard.press("Escape");
  await dialog.waitFor({ state: "detached" });
});

withPage("a rehearsal asks for a filter instead of a name, and its example works", async (page) => {
  await click(page, "Rehearse drain…");
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Nodes that match").fill("nomad-4");
  assert.ok(await dialog.getByLabel("Nodes that match").evaluate(input => input.validity.patternMismatch));

  await dialog.getByLabel("Nodes that match").fill(await dialog.locator("code").first().innerText());
  await click(dialog, "Rehearse");
  await page.getByText("Draining 1 node takes").waitFor();
});

withPage("a fault rule with the usual response needs a delay", async (page, server) => {
  await tab(page, "Faults");
  const delay = main(page).getByLabel("Delay");
  await main(page).getByLabel("Response").selectOption("as usual");
  for (const text of ["", " none", "0s"]) {
    await delay.fill(text);
    assert.match(await delay.evaluate(input => input.validationMessage), /^Enter a delay/);
  }

  await delay.fill("2s");
  await click(page, "Add fault");
  await main(page).getByText("2s later").waitFor();
  await delay.fill("");
  await main(page).getByLabel("Response").selectOption("closed connection");
  await click(page, "Add fault");
  await main(page).getByRole("cell", { name: "closed connection" }).waitFor();
  assert.equal((await server.send("GET", "/_emulator/faults")).Faults.length, 2);
});

withPage("a dialog stays open until the server accepts it, and its error names the form's field", async (page, server) => {
  const { NodeID } = await runWeb(server);
  await visit(page, server, `fleet?node=${NodeID}`);
  const dialog = page.getByRole("dialog");
  for (const [button, field, text, error] of [
    ["Drain", "Deadline", "999999d", /^Deadline: 999999d is too long/],
    ["Reboot", "JoinAfter", "999999d", /^Join after: /],
    ["Add nodes", "NodePool", "my pool", /^Pool: /],
  ]) {
    await click(page, `${button}…`);
    await dialog.locator(`[name=${field}]`).fill(text);
    await page.keyboard.press("Enter");
    await dialog.getByRole("alert").getByText(error).waitFor();
    await submitDialog(page, {}, "Cancel");
  }

  await page.route("**/v1/node/*/drain", route => route.fulfill({ status: 500, body: "No cluster leader" }), { times: 1 });
  await click(page, "Drain…");
  await click(dialog, "Drain");
  await dialog.getByRole("alert").getByText("No cluster leader").waitFor();
  await submitDialog(page, { Deadline: "106751d" }, "Drain");
  await page.getByText("106751d after the start of the drain").waitFor();
});

withPage("Faults refuses a number that the server cannot read, and says that the page bypasses its rules", async page => {
  await tab(page, "Faults");
  await main(page).getByLabel("Times").fill("99999999999");

  assert.ok(await main(page).getByLabel("Times").evaluate(input => input.validity.rangeOverflow));
  await main(page).getByText("The dashboard's own requests bypass the rules").waitFor();
});
