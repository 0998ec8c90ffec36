// Nodes and pools are easy to find and to read.
import assert from "node:assert/strict";
import { addNodes, click, main, submitDialog, tab, visit, web, withPage } from "./steps.js";

async function search(page, text) {
  await page.getByLabel("Find nodes").fill(text);
  await page.keyboard.press("Enter");
}

withPage("Enter opens the node with the exact name or ID, and does not guess among several", async (page, server) => {
  const ids = await addNodes(server, ...Array.from({ length: 30 }, (_, i) => `web-${30 - i}`), "gpu-1", "twin", "twin");
  const drawer = page.getByRole("complementary", { name: "Node" });
  await visit(page, server, "fleet");
  for (const [text, name] of [["web-1", "web-1"], [" WEB-2 ", "web-2"], [ids[0], "web-30"], ["eb-17", "web-17"]]) {
    await search(page, text);
    await drawer.getByRole("heading", { name, exact: true }).waitFor();
    await page.keyboard.press("Escape");
    await drawer.waitFor({ state: "hidden" });
  }

  for (const text of ["web-", "twin"]) {
    await search(page, text);
    await page.locator("nn-grid canvas:focus").waitFor();
    assert.doesNotMatch(page.url(), /node=/);
  }
  await search(page, "gpu");
  await page.getByRole("region", { name: "Pool gpu" }).waitFor();
});

withPage("a search for nodes hides no pool, and each panel keeps its search", async page => {
  const search = page.getByLabel("Find nodes");
  await search.fill("nomad-4");
  await tab(page, "Pools");
  await page.getByRole("region", { name: "Pool gpu" }).waitFor();
  assert.equal(await search.inputValue(), "");
  await search.fill(" GPU ");
  await main(page).getByRole("heading", { name: "1 node pool with “GPU”" }).waitFor();
  await tab(page, "Nodes");
  await page.getByText("1 node matches").waitFor();
  assert.equal(await search.inputValue(), "nomad-4");
});

withPage("no search hides a new pool, node or job", async (page, server) => {
  await visit(page, server, "pools?pool=gpu&find=nomad-4&jobs=example&as=list");
  await click(page, "Create a pool…");
  await submitDialog(page, { Name: "edge" }, "Create");
  await page.getByRole("region", { name: "Pool edge" }).waitFor();
  await tab(page, "Nodes");
  await click(page, "Add nodes…");
  await submitDialog(page, { Name: "fresh" }, "Add");
  await main(page).getByRole("row", { name: "fresh" }).waitFor();
  await tab(page, "Jobs");
  await click(page, "Register a job…");
  await submitDialog(page, { Job: JSON.stringify({ ...web, ID: "own" }) }, "Register");
  await main(page).getByRole("row", { name: /^own / }).waitFor();
});

withPage("letter case and outer spaces matter neither to the search nor to its filter", async (page, server) => {
  await addNodes(server, "Größe.1", "größe-1");
  for (const [text, name] of [["Nomad-4", "nomad-4"], [" nomad-4 ", "nomad-4"], ["GRÖßE.", "Größe.1"]]) {
    await visit(page, server, "fleet");
    await page.getByLabel("Find nodes").fill(text);
    await page.getByText("1 node matches").waitFor();
    const nodes = await server.send("GET", await page.locator(".expression a").getAttribute("href"));
    assert.deepEqual(nodes.map(node => node.Name), [name]);
  }
});

withPage("the list keeps names readable beside a machine that is off", async (page, server) => {
  const [id] = await addNodes(server, "nomad-client-17");
  await server.send("PUT", `/_emulator/node/${id}/terminate`, { ByService: false });
  for (const width of [1280, 1024, 700]) {
    await page.setViewportSize({ width, height: 800 });
    await visit(page, server, "fleet?as=list");
    const { height } = await main(page).getByRole("button", { name: "nomad-client-17" }).boundingBox();
    assert.ok(height < 30, `The name has several lines at ${width} px.`);
    if (width === 1280) assert.ok(await main(page).evaluate(panel => panel.scrollWidth <= panel.clientWidth));
  }
});

withPage("tiles with long names differ, and have a tooltip", async (page, server) => {
  const names = ["01", "02"].map(number => `production-nomad-client-eu-west-1a-${number}`);
  await addNodes(server, ...names);
  await page.addInitScript(() => {
    const { prototype } = globalThis.CanvasRenderingContext2D;
    const { fillText } = prototype;
    globalThis.drawn = new Set();
    prototype.fillText = function (text, ...place) {
      globalThis.drawn.add(text);
      fillText.call(this, text, ...place);
    };
  });
  await visit(page, server, "fleet?find=production-nomad");
  await page.locator("nn-grid canvas").hover({ position: { x: 20, y: 20 } });
  await page.locator(".focused:not(.unseen)").getByText(names[0]).waitFor();
  const drawn = await page.evaluate(() => [...globalThis.drawn]);
  assert.deepEqual(drawn.filter(text => text.startsWith("pro")).map(text => text.slice(-5)), ["1a-01", "1a-02"]);
});

withPage("each of many pools can be chosen", async (page, server) => {
  await addNodes(server, ...Array.from({ length: 19 }, (_, i) => ({ Name: `n${i}`, NodePool: `team-${i}` })));
  await visit(page, server, "fleet");
  const group = page.getByRole("group", { name: "Pool" });
  for (const name of ["team-18", "team-17"]) {
    await group.getByRole("combobox").selectOption(name);
    await group.getByRole("button", { name, pressed: true }).waitFor();
    await page.getByText(`NodePool == "${name}"`).waitFor();
  }

  await page.getByLabel("Find nodes").fill("team-");
  await page.getByRole("link", { name: "7 more pools" }).click();
  await main(page).getByRole("heading", { name: "19 node pools" }).waitFor();
});

withPage("counts and badges push no tab out of sight", async (page, server) => {
  await server.send("PUT", "/v1/jobs", { Job: { ...web, Datacenters: ["nowhere"] } });
  await server.send("POST", "/_emulator/faults", { Status: 503 });
  await fetch(`${server.address}/v1/nodes`);
  await page.getByText("1 job below count").waitFor();
  for (const width of [1280, 1024, 700]) {
    await page.setViewportSize({ width, height: 800 });
    for (const element of [page.getByRole("navigation"), page.locator("html")]) {
      assert.ok(await element.evaluate(one => one.scrollWidth <= one.clientWidth), `${width} px`);
    }
  }
});
