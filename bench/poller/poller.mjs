// The test that NomadNodes.Benchmarks measures in JavaScript.
import { bubble } from "../../fixtures/javascript/index.js";
import { AsyncResource } from "node:async_hooks";
import { setTimeout as sleep } from "node:timers/promises";

/** @param {string} address */
async function poll(address) {
  for (;;) {
    await fetch(`${address}/v1/nodes`).then((response) => response.arrayBuffer()).catch(() => {});
    await sleep(30_000);
  }
}

// Only code outside of the bubble reads the real time.
const realNow = AsyncResource.bind(() => performance.now());

await bubble(async (nomad) => {
  await nomad.addNodes(["a", "b", "c"]);
  const start = realNow();
  poll(nomad.address);
  await nomad.sleep(`${process.env.POLLER_SECONDS}s`);
  console.log(`The service has run for ${Math.round(realNow() - start)} ms.`);
});
