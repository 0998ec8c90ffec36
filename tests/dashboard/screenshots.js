// Makes the pictures of the README and of docs/dashboard.md anew. They show the demo as a first start does, with its port.
import { fileURLToPath } from "node:url";
import { open, start } from "./server.js";

const folder = fileURLToPath(new URL("../../docs/images/", import.meta.url));
const server = await start({ port: 4646, clock: "real" });
const { page, close } = await open({ colorScheme: "light", viewport: { width: 1440, height: 560 } });
await page.goto(server.address);
await page.locator("nn-grid canvas").first().waitFor();
await page.waitForTimeout(500);
await page.screenshot({ path: `${folder}dashboard.png` });
await page.getByRole("button", { name: "Rehearse drain…" }).first().click();
await page.getByRole("dialog").locator("[name=Filter]").fill('NodePool == "prod-eng"');
await page.getByRole("dialog").getByRole("button", { name: "Rehearse", exact: true }).click();
await page.getByRole("dialog", { name: "Rehearsal" }).screenshot({ path: `${folder}dashboard-rehearsal.png` });
await page.goto("about:blank");
await page.goto(`${server.address}/_emulator/ui/#pools`);
await page.getByRole("region", { name: "Pool gpu" }).waitFor();
await page.setViewportSize({ width: 1440, height: 760 });
await page.screenshot({ path: `${folder}dashboard-pools.png` });
await close();
await server.stop();
