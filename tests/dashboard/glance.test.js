import assert from "node:assert/strict";
import { click, main, runWeb, tab, web, withPage } from "./steps.js";

withPage("a job below its count is red, and one that is done or stopped is not", async (page, server) => {
  await runWeb(server);
  const nowhere = { ...web, Datacenters: ["nowhere"] };
  await server.send("PUT", "/v1/jobs", { Job: { ...nowhere, ID: "stopped" } });
  await server.send("DELETE", "/v1/job/stopped");
  await server.send("PUT", "/v1/jobs", { Job: { ...web, ID: "done", Type: "batch" } });
  await server.send("POST", "/_emulator/clock/advance", { By: "10s" });
  for (const { NodeID } of await server.send("GET", "/v1/job/done/allocations")) {
    await server.send("PUT", `/_emulator/node/${NodeID}/client`, { Step: "set", Job: "done", ClientStatus: "complete" });
  }
  await server.send("PUT", "/v1/jobs", { Job: { ...nowhere, ID: "short" } });
  await page.getByRole("region", { name: "At a glance" }).getByText("short").waitFor();

  await page.getByRole("link", { name: "1 job below count" }).click();
  const count = name => main(page).getByRole("row", { name }).getByText(/^\d of 2/);
  const colourOf = name => count(name).evaluate(text => text.ownerDocument.defaultView.getComputedStyle(text).color);
  assert.equal(await colourOf("short"), "rgb(180, 35, 24)");
  await main(page).getByText("short: 0 of 2 placed; no eligible node").waitFor();
  assert.equal(await colourOf("web"), "rgb(27, 31, 35)");
  for (const name of ["done", "stopped"]) assert.equal(await main(page).getByRole("row", { name }).locator(".failed").count(), 0);
});

withPage("the history shows drains, their cause, and the groups that fell short", async (page, server) => {
  const { NodeID, NodeName } = await runWeb(server);
  await tab(page, "History");
  await main(page).getByText("No node drained.").waitFor();
  await server.send("PUT", `/v1/node/${NodeID}/drain`, { DrainSpec: { Deadline: 3600e9 } });
  await main(page).getByText(/^draining, /).waitFor();
  await server.send("POST", "/_emulator/clock/advance", { By: "5m" });

  await main(page).getByText(/^completed, /).waitFor();
  await main(page).getByText("At most 1 node drained at once.").waitFor();
  const running = (await server.send("GET", "/v1/job/web/allocations")).find(alloc => alloc.ClientStatus === "running");
  await server.send("PUT", `/_emulator/node/${running.NodeID}/client`, { Step: "set", Job: "web", ClientStatus: "failed" });
  await server.send("POST", "/_emulator/clock/advance", { By: "1s" });
  await main(page).getByRole("row", { name: "web" }).getByText("1s below", { exact: true }).waitFor();
  const changes = (await page.locator(".timeline li > span").allInnerTexts()).map(text => text.replace(/\s+/g, " "));
  assert.equal(changes[0], `${NodeName} drain completed by the cluster`);
  assert.ok(changes.includes(`${NodeName} drain started PUT /v1/node/${NodeID}/drain`), changes.join("\n"));
});

withPage("a node's panel has its facts before its actions", async (page, server) => {
  const node = {
    Name: "one", Status: "ready", HTTPAddr: "127.0.0.9:4646", Meta: { rack: "r7" }, Attributes: { "nomad.version": "1.9.3" },
    Drivers: { docker: { Detected: true, Healthy: false } },
  };
  const { Nodes: [{ ID }] } = await server.send("PUT", "/_emulator/nodes", node);
  await page.goto(`${server.address}/_emulator/ui/#fleet?node=${ID}`);
  const drawer = page.getByRole("complementary");
  await drawer.getByText("Metadata").click();
  await server.send("PUT", `/v1/node/${ID}/drain`, { DrainSpec: { Deadline: 3600e9 } });
  await server.send("POST", "/_emulator/clock/advance", { By: "1m" });
  await drawer.getByText(/^complete, /).waitFor();

  const text = await drawer.innerText();
  assert.match(text, /127\.0\.0\.9:4646.*1\.9\.3.*docker \(unhealthy\).*Last drain.*rack = r7.*Attributes.*Scheduling/s);
  assert.match(text, /Failures\s+Set down\s+Down at once, until you set it ready/);
});

withPage("a request's query is decoded, and a rule's conditions stand apart from its effect", async (page, server) => {
  await server.send("POST", "/_emulator/faults", { Path: "/v1/jobs", Query: { stale: null }, Probability: 0.5, Status: 429 });
  for (const query of ["filter=Name+%3D%3D%20%22a%26b%22&per_page=5", "prefix=%zz&q=%0A"]) {
    await fetch(`${server.address}/v1/nodes?${query}`);
  }
  await tab(page, "Requests");
  await main(page).getByRole("button", { name: "/v1/nodes?prefix=%zz&q=%0A" }).waitFor();
  await page.getByLabel("Find requests").fill('"a&b"');
  await click(main(page), '/v1/nodes?filter=Name == "a&b"&per_page=5');
  await page.getByRole("dialog").getByText('Name == "a&b"', { exact: true }).waitFor();
  await page.getByRole("dialog").getByText("Sent as filter=Name+%3D%3D").waitFor();
  await page.keyboard.press("Escape");

  await tab(page, "Faults");
  await page.getByRole("cell", { name: "/v1/jobs no query stale, 50 % of them" }).waitFor();
  await page.getByRole("cell", { name: "status 429", exact: true }).waitFor();
});

withPage("the first link skips to the nodes", async (page, server) => {
  await page.goto("about:blank");
  await page.goto(`${server.address}/_emulator/ui/#jobs`);
  await main(page).getByRole("table").waitFor();
  await page.keyboard.press("Tab");
  assert.equal(await page.locator(":focus").innerText(), "Skip to the nodes");
  await page.keyboard.press("Enter");
  await page.locator("nn-grid canvas:focus").waitFor();
});

withPage("nodes fill the first screen of a phone", async page => {
  await page.setViewportSize({ width: 390, height: 800 });
  assert.ok((await page.locator("nn-grid").first().boundingBox()).y < 250);
  await click(page, "Filters");
  await page.getByRole("group", { name: "Pool" }).getByRole("button", { name: "prod-eng" }).click();
  for (const name of ["Nodes", "Pools", "History", "Jobs"]) {
    await tab(page, name);
    await page.locator("nav [aria-current]").getByText(name).waitFor();
    assert.ok(await page.locator("html").evaluate(root => root.scrollWidth <= root.clientWidth), name);
  }
  assert.equal(await page.getByRole("searchbox").count(), 1);
  await click(main(page), "webapp");
  await page.getByRole("link", { name: "webapp.webapp[0]" }).waitFor();
  assert.ok(await page.locator("html").evaluate(root => root.scrollWidth <= root.clientWidth), "an open job");
});

withPage("a hint appears beside the warnings, until it is withdrawn", async (page, server) => {
  await tab(page, "Warnings");
  for (let i = 0; i < 3; i++) await fetch(`${server.address}/v1/nodes?per_page=2`);
  await page.getByRole("link", { name: "1 hint", exact: true }).waitFor();
  await main(page).getByText("and the next page never").waitFor();
  await fetch(`${server.address}/v1/nodes?per_page=2&next_token=f`);
  await main(page).getByText("No warnings").waitFor();
});

withPage("a mistake of a client appears as a warning, until the history begins again", async (page, server) => {
  await tab(page, "Warnings");
  await main(page).getByText("No warnings").waitFor();
  await fetch(`${server.address}/v1/nodes?per-page=1`);
  await page.getByRole("link", { name: "1 warning", exact: true }).waitFor();
  await main(page).getByText("Did you mean per_page?").waitFor();
  await server.send("DELETE", "/_emulator/history");
  await main(page).getByText("No warnings").waitFor();
});
