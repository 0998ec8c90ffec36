// @ts-check
// The names of nodes in questions and messages.
import { model } from "./feed.js";
import { byName, listText, plural } from "./text.js";

/** @typedef {{ID: string, Name: string}} Named */

/** Sorts nodes by name. Nodes can share a name, so such a name gets the short ID. @param {Named[]} nodes @returns {Named[]} */
export function withDistinctNames(nodes) {
  const nodesByName = Map.groupBy(model.nodes.values(), node => node.Name);
  return nodes
    .map(({ ID, Name }) => ({ ID, Name: (nodesByName.get(Name)?.length ?? 0) > 1 ? `${Name} (${ID.slice(0, 8)})` : Name }))
    .sort(byName);
}

/** @param {Named[]} nodes @param {number} [most] @returns {string} */
export const namesOf = (nodes, most) => listText(withDistinctNames(nodes).map(node => node.Name), most);

/** The name of a single node, or the number of several. @param {Named[]} nodes @returns {string} */
export const titleOf = nodes => nodes.length === 1 ? namesOf(nodes) : plural(nodes.length, "node");
