import assert from "node:assert/strict";
import { createServer } from "node:http";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { open, start } from "./server.js";
import { click, main, runWeb, submitDialog, tab, web, withPage } from "./steps.js";

withPage("the server's address leads to the dashboard, which updates by itself", async (page, server) => {
  assert.equal(new URL(page.url()).pathname, "/_emulator/ui/");
  assert.deepEqual((await server.send("GET", "/_emulator/requests")).Requests, []);

  await server.send("POST", "/_emulator/nodes/scale", { Count: 40, Template: { NodePool: "gpu" } });

  await page.getByRole("button", { name: /^gpu 4\d/ }).waitFor();
  for (const name of ["Docs", "Swagger"]) {
    const path = await page.getByRole("banner").getByRole("link", { name }).getAttribute("href");
    assert.equal((await fetch(server.address + path)).status, 200);
  }
});

withPage("nodes are filtered, selected and drained, until nothing is left on them", async (page, server) => {
  const { NodeName } = await runWeb(server);

  await page.getByLabel("Find nodes").fill(NodeName);
  await page.getByText("1 node matches").waitFor();
  await page.getByRole("button", { name: "Select it" }).click();
  await page.getByRole("button", { name: "Drain…", exact: true }).click();
  await submitDialog(page, { Deadline: "30m" }, "Drain");
  await page.getByRole("status").getByText("-X PUT").waitFor();

  await tab(page, "Drains");
  await main(page).getByRole("row", { name: NodeName }).getByText("30m left").waitFor();
  await page.getByRole("button", { name: "Advance until done" }).click();
  await main(page).getByText("No node is draining").waitFor();
  await page.getByRole("status").getByText("clock/advance").waitFor();
  const allocations = await server.send("GET", "/v1/job/web/allocations");
  assert.ok(allocations.filter(alloc => alloc.DesiredStatus === "run").every(alloc => alloc.NodeName !== NodeName));
});

withPage("the dashboard reads the JSON of macOS servers", async (page, server) => {
  await server.send("POST", "/_emulator/reset", { NomadVersion: "2.0-macos" });
  await server.send("PUT", "/v1/node/pools", { Name: "edge", Description: "Far away" });
  await server.send("PUT", "/v1/jobs", { Job: web });

  await tab(page, "Jobs");
  await main(page).getByRole("row", { name: "web" }).first().waitFor();
  await tab(page, "Pools");
  await main(page).getByText("Far away").waitFor();
});

withPage("squares respond to the keyboard, and the list to a screen reader", async (page) => {
  await page.keyboard.press("/");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowRight");
  const name = (await page.locator("nn-fleet .focused").textContent()).split(":")[0];
  await page.keyboard.press("Enter");
  await page.getByRole("complementary").getByRole("heading", { name }).waitFor();
  await page.keyboard.press("Escape");
  await page.getByLabel("Show").selectOption("list");
  await page.getByRole("checkbox", { name: `Select ${name}` }).check();
  await page.getByText("1 node selected").waitFor();
});

withPage("a node's drawer changes the node", async (page, server) => {
  const { Nodes: [{ ID }] } = await server.send("PUT", "/_emulator/nodes", { Nodes: [{ Name: "one", Status: "ready" }], Fill: true });
  await page.goto(`${server.address}/_emulator/ui/#fleet?node=${ID}`);
  const drawer = page.getByRole("complementary");
  const press = name => drawer.getByRole("button", { name, exact: true }).click();
  await press("Set down");
  await press("Set ready");
  await press("Make ineligible");
  await press("Make eligible");
  await press("Stop heartbeats");
  await drawer.getByText("stopped").waitFor();
  await press("Resume heartbeats");
  await press("Make unreachable");
  await press("Make reachable");
  await press("Change a driver…");
  await submitDialog(page, { Description: "daemon hangs" }, "Change");
  await drawer.getByText("docker (unhealthy)").waitFor();
  await drawer.getByText("docker: daemon hangs").waitFor();
  await press("Change a driver…");
  await submitDialog(page, {}, "Change");
  await drawer.getByText("docker (healthy)").waitFor();
  await press("Add event…");
  await submitDialog(page, { Message: "disk full" }, "Add");
  await drawer.getByText("disk full").waitFor();
  await press("Purge…");
  await submitDialog(page, {}, "Purge");
  await drawer.waitFor({ state: "hidden" });
  assert.ok(!(await server.send("GET", "/v1/nodes")).some(node => node.ID === ID));
});

withPage("a request leads to a fault rule", async (page, server) => {
  await tab(page, "Requests");
  await fetch(`${server.address}/v1/node/pools`);
  await fetch(`${server.address}/v1/nope`);
  await page.getByText("paths that this server does not have").waitFor();
  await page.getByRole("button", { name: "/v1/node/pools" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
  await page.getByRole("row", { name: "/v1/node/pools" }).getByRole("button", { name: "Fault…" }).click();
  await page.getByRole("button", { name: "Add fault" }).click();
  await page.getByRole("cell", { name: "fault-1" }).waitFor();
  assert.equal((await fetch(`${server.address}/v1/node/pools`)).status, 503);
  await page.getByRole("button", { name: "Remove…", exact: true }).click();
  await submitDialog(page, {}, "Remove");
  await main(page).getByText("No fault rules").waitFor();
  await tab(page, "Requests");
  await page.getByLabel("Find requests").fill("teapot");
  await page.getByText("No request matches").waitFor();
  await click(main(page), "Freeze list");
  await fetch(`${server.address}/v1/job/teapot`);
  await page.getByRole("navigation").getByRole("link", { name: "Requests 4" }).waitFor();
  assert.ok(await page.getByText("No request matches").isVisible());
  await click(main(page), "Freeze list");
  await main(page).getByRole("row", { name: "teapot" }).getByText("job not found").waitFor();
  await page.getByLabel("Find requests").fill("");
  await page.getByRole("button", { name: "Clear" }).click();
  await submitDialog(page, {}, "Clear");
  await page.getByText("No requests yet").waitFor();
});

withPage("the header shows the condition of the server", async (page, server) => {
  await server.send("PUT", "/_emulator/condition", { Follower: true, Lagging: true });
  await page.getByLabel("Condition of the server").getByText("follower, lagging").waitFor();
  await server.send("PUT", "/_emulator/condition", {});
  await page.getByLabel("Condition of the server").waitFor({ state: "hidden" });
});

withPage("jobs are registered, scaled, failed, placed and stopped", async (page, server) => {
  await tab(page, "Jobs");
  await page.getByRole("button", { name: "Register a job…" }).click();
  const text = page.getByRole("dialog").locator("[name=Job]");
  await text.fill('{"ID": 7}');
  await page.getByRole("dialog").getByRole("button", { name: "Register" }).click();
  await page.getByRole("alert").getByText("cannot unmarshal number").waitFor();
  assert.equal(await text.inputValue(), '{"ID": 7}');
  await submitDialog(page, { Job: JSON.stringify({ ...web, ID: "own" }) }, "Register");
  const row = main(page).getByRole("row", { name: /^own (.* )?default default/ });
  await page.getByRole("button", { name: "+1m" }).click();
  await row.getByText("2 of 2", { exact: true }).waitFor();
  // A job cannot be scaled during its deployment.
  await row.getByText("Deployment is running").waitFor({ state: "detached" });
  await row.getByRole("button", { name: "Scale…" }).click();
  await submitDialog(page, { g: "3" }, "Scale");
  await page.getByRole("button", { name: "+1m" }).click();
  await row.getByText("3 of 3", { exact: true }).waitFor();
  await row.getByRole("button", { name: "own" }).click();
  await page.getByRole("button", { name: "Fail…", exact: true }).first().click();
  await submitDialog(page, {}, "Fail");
  await page.getByRole("cell", { name: "failed", exact: true }).first().waitFor();
  await page.getByRole("button", { name: "Place an allocation…" }).click();
  await submitDialog(page, {}, "Place");
  await row.getByRole("button", { name: "Stop" }).click();
  await submitDialog(page, {}, "Stop");
  await row.getByText("stopped").waitFor();
  assert.equal((await row.first().getByRole("cell").last().innerText()).trim(), "Scale…");
  assert.equal((await server.send("GET", "/v1/job/own")).Stop, true);
});

withPage("a state is saved, restored, reset, downloaded and uploaded", async (page, server) => {
  await tab(page, "State");
  await page.getByRole("button", { name: "Save a snapshot…" }).click();
  await submitDialog(page, { Name: "before" }, "Save");
  await page.getByRole("button", { name: "Reset to empty" }).click();
  await submitDialog(page, {}, "Reset");
  await page.getByLabel("Nodes by state").getByText("no nodes").waitFor();
  await main(page).getByRole("button", { name: "Restore" }).click();
  await submitDialog(page, {}, "Restore");
  await page.getByLabel("Nodes by state").getByText("ready").waitFor();
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "Download the state" }).click()]);
  const text = await readFile(await download.path(), "utf8");
  assert.ok(text === await (await fetch(`${server.address}/_emulator/state`)).text(), "The file differs from the state.");
  await page.getByRole("button", { name: "Reset to empty" }).click();
  await submitDialog(page, {}, "Reset");
  await page.getByLabel("Nodes by state").getByText("no nodes").waitFor();
  await page.locator("input[type=file]").setInputFiles({ name: "state.json", mimeType: "application/json", buffer: Buffer.from(text) });
  await submitDialog(page, {}, "Upload");
  await page.getByLabel("Nodes by state").getByText("ready").waitFor();
  assert.equal((await server.send("GET", "/v1/nodes")).length, JSON.parse(text).Nodes.length);

  await page.getByRole("button", { name: "Create a cluster…" }).click();
  await submitDialog(page, { Name: "suite-1" }, "Create");
  await page.getByRole("link", { name: "suite-1" }).click();
  await page.waitForURL(/cluster=suite-1/);
  await page.getByLabel("Cluster", { exact: true }).selectOption("");
  await main(page).getByRole("link", { name: "suite-1" }).waitFor();
});

withPage("the header saves the state, restores it, and lets the clock run", async (page, server) => {
  await click(page, "Save snapshot");
  await page.locator("nn-state").getByText("snapshot-1").waitFor({ state: "attached" });
  const restore = async state => {
    await click(page.locator("nn-restore"), "Restore…");
    await page.getByRole("dialog").getByRole("combobox").selectOption(state);
    await submitDialog(page, {}, "Replace the cluster");
  };
  await restore("seed empty");
  await page.getByLabel("Nodes by state").getByText("no nodes").waitFor();
  await restore("snapshot snapshot-1");
  await page.getByLabel("Nodes by state").getByText("ready").waitFor();
  const clock = page.getByRole("group", { name: "Clock of the cluster" });
  await clock.getByRole("button", { name: "Run" }).click();
  await clock.getByRole("button", { name: "Pause" }).click();
  await clock.getByText("stands still").waitFor();
  assert.equal((await server.send("GET", "/_emulator/clock")).Mode, "manual");
});

withPage("an area of squares is selected with the mouse", async (page, server) => {
  await server.send("POST", "/_emulator/nodes/scale", { Count: 300 });
  await page.getByLabel("Nodes by state").getByText(/3\d\d ready/).waitFor();
  const { x, y } = await page.locator("nn-grid canvas").first().boundingBox();
  await page.mouse.move(x + 5, y + 5);
  await page.mouse.down();
  await page.mouse.move(x + 60, y + 60, { steps: 3 });
  await page.mouse.up();
  await page.getByRole("toolbar", { name: "Selected nodes" }).getByText(/^\d+ nodes selected/).waitFor();
  await page.getByRole("button", { name: "Make ineligible" }).click();
  await page.getByRole("button", { name: "Make eligible" }).waitFor();
});

withPage("a press of the mouse survives an update", async (page, server) => {
  const { Nodes: [{ ID }] } = await server.send("PUT", "/_emulator/nodes", { Nodes: [{ Name: "one", Status: "ready" }], Fill: true });
  await page.goto(`${server.address}/_emulator/ui/#fleet?node=${ID}`);
  const drawer = page.getByRole("complementary");
  await drawer.getByRole("button", { name: "Make ineligible" }).hover();
  await page.mouse.down();
  await server.send("PUT", `/_emulator/node/${ID}/events`, [{ Message: "disk full", Subsystem: "Driver" }]);
  await drawer.getByText("disk full").waitFor();
  await page.mouse.up();
  await drawer.getByRole("button", { name: "Make eligible" }).waitFor();
});

withPage("a drain is rehearsed and changes nothing", async (page, server) => {
  const { Index } = await server.send("GET", "/_emulator");
  await page.getByRole("button", { name: "Rehearse drain…" }).first().click();
  await page.getByRole("dialog").locator("[name=Filter]").fill("Datacenter == dc1");
  await page.getByRole("dialog").getByRole("button", { name: "Rehearse", exact: true }).click();
  await page.getByRole("dialog", { name: "Rehearsal" }).getByText(/Draining \d+ nodes takes/).waitFor();
  assert.equal((await server.send("GET", "/_emulator")).Index, Index);
});

withPage("the header advances the clock, also while it runs", async (page, server) => {
  const clock = page.getByRole("group", { name: "Clock of the cluster" });
  await server.send("PUT", "/v1/jobs", { Job: web });
  const before = await server.send("POST", "/_emulator/clock/advance", { By: "0s" });
  await clock.getByRole("button", { name: "Next" }).click();
  await page.getByRole("status").getByText('"next"').waitFor();
  assert.ok(Date.parse((await server.send("GET", "/_emulator/clock")).Now) > Date.parse(before.Now));

  await click(clock, "Run");
  await clock.getByRole("button", { name: "Pause" }).waitFor();
  await click(clock, "+1h");
  await page.waitForFunction(least => Date.parse(`${document.querySelector(".clock time").textContent}Z`) > least, Date.parse(before.Now) + 59 * 60_000);
});

withPage("a drain says why it is stuck, and has moved only what runs again", async (page, server) => {
  await server.send("POST", "/_emulator/reset", { Seed: "empty" });
  await server.send("POST", "/_emulator/nodes/scale", { Count: 1 });
  await server.send("PUT", "/v1/jobs", { Job: web });
  await server.send("PUT", "/v1/jobs", { Job: { ID: "logs", Type: "system", TaskGroups: [{ ...web.TaskGroups[0], Count: 1 }] } });
  await server.send("POST", "/_emulator/clock/advance", { By: "1m" });
  const [{ ID }] = await server.send("GET", "/v1/nodes");
  await server.send("PUT", `/v1/node/${ID}/drain`, { DrainSpec: { Deadline: 3600e9, IgnoreSystemJobs: true } });
  await server.send("POST", "/_emulator/clock/advance", { By: "1m" });
  await page.reload();
  await tab(page, "Drains");
  await main(page).getByText("0 of 2 moved").waitFor();
  await main(page).getByText("1 stopped, not replaced").waitFor();
  await main(page).getByText("stuck", { exact: true }).waitFor();
  await main(page).getByText("web: no node for the replacement").waitFor();

  await server.send("POST", "/_emulator/nodes/scale", { Count: 2 });
  await server.send("POST", "/_emulator/clock/advance", { By: "1s" });
  await main(page).getByText("1 of 2 moved").waitFor();
  assert.equal(await main(page).getByText(/stuck|not replaced/).count(), 0);
});

withPage("nodes that came while a filter hid them appear without it", async (page, server) => {
  await page.getByLabel("Find nodes").fill("no-such-name");
  await server.send("PUT", "/_emulator/nodes", [{ Name: "late", Status: "initializing", NodePool: "later" }]);
  await page.getByRole("group", { name: "Pool" }).getByRole("button", { name: "later" }).waitFor();
  await click(page, "Show all");
  await main(page).getByRole("heading", { name: "later" }).waitFor();
});

withPage("drains are stopped and forced, in the drawer and in the list", async (page, server) => {
  const drawer = page.getByRole("complementary");
  for (const [within, stop, force] of [[drawer, "Stop drain", "Force drain…"], [main(page), "Stop…", "Force…"]]) {
    const { NodeID } = await runWeb(server);
    await page.goto(`${server.address}/_emulator/ui/#drains?node=${NodeID}`);
    for (const [button, sent, status] of [[stop, '"DrainSpec":null', "canceled"], [force, '"Deadline":-1', "complete"]]) {
      await click(drawer, "Drain…");
      await submitDialog(page, { Deadline: "10m" }, "Drain");
      await main(page).getByText("10m left").waitFor();
      await click(within, button);
      if (button === force) await submitDialog(page, {}, "Force");
      if (button === "Stop…") {
        await page.getByRole("dialog").getByText("makes 1 node eligible").waitFor();
        await submitDialog(page, {}, "Stop");
      }
      await page.getByRole("status").getByText(sent).waitFor();
      await server.send("POST", "/_emulator/clock/advance", { By: "2s" });
      await main(page).getByText("No node is draining").waitFor();
      assert.equal((await server.send("GET", `/v1/node/${NodeID}`)).LastDrain.Status, status);
    }
  }
});

withPage("the fleet grows, is silenced, goes down, and shrinks", async (page) => {
  const counts = page.getByLabel("Nodes by state");
  await click(page, "Add nodes…");
  await submitDialog(page, { Count: "12", NodeClass: "old" }, "Add");
  await page.getByRole("group", { name: "Class" }).getByRole("button", { name: "old 12" }).click();
  await page.getByText('NodeClass == "old"').waitFor();
  await page.getByLabel("Group by").selectOption("NodeClass");
  await page.getByLabel("Colour").selectOption("load");
  await main(page).getByRole("heading", { name: "old" }).waitFor();
  await click(page, "Select them");
  await click(page, "Stop heartbeats");
  await page.getByRole("button", { name: "Resume heartbeats" }).waitFor();
  await click(page, "Set down");
  await counts.getByText(/1\d down/).waitFor();
  await click(page, "Remove…");
  await page.getByRole("dialog").getByText("Removes 12 nodes with 0 allocations").waitFor();
  await submitDialog(page, {}, "Remove");
  await page.getByText("0 nodes match").waitFor();
});

withPage("machines boot, and one is removed before it joins", async (page, server) => {
  await click(page, "Add nodes…");
  await submitDialog(page, { Count: "2", Name: "late", NodeClass: "slow", JoinAfter: "1h" }, "Add");
  await page.getByRole("heading", { name: "2 machines are booting" }).waitFor();
  await click(page, "Remove late-2");
  await page.getByRole("heading", { name: "1 machine is booting" }).waitFor();
  await server.send("POST", "/_emulator/clock/advance", { By: "1h" });
  await page.getByRole("group", { name: "Class" }).getByRole("button", { name: "slow 1" }).waitFor();
  await page.getByRole("region", { name: "Booting machines" }).waitFor({ state: "detached" });
});

withPage("a machine reboots, and is turned off", async (page, server) => {
  const { Nodes: [{ ID }] } = await server.send("PUT", "/_emulator/nodes", { Name: "patched", Status: "ready" });
  await page.goto(`${server.address}/_emulator/ui/#fleet?node=${ID}`);
  const drawer = page.getByRole("complementary", { name: "Node" });
  await click(page, "Reboot…");
  await submitDialog(page, { JoinAfter: "1h", ReadyAfter: "1h" }, "Reboot");
  await drawer.getByText("Joins at").waitFor();
  for (const [By, status] of [["5m", "down"], ["1h", "initializing"], ["1h", "ready"]]) {
    await server.send("POST", "/_emulator/clock/advance", { By });
    await drawer.getByText(`${status}, eligible`).waitFor();
  }

  await click(page, "Turn off");
  await drawer.getByText("the server cannot reach the client").waitFor();
});

withPage("a machine that is off is shown as such, and a silent one is not", async (page, server) => {
  const { Nodes: [{ ID }] } = await server.send("PUT", "/_emulator/nodes", { Name: "patched", Status: "ready" });
  await page.goto(`${server.address}/_emulator/ui/#fleet?find=patched&node=${ID}`);
  const drawer = page.getByRole("complementary", { name: "Node" });
  await click(page, "Stop heartbeats");
  await drawer.getByRole("button", { name: "Resume heartbeats" }).waitFor();
  assert.equal(await page.getByText("machine off", { exact: true }).count(), 0);

  await click(page, "Turn off");
  await drawer.getByText("machine off, node ready, eligible").waitFor();
  await page.getByLabel("Show").selectOption("list");
  const row = main(page).getByRole("row", { name: "patched" });
  await row.getByText("machine off, node ready").waitFor();

  await server.send("PUT", `/_emulator/node/${ID}/reboot`, { ByService: false });
  await row.getByRole("cell", { name: "ready", exact: true }).waitFor();
  await server.send("PUT", `/_emulator/node/${ID}/silence`, { Silent: true });
  await row.getByText("ready, no heartbeats").waitFor();
});

withPage("all tabs fit on a phone", async (page, server) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await fetch(`${server.address}/v1/nodes`);
  await server.send("POST", "/_emulator/faults", { Status: 503 });
  await page.getByText("1 fault rule active").waitFor();
  assert.ok(await page.getByRole("navigation").evaluate(tabs => tabs.scrollWidth <= tabs.clientWidth));
});

withPage("text of others stays text", async (page, server) => {
  const name = `<img src=x onerror="document.title='broken'">`;
  await server.send("PUT", "/_emulator/nodes", [{ Name: name, Status: "ready" }]);
  await fetch(`${server.address}/v1/${encodeURIComponent(name)}`);
  await page.getByLabel("Show").selectOption("list");
  await page.getByRole("button", { name }).click();
  await page.getByRole("complementary").getByRole("heading", { name }).waitFor();
  await page.keyboard.press("Escape");
  await tab(page, "Requests");
  await page.getByText("paths that this server does not have").waitFor();
  assert.equal(await page.title(), "NomadNodes");
});

withPage("pages of another origin cannot use the control API", async (page, server) => {
  const other = createServer((_, response) => response.end("<title>other</title>")).listen(0, "127.0.0.1");
  await once(other, "listening");
  await page.goto(`http://127.0.0.1:${other.address().port}`);
  const outcome = await page.evaluate(address => fetch(`${address}/_emulator/reset`, { method: "POST", mode: "no-cors", body: "{}" }).then(response => response.type), server.address);
  other.close();
  assert.equal(outcome, "opaque");
  assert.ok((await server.send("GET", "/v1/nodes")).length > 0);
  const rejected = await fetch(`${server.address}/_emulator/reset`, { method: "POST", headers: { Origin: "http://nomad.example" } });
  assert.equal(rejected.status, 403);
});

test("the fixture's link signs in, and links to the API use its token and its cluster", async () => {
  const server = await start({ args: ["--Control:Token", "a b&c"] });
  const { page, close } = await open();
  try {
    const send = async (method, path, headers, body) => (await fetch(server.address + path, { method, headers, body })).json();
    const inCluster = { "X-Emulator-Cluster": "one", "X-Emulator-Unseen": "test" };
    await send("POST", "/_emulator/clusters/one", { "X-Emulator-Token": "a b&c" }, '{"Seed": "demo", "Acl": true}');
    const { SecretID } = await send("POST", "/v1/acl/bootstrap", inCluster);
    await page.goto(`${server.address}/_emulator/ui/?cluster=one#fleet?X-Nomad-Token=${SecretID}&X-Emulator-Token=a%20b%26c`);
    await page.getByLabel("Nodes by state").getByText("ready").waitFor();
    assert.equal(page.url(), `${server.address}/_emulator/ui/?cluster=one#fleet`);

    await tab(page, "State");
    await page.getByRole("link", { name: "Nodes as JSON" }).click();
    await page.getByRole("dialog").getByText('"Name": "nomad-4"').waitFor();
    await page.getByRole("dialog").getByText('-H "X-Nomad-Token: $NOMAD_TOKEN"').waitFor();
    assert.deepEqual((await send("GET", "/_emulator/requests", { ...inCluster, "X-Emulator-Token": "a b&c" })).Requests, []);
  } finally {
    await close();
    await server.stop();
  }
});

test("the page continues after a restart of the server", async () => {
  const first = await start();
  const { page, close } = await open();
  let second;
  try {
    await page.goto(first.address);
    await page.getByLabel("Nodes by state").getByText("ready").waitFor();
    await first.stop();
    await page.getByText("not connected").waitFor();
    second = await start({ port: first.port });
    await page.getByLabel("Nodes by state").getByText("ready").waitFor();
  } finally {
    await close();
    await second?.stop();
  }
});
