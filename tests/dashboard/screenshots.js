// Makes the pictures of docs/dashboard.md anew.
import { fileURLToPath } from "node:url";
import { open, start } from "./server.js";

const folder = fileURLToPath(new URL("../../docs/images/", import.meta.url));
const server = await start();
await server.send("POST", "/_emulator/nodes/scale", { Count: 1500, Pools: { default: 6, gpu: 1, batch: 3 } });
const job = (ID, Count) => ({ Job: { ID, NodePool: "all", Datacenters: ["*"], TaskGroups: [{ Name: "g", Count, Tasks: [{ Name: "t", Driver: "docker", Config: { image: "nginx" }, Resources: { CPU: 2000, MemoryMB: 1024 } }] }] } });
for (const [id, count] of [["api", 12], ["shop", 40], ["search", 25]]) await server.send("PUT", "/v1/jobs", job(id, count));
await server.send("POST", "/_emulator/clock/advance", { By: "1m" });
const nodes = await server.send("GET", "/v1/nodes");
for (const node of nodes.filter((_, i) => i % 90 === 7)) await server.send("PUT", `/_emulator/node/${node.ID}/status`, { Status: "down" });
const busy = [...new Set((await server.send("GET", "/v1/allocations")).map(alloc => alloc.NodeID))].slice(0, 14);
for (const id of busy) await server.send("PUT", `/v1/node/${id}/drain`, { DrainSpec: { Deadline: 3600e9 } });

for (const path of ["/v1/nodes", "/v1/jobs?prefix=sh", "/v1/node/pools", "/v1/nodes?filter=NodeClass%20%3D%3D%20old", "/v1/job/none", `/v1/node/${busy[0]}`]) await fetch(server.address + path);

const { page, close } = await open({ colorScheme: "dark", viewport: { width: 1280, height: 720 } });
await page.goto(server.address);
await page.locator("nn-grid canvas").first().waitFor();
await page.waitForTimeout(500);
await page.screenshot({ path: `${folder}dashboard-fleet.png` });
await page.getByRole("navigation").getByRole("link", { name: "Pools" }).click();
await page.getByRole("region", { name: "Pool gpu" }).waitFor();
await page.screenshot({ path: `${folder}dashboard-pools.png` });
await page.getByRole("navigation").getByRole("link", { name: "Fleet" }).click();
await page.getByRole("button", { name: "Rehearse drain…" }).first().click();
await page.getByRole("dialog").locator("[name=Filter]").fill('NodePool == "prod-eng"');
await page.getByRole("dialog").getByRole("button", { name: "Rehearse", exact: true }).click();
await page.getByRole("dialog", { name: "Rehearsal" }).getByText(/^Draining/).waitFor();
await page.screenshot({ path: `${folder}dashboard-rehearsal.png` });
await close();
await server.stop();
