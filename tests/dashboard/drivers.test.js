// A driver fails, the page shows it, and the user repairs it.
import assert from "node:assert/strict";
import { click, main, submitDialog, tab, visit, web, withPage } from "./steps.js";

const drawer = page => page.getByRole("complementary", { name: "Node" });

const idOf = async (server, name) => (await server.send("GET", "/v1/nodes")).find(node => node.Name === name).ID;

const report = (server, id, Name, Healthy) => server.send("PUT", `/_emulator/node/${id}/driver`, { Name, Healthy });

const advance = (server, By) => server.send("POST", "/_emulator/clock/advance", { By });

async function reboot(server, id) {
  await server.send("PUT", `/_emulator/node/${id}/reboot`, { JoinAfter: "90s" });
  await advance(server, "3m");
}

/** Whether the map has a pixel in the colour of a failure. */
const hasMark = page => page.locator("nn-grid canvas").evaluateAll(all => all.some(canvas => {
  const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
  return data.some((red, i) => i % 4 === 0 && red === 0xd6 && data[i + 1] === 0x45 && data[i + 2] === 0x45);
}));

withPage("Evaluate places a job whose driver has recovered", async (page, server) => {
  const id = await idOf(server, "gpu-1");
  await report(server, id, "docker", false);
  await server.send("PUT", "/v1/jobs", { Job: { ...web, ID: "train", Namespace: "prod", NodePool: "gpu" } });
  await advance(server, "1m");
  await report(server, id, "docker", true);
  await advance(server, "1m");
  await visit(page, server, "jobs");
  const row = main(page).getByRole("row", { name: "train" });
  await row.getByText("missing drivers").waitFor();
  assert.equal(await main(page).getByRole("row", { name: "webapp" }).getByRole("button", { name: "Evaluate" }).count(), 0);

  await click(row, "Evaluate");
  await page.getByRole("status").getByText("/v1/job/train/evaluate?namespace=prod").waitFor();
  await advance(server, "1m");

  await row.getByText("2 of 2", { exact: true }).waitFor();
  await row.getByRole("button", { name: "Evaluate" }).waitFor({ state: "detached" });
});

for (const driver of ["docker", "exec"]) {
  withPage(`${driver} stays on the node's page after a reboot has made it undetected, and the dialog repairs it`, async (page, server) => {
    const id = await idOf(server, "gpu-1");
    await report(server, id, driver, false);
    await reboot(server, id);
    await visit(page, server, `fleet?node=${id}`);
    await drawer(page).getByText("raw_exec (not detected) disabled").waitFor();
    const description = (await server.send("GET", `/v1/node/${id}`)).Drivers[driver].HealthDescription;
    assert.deepEqual(await drawer(page).locator("dd .failed").allInnerTexts(), [`${driver} (not detected) ${description}`]);

    await click(page, "Change a driver…");
    const [name, state] = ["Name", "State"].map(field => page.getByRole("dialog").locator(`[name=${field}]`));
    assert.deepEqual([await name.inputValue(), await state.inputValue()], [driver, "healthy"]);
    await name.selectOption(driver === "docker" ? "exec" : "docker");
    assert.equal(await state.inputValue(), "unhealthy");
    await name.selectOption(driver);
    await submitDialog(page, {}, "Change");

    await drawer(page).getByText(`${driver} (healthy)`).waitFor();
    await drawer(page).getByRole("listitem").getByText(`${driver}: Healthy`).waitFor();
  });
}

withPage("the map, the list and the search show a failed driver, but none that a machine has never had", async (page, server) => {
  const id = await idOf(server, "gpu-1");
  const badge = page.getByRole("link", { name: /with a failed driver/ });
  assert.equal(await badge.count(), 0);
  await visit(page, server, "fleet?State=ready");
  await page.locator("nn-grid canvas").first().waitFor();
  assert.equal(await hasMark(page), false);

  await report(server, id, "docker", false);
  await badge.getByText("1 node").waitFor();
  assert.equal(await hasMark(page), true);

  await reboot(server, id);
  await badge.click();
  await page.getByText("1 node matches").waitFor();
  await page.getByLabel("Show").selectOption("list");
  await main(page).getByRole("row", { name: "gpu-1" }).getByText("docker failed").waitFor();
  await page.getByLabel("Find nodes").fill("java");
  await page.getByText("0 nodes match").waitFor();
  await page.getByLabel("Find nodes").fill("Docker");
  await page.getByText("1 node matches").waitFor();
  const filter = await page.locator(".expression code").innerText();
  assert.deepEqual((await server.send("GET", `/v1/nodes?filter=${encodeURIComponent(filter)}`)).map(node => node.ID), [id]);

  await report(server, id, "docker", true);
  await page.getByText("0 nodes match").waitFor();
  assert.equal(await badge.count(), 0);
});

withPage("the small squares of a large fleet show a failed driver", async (page, server) => {
  await server.send("POST", "/_emulator/reset", { Seed: "empty" });
  await server.send("POST", "/_emulator/nodes/scale", { Count: 100 });
  await tab(page, "Nodes");
  await page.getByRole("application", { name: "100 nodes" }).waitFor();
  assert.equal(await hasMark(page), false);

  await report(server, (await server.send("GET", "/v1/nodes"))[0].ID, "docker", false);

  await page.getByRole("link", { name: "1 node with a failed driver" }).waitFor();
  assert.equal(await hasMark(page), true);
});

withPage("a silent client cannot change a driver, and the page names the button to use first", async (page, server) => {
  const id = await idOf(server, "gpu-1");
  await visit(page, server, `fleet?node=${id}`);
  const button = disabled => page.getByRole("button", { name: "Change a driver…", disabled });

  await click(page, "Stop heartbeats");
  await drawer(page).getByText("Click “Resume heartbeats” first").waitFor();
  await button(true).waitFor();
  await click(page, "Resume heartbeats");
  await button(false).waitFor();
});

withPage("the change of a driver waits for the start of a machine that is off", async (page, server) => {
  const id = await idOf(server, "gpu-1");
  await visit(page, server, `fleet?node=${id}`);
  await server.send("PUT", `/_emulator/node/${id}/terminate`);
  await drawer(page).getByText("Takes effect when the machine has started.").waitFor();

  await click(page, "Change a driver…");
  await submitDialog(page, {}, "Change");
  await drawer(page).getByText("docker (healthy)").waitFor();
  await click(page, "Reboot…");
  await submitDialog(page, { JoinAfter: "30s" }, "Reboot");
  await click(page, "+1m");

  await drawer(page).locator("dd .failed").getByText("docker (not detected)").waitFor();
});
