// What the tests of the dashboard have in common.
import { after, test } from "node:test";
import { launch, open, start } from "./server.js";

// Starting a browser and a server takes longer than most tests, so those of a file share them.
const browser = await launch();
const server = await start();
after(() => Promise.all([browser.close(), server.stop()]));

async function resetServer() {
  const { Clusters } = await server.send("GET", "/_emulator/clusters");
  for (const { Name } of Clusters) await server.send("DELETE", `/_emulator/clusters/${encodeURIComponent(Name)}`);
  const { Snapshots } = await server.send("GET", "/_emulator/snapshots");
  for (const { Name } of Snapshots) await server.send("DELETE", `/_emulator/snapshots/${encodeURIComponent(Name)}`);
  await server.send("POST", "/_emulator/reset");
}

const task = { Name: "t", Driver: "docker", Config: { image: "nginx" }, Resources: { CPU: 100, MemoryMB: 128 } };

export const web = { ID: "web", Datacenters: ["*"], TaskGroups: [{ Name: "g", Count: 2, Tasks: [task] }] };

/** Runs a test with the demo and its own page. */
export const withPage = (name, run) => test(name, async () => {
  await resetServer();
  const { page, close } = await open({}, browser);
  try {
    await page.goto(server.address);
    await page.getByLabel("Nodes by state").getByText("ready").waitFor();
    await run(page, server);
  } finally {
    await close();
  }
});

/** Fills a dialog's fields and submits it. */
export async function submitDialog(page, fields, button) {
  const dialog = page.getByRole("dialog");
  for (const [name, value] of Object.entries(fields)) await dialog.locator(`[name="${name}"]`).fill(value);
  await dialog.getByRole("button", { name: button, exact: true }).click();
  await dialog.waitFor({ state: "detached" });
}

/** Leaves three nodes and the job web, and returns the node of one of its allocations. */
export async function runWeb(server) {
  await server.send("POST", "/_emulator/reset", { Seed: "empty" });
  await server.send("POST", "/_emulator/nodes/scale", { Count: 3 });
  await server.send("PUT", "/v1/jobs", { Job: web });
  await server.send("POST", "/_emulator/clock/advance", { By: "1m" });
  const [{ NodeID, NodeName }] = await server.send("GET", "/v1/job/web/allocations");
  return { NodeID, NodeName };
}

/** Drains all nodes of the demo's pool prod-eng, so that its jobs have no node left. */
export async function drainPool(server, Deadline) {
  for (const { ID } of await server.send("GET", "/v1/node/pool/prod-eng/nodes")) {
    await server.send("PUT", `/v1/node/${ID}/drain`, { DrainSpec: { Deadline } });
  }
}

export const click = (within, name) => within.getByRole("button", { name, exact: true }).click();

export const main = page => page.getByRole("main");

export const tab = (page, name) => page.getByRole("navigation").getByRole("link", { name }).click();

/** Registers ready nodes, and returns their IDs. */
export async function addNodes(server, ...nodes) {
  const Nodes = nodes.map(node => ({ Status: "ready", ...typeof node === "string" ? { Name: node } : node }));
  return (await server.send("PUT", "/_emulator/nodes", { Nodes, Fill: true })).Nodes.map(node => node.ID);
}

/** Loads the page again at an address such as jobs?job=…, so that it has the present state. */
export async function visit(page, server, address) {
  await page.goto("about:blank");
  await page.goto(`${server.address}/_emulator/ui/#${address}`);
  await page.getByLabel("Nodes by state").getByText(/\d \w+|no nodes/).first().waitFor();
}

/** Holds back the page's requests to a URL until the returned function is called. */
export async function hold(page, url) {
  let release;
  const released = new Promise(done => release = done);
  await page.route(url, async route => {
    await released;
    await route.continue();
  });
  return release;
}
