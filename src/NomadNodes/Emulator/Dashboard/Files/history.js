// @ts-check
// <nn-history>: the run as a timeline: when which node drained, which task groups fell short, and each change with its cause.
import { onAddress } from "./address.js";
import { json } from "./api.js";
import { clusterTime, jobKey, model, on } from "./feed.js";
import { html, render } from "./html.js";
import { jobName, runningOf } from "./jobs.js";
import { compareNames, dateText, durationText, listText, nanoseconds, plural } from "./text.js";

/** @typedef {{Method: string, Path: string}} Cause */
/** @typedef {{Change: string, EndedBy?: string, Request: Cause | null}} Effect */
/** @typedef {Effect & {Index: number, Time: string, Kind: string, ID: string, Name: string}} Change */
/** @typedef {{Causes: Change[], Scaling: {From: number, To: number} | null, Unplaced: string | null}} Reasons */
/** @typedef {Reasons & {Start: string, Duration: string, Lowest: number, Count: number, LastCount: number}} Shortage */
/** @typedef {{Namespace: string, JobID: string, TaskGroup: string}} GroupName */
/** @typedef {GroupName & {Count: number, Running: number, Lowest: number | null, Shortages: Shortage[], DroppedShortages: number}} Group */
/** @typedef {{Since: string, MostDraining: number, Groups: Group[], Changes: Change[], Dropped: number}} Run */
/** @typedef {{name: string, start: number, end: number, outcome: string}} Span A drain, with times in milliseconds. */

const newHistory = "A reset, or a new process of the server, begins a new history.";
const mostRows = 30;
const entriesAtOnce = 100;
const mostNames = 5;
// A history can have megabytes.
const pauseBetweenReads = 500;

/** The colour of each change is that of the state to which it leads. @type {Record<string, string>} */
const colours = {
  "drain-started": "draining", "drain-updated": "draining", "drain-completed": "ready", eligible: "ready", ready: "ready",
  down: "down", removed: "down", deleted: "down", disconnected: "disconnected", registered: "initializing", created: "initializing",
  "driver-failed": "down", "driver-recovered": "ready",
};

/** The ends of a drain that stop allocations before their replacements run. @type {Record<string, string>} */
const forcedEnds = { deadline: "the deadline stopped allocations", force: "it was forced" };

customElements.define("nn-history", class extends HTMLElement {
  /** @type {Run | null} */
  #run = null;
  #entries = entriesAtOnce;
  #isReading = false;
  #isOutdated = false;

  connectedCallback() {
    on(["index", "clock", "connection"], () => this.#read());
    onAddress(() => this.#read());
    // While the clock runs, drains and shortages grow longer without a new index.
    const isGrowing = () => model.drains.length > 0 || this.#run?.Groups.some(group => group.Running < group.Count);
    setInterval(() => model.clock?.Mode !== "manual" && isGrowing() && this.#read(), 1000);
    this.addEventListener("click", ({ target }) => {
      if (!(target instanceof HTMLButtonElement)) return;
      this.#entries += entriesAtOnce;
      this.#show();
    });
  }

  async #read() {
    this.#isOutdated = true;
    if (this.#isReading) return;
    this.#isReading = true;
    while (this.#isOutdated && !this.hidden && model.isConnected) {
      this.#isOutdated = false;
      try {
        this.#run = await json("/_emulator/history");
        this.#show();
      } catch (error) {
        render(this, html`<div class="empty"><b>No history</b><p>${error instanceof Error && error.message}</p></div>`);
      }
      await new Promise(done => setTimeout(done, pauseBetweenReads));
    }
    this.#isReading = false;
  }

  #show() {
    const run = this.#run;
    if (!run || this.hidden) return;
    const entries = entriesOf(run.Changes).reverse();
    const peak = run.MostDraining === 0 ? `No node drained. ${newHistory}` : `At most ${plural(run.MostDraining, "node")} drained at once.`;
    render(this, html`
      <div class="toolbar"><h2>Since ${dateText(new Date(run.Since))} UTC</h2>
        <span class="hint">${peak}</span></div>
      ${drainChart(spansOf(run))}${shortJobs(run.Groups)}${shortages(run.Groups)}
      <section class="card" data-key="changes"><h2>Changes of nodes and pools</h2>
        ${entries.length === 0 && html`<p class="hint">None yet.</p>`}
        <ol class="timeline">${entries.slice(0, this.#entries).map(entry)}</ol>
        ${entries.length > this.#entries && html`<button data-key="more">Show older changes</button>`}
        ${run.Dropped > 0 && html`<p class="hint">The server has dropped ${plural(run.Dropped, "older change")}.</p>`}</section>`);
  }
});

/** Joins the changes that one request made to many nodes. @param {Change[]} changes @returns {Change[][]} */
function entriesOf(changes) {
  /** @param {Change} change */
  const keyOf = change => [change.Time, change.Kind, change.Change, change.EndedBy, change.Request?.Method, change.Request?.Path].join();
  /** @type {Change[][]} */
  const entries = [];
  for (const change of changes) {
    const last = entries.at(-1);
    if (last && keyOf(last[0]) === keyOf(change)) last.push(change);
    else entries.push([change]);
  }
  return entries;
}

/** @param {Change[]} changes @returns {unknown} */
function entry(changes) {
  const [{ Time, Kind, Change, EndedBy = "", Request }] = changes;
  const harm = forcedEnds[EndedBy];
  const more = changes.length - mostNames;
  const names = changes.slice(0, mostNames).map(({ ID, Name }, i) => html`${i > 0 && ", "}${
    Kind === "node" && model.nodes.has(ID) ? html`<a href="#history?node=${ID}">${Name}</a>` : Name}`);
  const text = Kind === "cluster"
    ? html`<b>${Change === "restored" ? "The state was restored from a snapshot or a file" : "The server restarted"}</b>`
    : html`${Kind !== "node" && `${Kind} `}${names}${more > 0 && ` and ${more.toLocaleString("en")} more`}
      <b>${Change.replace("-", " ")}</b>${harm && html`<span class="failed">: ${harm}</span>`}
      <small>${Request ? `${Request.Method} ${Request.Path}` : "by the cluster"}</small>`;
  const colour = harm ? "down" : colours[Change] ?? "ineligible";
  return html`<li><time>${dateText(new Date(Time))}</time><i class="dot ${colour}"></i><span>${text}</span></li>`;
}

/** @param {Run} run @returns {Span[]} */
function spansOf({ Since, Changes }) {
  /** @type {Span[]} */
  const spans = [];
  /** The last drain of each node since the last restore. @type {Map<string, Span>} */
  const latest = new Map();
  /** @param {string} id @param {string} name @param {number} start @returns {Span} */
  const begin = (id, name, start) => {
    const span = { name, start, end: Math.max(start, clusterTime().getTime()), outcome: "draining" };
    spans.push(span);
    latest.set(id, span);
    return span;
  };
  /** @param {Span | undefined} span @param {number} time @param {string} outcome */
  const end = (span, time, outcome) => span?.outcome === "draining" && Object.assign(span, { end: Math.max(span.start, time), outcome });

  // A drain that came with the state has no change for its start, so its bar begins when that state did.
  let stateSince = Date.parse(Since);
  for (const { ID, Name, Kind, Change, EndedBy = "", Time } of Changes) {
    const time = Date.parse(Time);
    if (Kind === "cluster" && Change === "restored") {
      for (const span of latest.values()) end(span, time, Change);
      latest.clear();
      stateSince = time;
    } else if (Change === "drain-started") {
      begin(ID, Name, time);
    } else if (Change === "drain-completed" || Change === "drain-canceled") {
      end(latest.get(ID) ?? begin(ID, Name, stateSince), time, EndedBy in forcedEnds ? EndedBy : Change.replace("drain-", ""));
    } else if (Change === "removed") {
      end(latest.get(ID), time, Change);
    }
  }

  for (const { ID, Name, Started } of model.drains) {
    if (!latest.has(ID)) begin(ID, Name, Math.max(stateSince, Date.parse(Started)));
  }
  return spans;
}

/** A restore can set the clock back, so the length of a drain that it ends is not known. @param {Span} span @returns {string} */
const outcomeText = ({ outcome, start, end }) => outcome === "restored"
  ? "ended by a restore"
  : `${outcome in forcedEnds ? `ended by ${outcome}` : outcome}, ${durationText((end - start) / 1000)}`;

/** A bar for each drain on one axis of time, which shows the drains that overlapped. @param {Span[]} all @returns {unknown} */
function drainChart(all) {
  const spans = all.slice(-mostRows);
  if (spans.length === 0) return "";
  const [start, end] = [Math.min(...spans.map(span => span.start)), Math.max(...spans.map(span => span.end))];
  /** The last percent is for the least width of a bar. @param {number} time */
  const percent = time => 99 * time / Math.max(1, end - start);
  return html`<section class="card" data-key="drains">
    <h2>Drains ${all.length > mostRows && html`<small>the last ${mostRows} of ${all.length}</small>`}</h2>
    <ul class="spans">${spans.map(span => html`<li><span>${span.name}</span>
      <svg height="12" aria-hidden="true"><rect class="${span.outcome}" x="${percent(span.start - start)}%"
        width="${percent(span.end - span.start) + 1}%" height="12" rx="3"/></svg>
      <small>${outcomeText(span)}</small></li>`)}
      <li aria-hidden="true"><span></span><small class="axis">${
        axisLabels(start, end).map(label => html`<time>${label}</time>`)}</small></li></ul></section>`;
}

/** The times, with their dates if those differ. @param {number} start @param {number} end @returns {string[]} */
function axisLabels(start, end) {
  const labels = [start, end].map(time => dateText(new Date(time)));
  const [[startDate, startTime], [endDate, endTime]] = labels.map(label => label.split(" "));
  return startDate === endDate ? [startTime, endTime] : labels;
}

/**
 * The jobs that the header counts. The history measures a group only after it has been complete, so its times can lack them.
 * @param {Group[]} groups @returns {unknown}
 */
function shortJobs(groups) {
  const jobs = [...model.jobs.values()].filter(job => job.Missing > 0).sort((a, b) => compareNames(jobKey(a), jobKey(b)));
  const groupsByJob = Map.groupBy(groups, ({ Namespace, JobID }) => jobKey({ Namespace, ID: JobID }));
  return jobs.length > 0 && html`<section class="card" data-key="short" aria-label="Below count at present">
    <h2>Jobs below their count <small>at present</small></h2>
    <table>${jobs.slice(0, mostRows).map(job => shortJob(job, groupsByJob.get(jobKey(job)) ?? []))}</table>
    ${jobs.length > mostRows && html`<p class="hint">${plural(jobs.length - mostRows, "more job")} not shown.</p>`}</section>`;
}

/** @param {import("./feed.js").Job} job @param {Group[]} groups Those of the job. @returns {unknown} */
function shortJob(job, groups) {
  // The history's count of a batch or system job does not include the allocations that wait for a node.
  const short = groups.filter(group => group.Running < group.Count || (job.Type !== "service" && group.Lowest === null));
  const neverComplete = short.filter(group => group.Lowest === null);
  return html`<tr><td class="wide">${jobName(job)} <small>${listText(short.map(group => group.TaskGroup))}</small>
      ${job.WaitsFor.map(reason => html`<div class="hint">${reason}</div>`)}
      ${neverComplete.map(group => html`<div>The group ${group.TaskGroup} has never been complete in this history.</div>`)}</td>
    <td><span class="measure">${runningOf(job)}</span></td></tr>`;
}

/** @param {Shortage} shortage @returns {string[]} */
function causesOf({ Causes, Scaling, LastCount }) {
  const changes = Causes.map(({ Name, Change }) => `${Name} ${Change.replace("-", " ")}`);
  if (!Scaling) return changes;
  // A stopped job has the count 0, too.
  const scaling = Scaling.From === 0 ? `started with a count of ${Scaling.To}` : `scaled from ${Scaling.From} to ${Scaling.To}`;
  return [LastCount === Scaling.To ? scaling : `${scaling}, later scaled to ${LastCount}`, ...changes];
}

/** @param {Group[]} groups @returns {unknown} */
function shortages(groups) {
  /** A group of one allocation is briefly down in every drain, so that is not severe. @param {Shortage} one */
  const isSevere = one => Number(one.Unplaced !== null || (one.Lowest === 0 && one.Count > 1));
  const rows = groups.flatMap(group => group.Shortages.map(one => ({ ...group, ...one, seconds: (nanoseconds(one.Duration) ?? 0) / 1e9 })));
  rows.sort((a, b) => isSevere(b) - isSevere(a) || b.seconds - a.seconds || Date.parse(b.Start) - Date.parse(a.Start));
  const leftOut = groups.reduce((sum, group) => sum + group.DroppedShortages, Math.max(0, rows.length - mostRows));
  return rows.length > 0 && html`<section class="card" data-key="groups" aria-label="Worst times">
    <h2>Task groups below their count <small>the worst times of each</small></h2>
    <table>${rows.slice(0, mostRows).map(row => html`<tr>
      <td class="wide">${jobName({ Namespace: row.Namespace, ID: row.JobID })} <small>${row.TaskGroup}, from ${dateText(new Date(row.Start))}</small>
        <div class="hint">${listText(causesOf(row), mostNames)}</div>
        ${row.Unplaced && html`<div class="failed">Not placed: ${row.Unplaced}</div>`}</td>
      <td><div class="${row.Lowest === 0 && "failed"}">as few as ${row.Lowest} of ${row.Count}</div><div>${durationText(row.seconds)} below</div></td></tr>`)}</table>
    ${leftOut > 0 && html`<p class="hint">${plural(leftOut, "further time")} not shown.</p>`}</section>`;
}
