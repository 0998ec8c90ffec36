// @ts-check
// The drivers of a node: their states, and the dialog that changes one.
import { act } from "./api.js";
import { ask } from "./dialog.js";
import { html } from "./html.js";
import { titleOf } from "./node-names.js";

/** @typedef {import("./feed.js").FeedNode} FeedNode */
/** @typedef {{Healthy: boolean, Detected: boolean, HealthDescription?: string}} Driver */
/** @typedef {Record<string, Driver | null>} Drivers */

/** @type {Record<string, Driver>} */
const states = {
  healthy: { Healthy: true, Detected: true },
  unhealthy: { Healthy: false, Detected: true },
  "not detected": { Healthy: false, Detected: false },
};

/** @param {Driver | null} driver @returns {string} */
function stateOf(driver) {
  if (!driver?.Detected) return "not detected";
  return driver.Healthy ? "healthy" : "unhealthy";
}

/** Such as "docker failed"; empty if no driver has. @param {FeedNode} node @returns {string} */
export const failureText = node => node.FailedDrivers ? `${node.FailedDrivers.join(" and ")} failed` : "";

/** @param {Drivers | null} drivers @param {string[]} [failed] @returns {unknown} */
export function driversView(drivers, failed = []) {
  const rows = Object.entries(drivers ?? {}).map(([name, driver]) => {
    const [state, description] = [stateOf(driver), driver?.HealthDescription ?? ""];
    const style = failed.includes(name) ? "failed" : state === "not detected" && "hint";
    return html`<div class="${style}">${name} (${state}) ${description.toLowerCase() !== state && html`<small>${description}</small>`}</div>`;
  });
  return rows.length > 0 ? rows : "none";
}

/**
 * Proposes to repair a driver that has failed, or else to break one.
 * @param {string} id @param {FeedNode[]} nodes The node, unless it has gone.
 * @param {Drivers} drivers @returns {Promise<unknown>} Null if the user cancels.
 */
export function changeDriver(id, nodes, drivers) {
  const names = Object.keys(drivers).sort();
  const proposed = nodes[0]?.FailedDrivers?.[0] ?? names.find(name => stateOf(drivers[name]) === "healthy") ?? names[0];
  const answer = ask(`Change a driver of ${titleOf(nodes)}`, html`
    <label>Driver <select name="Name" autofocus>${names.map(name => html`
      <option value="${name}" ${name === proposed && html`selected`}>${name} (${stateOf(drivers[name])})</option>`)}</select></label>
    <label>New state <select name="State">${Object.keys(states).map(state => html`<option>${state}</option>`)}</select></label>
    <label>Description <input name="Description" placeholder="the usual text"></label>`, "Change", ({ Name, State, Description }) =>
    act("PUT", `/_emulator/node/${id}/driver`, { Name, ...states[State], HealthDescription: Description || undefined }));

  const [driver, state] = /** @type {NodeListOf<HTMLSelectElement>} */ (document.querySelectorAll("dialog:last-of-type select"));
  const proposeState = () => state.value = stateOf(drivers[driver.value]) === "healthy" ? "unhealthy" : "healthy";
  driver.addEventListener("change", proposeState);
  proposeState();
  return answer;
}
