import assert from "node:assert/strict";
import { click, main, runWeb, submitDialog, tab, web, withPage } from "./steps.js";

const hour = 3600e9;
const [group] = web.TaskGroups;

withPage("a rehearsal shows the server's verdict, and all losses first", async (page, server) => {
  const { NodeName } = await runWeb(server);
  const TaskGroups = [{ Name: "g", Count: 1, EphemeralDisk: { SizeMB: 150 }, Tasks: [{ ...group.Tasks[0], Resources: { CPU: 10, MemoryMB: 10 } }] }];
  for (let i = 0; i < 41; i++) await server.send("PUT", "/v1/jobs", { Job: { ID: `z${i}`, Type: "system", TaskGroups } });
  await server.send("POST", "/_emulator/clock/advance", { By: "1m" });

  await page.getByRole("button", { name: "Rehearse drain…" }).first().click();
  await page.getByRole("dialog").locator("[name=Filter]").fill(`Name == "${NodeName}"`);
  await click(page.getByRole("dialog"), "Rehearse");

  const report = page.getByRole("dialog", { name: "Rehearsal" });
  assert.match(await report.locator("b.failed").innerText(), /^10 of 10 runs lost work\. Only system jobs .*'Leave system jobs running'/);
  assert.equal(await report.locator("tr.failed").getByText("1 lost: the drain stops this system job").count(), 41);
  await report.getByText("1 more group").waitFor();
});

withPage("a rehearsal marks the work that it has not judged", async (page, server) => {
  const { NodeID, NodeName } = await runWeb(server);
  const Volumes = { data: { Type: "host", Source: "pg", PerAlloc: true } };
  const Job = { ID: "db", TaskGroups: [{ ...group, Count: 1, Volumes }] };
  await server.send("PUT", "/_emulator/allocations", [{ NodeID, Job, ClientStatus: "running" }]);

  await page.getByRole("button", { name: "Rehearse drain…" }).first().click();
  await page.getByRole("dialog").locator("[name=Filter]").fill(`Name == "${NodeName}"`);
  await click(page.getByRole("dialog"), "Rehearse");

  const report = page.getByRole("dialog", { name: "Rehearsal" });
  assert.match(await report.locator("b.failed").innerText(), /had work that was not judged/);
  assert.match(await report.locator("tr.failed").innerText(), /not judged: the copy cannot model the per_alloc volume pg/);
});

for (const IgnoreSystemJobs of [true, false]) {
  withPage(`a forced drain keeps IgnoreSystemJobs ${IgnoreSystemJobs}`, async (page, server) => {
    const { NodeID } = await runWeb(server);
    await server.send("PUT", `/v1/node/${NodeID}/drain`, { DrainSpec: { Deadline: hour, IgnoreSystemJobs } });
    await tab(page, "Drains");
    await click(main(page), "Force…");
    await submitDialog(page, {}, "Force");

    const { DrainStrategy } = await server.send("GET", `/v1/node/${NodeID}`);
    assert.deepEqual([DrainStrategy.Deadline, DrainStrategy.IgnoreSystemJobs], [-1, IgnoreSystemJobs]);
  });
}

withPage("a drain that ends while the dialog is open is not forced", async (page, server) => {
  const { NodeID } = await runWeb(server);
  await server.send("PUT", `/v1/node/${NodeID}/drain`, { DrainSpec: { Deadline: hour } });
  await tab(page, "Drains");
  await click(main(page), "Force…");
  await server.send("PUT", `/v1/node/${NodeID}/drain`, { DrainSpec: null });
  await click(page.getByRole("dialog"), "Force");

  await page.getByRole("alert").getByText("The drain has already ended.").waitFor();
  assert.equal((await server.send("GET", `/v1/node/${NodeID}`)).DrainStrategy ?? null, null);
});

withPage("scaling changes only the edited counts of the newest version", async (page, server) => {
  const jobWith = (Count, release) => ({ ID: "own", Meta: { release }, TaskGroups: ["a", "b", "c"].map(Name => ({ ...group, Name, Count })) });
  await server.send("PUT", "/v1/jobs", { Job: jobWith(1, "old") });
  await tab(page, "Jobs");
  await click(main(page).getByRole("row", { name: /^own / }), "Scale…");
  await page.getByRole("dialog").waitFor();
  await server.send("PUT", "/v1/jobs", { Job: jobWith(2, "new") });
  await submitDialog(page, { a: "3", b: "0" }, "Scale");

  const job = await server.send("GET", "/v1/job/own");
  assert.deepEqual([job.Meta.release, ...job.TaskGroups.map(({ Count }) => Count)], ["new", 3, 0, 2]);
});

for (const NomadVersion of ["1.6", "1.7", "1.9", "1.11", "2.0"]) {
  withPage(`the filters select the shown nodes with Nomad ${NomadVersion}`, async (page, server) => {
    const namesOf = async (state, count) => {
      await page.goto("about:blank");
      await page.goto(`${server.address}/_emulator/ui/#fleet?State=${state}&NodePool=default&find=fleet`);
      await page.getByLabel("Nodes by state").getByText("ready").waitFor();
      await page.getByText(new RegExp(`^${count} nodes? match`)).waitFor();
      const nodes = await server.send("GET", await page.locator(".expression a").getAttribute("href"));
      return nodes.map(node => node.Name);
    };
    await server.send("POST", "/_emulator/reset", { Seed: "empty", NomadVersion });
    await server.send("POST", "/_emulator/nodes/scale", { Count: 4 });
    assert.deepEqual(await namesOf("draining", 0), []);

    const [ready, ineligible, ...draining] = await server.send("GET", "/v1/nodes");
    await server.send("PUT", `/v1/node/${ineligible.ID}/eligibility`, { Eligibility: "ineligible" });
    // The drain of an idle node would complete at once.
    await server.send("PUT", "/_emulator/allocations", draining.map(({ ID }) => ({ NodeID: ID, Job: { ...web, ID }, ClientStatus: "running" })));
    for (const { ID } of draining) await server.send("PUT", `/v1/node/${ID}/drain`, { DrainSpec: { Deadline: hour } });

    assert.deepEqual(await namesOf("ready", 1), [ready.Name]);
    assert.deepEqual(await namesOf("ineligible", 1), [ineligible.Name]);
    assert.deepEqual(await namesOf("draining", 2), draining.map(node => node.Name));
  });
}

for (const NomadVersion of ["1.6", "2.0"]) {
  withPage(`the filters are valid for any text with Nomad ${NomadVersion}`, async (page, server) => {
    const texts = ['rack 19"', "/var/lib", "ends with \\", '\\"`both`', "two\nlines\u0007", "größe 🚀", "50% & #1+"];
    await server.send("POST", "/_emulator/reset", { Seed: "empty", NomadVersion });
    // A filter that loses its slash would select the last node.
    await server.send("PUT", "/_emulator/nodes", { Fill: true, Nodes: [...texts, "var/lib"].map(text => ({ Name: text, NodeClass: text })) });

    for (const text of texts) {
      await page.goto("about:blank");
      await page.goto(`${server.address}/_emulator/ui/#fleet?${new URLSearchParams({ NodeClass: text, find: text })}`);
      await page.getByText("1 node matches").waitFor();
      const nodes = await server.send("GET", await page.locator(".expression a").getAttribute("href"));
      assert.deepEqual(nodes.map(node => node.NodeClass), [text]);
    }
  });
}
