// The page says only what is so.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { addNodes, click, hold, main, runWeb, submitDialog, tab, visit, web, withPage } from "./steps.js";

const advance = (server, By) => server.send("POST", "/_emulator/clock/advance", { By });

async function copyAll(page) {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.getByRole("button", { name: /^Copy all/ }).click();
  await page.getByRole("button", { name: "Copied" }).waitFor();
  return page.evaluate(() => globalThis.navigator.clipboard.readText());
}

withPage("the cards say that a snapshot has the machines, and that a file has none", async page => {
  await tab(page, "State");
  await main(page).getByText(/^A file has no machines.*A snapshot has them/).waitFor();
});

withPage("the cards of snapshots and clusters say how long these last", async page => {
  await tab(page, "State");
  await main(page).getByText("Snapshots last until the server stops.").waitFor();
  await main(page).getByText("Additional clusters last until the server stops.").waitFor();
});

withPage("an action on several nodes says how many succeeded, and names the others", async (page, server) => {
  const ids = await addNodes(server, "pick-1", "pick-2", "pick-3", "pick-4", "pick-5");
  await visit(page, server, "fleet?find=pick");
  await click(page, "Select them");
  await click(page, "Drain…");
  await server.send("PUT", `/v1/node/${ids[2]}/purge`);
  await submitDialog(page, {}, "Drain");

  await page.getByText(/^Succeeded for 4 of 5 nodes\. Failed for pick-3: .*not found/).waitFor();
  assert.match(await page.locator("nn-messages code").innerText(), new RegExp(ids[2]));
  const commands = await copyAll(page);
  assert.deepEqual(ids.map(id => commands.includes(id)), [true, true, false, true, true]);
});

withPage("a rule whose count or time is used up is spent, and not active", async (page, server) => {
  await server.send("POST", "/_emulator/faults", { Name: "once", Path: "/v1/nodes", Status: 503, Count: 1 });
  await server.send("POST", "/_emulator/faults", { Name: "brief", Path: "/v1/jobs", Status: 503, For: "1m" });
  await page.getByRole("link", { name: "2 fault rules active" }).click();
  await fetch(`${server.address}/v1/nodes`);
  await page.getByRole("cell", { name: "once spent" }).waitFor();
  await page.getByText("1 fault rule active").waitFor();
  await advance(server, "1m");
  await page.getByRole("cell", { name: "brief spent" }).waitFor();
  assert.equal(await page.getByText(/rules? active/).count(), 0);
});

withPage("a form cannot be canceled while its request runs", async page => {
  const release = await hold(page, "**/_emulator/nodes");
  await click(page, "Add nodes…");
  await click(page.getByRole("dialog"), "Add");
  await page.getByRole("button", { name: "Cancel", disabled: true }).waitFor();
  for (let i = 0; i < 3; i++) await page.keyboard.press("Escape");
  assert.ok(await page.getByRole("dialog").isVisible());
  release();
  await page.getByRole("dialog").waitFor({ state: "detached" });
});

withPage("each search box agrees with its list", async (page, server) => {
  for (const path of ["nodes", "job/none"]) await fetch(`${server.address}/v1/${path}`);
  for (const [name, label, text, hiddenRow] of [["Requests", "Find requests", "404", "/v1/nodes"], ["Jobs", "Find jobs", "example", "webapp"]]) {
    const row = main(page).getByRole("button", { name: hiddenRow, exact: true });
    await tab(page, name);
    await row.waitFor();
    await page.getByLabel(label).fill(text);
    await row.waitFor({ state: "detached" });
    await page.getByLabel("Nodes by state").getByRole("link").first().click();
    await page.getByText(/nodes? match/).waitFor();
    await tab(page, name);
    await row.waitFor();
    assert.equal(await page.getByLabel(label).inputValue(), "");
  }
});

withPage("the unknown paths are cleared with the requests", async (page, server) => {
  const box = page.getByText("paths that this server does not have");
  await tab(page, "Requests");
  for (const [method, path] of [["DELETE", "/_emulator/requests"], ["POST", "/_emulator/reset"]]) {
    await fetch(`${server.address}/v1/nope`);
    await box.waitFor();
    await main(page).getByText("1 time", { exact: true }).waitFor();
    await server.send(method, path);
    await box.waitFor({ state: "detached" });
  }
  assert.equal((await server.send("GET", "/_emulator")).Requests.Unknown["GET /v1/nope"], 2);
});

withPage("a frozen list of requests is cleared, unless the user cancels", async (page, server) => {
  const row = main(page).getByRole("row", { name: "/v1/nodes" });
  await fetch(`${server.address}/v1/nodes`);
  await tab(page, "Requests");
  await row.waitFor();
  await click(page, "Freeze list");
  await click(page, "Clear…");
  await submitDialog(page, {}, "Cancel");
  assert.ok(await row.isVisible());

  await click(page, "Clear…");
  await submitDialog(page, {}, "Clear");
  await row.waitFor({ state: "detached" });
  assert.ok(await page.getByRole("button", { name: "Freeze list", pressed: true }).isVisible());
});

withPage("a drain that a snapshot brings back has a second bar", async (page, server) => {
  const { NodeID } = await runWeb(server);
  await server.send("PUT", `/v1/node/${NodeID}/drain`, { DrainSpec: { Deadline: 3600e9 } });
  await server.send("PUT", "/_emulator/snapshots/middle");
  await advance(server, "10m");
  await server.send("POST", "/_emulator/snapshots/middle/restore");
  await tab(page, "History");
  await main(page).getByText(/^draining, /).waitFor();
  assert.equal(await page.locator(".timeline li > span").first().innerText(), "The state was restored from a snapshot or a file");
  await advance(server, "10m");
  await page.locator(".spans rect.completed").nth(1).waitFor();
  assert.equal(await page.locator(".spans rect").count(), 2);
});

withPage("stopped and finished jobs say so in each panel", async (page, server) => {
  await runWeb(server);
  await server.send("DELETE", "/v1/job/web");
  await server.send("PUT", "/v1/jobs", { Job: { ...web, ID: "report", Type: "batch" } });
  await advance(server, "24m");
  await visit(page, server, "jobs");
  await click(main(page).getByRole("row", { name: /^web / }), "Scale…");
  await page.getByRole("dialog").getByText("It stays stopped").waitFor();
  await submitDialog(page, { g: "4" }, "Scale");

  for (const [name, rows] of [["Jobs", "nn-jobs tr"], ["Nodes", "nn-glance li"], ["Pools", "nn-pools li"]]) {
    await tab(page, name);
    await page.locator(rows, { hasText: "web" }).getByText("stopped").waitFor();
    await page.locator(rows, { hasText: "report" }).getByText("finished").waitFor();
    assert.doesNotMatch((await page.locator(rows).allInnerTexts()).join(), /\d of \d|dead/);
  }
});

withPage("the drawer shows that another client has made the node unreachable", async (page, server) => {
  const [id] = await addNodes(server, "one");
  await visit(page, server, `fleet?node=${id}`);
  await page.getByRole("button", { name: "Make unreachable" }).waitFor();
  await server.send("PUT", `/_emulator/node/${id}/reachable`, { Reachable: false });
  await page.getByText("the server cannot reach the client").waitFor();
});

withPage("a body is shown as it was sent", async (page, server) => {
  const body = '{"Big": 9007199254740993,  "A": 1.0, "A": "\\u00e4"}';
  await fetch(`${server.address}/v1/node/pools`, { method: "PUT", body });
  await tab(page, "Requests");
  await click(main(page), "/v1/node/pools");
  assert.equal(await page.getByRole("dialog").locator("pre").last().textContent(), body);
});

for (const count of [2, 1500]) {
  withPage(`the copied commands repeat the steps with ${count} new nodes after a reset`, async (page, server) => {
    const statesOf = async () => (await server.send("GET", "/v1/nodes")).map(node => `${node.ID} ${node.SchedulingEligibility}`);
    // The server's next IDs are then not those after a reset.
    await server.send("DELETE", `/_emulator/node/${await addNodes(server, "earlier")}`);
    await click(page, "Add nodes…");
    await submitDialog(page, { Count: String(count), Name: "new" }, "Add");
    await page.getByLabel("Find nodes").fill(`new-${count}`);
    await page.getByText("1 node matches").waitFor();
    await click(page, "Select it");
    await click(page, "Make ineligible");
    await tab(page, "Jobs");
    await click(main(page).getByRole("row", { name: /^webapp / }), "Scale…");
    await submitDialog(page, { webapp: "2" }, "Scale");
    const [commands, states] = [await copyAll(page), await statesOf()];

    await server.send("POST", "/_emulator/reset");
    execFileSync("sh", { input: commands, stdio: "pipe" });
    assert.deepEqual(await statesOf(), states);
    assert.equal((await server.send("GET", "/v1/job/webapp")).TaskGroups[0].Count, 2);
  });
}

withPage("a frozen list says so after it was cleared, and counts the requests that it lacks", async (page, server) => {
  await tab(page, "Requests");
  await click(page, "Freeze list");
  await click(page, "Clear…");
  await submitDialog(page, {}, "Clear");
  for (const path of ["/v1/nodes", "/v1/jobs"]) await fetch(server.address + path);

  await main(page).getByText("The list is frozen").waitFor();
  await main(page).getByText("2 newer requests not shown.").waitFor();
  await click(page, "Freeze list");
  await main(page).getByRole("row", { name: "/v1/jobs" }).waitFor();
  assert.equal(await main(page).getByText("not shown").count(), 0);
});
