// @ts-check
// <nn-restore>: saves the cluster's state with one press, and restores a snapshot or a seed.
import { act, json } from "./api.js";
import { clusterName } from "./clusters.js";
import { ask, confirm } from "./dialog.js";
import { model, on } from "./feed.js";
import { html } from "./html.js";
import { plural } from "./text.js";

/** The names of the seeds. The built-in ones work even if the server cannot read its folder of seeds. */
export let seeds = ["demo", "empty"];

/** Why the seeds could not be listed, or an empty string. */
export let seedsError = "";

/** @type {Promise<{ Seeds: string[] }> | undefined} */
let request;

/** Calls the listener at once, and whenever the state or the seeds can be others. @param {() => void} listener */
export const onSeeds = listener => on(["state", "connection"], async () => {
  if (model.isConnected) {
    request ??= json("/_emulator/seeds").finally(() => request = undefined);
    await request.then(({ Seeds }) => [seeds, seedsError] = [Seeds, ""], error => seedsError = error.message);
  }
  listener();
});

/** A name that no snapshot has. */
export function newSnapshotName() {
  let number = 1;
  while (model.snapshots.some(({ Name }) => Name === `snapshot-${number}`)) number++;
  return `snapshot-${number}`;
}

/** What a reset, a restore or an upload replaces. */
export const lossText = () =>
  `Replaces everything in the cluster${clusterName() ? ` ${clusterName()}` : ""}: ${plural(model.nodes.size, "node")}, ${plural(model.pools.length, "node pool")} and ${plural(model.jobs.size, "job")}. To keep them, save a snapshot first.${
    model.cluster?.Acl ? " Each ACL token that the new state does not have stops working, including the management token." : ""}`;

const resetText = "A reset to a seed also removes the fault rules, the requests and the history, and returns the clock and the cluster's options to the server's settings.";

/** @param {string} name */
const sendRestore = name => act("POST", `/_emulator/snapshots/${name}/restore`);

/** @param {string} seed */
const sendReset = seed => act("POST", "/_emulator/reset", { Seed: seed });

/** @param {string} name */
export const restore = name => confirm(`Restore ${name}`, lossText(), "Restore", () => sendRestore(name));

/** @param {string} seed */
export const reset = seed => confirm(`Reset to ${seed}`, `${lossText()} ${resetText}`, "Reset", () => sendReset(seed));

const chooseState = () => ask("Restore a snapshot or a seed", html`
  <label>State <select name="State" required autofocus><option value="">Choose…</option>
    ${model.snapshots.length > 0 && html`<optgroup label="Snapshots">${model.snapshots.map(({ Name }) => html`<option value="snapshot ${Name}">${Name}</option>`)}</optgroup>`}
    <optgroup label="Seeds">${seeds.map(name => html`<option value="seed ${name}">${name}</option>`)}</optgroup></select></label>
  <p class="loss">${lossText()} ${resetText}</p>`, "Replace the cluster", ({ State }) => {
  const name = State.slice(State.indexOf(" ") + 1);
  return State.startsWith("seed ") ? sendReset(name) : sendRestore(name);
});

customElements.define("nn-restore", class extends HTMLElement {
  connectedCallback() {
    this.innerHTML = `<button value="save" title="Save the cluster's state as a snapshot">Save snapshot</button><button value="restore">Restore…</button>`;
    this.addEventListener("click", async ({ target }) => {
      if (target instanceof HTMLButtonElement) await (target.value === "save" ? act("PUT", `/_emulator/snapshots/${newSnapshotName()}`) : chooseState());
    });
  }
});
