// @ts-check
// The search for nodes and node pools. Letter case and outer spaces do not matter.
import { model } from "./feed.js";
import { filterString } from "./text.js";

/** @typedef {import("./feed.js").FeedNode} FeedNode */
/** @typedef {import("./feed.js").Pool} Pool */

const fields = /** @type {const} */ (["Name", "ID", "NodePool"]);
const failureWords = ["failed", "broken", "unhealthy", "drivers"];

/** A regular expression that is valid in JavaScript and in Nomad's filters. @param {string} text @returns {string} */
const patternOf = text => text.trim().replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

/** @param {string} text @returns {(node: FeedNode) => boolean} */
export function searchTest(text) {
  const pattern = new RegExp(patternOf(text), "iu");
  const hasFailure = failureTest(text);
  return node => fields.some(field => pattern.test(node[field])) || hasFailure(node);
}

/** Each word must begin the name of a failed driver, or a word for its failure. @param {string} text @returns {(node: FeedNode) => boolean} */
function failureTest(text) {
  const words = text.toLowerCase().trim().split(/\s+/);
  return ({ FailedDrivers }) => FailedDrivers !== undefined
    && words.every(word => [...FailedDrivers, ...failureWords].some(known => known.toLowerCase().startsWith(word)));
}

/** The same search as a filter of Nomad's API. @param {string} text @returns {string} */
export function searchFilter(text) {
  const tests = fields.map(field => `${field} matches ${filterString(`(?i)${patternOf(text)}`)}`);
  // A filter cannot tell a driver that has failed from one that the machine never had, so it names the nodes.
  const failed = [...model.nodes.values()].filter(failureTest(text)).map(node => node.ID);
  if (failed.length > 0) tests.push(`ID matches "${failed.join("|")}"`);
  return `(${tests.join(" or ")})`;
}

/** The pools with a text in their name, description or metadata. @param {string} text @returns {Pool[]} */
export const findPools = text => model.pools.filter(pool =>
  [pool.Name, pool.Description, ...Object.entries(pool.Meta ?? {}).flat()].some(part => part.toLowerCase().includes(text.toLowerCase())));

/** The nodes that have the text as their whole name or ID. Those in the same letter case win. @param {string} text @returns {FeedNode[]} */
export function nodesCalled(text) {
  const pattern = new RegExp(`^${patternOf(text)}$`, "iu");
  const nodes = [...model.nodes.values()].filter(node => pattern.test(node.Name) || pattern.test(node.ID));
  const exact = nodes.filter(node => node.Name === text.trim());
  return exact.length > 0 ? exact : nodes;
}
