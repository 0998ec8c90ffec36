// The figures and verdicts of the page are those of the server, with each kind of clock.
import assert from "node:assert/strict";
import { test } from "node:test";
import { open, start } from "./server.js";
import { click, drainPool, main, runWeb, submitDialog, tab, visit, web, withPage } from "./steps.js";

const worstTimes = page => page.getByRole("region", { name: "Worst times" });

const shortJobs = page => page.getByRole("region", { name: "Below count at present" });

withPage("the time below the count grows with a running clock, also without a drain", async (page, server) => {
  await drainPool(server, -1);
  await server.send("POST", "/_emulator/clock/advance", { By: "61s" });
  await tab(page, "History");
  const row = worstTimes(page).getByRole("row", { name: "webapp" });
  await row.getByText("1m below").waitFor();
  await main(page).getByText("ended by force").first().waitFor();
  await server.send("PUT", "/_emulator/clock", { Mode: "real" });
  await row.getByText(/^1m ([3-9]|\d\d)s below/).waitFor();

  await server.send("PUT", "/_emulator/clock", { Mode: "manual" });
  const { TimeBelow } = (await server.send("GET", "/_emulator/history")).Groups.find(group => group.JobID === "webapp");
  await row.getByText(`1m ${Math.round(/^1m([\d.]+)s$/.exec(TimeBelow)[1])}s below`).waitFor();
});

withPage("each shortage has its own row, whatever the count is afterwards", async (page, server) => {
  const advance = By => server.send("POST", "/_emulator/clock/advance", { By });
  await server.send("POST", "/v1/job/webapp/scale", { Count: 12, Target: { Group: "webapp" } });
  await advance("10m");
  await drainPool(server, -1);
  await advance("1h");
  await server.send("DELETE", "/v1/job/webapp");
  await advance("1m");
  await visit(page, server, "history");

  const rows = worstTimes(page).getByRole("row", { name: "webapp" });
  await rows.first().waitFor();
  const { Count, Shortages } = (await server.send("GET", "/_emulator/history")).Groups.find(group => group.JobID === "webapp");
  assert.deepEqual([Count, Shortages.length, Shortages[0].Duration], [0, 2, "59m59s"]);
  const [outage, scaling, ...others] = await rows.allInnerTexts();
  assert.match(outage, /nomad-\d+ drain started.*Not placed: no eligible node.*as few as 0 of 12.*59m 59s below/s);
  assert.doesNotMatch(outage, /scaled/);
  assert.ok(outage.includes(Shortages[0].Start.slice(11, 19)), outage);
  assert.match(scaling, /scaled from 9 to 12.*as few as 9 of 12.*\d ms below/s);
  assert.equal(await rows.last().locator(".failed").count(), 0);
  assert.deepEqual(others, []);
  await worstTimes(page).getByRole("row", { name: "prod/example" }).getByText("Not placed: no eligible node").waitFor();
});

withPage("History lists the jobs that the header counts, and says which groups it has never seen complete", async (page, server) => {
  const advance = By => server.send("POST", "/_emulator/clock/advance", { By });
  await drainPool(server, -1);
  await advance("1m");
  await visit(page, server, "history");
  await shortJobs(page).getByRole("row", { name: "webapp" }).getByText("0 of 9", { exact: true }).waitFor();
  assert.doesNotMatch(await shortJobs(page).innerText(), /never been complete/);

  // The groups are below their count from the beginning of the new history, as after a start with stored data.
  const state = await (await fetch(`${server.address}/_emulator/state`)).text();
  await server.send("POST", "/_emulator/reset", { Seed: "empty" });
  await fetch(`${server.address}/_emulator/state`, { method: "PUT", body: state });
  await advance("1h");
  await visit(page, server, "history");
  await page.getByRole("link", { name: "3 jobs below count" }).waitFor();
  await shortJobs(page).getByText("The group webapp has never been complete in this history.").waitFor();
  const rows = await shortJobs(page).getByRole("row").allInnerTexts();
  assert.deepEqual(rows.map(row => row.split(" ")[0]), ["example", "webapp", "prod/example"]);
  for (const row of rows) assert.match(row, /no eligible node.*never been complete.*0 of \d/s);

  for (const { ID } of await server.send("GET", "/v1/node/pool/prod-eng/nodes")) {
    await server.send("PUT", `/v1/node/${ID}/eligibility`, { Eligibility: "eligible" });
  }
  await advance("1m");
  await shortJobs(page).waitFor({ state: "detached" });
});

for (const Type of ["service", "batch", "system"]) {
  withPage(`History lists a ${Type} job that fits nowhere`, async (page, server) => {
    const group = { Name: "g", Count: 1, Tasks: [{ Name: "t", Driver: "docker", Resources: { MemoryMB: 9_000_000 } }] };
    await tab(page, "History");
    await server.send("PUT", "/v1/jobs", { Job: { ID: "huge", Type, TaskGroups: [group] } });

    await shortJobs(page).getByRole("row", { name: /^huge g .*memory.*The group g has never been complete/ }).waitFor();
  });
}

withPage("a short outage is shown in red, before longer dips and those of a single allocation", async (page, server) => {
  const send = async (...request) => {
    await server.send(...request);
    await server.send("POST", "/_emulator/clock/advance", { By: "20m" });
  };
  await send("POST", "/_emulator/reset", { Seed: "empty" });
  await send("POST", "/_emulator/nodes/scale", { Count: 1 });
  for (const [ID, Count] of [["web", 6], ["single", 1]]) {
    await send("PUT", "/v1/jobs", { Job: { ID, TaskGroups: [{ Name: "g", Count, Tasks: [{ Name: "t", Driver: "docker" }] }] } });
  }
  await send("POST", "/_emulator/nodes/scale", { Count: 2 });
  const [{ NodeID }] = await server.send("GET", "/v1/job/web/allocations");
  await send("PUT", `/v1/node/${NodeID}/drain`, { DrainSpec: { Deadline: 3600e9 } });
  await send("PUT", `/v1/node/${NodeID}/eligibility`, { Eligibility: "eligible" });
  const other = (await server.send("GET", "/v1/nodes")).find(node => node.ID !== NodeID);
  await send("PUT", `/_emulator/node/${other.ID}/status`, { Status: "down" });
  await visit(page, server, "history");

  const rows = worstTimes(page).getByRole("row");
  assert.equal(await rows.first().locator(".failed").innerText(), "as few as 0 of 6");
  assert.equal(await rows.filter({ hasText: "as few as 0 of 1" }).count(), 2);
  assert.equal(await rows.filter({ hasText: "as few as 5 of 6" }).count(), 3);
});

withPage("a forced drain is called so", async (page, server) => {
  const { NodeID } = await runWeb(server);
  await server.send("PUT", `/v1/node/${NodeID}/drain`, { DrainSpec: { Deadline: 3600e9 } });
  await visit(page, server, `drains?node=${NodeID}`);
  await click(page, "Force…");
  await submitDialog(page, {}, "Force");
  await main(page).getByRole("cell", { name: "forced", exact: true }).waitFor();
  await page.getByRole("complementary", { name: "Node" }).getByText("forced", { exact: true }).waitFor();
  assert.doesNotMatch(await page.locator(".columns").innerText(), /no deadline|at a time/);
});

withPage("a sysbatch job has finished only if its allocations have completed", async (page, server) => {
  await runWeb(server);
  for (const [ID, ClientStatus] of [["good", "complete"], ["bad", "failed"]]) {
    await server.send("PUT", "/v1/jobs", { Job: { ...web, ID, Type: "sysbatch", TaskGroups: [{ ...web.TaskGroups[0], Count: 1 }] } });
    await server.send("POST", "/_emulator/clock/advance", { By: "2s" });
    for (const { NodeID } of await server.send("GET", `/v1/job/${ID}/allocations`)) {
      await server.send("PUT", `/_emulator/node/${NodeID}/client`, { Step: "set", Job: ID, ClientStatus });
    }
  }

  await server.send("POST", "/_emulator/clock/advance", { By: "1m" });
  await visit(page, server, "jobs");
  await main(page).locator("tr:not(.error)", { hasText: "good" }).getByText("finished").waitFor();
  const bad = main(page).locator("tr.error", { hasText: "bad" });
  await bad.getByText("0 of 3").waitFor();
  assert.doesNotMatch(await bad.innerText(), /finished/);
});

withPage("Run says what it starts, and keeps the scale after a reload", async (page, server) => {
  const run = page.getByRole("button", { name: "Run" });
  assert.equal(await run.getAttribute("title"), "Let the clock run in real time");
  await server.send("PUT", "/_emulator/clock", { Mode: "scaled", Scale: 10 });
  await click(page, "Pause");
  await run.waitFor();
  await page.reload();
  assert.equal(await run.getAttribute("title"), "Let the clock run at 10 times the real speed");
  await run.click();
  await page.getByText("× 10").waitFor();
});

withPage("only a missing path is listed as one", async (page, server) => {
  await server.send("POST", "/_emulator/faults", { Path: "/v1/jobs", Status: 501 });
  for (const path of ["/v1/job/none", "/v1/jobs", "/v1/nope?a=1", "/v1/nope", "/v1/volume/csi/a/detach"]) {
    await fetch(server.address + path, { method: path.includes("volume") ? "DELETE" : "GET" });
  }

  await tab(page, "Requests");
  await main(page).getByRole("row", { name: "detach" }).getByText("501", { exact: true }).waitFor();
  const { Unknown } = (await server.send("GET", "/_emulator")).Requests;
  const shown = await page.locator(".unknown li").allInnerTexts();
  assert.deepEqual(shown, Object.entries(Unknown).map(([path, count]) => `${path} ${count === 1 ? "1 time" : `${count} times`}`));
  assert.equal(shown.length, 2);
});

test("the errors of a stopped server go when it is back", async t => {
  let server = await start();
  const { page, close } = await open();
  t.after(() => Promise.all([close(), server.stop()]));
  await visit(page, server, "fleet?as=list");
  await server.stop();
  await click(page, "+1m");
  await click(page, "nomad-4");
  const errors = page.getByText("does not respond. Check that it runs");
  await errors.nth(1).waitFor();
  server = await start({ port: server.port });
  await errors.first().waitFor({ state: "detached" });
  await page.getByRole("complementary", { name: "Node" }).getByText("Datacenter", { exact: true }).waitFor();
});

withPage("History shows the newest of equal shortages, and counts those that it leaves out", async (page, server) => {
  const advance = By => server.send("POST", "/_emulator/clock/advance", { By });
  await runWeb(server);
  for (const Count of [3, 4, 5, 6, 7]) {
    await server.send("POST", "/v1/job/web/scale", { Count, Target: { Group: "g" } });
    await advance("1m");
  }
  await visit(page, server, "history");

  await worstTimes(page).getByText("1 further time not shown.").waitFor();
  // The fewest ran in the oldest one, so it stays too.
  const scalings = (await worstTimes(page).innerText()).match(/\d to \d/g);
  assert.deepEqual(scalings, ["6 to 7", "5 to 6", "4 to 5", "2 to 3"]);
});

test("History has a scaling that lasts as long as the shortages of earlier drains", async () => {
  // With the quick clients of a real clock, each of these shortages takes the same time.
  const server = await start({ clock: "real" });
  const { page, close } = await open();
  try {
    await server.send("PUT", "/_emulator/clock", { Mode: "manual" });
    for (const { ID, Name } of await server.send("GET", "/v1/nodes")) {
      if (["nomad-4", "nomad-5"].includes(Name)) await server.send("PUT", `/v1/node/${ID}/drain`, { DrainSpec: { Deadline: 3600e9 } });
    }
    await server.send("POST", "/_emulator/clock/advance", { By: "10m" });
    await server.send("POST", "/v1/job/webapp/scale", { Count: 12, Target: { Group: "webapp" } });
    await server.send("POST", "/_emulator/clock/advance", { By: "1m" });
    await visit(page, server, "history");

    await worstTimes(page).getByRole("row").first().getByText("scaled from 9 to 12").waitFor();
  } finally {
    await close();
    await server.stop();
  }
});

withPage("a shortage names the present count", async (page, server) => {
  const Job = await server.send("GET", "/v1/job/webapp");
  for (const Count of [500, 900]) {
    await server.send("PUT", "/v1/jobs", { Job: { ...Job, TaskGroups: [{ ...Job.TaskGroups[0], Count }] } });
    await server.send("POST", "/_emulator/clock/advance", { By: "1m" });
  }
  await visit(page, server, "history");

  await worstTimes(page).getByText("scaled from 9 to 500, later scaled to 900").waitFor();
});

withPage("an allocation that stops and its queued replacement count once", async (page, server) => {
  const { ID } = (await server.send("GET", "/v1/nodes")).find(node => node.Name === "metal-1");
  for (const body of [{ DrainSpec: { Deadline: 3600e9 } }, { DrainSpec: null, MarkEligible: true }]) {
    await server.send("PUT", `/v1/node/${ID}/drain`, body);
    await server.send("POST", "/_emulator/clock/advance", { By: "0s" });
  }
  await visit(page, server, "jobs");

  assert.equal(await main(page).getByRole("row", { name: "node-exporter" }).locator(".measure").innerText(), "1 of 2");
});

withPage("the axis of the drains has dates if it spans a day", async (page, server) => {
  await server.send("POST", "/_emulator/clock/advance", { By: "1m" });
  await drainPool(server, 0);
  await tab(page, "History");
  const labels = main(page).locator(".axis time");
  await labels.first().getByText(/^\d\d:\d\d:\d\d$/).waitFor();

  await server.send("POST", "/_emulator/clock/advance", { By: "24h" });

  await labels.first().getByText(/^\d{4}-/).waitFor();
  const [start, end] = (await labels.allInnerTexts()).map(text => Date.parse(`${text}Z`));
  assert.equal(end - start, 24 * 3600_000);
});
