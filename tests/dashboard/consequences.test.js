// No action does harm in silence.
import assert from "node:assert/strict";
import { addNodes, click, drainPool, main, runWeb, submitDialog, tab, visit, withPage } from "./steps.js";

const hour = 3600e9;
const warning = page => page.locator("nn-messages .error");
const namesOf = async (server, path) => (await server.send("GET", path)).map(({ Name }) => Name);

for (const button of ["Advance until done", "+1h"]) {
  withPage(`${button} and History say that a deadline stopped allocations`, async (page, server) => {
    await drainPool(server, hour / 2);
    await tab(page, "Drains");
    await main(page).getByText("stuck").first().waitFor();
    await click(page, button);
    await warning(page).getByText(/^The deadline stopped the remaining allocations of .*nomad-4/).waitFor();
    assert.deepEqual((await server.send("GET", "/_emulator/drains")).Drains, []);

    await tab(page, "History");
    await main(page).getByText("ended by deadline, 30m").first().waitFor();
    await main(page).getByText("the deadline stopped allocations").first().waitFor();
    const { Changes } = await server.send("GET", "/_emulator/history");
    assert.equal(await page.locator(".spans .deadline").count(), Changes.filter(change => change.EndedBy === "deadline").length);
  });
}

withPage("a deadline before a restore is not reported again", async (page, server) => {
  const { NodeID } = await runWeb(server);
  await server.send("PUT", "/_emulator/snapshots/before");
  await server.send("PUT", `/v1/node/${NodeID}/drain`, { DrainSpec: { Deadline: 1e6 } });
  await server.send("POST", "/_emulator/clock/advance", { By: "1m" });
  assert.ok((await server.send("GET", "/_emulator/history")).Changes.some(change => change.EndedBy === "deadline"));
  await server.send("POST", "/_emulator/snapshots/before/restore");
  await server.send("PUT", `/v1/node/${NodeID}/drain`, { DrainSpec: { Deadline: hour } });
  await visit(page, server, "drains");
  await click(page, "Advance until done");
  await page.locator("nn-messages article:not(.error)").waitFor();
});

withPage("an upload without secrets says so, and how to get in again", async (page, server) => {
  await server.send("POST", "/_emulator/reset", { Acl: true });
  const { SecretID } = await server.send("POST", "/v1/acl/bootstrap");
  await visit(page, server, `state?X-Nomad-Token=${SecretID}`);
  const [download] = await Promise.all([page.waitForEvent("download"), click(page, "Download the state")]);
  await server.send("POST", "/_emulator/reset", { Acl: true });
  await page.locator("input[type=file]").setInputFiles(await download.path());
  await page.getByRole("dialog").getByText("It has no secrets for 1 ACL token (Bootstrap Token)").waitFor();
  await submitDialog(page, {}, "Upload");
  await warning(page).getByText("GET /_emulator/state?secrets=true shows them").waitFor();

  await page.getByRole("link", { name: "Nodes as JSON" }).click();
  const question = page.getByRole("dialog", { name: "A token is needed" });
  const path = (await question.locator("code").innerText()).replace("GET ", "");
  await question.locator("input").fill((await server.send("GET", path)).ACL.Tokens[0].SecretID);
  await click(question, "Use token");
  await page.getByRole("dialog").getByText('"Name": "nomad-4"').waitFor();
});

withPage("the question before a purge says that the node returns, and offers the removal", async (page, server) => {
  const [returns, stays] = await addNodes(server, { Name: "returns", NodePool: "edge" }, { Name: "stays", NodePool: "edge" });
  for (const id of [returns, stays]) {
    await visit(page, server, `fleet?node=${id}`);
    await click(page, "Purge…");
    await page.getByRole("dialog").getByText("A running machine registers its node again").waitFor();
    await page.getByLabel("Remove the machine too").setChecked(id === stays);
    await submitDialog(page, {}, "Purge");
  }

  await tab(page, "Pools");
  await click(page.getByRole("region", { name: "Pool edge" }), "Delete…");
  await page.getByRole("dialog").getByText("creates the pool again").waitFor();
  await submitDialog(page, {}, "Delete");
  await server.send("POST", "/_emulator/clock/advance", { By: "1m" });
  assert.deepEqual(await namesOf(server, "/v1/node/pool/edge/nodes"), ["returns"]);
});

withPage("the question before a purge promises no return that the cluster does not make", async (page, server) => {
  await server.send("POST", "/_emulator/reset", { Realistic: false });
  const [id] = await addNodes(server, "one");
  await visit(page, server, `fleet?node=${id}`);
  await click(page, "Purge…");
  assert.doesNotMatch(await page.getByRole("dialog").innerText(), /machine/);
});

withPage("new nodes get no name of a machine that boots or was purged", async (page, server) => {
  await server.send("POST", "/_emulator/reset", { Seed: "empty" });
  const [purged] = await addNodes(server, "w-1");
  await server.send("PUT", `/v1/node/${purged}/purge`);
  await visit(page, server, "fleet");
  for (const [Count, total] of [["30", 30], ["5", 35]]) {
    await page.getByRole("button", { name: "Add nodes…" }).first().click();
    await submitDialog(page, { Count, Name: "w", JoinAfter: "2m" }, "Add");
    await page.getByRole("heading", { name: `${total} machines are booting` }).waitFor();
  }

  await server.send("POST", "/_emulator/clock/advance", { By: "3m" });
  assert.equal(new Set(await namesOf(server, "/v1/nodes")).size, 36);
});

withPage("a restore warns of a drain that is ahead of the clock", async (page, server) => {
  await server.send("POST", "/_emulator/clock/advance", { By: "1h" });
  await drainPool(server, hour / 6);
  await server.send("PUT", "/_emulator/snapshots/later");
  await server.send("POST", "/_emulator/reset");
  await server.send("PUT", "/_emulator/clock", { Mode: "real" });
  await tab(page, "State");
  await click(main(page).getByRole("row", { name: "later" }), "Restore…");
  await submitDialog(page, {}, "Restore");
  await warning(page).getByText(/^The drain of the node .* so deadlines come late\. Advance the clock by/).waitFor();
});
