// Measures how soon the page shows a fleet and a change. Only a change that is late in all three tries is a failure: the time of
// painting depends on what else the machine does.
import { open, start } from "./server.js";

const updateLimit = 1000;
const paintLimits = [[5_000, 1500], [50_000, 5000]];

/** Waits until the header has this text and the frame with it has been painted. */
async function shown(page, text) {
  await page.waitForFunction(wanted => document.querySelector(".counts")?.textContent.includes(wanted) && document.querySelector("nn-grid canvas"), text);
  await page.evaluate(() => new Promise(done => requestAnimationFrame(() => setTimeout(done))));
}

async function measure(name, limit, run) {
  const times = [];
  for (let i = 0; i < 3; i++) {
    const since = performance.now();
    await run(i);
    times.push(Math.round(performance.now() - since));
  }

  console.log(`${name}: ${times.join(", ")} ms (limit ${limit} ms)`);
  return Math.min(...times) < limit;
}

const server = await start();
const { page, close } = await open();
try {
  for (const [count, limit] of paintLimits) {
    const text = count.toLocaleString("en");
    await page.goto("about:blank");
    await server.send("POST", "/_emulator/reset", { Seed: "empty" });
    await server.send("POST", "/_emulator/nodes/scale", { Count: count });
    await measure(`${text} nodes painted`, limit, async () => {
      await page.goto(server.address);
      await shown(page, `${text} ready`);
    });
    const nodes = await server.send("GET", "/v1/nodes?per_page=3");
    const isInTime = await measure(`a change among ${text} nodes shown`, updateLimit, async i => {
      await server.send("PUT", `/_emulator/node/${nodes[i].ID}/status`, { Status: "down" });
      await shown(page, `${i + 1} down`);
    });
    if (!isInTime) process.exitCode = 1;
  }
} finally {
  await server.stop();
  await close();
}
