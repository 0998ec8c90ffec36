// @ts-check
// The dialogs that create, edit and delete a node pool. The server validates; its errors appear in the dialog.
import { act, json, readForAction } from "./api.js";
import { ask, confirm } from "./dialog.js";
import { model } from "./feed.js";
import { html } from "./html.js";
import { plural } from "./text.js";

/** @typedef {{SchedulerAlgorithm?: string, MemoryOversubscriptionEnabled?: boolean | null}} Scheduler */
/**
 * The fields of a pool in Nomad's API that the form shows.
 * @typedef {object} ApiPool
 * @property {string} [Description]
 * @property {Record<string, string> | null} [Meta]
 * @property {Scheduler | null} [SchedulerConfiguration]
 */

/** @typedef {Map<string, string>} Values What the form can change, with one entry for each key of the metadata. */

const metaPrefix = "Meta.";

/** @param {string} name @returns {string} */
const pathOf = name => `/v1/node/pool/${encodeURIComponent(name)}`;

/** @returns {Promise<unknown>} Null if the user cancels. */
export async function createPool() {
  const fields = html`<label>Name <input name="Name" required autofocus></label>${fieldsOf({})}`;
  return ask("Create a node pool", fields, "Create", async form => {
    // Nomad has one request for both, and would replace the pool.
    if (model.pools.some(pool => pool.Name === form.Name)) throw new Error(`The pool ${form.Name} exists. Edit it, or use another name.`);
    return act("PUT", "/v1/node/pools", bodyOf(form.Name, valuesOfForm(form), {}));
  });
}

/** @param {string} name @returns {Promise<void>} */
export async function editPool(name) {
  const response = await readForAction(pathOf(name));
  if (!response) return;
  /** @type {ApiPool} */
  const pool = await response.json();
  const opened = valuesOf(pool);
  let seen = opened;
  // A write replaces the whole pool, so the edits are applied to its newest version.
  await ask(`Edit ${name}`, fieldsOf(pool), "Save", async form => {
    const typed = valuesOfForm(form);
    const newest = await readAgain(name);
    const values = valuesOf(newest);
    const edited = [...new Set([...opened.keys(), ...typed.keys()])].filter(key => typed.get(key) !== opened.get(key));
    const conflicts = edited.filter(key => values.get(key) !== seen.get(key) && values.get(key) !== typed.get(key));
    seen = new Map(values);
    if (conflicts.length > 0) {
      const changes = conflicts.map(key => `${key} is ${values.has(key) ? `“${values.get(key)}”` : "not set"}`).join(", ");
      throw new Error(`Another client has changed this pool: ${changes}. Save again to replace that with your input.`);
    }

    for (const key of edited) {
      const value = typed.get(key);
      if (value === undefined) values.delete(key);
      else values.set(key, value);
    }
    return act("PUT", pathOf(name), bodyOf(name, values, newest));
  });
}

/** @param {string} name @returns {Promise<ApiPool>} */
const readAgain = name => json(pathOf(name)).catch(error => {
  throw error.cause === 404 ? new Error(`Another client has deleted the pool ${name}. Cancel, and create it again if you need it.`) : error;
});

/** @param {string} name @returns {Promise<void>} */
export async function deletePool(name) {
  const nodes = [...model.nodes.values()].filter(node => node.NodePool === name).length;
  const jobs = [...model.jobs.values()].filter(job => job.NodePool === name && job.Status !== "dead").length;
  const text = `Removes the pool with its description, metadata and scheduler settings. It has ${plural(nodes, "node")} and ${
    plural(jobs, "active job")}.${nodes + jobs > 0 ? " Nomad deletes only a pool that has neither." : ""}
    A machine that registers a node in it later creates the pool again, without these settings.`;
  await confirm(`Delete ${name}`, text, "Delete", () => act("DELETE", pathOf(name)));
}

/** @param {ApiPool} pool @returns {unknown} */
function fieldsOf({ Description, Meta, SchedulerConfiguration: scheduler }) {
  const lines = Object.entries(Meta ?? {}).map(([key, value]) => `${written(key)} = ${written(value)}`);
  return html`
    <label>Description <textarea name="Description" rows="2" class="prose">\n${Description}</textarea></label>
    <label>Metadata, one key = value on each line
      <textarea name="Meta" rows="4" spellcheck="false" placeholder="team = engineering">${lines.join("\n")}</textarea></label>
    <label>Scheduler algorithm ${choice("Algorithm", { binpack: "binpack", spread: "spread" }, scheduler?.SchedulerAlgorithm)}</label>
    <label>Memory oversubscription
      ${choice("Oversubscription", { true: "on", false: "off" }, String(scheduler?.MemoryOversubscriptionEnabled))}</label>`;
}

/** @param {string} name @param {Record<string, string>} options @param {string | undefined} chosen @returns {unknown} */
const choice = (name, options, chosen) => html`<select name="${name}"><option value="">as the cluster</option>${
  Object.entries(options).map(([value, text]) => html`
    <option value="${value}" ${value === chosen && html`selected`}>${text}</option>`)}</select>`;

/** Quotes a key or value that would not be read back as it is. @param {string} text @returns {string} */
const written = text => /^$|^[\s"]|\s$|[=\p{Cc}\u2028\u2029]/u.test(text) ? JSON.stringify(text) : text;

/** @param {string} line @returns {[string, string]} */
function readPair(line) {
  const parts = /^("(?:[^"\\]|\\.)*"|[^=]+?)\s*=\s*(.*)$/s.exec(line);
  if (!parts) throw new Error(`Write the metadata “${line}” as key = value.`);
  try {
    const [key, value] = parts.slice(1).map(text => text.startsWith('"') ? JSON.parse(text) : text);
    return [key, value];
  } catch {
    throw new Error(`Write the quoted text in “${line}” as a string of JSON.`);
  }
}

/**
 * @param {Record<string, string | undefined>} settings @param {[string, string][]} meta
 * @returns {Values}
 */
const valuesFrom = (settings, meta) => new Map([
  .../** @type {[string, string][]} */ (Object.entries(settings).filter(([, value]) => value)),
  ...meta.map(([key, value]) => /** @type {[string, string]} */ ([metaPrefix + key, value])),
]);

/** @param {ApiPool} pool @returns {Values} */
const valuesOf = ({ Description, Meta, SchedulerConfiguration: scheduler }) => valuesFrom(
  { Description, Algorithm: scheduler?.SchedulerAlgorithm, Oversubscription: scheduler?.MemoryOversubscriptionEnabled?.toString() },
  Object.entries(Meta ?? {}));

/** @param {Record<string, string>} form @returns {Values} */
function valuesOfForm({ Description, Algorithm, Oversubscription, Meta }) {
  const pairs = Meta.split("\n").map(line => line.trim()).filter(Boolean).map(readPair);
  const repeated = [...Map.groupBy(pairs, ([key]) => key)].find(([, same]) => same.length > 1);
  if (repeated) throw new Error(`The metadata has the key “${repeated[0]}” more than once. Keep one of its lines.`);
  return valuesFrom({ Description, Algorithm, Oversubscription }, pairs);
}

/**
 * The body keeps each field that the form does not show.
 * @param {string} name @param {Values} values @param {ApiPool} before @returns {object}
 */
function bodyOf(name, values, before) {
  const meta = [...values].filter(([key]) => key.startsWith(metaPrefix)).map(([key, value]) => [key.slice(metaPrefix.length), value]);
  const scheduler = {
    ...before.SchedulerConfiguration,
    SchedulerAlgorithm: values.get("Algorithm"),
    MemoryOversubscriptionEnabled: values.has("Oversubscription") ? values.get("Oversubscription") === "true" : undefined,
  };
  return {
    ...before,
    Name: name,
    Description: values.get("Description"),
    Meta: meta.length > 0 ? Object.fromEntries(meta) : undefined,
    SchedulerConfiguration: Object.values(scheduler).some(value => value !== undefined) ? scheduler : undefined,
    // The server sets these fields.
    Hash: undefined,
    CreateIndex: undefined,
    ModifyIndex: undefined,
  };
}
