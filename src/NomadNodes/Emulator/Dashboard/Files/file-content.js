// @ts-check
// What a file of a state or a seed contains, for the question before its upload. The server decides whether the file is valid.
import { fieldOf } from "./json-fields.js";
import { listText, plural } from "./text.js";

const mostNames = 5;
const mostCharacters = 80;

/** @param {string} text @returns {string} */
export function describeFile(text) {
  let root;
  try {
    root = JSON.parse(text);
  } catch {
    // The server also reads comments, several documents and a node pool in HCL.
    return text.trim() === "" ? "The file is empty."
      : `The file is not a single plain JSON document, so this page cannot count its objects. It begins with: ${
        text.trim().slice(0, mostCharacters)}`;
  }

  // Saved output of Nomad is a list of objects, or one object.
  if (Array.isArray(root)) return `The file contains only a list of ${counted(root, "object")}.`;
  if (nameOf(root)) return `The file contains only ${counted([root], "object")}.`;
  const generated = Number(fieldOf(fieldOf(root, "Fleet"), "Count") ?? 0);
  const parts = [
    counted(listOf(root, "Nodes"), "node") + (generated > 0 ? `, a fleet of ${plural(generated, "node")}` : ""),
    counted(listOf(root, "NodePools"), "node pool"),
    counted([...listOf(root, "Jobs"), ...listOf(root, "Job")].map(job => fieldOf(job, "Job") ?? job), "job"),
  ];
  const tokens = listOf(fieldOf(root, "ACL"), "Tokens").filter(token => !fieldOf(token, "SecretID"));
  const variables = listOf(root, "Variables").filter(variable => !fieldOf(variable, "Items"));
  return [
    `The file contains ${parts.join(", ")} and ${plural(listOf(root, "Allocs").length, "allocation")}.`,
    tokens.length > 0 && `It has no secrets for ${counted(tokens, "ACL token")}. A token that the cluster does not have gets a new secret.`,
    variables.length > 0 && `It has no items for ${plural(variables.length, "variable")}. One that the cluster does not have is empty.`,
  ].filter(Boolean).join(" ");
}

/** @param {unknown} root @param {string} name @returns {unknown[]} */
const listOf = (root, name) => [fieldOf(root, name) ?? []].flat();

/** @param {unknown} object @returns {string} */
const nameOf = object => String(fieldOf(object, "Name") || fieldOf(object, "ID") || "");

/** @param {unknown[]} objects @param {string} kind @returns {string} */
function counted(objects, kind) {
  const names = objects.map(nameOf).filter(Boolean);
  return plural(objects.length, kind) + (names.length > 0 ? ` (${listText(names, mostNames)})` : "");
}
