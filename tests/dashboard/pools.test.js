import assert from "node:assert/strict";
import { click, main, runWeb, submitDialog, tab, web, withPage } from "./steps.js";

const pool = (page, name) => page.getByRole("region", { name: `Pool ${name}`, exact: true });

withPage("a pool shows its nodes, its use and its jobs, and the search finds an empty one", async (page, server) => {
  await runWeb(server);
  await server.send("PUT", "/v1/node/pools", { Name: "spare", Description: "<b>For later</b>", Meta: { team: "ops" } });
  await tab(page, "Pools");
  await pool(page, "spare").waitFor();
  assert.deepEqual(await main(page).getByRole("heading", { level: 3 }).allInnerTexts(), ["spare", "default", "all"]);
  await pool(page, "default").getByText(/^200 MHz of \d/).waitFor();
  await pool(page, "default").getByRole("listitem").filter({ hasText: "web" }).getByText("2 of 2", { exact: true }).waitFor();
  await pool(page, "all").getByText(/^256 MB of \d/).waitFor();
  await pool(page, "default").getByRole("link", { name: "3 ready" }).click();
  await page.getByText("3 nodes match").waitFor();

  await page.getByLabel("Find nodes").fill("spar");
  await main(page).getByRole("link", { name: "spare", exact: true }).click();
  await pool(page, "spare").getByText("<b>For later</b>").waitFor();
  await pool(page, "spare").getByText("team = ops").waitFor();
  assert.equal(await main(page).getByRole("region").count(), 1);
});

withPage("a pool is created, edited and deleted, with the server's errors", async (page, server) => {
  const dialog = page.getByRole("dialog");
  await main(page).getByRole("heading", { name: "Production workloads" }).waitFor();
  await tab(page, "Pools");
  await click(page, "Create a pool…");
  for (const [name, error] of [["no spaces", "invalid name"], ["prod-eng", "The pool prod-eng exists"]]) {
    await dialog.getByLabel("Name").fill(name);
    await click(dialog, "Create");
    await dialog.getByRole("alert").getByText(error).waitFor();
  }
  await dialog.getByLabel("Scheduler algorithm").selectOption("spread");
  await dialog.getByLabel("Memory oversubscription").selectOption("off");
  await submitDialog(page, { Name: "edge", Meta: "url = a=b\nteam=ops" }, "Create");
  await page.getByRole("status").getByText(/curl -X PUT .*\/v1\/node\/pools.*"edge"/).waitFor();
  await pool(page, "edge").getByText("spread, memory oversubscription off").waitFor();
  const created = await server.send("GET", "/v1/node/pool/edge");
  assert.deepEqual(created.Meta, { team: "ops", url: "a=b" });

  const kept = { Meta: { "a=b": " two\nlines", quoted: '"', none: "" }, NodeIdentityTTL: 3600e9 };
  await server.send("PUT", "/v1/node/pools", { ...created, ...kept });
  await click(pool(page, "edge"), "Edit…");
  await submitDialog(page, { Description: "Near the users" }, "Save");
  await pool(page, "edge").getByText("Near the users").waitFor();
  const { Meta, NodeIdentityTTL, SchedulerConfiguration } = await server.send("GET", "/v1/node/pool/edge");
  assert.deepEqual({ Meta, NodeIdentityTTL }, kept);
  assert.deepEqual(SchedulerConfiguration, created.SchedulerConfiguration);

  await click(pool(page, "prod-eng"), "Delete…");
  await click(dialog, "Delete");
  await dialog.getByRole("alert").getByText("has nodes").waitFor();
  await submitDialog(page, {}, "Cancel");
  await click(pool(page, "edge"), "Delete…");
  await submitDialog(page, {}, "Delete");
  await pool(page, "edge").waitFor({ state: "detached" });
  await assert.rejects(server.send("GET", "/v1/node/pool/edge"), /404/);
});

withPage("an edit keeps the fields of a pool that the form does not show", async (page, server) => {
  await server.send("PUT", "/v1/node/pools", { Name: "edge", Description: "Old", Meta: { team: "ops" }, NodeIdentityTTL: "1h" });
  const { NodeIdentityTTL } = await server.send("GET", "/v1/node/pool/edge");
  // A later Nomad can have such fields.
  const later = { Quota: "small", SchedulerConfiguration: { Preemption: true } };
  const bodies = [];
  await page.route("**/v1/node/pool/edge", async route => {
    if (route.request().method() === "GET") return route.fulfill({ json: { ...await server.send("GET", "/v1/node/pool/edge"), ...later } });
    bodies.push(route.request().postDataJSON());
    return route.continue();
  });
  await tab(page, "Pools");
  await click(pool(page, "edge"), "Edit…");
  await submitDialog(page, { Description: "New", Meta: "" }, "Save");
  await pool(page, "edge").getByText("New", { exact: true }).waitFor();
  assert.deepEqual(bodies, [{ Name: "edge", Description: "New", NodeIdentityTTL, ...later }]);
});

withPage("a job shows its namespace and leads to its pool", async (page, server) => {
  await server.send("PUT", "/v1/namespace/shop", { Name: "shop" });
  await server.send("PUT", "/v1/jobs", { Job: { ...web, ID: "cart", Namespace: "shop", NodePool: "prod-eng" } });
  await tab(page, "Jobs");
  await main(page).getByRole("row", { name: /^cart (.* )?shop prod-eng/ }).getByRole("link", { name: "prod-eng" }).click();
  await pool(page, "prod-eng").getByRole("link", { name: "shop/cart" }).waitFor();
});

withPage("a node that is down or removed adds nothing to the capacity of its pool", async (page, server) => {
  const node = { NodePool: "small", Status: "ready", NodeResources: { Memory: { MemoryMB: 512 } } };
  const { Nodes } = await server.send("PUT", "/_emulator/nodes", [node, node, node]);
  await tab(page, "Pools");
  await pool(page, "small").getByText("0 MB of 1.5 GB").waitFor();
  await server.send("PUT", `/_emulator/node/${Nodes[0].ID}/status`, { Status: "down" });
  await server.send("DELETE", `/_emulator/node/${Nodes[1].ID}`);
  await pool(page, "small").getByText("0 MB of 512 MB").waitFor();
});
