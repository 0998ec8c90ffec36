import assert from "node:assert/strict";
import { click, main, runWeb, submitDialog, tab, web, withPage } from "./steps.js";

withPage("keys on the way through the page replace nothing", async (page, server) => {
  const { Index } = await server.send("GET", "/_emulator");
  const nodes = await server.send("GET", "/v1/nodes");
  await page.locator("nn-restore").getByRole("button", { name: "Restore…" }).focus();
  for (const key of ["ArrowDown", "Enter", "ArrowDown", "ArrowDown"]) await page.keyboard.press(key);
  await page.getByRole("dialog").getByText(`Replaces everything in the cluster: ${nodes.length} nodes`).waitFor();
  await page.keyboard.press("Escape");

  await tab(page, "State");
  await page.getByRole("button", { name: "Reset to empty" }).press("Enter");
  await page.getByRole("dialog").waitFor();
  await page.keyboard.press("Enter");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  assert.equal((await server.send("GET", "/_emulator")).Index, Index);
  assert.equal(await page.locator("nn-messages").innerText(), "");
});

withPage("adding nodes only adds", async (page, server) => {
  await server.send("POST", "/_emulator/reset", { Seed: "empty" });
  const steps = [[{ Count: "20" }, 20], [{ Count: "3", NodePool: "gpu" }, 23], [{ Name: "db" }, 24], [{ Name: "db" }, 25]];
  for (const [fields, total] of steps) {
    await page.getByRole("button", { name: "Add nodes…" }).first().click();
    await submitDialog(page, fields, "Add");
    await page.getByLabel("Nodes by state").getByText(`${total} ready`).waitFor();
  }

  const names = async path => (await server.send("GET", path)).map(node => node.Name).sort();
  assert.deepEqual(await names("/v1/node/pool/gpu/nodes"), ["node-21", "node-22", "node-23"]);
  assert.ok((await names("/v1/nodes")).includes("db"));
});

withPage("whatever removes or replaces says how much, and can be canceled", async (page, server) => {
  const { NodeID } = await runWeb(server);
  await server.send("PUT", "/_emulator/snapshots/snap");
  await server.send("POST", "/_emulator/clusters/other", { Seed: "empty" });
  const { Index } = await server.send("GET", "/_emulator");
  const cancel = async text => {
    const dialog = page.getByRole("dialog").filter({ hasText: text });
    await click(dialog, "Cancel");
    await dialog.waitFor({ state: "detached" });
  };

  await page.goto(`${server.address}/_emulator/ui/#jobs?node=${NodeID}`);
  await main(page).getByText("2 of 2", { exact: true }).waitFor();
  for (const [button, text] of [
    ["Stop…", "Stops 2 allocations"], ["Set down", /loses [12] allocation/], ["Miss a heartbeat", /loses [12] allocation/],
    ["Purge…", /Removes 1 node with [12] allocation/],
  ]) {
    await click(page, button);
    await cancel(text);
  }
  await click(page, "Register a job…");
  await page.getByRole("dialog").locator("[name=Job]").fill(JSON.stringify(web));
  await click(page, "Register");
  await cancel("has 2 running allocations");
  await cancel("Register a job");

  await tab(page, "State");
  for (const [row, button, text] of [
    ["snap", "Restore…", "3 nodes, 2 node pools and 1 job"],
    ["snap", "Delete…", "this snapshot"],
    ["other", "Delete…", "with 0 nodes"],
  ]) {
    await click(main(page).getByRole("row", { name: row }), button);
    await cancel(text);
  }
  await click(page, "Save a snapshot…");
  await page.getByRole("dialog").getByLabel("Name").fill("snap");
  await click(page.getByRole("dialog"), "Save");
  await cancel("Its state is lost");
  assert.equal((await server.send("GET", "/_emulator")).Index, Index);
  assert.equal(await page.locator("nn-messages").innerText(), "");
});

withPage("failing a job spares its namesake, and stopping all drains asks", async (page, server) => {
  const { NodeID, NodeName } = await runWeb(server);
  await server.send("PUT", "/v1/namespace/shop", { Name: "shop" });
  await server.send("PUT", "/v1/jobs", { Job: { ...web, Namespace: "shop", Datacenters: ["nowhere"] } });
  await server.send("PUT", "/_emulator/allocations", { JobID: "web", Namespace: "shop", NodeID });
  await server.send("PUT", `/v1/node/${NodeID}/drain`, { DrainSpec: { Deadline: 3600e9 } });
  await page.goto(`${server.address}/_emulator/ui/#jobs?job=shop+web`);
  await click(page.locator(".inner tr", { hasText: NodeName }).first(), "Fail…");
  await page.getByRole("dialog").getByText("Ends 1 allocation of shop/web with").waitFor();
  await submitDialog(page, {}, "Fail");
  await page.locator("nn-messages code").first().waitFor();
  const allocations = /** @type {any[]} */ (await server.send("GET", "/v1/allocations?namespace=*"));
  assert.deepEqual(allocations.filter(alloc => alloc.ClientStatus === "failed").map(alloc => alloc.Namespace), ["shop"]);

  await tab(page, "Drains");
  await click(page, "Stop all…");
  await page.getByRole("dialog").getByText("Stops 1 drain").waitFor();
  await submitDialog(page, {}, "Stop");
  await main(page).getByText("No node is draining").waitFor();
});

withPage("a job says why it waits", async (page, server) => {
  await runWeb(server);
  await server.send("PUT", "/v1/jobs", { Job: { ...web, ID: "far", Datacenters: ["dc9"] } });
  await page.goto(`${server.address}/_emulator/ui/#jobs`);
  await main(page).getByText("far: 0 of 2 placed; no eligible node in the node pool default").waitFor();
});

withPage("the tabs stay in the chosen cluster", async (page, server) => {
  await server.send("POST", "/_emulator/clusters/other", { Seed: "empty" });
  await page.goto(`${server.address}/_emulator/ui/?cluster=other`);
  await tab(page, "Pools");
  await main(page).getByRole("heading", { name: "2 node pools" }).waitFor();
  assert.equal(new URL(page.url()).search, "?cluster=other");
  await tab(page, "Requests");
  await main(page).getByText(`http://other.localhost:${server.port}`).waitFor();
});
