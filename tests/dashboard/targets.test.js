// An action reaches what the user means, loses no change, and its question names what it will change.
import assert from "node:assert/strict";
import { addNodes, click, drainPool, hold, main, runWeb, submitDialog, tab, visit, web, withPage } from "./steps.js";

const hour = 3600e9;
const dialog = page => page.getByRole("dialog");
const drawer = page => page.getByRole("complementary", { name: "Node" });
const timeOf = async server => Date.parse((await server.send("GET", "/_emulator/clock")).Now);

withPage("each question about one node names it", async (page, server) => {
  const { NodeID, NodeName } = await runWeb(server);
  await visit(page, server, `jobs?job=default+web&node=${NodeID}`);
  const allocation = page.locator(".inner tr", { hasText: NodeName }).first();
  for (const button of ["Drain…", "Set down", "Miss a heartbeat", "Change a driver…", "Reboot…", "Turn off", "Add event…", "Purge…", "Fail…"]) {
    await click(button === "Fail…" ? allocation : drawer(page), button);
    assert.ok((await dialog(page).getByRole("heading").innerText()).endsWith(NodeName), button);
    await submitDialog(page, {}, "Cancel");
  }
});

withPage("each question about selected nodes names them, also those that the filter hides", async (page, server) => {
  const [one, , twin] = await addNodes(server, "pick-1", "pick-2", "pick-2");
  await server.send("PUT", "/_emulator/allocations", [{ NodeID: one, Job: web, ClientStatus: "running" }]);
  await visit(page, server, "fleet?find=pick");
  await click(page, "Select them");
  await page.getByLabel("Find nodes").fill("pick-2");
  const selection = page.getByRole("toolbar", { name: "Selected nodes" });
  await selection.getByText("1 hidden by the filter").waitFor();

  for (const button of ["Drain…", "Set down", "Remove…", "Rehearse drain…"]) {
    await click(selection, button);
    const text = await dialog(page).innerText();
    assert.ok(text.includes("pick-1, pick-2 (") && text.includes(`pick-2 (${twin.slice(0, 8)})`), text);
    await submitDialog(page, {}, "Cancel");
  }
});

withPage("the drawer acts on the node that it shows while another one loads", async (page, server) => {
  const [shown, next] = await addNodes(server, "pick-1", "pick-2");
  await visit(page, server, `fleet?as=list&node=${shown}`);
  await drawer(page).getByRole("heading", { name: "pick-1" }).waitFor();
  const release = await hold(page, `**/v1/node/${next}`);
  await click(main(page), "pick-2");
  await click(drawer(page), "Make ineligible");
  await page.getByRole("status").getByText(`${shown}/eligibility`).waitFor();
  release();
  await drawer(page).getByRole("heading", { name: "pick-2" }).waitFor();
});

withPage("stopping all drains names the nodes, and spares one whose drain has completed", async (page, server) => {
  const { NodeID, NodeName } = await runWeb(server);
  await server.send("PUT", `/v1/node/${NodeID}/drain`, { DrainSpec: { Deadline: hour } });
  await tab(page, "Drains");
  await click(page, "Stop all…");
  await dialog(page).getByText(`eligible: ${NodeName}.`).waitFor();
  await server.send("POST", "/_emulator/clock/advance", { By: "10m" });
  await page.locator("nn-drains .empty").waitFor();
  await submitDialog(page, {}, "Stop");
  assert.equal((await server.send("GET", `/v1/node/${NodeID}`)).SchedulingEligibility, "ineligible");
});

withPage("Advance until done stops at stuck drains, and says so", async (page, server) => {
  const mew = (await server.send("GET", "/v1/nodes")).find(node => node.Name === "mew");
  await server.send("PUT", `/_emulator/node/${mew.ID}/status`, { Status: "down" });
  await server.send("DELETE", "/v1/job/example");
  await drainPool(server, 0);
  const before = await timeOf(server);
  await tab(page, "Drains");
  await click(page, "Advance until done");

  await page.locator("nn-messages .error").getByText(/^No drain can make progress.*Stuck: .*nomad-/).waitFor();
  assert.ok(await timeOf(server) - before < 15 * 60_000);
  await server.send("GET", `/v1/node/${mew.ID}`);
  await server.send("GET", "/v1/job/example");
});

withPage("Advance until done reaches the deadline of stuck drains", async (page, server) => {
  await drainPool(server, 3 * hour);
  await tab(page, "Drains");
  await click(page, "Advance until done");
  await page.locator("nn-messages").getByText("The deadline stopped").waitFor();
  assert.deepEqual((await server.send("GET", "/_emulator/drains")).Drains, []);
});

withPage("Advance until done waits for a machine that boots", async (page, server) => {
  await server.send("POST", "/_emulator/reset", { Seed: "empty" });
  const [id] = await addNodes(server, "old");
  await server.send("PUT", "/v1/jobs", { Job: web });
  await server.send("POST", "/_emulator/clock/advance", { By: "1m" });
  await server.send("PUT", `/v1/node/${id}/drain`, { DrainSpec: { Deadline: 0 } });
  await server.send("PUT", "/_emulator/nodes", { Nodes: [{ Name: "new", Status: "ready" }], Fill: true, JoinAfter: "20m", ReadyAfter: "20m" });
  await visit(page, server, "drains");
  await click(page, "Advance until done");
  await page.locator("nn-messages article:not(.error)").waitFor();
  assert.deepEqual((await server.send("GET", "/_emulator/drains")).Drains, []);
});

withPage("the question before an upload names what the file contains", async page => {
  await tab(page, "State");
  for (const [content, text] of [
    ["{}", "contains 0 nodes, 0 node pools, 0 jobs and 0 allocations."],
    ['{"name": "pkg", "version": "1.0.0"}', "contains only 1 object (pkg)."],
    ['[{"Name": "a"}, {"Name": "b"}]', "contains only a list of 2 objects (a, b)."],
    ['{"nodes": [{"Name": "a"}], "Fleet": {"Count": 5}, "Job": {"ID": "j"}}', "1 node (a), a fleet of 5 nodes, 0 node pools, 1 job (j)"],
    ['node_pool "edge" {}', 'It begins with: node_pool "edge" {}'],
  ]) {
    await page.locator("input[type=file]").setInputFiles({ name: "file.json", mimeType: "application/json", buffer: Buffer.from(content) });
    await dialog(page).getByText(text).waitFor();
    await submitDialog(page, {}, "Cancel");
  }
});

async function editPool(page, server) {
  await server.send("PUT", "/v1/node/pools", { Name: "edge", Description: "Old", Meta: { team: "ops", gone: "soon" } });
  await tab(page, "Pools");
  await click(page.getByRole("region", { name: "Pool edge" }), "Edit…");
  await dialog(page).waitFor();
}

withPage("the form of a pool keeps what another client has changed", async (page, server) => {
  await editPool(page, server);
  await server.send("PUT", "/v1/node/pools", { Name: "edge", Description: "Old", Meta: { team: "web", gone: "soon", rack: "7" } });
  await submitDialog(page, { Description: "New", Meta: "team = ops\nown = 1" }, "Save");
  const { Description, Meta } = await server.send("GET", "/v1/node/pool/edge");
  assert.deepEqual([Description, Meta], ["New", { team: "web", rack: "7", own: "1" }]);
});

withPage("the form of a pool shows another client's value before it replaces it", async (page, server) => {
  await editPool(page, server);
  await server.send("PUT", "/v1/node/pools", { Name: "edge", Description: "Theirs" });
  await dialog(page).getByLabel("Description").fill("Mine");
  await click(dialog(page), "Save");
  await page.getByRole("alert").getByText("Description is “Theirs”").waitFor();
  assert.equal((await server.send("GET", "/v1/node/pool/edge")).Description, "Theirs");
  await submitDialog(page, {}, "Save");
  assert.equal((await server.send("GET", "/v1/node/pool/edge")).Description, "Mine");
});

withPage("the form of a pool does not create a deleted pool again", async (page, server) => {
  await editPool(page, server);
  await server.send("DELETE", "/v1/node/pool/edge");
  await click(dialog(page), "Save");
  await page.getByRole("alert").getByText("has deleted the pool edge").waitFor();
  await assert.rejects(server.send("GET", "/v1/node/pool/edge"), /404/);
});

withPage("replacing a job asks, in any letter case of its fields", async (page, server) => {
  await server.send("PUT", "/v1/namespace/shop", { Name: "shop" });
  await server.send("PUT", "/v1/jobs", { Job: { ...web, ID: "cart", Namespace: "shop" } });
  await visit(page, server, "jobs");
  await click(page, "Register a job…");
  for (const [job, name] of [
    [{ id: "webapp" }, "webapp"], [{ PolicyOverride: true, job: { Id: "webapp" } }, "webapp"], [{ id: "cart", namespace: "shop" }, "shop/cart"],
    [{ Namespace: "shop", Job: { ID: "cart", Namespace: "default" } }, "shop/cart"],
  ]) {
    await page.locator("[name=Job]").fill(JSON.stringify(job));
    await click(page, "Register");
    await click(page.getByRole("dialog", { name: `Replace ${name}` }), "Cancel");
  }
});

withPage("with ACLs, each question before a new state warns about the tokens", async (page, server) => {
  await server.send("POST", "/_emulator/reset", { Acl: true });
  await server.send("PUT", "/_emulator/snapshots/snap");
  await visit(page, server, "state");
  for (const ask of [
    () => click(page, "Reset to demo"),
    () => click(main(page), "Restore…"),
    () => click(page.locator("nn-restore"), "Restore…"),
    () => page.locator("input[type=file]").setInputFiles({ name: "file.json", mimeType: "application/json", buffer: Buffer.from("{}") }),
  ]) {
    await ask();
    await dialog(page).getByText("stops working, including the management token").waitFor();
    await submitDialog(page, {}, "Cancel");
  }
});
