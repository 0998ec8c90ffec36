// @ts-check
// The cluster as the server's feed describes it: everything at first, then the changes.
import { request } from "./api.js";
import { byName, compareNames } from "./text.js";

/** @typedef {{ID: string, Name: string, NodePool: string, Datacenter: string, NodeClass: string, State: string, Silent: boolean, Off: boolean, Allocs: number, Load: number, FailedDrivers?: string[]}} FeedNode */
/** @typedef {{ID: string, Name: string, NodePool: string, JoinsAt: string, Silent: boolean}} Machine */
/** @typedef {{ID: string, Name: string, Moved: number, Remaining: number, Started: string, Deadline?: string, WaitsFor: string[], Replaced: number, Stuck: boolean, Forced: boolean}} Drain */
/** @typedef {{Cpu: number, MemoryMB: number, DiskMB: number}} Resources */
/** @typedef {{Name: string, Description: string, Meta?: Record<string, string>, SchedulerAlgorithm: string, MemoryOversubscriptionEnabled?: boolean, Capacity: Resources, Used: Resources}} Pool */
/** @typedef {{Namespace: string, ID: string, Type: string, Status: string, Stop: boolean, Desired?: number, Running: number, Starting: number, Queued: number, Failed: number, Lost: number, NodePool: string, Missing: number, WaitsFor: string[]}} Job */
/** @typedef {{Sequence: number, Time: string, ClusterTime: string, Method: string, Target: string, Status?: number, Duration?: number, Fault: string, Condition: string, Error: string}} Request */
/** @typedef {{Mode: string, Scale: number, Now: string, Next?: string}} Clock */
/** @typedef {{Name: string, Method?: string, Path?: string, Status?: number, Matched: number, Applied: number}} Fault */
/** @typedef {{Kind: string, Count: number, Text: string, Time: string}} Warning */

export const model = {
  isConnected: false,
  /** Why the last connection has failed. @type {Error | null} */ connectionError: null,
  index: 0,
  /** @type {{Name: string, AtOwnPort: boolean, Version: string, Edition: string, Simulation: string, Acl: boolean, MaxConnectionsPerClient: number, FiltersHaveNil: boolean, RejoinAfterPurge: boolean} | null} */ cluster: null,
  /** @type {Clock | null} */ clock: null,
  /** When the clock was read, in the page's own time. */ clockReadAt: 0,
  /** @type {Map<string, FeedNode>} */ nodes: new Map(),
  /** @type {{Count: number, Next: Machine[], Names: string[]}} */ booting: { Count: 0, Next: [], Names: [] },
  /** @type {Pool[]} */ pools: [],
  /** @type {Drain[]} */ drains: [],
  /** @type {Map<string, Job>} */ jobs: new Map(),
  /** @type {Map<number, Request>} */ requests: new Map(),
  /** @type {Warning[]} */ warnings: [],
  /** @type {Warning[]} */ hints: [],
  /** @type {Fault[]} */ faults: [],
  /** The names of the fault rules that can no longer apply. @type {string[]} */ spentFaults: [],
  /** The condition of the server in a few words. */ condition: "",
  /** @type {{Name: string, Index: number}[]} */ snapshots: [],
  /** @type {string[]} */ clusters: [],
};

/** @typedef {"connection" | "index" | "clock" | "pools" | "nodes" | "booting" | "drains" | "jobs" | "requests" | "warnings" | "faults" | "state"} Section */

/** @type {Map<Section, Set<(changed: Set<string>) => void>>} */
const listeners = new Map();
/** @type {Map<Section, Set<string>>} */
const changes = new Map();

/** Calls the listener at once and after each change of a section. @param {Section[]} sections @param {(changed: Set<string>) => void} listener */
export function on(sections, listener) {
  for (const section of sections) {
    if (!listeners.has(section)) listeners.set(section, new Set());
    listeners.get(section)?.add(listener);
  }
  listener(new Set());
}

/** The listeners run once for all changes of a frame. @param {Section} section @param {string} [key] */
function changed(section, key) {
  if (changes.size === 0) requestAnimationFrame(tell);
  if (!changes.has(section)) changes.set(section, new Set());
  if (key) changes.get(section)?.add(key);
}

function tell() {
  const now = new Map(changes);
  changes.clear();
  const called = new Set();
  for (const [section, keys] of now) {
    for (const listener of listeners.get(section) ?? []) {
      if (called.has(listener)) continue;
      called.add(listener);
      listener(keys);
    }
  }
}

/** The cluster's time, counted on from the last report while the clock runs. */
export function clusterTime() {
  const { clock, clockReadAt } = model;
  if (!clock) return new Date();
  const since = clock.Mode === "manual" ? 0 : (performance.now() - clockReadAt) * (clock.Mode === "scaled" ? clock.Scale : 1);
  return new Date(Date.parse(clock.Now) + since);
}

/** @param {any} line */
function apply(line) {
  if (line.Index !== undefined && line.Index !== model.index) { model.index = line.Index; changed("index"); }
  if (line.Pools) { model.pools = line.Pools.sort(byName); changed("pools"); }
  if (line.Cluster) { model.cluster = line.Cluster; changed("state"); }
  if (line.Clock) { model.clock = line.Clock; model.clockReadAt = performance.now(); changed("clock"); }
  for (const id of line.RemovedNodes ?? []) { model.nodes.delete(id); changed("nodes", id); }
  for (const node of line.Nodes ?? []) { model.nodes.set(node.ID, node); changed("nodes", node.ID); }
  if (line.Booting) { model.booting = line.Booting; changed("booting"); }
  if (line.Drains) { model.drains = line.Drains.sort((/** @type {Drain} */ a, /** @type {Drain} */ b) => Number(b.Stuck) - Number(a.Stuck) || b.Remaining - a.Remaining); changed("drains"); }
  for (const job of line.RemovedJobs ?? []) { model.jobs.delete(jobKey(job)); changed("jobs", jobKey(job)); }
  for (const job of line.Jobs ?? []) { model.jobs.set(jobKey(job), job); changed("jobs", jobKey(job)); }
  if (line.FirstRequest) {
    for (const sequence of model.requests.keys()) if (sequence < line.FirstRequest) model.requests.delete(sequence);
    changed("requests");
  }
  for (const entry of line.Requests ?? []) { model.requests.set(entry.Sequence, entry); changed("requests"); }
  if (line.Warnings) { model.warnings = line.Warnings; changed("warnings"); }
  if (line.Hints) { model.hints = line.Hints; changed("warnings"); }
  if (line.Faults) { model.faults = line.Faults; changed("faults"); }
  if (line.SpentFaults) { model.spentFaults = line.SpentFaults; changed("faults"); }
  if (line.Condition !== undefined) { model.condition = line.Condition; changed("state"); }
  if (line.Snapshots) { model.snapshots = line.Snapshots.sort(byName); changed("state"); }
  if (line.Clusters) { model.clusters = line.Clusters.sort(compareNames); changed("state"); }
}

/** @param {{Namespace: string, ID: string}} job */
export const jobKey = job => `${job.Namespace} ${job.ID}`;

/** Each connection begins with everything. */
function clear() {
  for (const map of [model.nodes, model.jobs, model.requests]) map.clear();
  for (const section of /** @type {Section[]} */ (["connection", "nodes", "jobs", "requests"])) changed(section);
}

/** @param {AbortSignal} signal */
async function read(signal) {
  const response = await request("/_emulator/feed", { signal });
  clear();
  model.isConnected = true;
  model.connectionError = null;
  let rest = "";
  const reader = /** @type {ReadableStream<Uint8Array>} */ (response.body).pipeThrough(new TextDecoderStream()).getReader();
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const lines = (rest + part.value).split("\n");
    rest = lines.pop() ?? "";
    for (const line of lines) apply(JSON.parse(line));
  }
}

const becomesVisible = () => new Promise(done => document.addEventListener("visibilitychange", done, { once: true }));

/** Follows the feed for as long as the page is open, and continues after a restart of the server. */
export async function follow() {
  for (;;) {
    // A browser has six connections for one server, in all tabs together: a hidden tab gives its own back.
    if (document.hidden) await becomesVisible();
    const hidden = new AbortController();
    const hide = () => document.hidden && hidden.abort();
    document.addEventListener("visibilitychange", hide);
    try {
      await read(hidden.signal);
    } catch (error) {
      // The server has gone or refuses the request. It is asked again soon, which also explains a stream that has only broken off.
      if (!model.isConnected && !hidden.signal.aborted) model.connectionError = /** @type {Error} */ (error);
    }

    document.removeEventListener("visibilitychange", hide);
    model.isConnected = false;
    changed("connection");
    if (!hidden.signal.aborted) await new Promise(again => setTimeout(again, 500));
  }
}
