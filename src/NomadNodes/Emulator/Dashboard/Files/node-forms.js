// @ts-check
// The dialogs that add, drain and reboot nodes, and the questions before nodes or their allocations are lost.
import { act, json } from "./api.js";
import { ask, confirm } from "./dialog.js";
import { model } from "./feed.js";
import { html } from "./html.js";
import { namesOf, titleOf } from "./node-names.js";
import { goDuration, nanoseconds, plural } from "./text.js";

/** @typedef {import("./feed.js").FeedNode} FeedNode */

const durationPattern = "(\\d+(\\.\\d+)? *(ms|d|h|m|s) *)*";
// Nomad reads a deadline as nanoseconds in 64 bits.
const mostDays = 106_751;

/** @param {string} pool The pool that the form proposes. @returns {Promise<string | null>} The pool of the new nodes. */
export async function addNodes(pool) {
  const pools = model.pools.filter(({ Name }) => Name !== "all").map(({ Name }) => html`<option value="${Name}"></option>`);
  return ask("Add nodes", html`
    <p>Registers new nodes that are ready, at once or after a boot. The nodes of the cluster stay as they are.</p>
    <label>Number <input name="Count" type="number" min="1" max="10000" value="1" required autofocus></label>
    <label>Name; several nodes get a number after it <input name="Name" placeholder="node-1, node-2, …"></label>
    <label>Pool <input name="NodePool" value="${pool}" list="pool-names" required></label><datalist id="pool-names">${pools}</datalist>
    <label>Datacenter <input name="Datacenter" value="dc1" required></label>
    <label>Class <input name="NodeClass"></label>
    <label>Join after ${durationInput("JoinAfter")}</label>
    <label>Ready after ${durationInput("ReadyAfter")}</label>`, "Add", async ({ Count, Name, JoinAfter, ReadyAfter, ...others }) => {
    const Nodes = namesFor(Name, Number(Count)).map(name => ({ Name: name, ...others, Status: "ready" }));
    const body = { Nodes, Fill: true, JoinAfter: goDuration(JoinAfter) || undefined, ReadyAfter: goDuration(ReadyAfter) || undefined };
    // Later commands name these nodes by the IDs that the server has chosen.
    const withIds = (/** @type {{Nodes: {ID: string}[]}} */ added) =>
      ({ ...body, Nodes: Nodes.map((node, i) => ({ ID: added.Nodes[i].ID, ...node })) });
    return await act("PUT", "/_emulator/nodes", body, withIds) && others.NodePool;
  });
}

/** @param {FeedNode[]} nodes @param {(body: object) => Promise<unknown>} send Sends the drain request. @returns {Promise<void>} */
export async function askDrain(nodes, send) {
  await ask(`Drain ${titleOf(nodes)}`, html`<p>Drains ${namesOf(nodes)}, with ${allocationsOn(nodes)}.</p>
    <label>Deadline <input name="Deadline" value="1h" pattern="${durationPattern}" placeholder="none"
      title="A duration such as 30m or 1h30m; empty for no deadline" autofocus></label>
    <label class="check"><input type="checkbox" name="IgnoreSystemJobs" value="true"> Leave system jobs running</label>`, "Drain", async form => {
    const Deadline = nanoseconds(goDuration(form.Deadline)) ?? 0;
    if (Deadline > mostDays * 86_400e9) throw new Error(`Deadline: ${form.Deadline} is too long. Use at most ${mostDays}d, or leave it empty.`);
    return send({ DrainSpec: { Deadline, IgnoreSystemJobs: "IgnoreSystemJobs" in form } });
  });
}

/** @param {string} id @param {FeedNode[]} nodes The node, unless it has gone. @returns {Promise<void>} */
export async function reboot(id, nodes) {
  await ask(`Reboot ${titleOf(nodes)}`, html`
    <p>Ends the tasks of ${allocationsOn(nodes)}. A machine that is off for longer than its heartbeat's TTL loses its allocations.</p>
    <label>Join after ${durationInput("JoinAfter", "90s")}</label>
    <label>Ready after ${durationInput("ReadyAfter")}</label>`, "Reboot", form => act("PUT", `/_emulator/node/${id}/reboot`, {
    JoinAfter: goDuration(form.JoinAfter) || "0s", ReadyAfter: goDuration(form.ReadyAfter) || undefined, ByService: false,
  }));
}

/** @param {string} id @param {FeedNode[]} nodes The node, unless it has gone. @returns {Promise<unknown>} Null if the user cancels. */
export const addEvent = (id, nodes) => ask(`Add an event to ${titleOf(nodes)}`, html`
  <label>Message <input name="Message" required autofocus></label>
  <label>Subsystem <input name="Subsystem" value="Driver"></label>`, "Add", form => act("PUT", `/_emulator/node/${id}/events`, [form]));

/** @param {string} name @param {string} [value] */
const durationInput = (name, value = "") =>
  html`<input name="${name}" value="${value}" pattern="${durationPattern}" placeholder="at once"
    title="A duration such as 90s or 2m; empty for no wait">`;

/** @param {string} name @param {number} count @returns {string[]} */
function namesFor(name, count) {
  if (name && count === 1) return [name];
  const taken = new Set([...[...model.nodes.values()].map(node => node.Name), ...model.booting.Names]);
  const names = [];
  for (let number = 1; names.length < count; number++) {
    const next = `${name || "node"}-${number}`;
    if (!taken.has(next)) names.push(next);
  }
  return names;
}

/** @param {FeedNode[]} nodes @returns {string} */
const allocationsOn = nodes => plural(nodes.reduce((sum, node) => sum + node.Allocs, 0), "allocation");

/** @param {FeedNode[]} nodes @returns {string} */
const removalText = nodes => `Removes ${plural(nodes.length, "node")} with ${allocationsOn(nodes)} from the cluster: ${namesOf(nodes)}.`;

/** @param {FeedNode[]} nodes @param {() => Promise<unknown>} send @returns {Promise<unknown>} */
export const confirmRemoval = (nodes, send) => confirm(`Remove ${titleOf(nodes)}`, removalText(nodes), "Remove", send);

/** @param {string} id @param {FeedNode[]} nodes The node, unless it has gone. @returns {Promise<unknown>} Null if the user cancels. */
export const purge = (id, nodes) => ask(`Purge ${titleOf(nodes)}`, html`<p class="loss">${removalText(nodes)}</p>
  ${model.cluster?.RejoinAfterPurge && html`<p>A running machine registers its node again. That also creates its pool, if it is missing.</p>
    <label class="check"><input type="checkbox" name="Remove" value="true"> Remove the machine too, so that the node stays away</label>`}`,
"Purge", form => form.Remove ? act("DELETE", `/_emulator/node/${id}`) : act("PUT", `/v1/node/${id}/purge`));

/**
 * Asks only if allocations are lost: a node itself can be set ready again.
 * @param {FeedNode[]} nodes @param {() => Promise<unknown>} send @returns {Promise<unknown>}
 */
export const confirmDown = (nodes, send) => nodes.every(node => node.Allocs === 0)
  ? send()
  : confirm(`Take down ${titleOf(nodes)}`, `The cluster loses ${allocationsOn(nodes)} on ${namesOf(nodes)}.`, "Take down", send);

/** @param {string} id A draining node. @returns {Promise<void>} */
export async function forceDrain(id) {
  const drain = model.drains.find(({ ID }) => ID === id);
  const text = `Stops ${plural(drain?.Remaining ?? 0, "allocation")} at once, without waiting for replacements.`;
  const force = async () => {
    const { DrainStrategy } = await json(`/v1/node/${id}`);
    // The request would start a new drain.
    if (!DrainStrategy) throw new Error("The drain has already ended.");
    return act("PUT", `/v1/node/${id}/drain`, { DrainSpec: { Deadline: -1, IgnoreSystemJobs: DrainStrategy.IgnoreSystemJobs } });
  };
  await confirm(`Force the drain of ${drain ? namesOf([drain]) : id}`, text, "Force", force);
}
