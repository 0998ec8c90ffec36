import assert from "node:assert/strict";
import axe from "axe-core";
import { addNodes, click, drainPool, main, runWeb, tab, visit, web, withPage } from "./steps.js";

const boxesOf = elements => elements.evaluateAll(all => all.map(element => element.getBoundingClientRect().toJSON()));

withPage("the buttons of the clock keep their places", async (page, server) => {
  const clock = page.getByRole("group", { name: "Clock of the cluster" });
  const places = () => boxesOf(clock.getByRole("button", { name: /Run|Pause|\+1/ }));
  await server.send("PUT", "/v1/jobs", { Job: web });
  for (const width of [1366, 1024, 700, 390]) {
    await page.setViewportSize({ width, height: 768 });
    const paused = await places();
    await click(clock, "Run");
    await clock.getByRole("button", { name: "Pause" }).waitFor();
    assert.deepEqual(await places(), paused, `${width} px`);

    await click(clock, "Pause");
    await clock.getByText("stands still").waitFor();
    await server.send("POST", "/_emulator/faults", { Name: "busy", Status: 503 });
    await page.getByText("1 fault rule active").waitFor();
    assert.deepEqual(await places(), paused, `${width} px, with a fault rule`);
    await server.send("DELETE", "/_emulator/faults");
  }
});

withPage("a request shows when it arrived on the cluster's clock", async (page, server) => {
  const { Now } = await server.send("POST", "/_emulator/clock/advance", { By: "3h" });
  const [date, time] = new Date(Now).toISOString().slice(0, 19).split("T");
  await fetch(`${server.address}/v1/nodes`);
  await server.send("POST", "/_emulator/clock/advance", { By: "1m" });

  await tab(page, "Requests");
  await main(page).getByRole("cell", { name: time }).waitFor();
  await click(main(page), "/v1/nodes");
  await page.getByRole("dialog").getByText(`Arrived at ${date} ${time}`).waitFor();
});

withPage("the list of nodes shows their short IDs", async page => {
  await page.getByLabel("Show").selectOption("list");
  await main(page).getByRole("row", { name: "nomad-4" }).getByRole("cell", { name: "f7476465", exact: true }).waitFor();
});

withPage("the buttons of the jobs are visible beside an open node", async (page, server) => {
  await drainPool(server, -1);
  await server.send("POST", "/_emulator/clock/advance", { By: "1m" });
  const [{ ID }] = await server.send("GET", "/v1/nodes");
  await page.setViewportSize({ width: 1280, height: 800 });
  await visit(page, server, `jobs?node=${ID}`);
  await main(page).getByRole("row", { name: "webapp" }).waitFor();
  await page.getByRole("complementary", { name: "Node" }).waitFor();

  const [{ right: edge }] = await boxesOf(main(page));
  const buttons = await boxesOf(main(page).getByRole("button"));
  assert.deepEqual(buttons.filter(({ right }) => right > edge), []);
});

withPage("the tabs of a phone are large enough for a finger", async page => {
  await page.setViewportSize({ width: 390, height: 800 });
  const tabs = await boxesOf(page.getByRole("navigation").getByRole("link"));
  assert.equal(tabs.length, 9);
  assert.deepEqual(tabs.filter(({ width, height, right }) => width < 44 || height < 24 || right > 390), []);
});

withPage("axe-core finds nothing in the panels", async (page, server) => {
  const { NodeID } = await runWeb(server);
  await server.send("PUT", `/v1/node/${NodeID}/drain`, { DrainSpec: { Deadline: 3600e9 } });
  await server.send("POST", "/_emulator/faults", { Path: "/v1/jobs", Status: 503 });
  await fetch(`${server.address}/v1/nodes`);
  await page.evaluate(axe.source);
  const table = main(page).getByRole("table");
  const panels = {
    drains: table.getByText("Time left"),
    jobs: table.getByText("Namespace"),
    requests: table.getByText("Method"),
    faults: table.getByText("Effect"),
    pools: page.getByRole("region", { name: "Pool default" }),
    "fleet?as=list": table.getByText("Datacenter"),
    [`fleet?node=${NodeID}`]: page.getByRole("complementary").getByRole("button", { name: "Close" }),
  };
  for (const [address, content] of Object.entries(panels)) {
    await page.goto(`${server.address}/_emulator/ui/#${address}`);
    await content.waitFor();
    // Text that is still fading in has too little contrast.
    await page.locator("html").evaluate(root => Promise.all(root.getAnimations({ subtree: true }).map(animation => animation.finished)));
    const { violations } = await page.evaluate(() => globalThis.axe.run());
    assert.deepEqual(violations.flatMap(({ id, nodes }) => nodes.map(node => `${id}: ${node.html}`)), [], address);
  }
});

withPage("long names make no panel wider than its column", async (page, server) => {
  const long = start => start.padEnd(120, "x");
  const [NodePool, Namespace] = [long("pool"), long("namespace")];
  const node = { Name: long("node"), NodePool, Datacenter: long("dc"), NodeClass: long("class") };
  const [ID] = await addNodes(server, node);
  const TaskGroups = [{ ...web.TaskGroups[0], Name: long("group") }];
  await server.send("PUT", "/v1/namespace", { Name: Namespace });
  await server.send("PUT", "/v1/jobs", { Job: { ...web, ID: long("job"), Namespace, NodePool, TaskGroups } });
  await server.send("POST", "/_emulator/clock/advance", { By: "1m" });
  await server.send("PUT", `/_emulator/node/${ID}/events`, [{ Message: "e".repeat(300), Subsystem: long("subsystem") }]);
  await server.send("PUT", `/_emulator/node/${ID}/driver`, { Name: "exec", Healthy: false, HealthDescription: long("failure") });
  await server.send("PUT", `/v1/node/${ID}/drain`, { DrainSpec: { Deadline: 3600e9 } });
  await server.send("POST", "/_emulator/clock/advance", { By: "1m" });
  await server.send("PUT", "/_emulator/nodes", { Nodes: [{ ...node, NodePool: long("booting") }], JoinAfter: "1h" });
  await server.send("POST", "/_emulator/faults", { Name: "fault".padEnd(60, "x"), Path: `/v1/${long("path")}`, Status: 503 });
  await server.send("PUT", `/_emulator/snapshots/${long("snapshot")}`);
  await fetch(`${server.address}/v1/${long("path")}`);
  await page.setViewportSize({ width: 1280, height: 800 });

  const job = `jobs?job=${Namespace}+${long("job")}`;
  for (const address of ["fleet?", "fleet?as=list", "pools?", "drains?", job, "history?", "requests?", "faults?", "state?"]) {
    await visit(page, server, `${address}&node=${ID}`);
    await page.getByRole("complementary").getByText("eee").waitFor();
    await main(page).getByText("xxx").filter({ visible: true }).first().waitFor();
    if (address === job) await main(page).getByRole("link", { name: "groupxxx" }).first().waitFor();
    const tooWide = await page.locator("html, main, nn-node").evaluateAll(all =>
      all.filter(element => element.scrollWidth > element.clientWidth).map(element => `${element.localName}: ${element.scrollWidth}`));
    assert.deepEqual(tooWide, [], address);
  }
});
