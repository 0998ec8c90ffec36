// The page acts on the cluster that it names, however the address selects it.
import assert from "node:assert/strict";
import { click, main, submitDialog, tab, withPage } from "./steps.js";

const create = (server, name) => server.send("POST", `/_emulator/clusters/${name}`, { Seed: "demo", Port: 0 });
const chosen = page => page.getByLabel("Cluster", { exact: true }).locator("option:checked");
const counts = page => page.getByLabel("Nodes by state");

async function namesIn(server, cluster, path) {
  const response = await fetch(server.address + path, { headers: { "X-Emulator-Cluster": cluster, "X-Emulator-Unseen": "test" } });
  return (await response.json()).map(({ Name }) => Name);
}

const ways = {
  "the query": server => `${server.address}/?cluster=Suite-1`,
  "the host name": (_, cluster) => `http://${cluster.Host}/`,
  "its own port": (_, cluster) => cluster.Address,
};

for (const [way, addressOf] of Object.entries(ways)) {
  withPage(`a cluster that is selected by ${way} is named, and a reset empties only that one`, async (page, server) => {
    await page.goto(addressOf(server, await create(server, "suite-1")));
    await counts(page).getByText("ready").waitFor();
    assert.equal(await chosen(page).textContent(), "suite-1");
    await tab(page, "State");
    assert.deepEqual(await main(page).locator("section", { hasText: "One server can run many" }).locator("b").allInnerTexts(), ["suite-1"]);
    await page.getByRole("button", { name: "Reset to empty" }).click();
    await page.getByRole("dialog").getByText("Replaces everything in the cluster suite-1:").waitFor();
    await submitDialog(page, {}, "Reset");
    assert.deepEqual(await namesIn(server, "suite-1", "/v1/nodes"), []);
    assert.notDeepEqual(await server.send("GET", "/v1/nodes"), []);
  });
}

withPage("the links at a cluster's host name lead to the clusters that they name", async (page, server) => {
  const { Host } = await server.send("POST", "/_emulator/clusters/suite-1", { Seed: "empty" });
  await create(server, "other");
  for (const [name, leave] of [
    ["default cluster", () => main(page).getByRole("link", { name: "default cluster" }).click()],
    ["default cluster", () => page.getByLabel("Cluster", { exact: true }).selectOption("")],
    ["other", () => page.getByLabel("Cluster", { exact: true }).selectOption("other")],
    ["default cluster", async () => {
      await click(main(page).getByRole("row", { name: "suite-1" }), "Delete…");
      await click(page.getByRole("dialog"), "Delete");
    }],
  ]) {
    await page.goto(`http://${Host}/_emulator/ui/#state`);
    await counts(page).getByText("no nodes").waitFor();
    await leave();
    await counts(page).getByText("ready").waitFor();
    assert.equal(await chosen(page).textContent(), name);
  }
});

withPage("a cluster's own port offers no other cluster, and says when it closes", async (page, server) => {
  await create(server, "other");
  await page.goto(`${(await create(server, "suite-1")).Address}/_emulator/ui/?cluster=suite-1#state`);
  await main(page).getByText("This port reaches only the cluster suite-1").waitFor();
  assert.deepEqual(await page.getByLabel("Cluster", { exact: true }).locator("option").allTextContents(), ["suite-1"]);
  await server.send("DELETE", "/_emulator/clusters/suite-1");
  await page.getByText("The cluster suite-1 was deleted, or the server has stopped").waitFor();
});

withPage("a redirect keeps the cluster", async (page, server) => {
  await create(server, "sw");
  await page.goto(`${server.address}/?cluster=sw#pools`);
  await click(page, "Create a pool…");
  await submitDialog(page, { Name: "edge" }, "Create");
  assert.ok((await namesIn(server, "sw", "/v1/node/pools")).includes("edge"));
  assert.ok(!(await namesIn(server, "", "/v1/node/pools")).includes("edge"));

  await page.goto(`${server.address}/ui/?cluster=sw`);
  await page.getByRole("link", { name: "dashboard" }).click();
  await counts(page).getByText("ready").waitFor();
  assert.equal(await chosen(page).textContent(), "sw");
  await page.goto(`${server.address}/swagger?cluster=sw`);
  await page.getByText("Requests go to the cluster sw.").waitFor();
});

withPage("the manual's links keep the cluster", async (page, server) => {
  await create(server, "sw");
  await page.goto(`${server.address}/?cluster=sw`);
  const [manual] = await Promise.all([page.context().waitForEvent("page"), page.getByRole("link", { name: "Docs" }).click()]);
  await manual.waitForURL("**/manual/?cluster=sw");
  await manual.getByRole("navigation").getByRole("link", { name: "Overview" }).click();
  await manual.waitForURL("**/README.md?cluster=sw");
  const header = manual.getByRole("banner");
  assert.equal(await header.getByRole("link", { name: "Swagger" }).getAttribute("href"), `${server.address}/swagger/index.html?cluster=sw`);

  await header.getByRole("link", { name: "Dashboard" }).click();
  await counts(manual).getByText("ready").waitFor();
  assert.equal(await chosen(manual).textContent(), "sw");
});

withPage("Swagger's link to the manual keeps the cluster", async (page, server) => {
  await create(server, "sw");
  await page.goto(`${server.address}/swagger/index.html?cluster=sw`);
  const [manual] = await Promise.all([page.context().waitForEvent("page"), page.getByRole("link", { name: "Docs", exact: true }).click()]);

  await manual.getByRole("banner").getByRole("link", { name: "Dashboard" }).click();
  await counts(manual).getByText("ready").waitFor();
  assert.equal(await chosen(manual).textContent(), "sw");
});

withPage("a deleted cluster is created again as the advice says", async (page, server) => {
  await create(server, "two");
  for (const [address, link] of [
    [`${server.address}/?cluster=two`, "Create it again"], [`http://two.localhost:${server.port}/`, "open the default cluster"],
  ]) {
    await page.goto(address);
    await counts(page).getByText("ready").waitFor();
    await server.send("DELETE", "/_emulator/clusters/two");
    await page.getByRole("link", { name: link }).click();
    await click(page, "Create a cluster…");
    await submitDialog(page, { Name: "two" }, "Create");
    await counts(page).getByText("ready").waitFor();
    assert.doesNotMatch(await page.locator("nn-messages code").innerText(), /X-Emulator-Cluster/);
    assert.notDeepEqual(await namesIn(server, "two", "/v1/nodes"), []);
  }
});
