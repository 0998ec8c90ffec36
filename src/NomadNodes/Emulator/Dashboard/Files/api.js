// @ts-check
// Requests to the server, for the cluster that the page's address selects: by ?cluster=suite-1, its host name or its port.
import { listText, plural, withTypedDurations } from "./text.js";
import { aclHeader, askForToken, tokenHeaderOf, tokenHeaders } from "./tokens.js";

export const requestedCluster = new URLSearchParams(location.search).get("cluster");

/** Clusters are created and deleted without the page's own one, which may not exist. @param {string} path */
const clusterFor = path => path.startsWith("/_emulator/clusters/") ? null : requestedCluster;

export const noResponse = `The server at ${location.host} does not respond. Check that it runs, and try again.`;

/** Where a client that cannot set a header reaches the cluster. */
export const clientAddress = requestedCluster ? `${location.protocol}//${requestedCluster}.localhost${location.port && `:${location.port}`}` : location.origin;

/** @typedef {{method?: string, body?: unknown, signal?: AbortSignal, cluster?: string | null, ifDenied?: "ask" | "ask and repeat" | "fail"}} Options */

/**
 * Sends a request. It does not appear in the request journal, and no fault applies to it.
 * By default, a denied request fails, and the page asks for a token. The `cause` of an error is the status of the response.
 * @param {string} path @param {Options} [options] @returns {Promise<Response>}
 */
export async function request(path, options = {}) {
  const { method = "GET", body, signal, cluster = clusterFor(path), ifDenied = "ask" } = options;
  // The browser would send the request to the parent of the path.
  if (/\/\.\.?(\/|$)/.test(path.split("?")[0])) throw new Error("A browser cannot send the name “.” or “..”. Use another name.");
  /** @type {Record<string, string>} */
  const headers = { "X-Emulator-Unseen": "dashboard" };
  if (cluster) headers["X-Emulator-Cluster"] = cluster;
  for (const name of tokenHeaders) {
    const token = sessionStorage.getItem(name);
    if (token) headers[name] = token;
  }

  const response = await fetch(path, { method, headers, signal, body: body === undefined || body instanceof File ? body : textOf(body) })
    .catch(() => { throw new Error(noResponse); });
  if (response.ok) return response;
  const text = await response.text();
  if (response.status === 403 && ifDenied !== "fail") {
    const header = tokenHeaderOf(path);
    const hasNewerToken = (sessionStorage.getItem(header) ?? "") !== (headers[header] ?? "");
    if (hasNewerToken) return request(path, options);
    const entered = askForToken(header);
    if (ifDenied === "ask and repeat" && await entered) return request(path, options);
  }

  throw new Error(messageOf(text) || `${response.status} ${response.statusText}`, { cause: response.status });
}

/** @param {unknown} body */
const textOf = body => typeof body === "string" ? body : JSON.stringify(body);

/** The JSON of a response. @param {string} path @param {Options} [options] */
export const json = async (path, options) => (await request(path, options)).json();

/** Reads what an action of the user needs, or shows the error. @param {string} path @returns {Promise<Response | null>} */
export async function readForAction(path) {
  try {
    return await request(path, { ifDenied: "ask and repeat" });
  } catch (error) {
    announce([curl("GET", path)], error);
    return null;
  }
}

/** The control API lists errors in JSON; Nomad's own errors are plain text. @param {string} text */
function messageOf(text) {
  try {
    return withTypedDurations(withoutRepetitions(JSON.parse(text).Errors).join(" "));
  } catch {
    return text.trim();
  }
}

/** The server repeats a message for each entry of a list, such as Nodes[7]. @param {string[]} messages @returns {string[]} */
const withoutRepetitions = messages => [...Map.groupBy(messages, text => text.replace(/\[\d+\]/g, "")).values()]
  .map(([first, ...others]) => others.length > 0 ? `${first} (The same for ${plural(others.length, "more entry", "more entries")}.)` : first);

/**
 * Carries out an action of the user and shows the curl command that does the same.
 * @param {string} method @param {string} path @param {unknown} [body]
 * @param {(response: any) => unknown} [bodyToRepeat] The body for the command, if the one that was sent would not repeat the action.
 * @returns {Promise<any>} The response's JSON; null if the action failed.
 */
export async function act(method, path, body, bodyToRepeat = () => body) {
  try {
    const text = await (await request(path, { method, body })).text();
    const response = text ? JSON.parse(text) : {};
    // The control API has a list of warnings, and Nomad has one string.
    announce([curl(method, path, bodyToRepeat(response))], undefined, withoutRepetitions([response?.Warnings || []].flat()));
    return response;
  } catch (error) {
    announce([curl(method, path, body)], error);
    return null;
  }
}

/**
 * Carries out the same action for many nodes, a few at a time, and shows one message.
 * @template {{Name: string}} T @param {T[]} nodes @param {(node: T) => [method: string, path: string, body?: unknown]} requestOf
 * @returns {Promise<boolean>} False if it failed for each node, so that the user can repeat it as a whole.
 */
export async function actOnAll(nodes, requestOf) {
  const waiting = [...nodes];
  /** @type {Map<T, string>} */
  const errors = new Map();
  const work = async () => {
    while (waiting.length > 0) {
      const node = /** @type {T} */ (waiting.shift());
      const [method, path, body] = requestOf(node);
      const done = nodes.length - waiting.length;
      if (done % 50 === 0) document.dispatchEvent(new CustomEvent("requests-sent", { detail: { done, all: nodes.length } }));
      await request(path, { method, body }).catch(error => errors.set(node, error.message));
    }
  };
  await Promise.all([work(), work(), work()]);
  const commandsOf = (/** @type {T[]} */ some) => some.map(node => curl(...requestOf(node)));
  const succeeded = nodes.filter(node => !errors.has(node));
  if (succeeded.length > 0) announce(commandsOf(succeeded));
  if (errors.size === 0) return true;
  const failed = [...errors.keys()];
  const reasons = [...Map.groupBy(failed, node => errors.get(node))].map(([text, some]) => `${listText(some.map(node => node.Name), 10)}: ${text}`);
  announce(commandsOf(failed), new Error(`Succeeded for ${succeeded.length.toLocaleString("en")} of ${plural(nodes.length, "node")}. Failed for ${listText(reasons, 5)}`));
  return succeeded.length > 0;
}

/** Shows the commands of an action, and its error or warnings. @param {string[]} commands @param {unknown} [error] @param {string[]} [warnings] */
export function announce(commands, error, warnings = []) {
  document.dispatchEvent(new CustomEvent("action", { detail: { commands, warnings, error: error instanceof Error ? error.message : "" } }));
}

// The system limits the arguments of a program, but not those of the shell's own printf.
const longestArgument = 30_000;

/** @param {string} text */
const quote = text => `'${text.replaceAll("'", `'\\''`)}'`;

/** @param {string} method @param {string} path @param {unknown} [body] */
export function curl(method, path, body) {
  const parts = ["curl"];
  if (method !== "GET") parts.push("-X", method);
  parts.push(quote(location.origin + path));
  if (clusterFor(path)) parts.push("-H", quote(`X-Emulator-Cluster: ${requestedCluster}`));
  const header = tokenHeaderOf(path);
  const variable = header === aclHeader ? "NOMAD_TOKEN" : "NOMADNODES_Control__Token";
  if (sessionStorage.getItem(header)) parts.push("-H", `"${header}: $${variable}"`);
  const command = parts.join(" ");
  if (body === undefined) return command;
  if (body instanceof File) return `${command} --data-binary ${quote(`@${body.name}`)}`;
  const text = quote(textOf(body));
  return text.length <= longestArgument ? `${command} -d ${text}` : `printf %s ${text} | ${command} --data-binary @-`;
}
