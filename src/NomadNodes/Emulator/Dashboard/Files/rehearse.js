// @ts-check
// A drain on a copy of the cluster, and what it does to the jobs.
import { act } from "./api.js";
import { ask, show } from "./dialog.js";
import { html } from "./html.js";
import { namesOf } from "./node-names.js";
import { durationText, goDuration, nanoseconds, plural } from "./text.js";

/** @typedef {{Namespace: string, JobID: string, TaskGroup: string, Before: number, Lowest: number, After: number, TimeBelow: string, Lost: number, Reason: string, Judged: boolean, StaysBelow: boolean}} GroupReport */
/** @typedef {{After: string, Namespace: string, JobID: string, TaskGroup: string, Running: number}} Step */
/** @typedef {{Nodes: number, Finished: boolean, Duration: string, Jobs: GroupReport[], Timeline: Step[], Drains: {Name: string, WaitsFor: string[]}[], Passed: boolean, Verdict: string, Note: string}} Report */

const mostRows = 40;

/** @param {{Nodes?: import("./feed.js").FeedNode[], Filter?: string}} selection */
export async function rehearse(selection) {
  const report = await ask("Rehearse a drain", html`
    <p>Drains the nodes in a copy of this cluster, and reports at once what happens to the jobs. The cluster itself does not change.</p>
    ${selection.Nodes ? html`<p><b>${plural(selection.Nodes.length, "selected node")}:</b> ${namesOf(selection.Nodes)}</p>` : html`<label>Nodes that match <input name="Filter" value="${selection.Filter}" pattern=".*[\\s=].*" title='Enter a filter, such as Name == "nomad-4"' required autofocus></label>
      <p class="hint">A filter, such as <code>Name == "nomad-4"</code> or <code>NodeClass == "old"</code>.</p>`}
    <label>Deadline <input name="Deadline" value="1h" required></label>
    <label class="check"><input type="checkbox" name="IgnoreSystemJobs" value="true"> Leave system jobs running</label>`, "Rehearse", form =>
    act("POST", "/_emulator/rehearse", { ...selection.Nodes ? { Nodes: selection.Nodes.map(node => node.ID) } : { Filter: form.Filter }, Deadline: goDuration(form.Deadline), IgnoreSystemJobs: form.IgnoreSystemJobs === "true" }));
  if (report) show("Rehearsal", view(report));
}

/** @param {string} text A duration of Go. */
const seconds = text => (nanoseconds(text) ?? 0) / 1e9;

/** @param {GroupReport} job */
const fails = job => job.Lost > 0 || !job.Judged;

/** @param {Report} report */
function view(report) {
  const lost = report.Jobs.filter(job => job.Lost > 0);
  const recovered = report.Jobs.filter(job => !fails(job) && job.Lowest < job.Before && !job.StaysBelow);
  // The server lists the groups that fail first, and none of them is cut off.
  const rows = report.Jobs.slice(0, Math.max(mostRows, report.Jobs.filter(fails).length));
  return html`
    <p><b class="${!report.Passed && "failed"}">${report.Verdict}</b></p>
    <p>${report.Finished ? html`Draining ${plural(report.Nodes, "node")} takes <b>${durationText(seconds(report.Duration))}</b>.` : html`The drain of ${plural(report.Nodes, "node")} has <b>not ended</b> after ${durationText(seconds(report.Duration))}.`}
      ${report.Jobs.length === 0 && "No allocations run on them."}
      ${lost.length > 0 && `${plural(lost.length, "task group")} lost work.`}
      ${recovered.length > 0 && `${plural(recovered.length, "task group")} ran with fewer instances for a time.`}</p>
    ${report.Note && html`<p class="hint">${report.Note}</p>`}
    ${report.Drains.slice(0, mostRows).map(drain => html`<p class="hint">The drain of ${drain.Name} waits for ${drain.WaitsFor.join("; ")}.</p>`)}
    ${report.Jobs.length > 0 && html`<table class="card"><thead><tr><th>Job</th><th>Group</th><th class="number">Before</th><th class="number">Lowest</th><th class="number">After</th><th class="number">Time below</th><th class="wide">Instances over time</th></tr></thead>
    <tbody>${rows.map(job => html`<tr class="${fails(job) && "failed"}"><td><span class="name">${job.Namespace !== "default" && html`<small>${job.Namespace}/</small>`}${job.JobID}</span></td><td><span class="name">${job.TaskGroup}</span></td><td class="number" data-label="before">${job.Before}</td><td class="number" data-label="lowest">${job.Lowest}</td><td class="number" data-label="after">${job.After}</td>
      <td class="number" data-label="below for">${job.StaysBelow ? "to the end" : job.Lowest < job.Before && durationText(seconds(job.TimeBelow))}</td><td class="wide">${chart(report, job)}${job.Reason}</td></tr>`)}</tbody></table>`}
    ${report.Jobs.length > rows.length && html`<p>${plural(report.Jobs.length - rows.length, "more group")} in the response of the command.</p>`}`;
}

/** The number of running instances as a line of steps. @param {Report} report @param {GroupReport} job */
function chart(report, job) {
  // The margins show the numbers before and after the drain.
  const [width, height, margin] = [240, 32, 20];
  // Earlier drains can outlast those of the selected nodes.
  const end = Math.max(seconds(report.Duration), seconds(report.Timeline.at(-1)?.After ?? "0s"), 0.001);
  const steps = report.Timeline.filter(step => step.JobID === job.JobID && step.TaskGroup === job.TaskGroup && step.Namespace === job.Namespace);
  const most = Math.max(1, ...steps.map(step => step.Running));
  const y = (/** @type {number} */ running) => (height - 2 - (height - 4) * running / most).toFixed(1);
  const line = steps.map((step, i) => i === 0 ? `M0 ${y(step.Running)}` : `H${(margin + (width - 2 * margin) * seconds(step.After) / end).toFixed(1)}V${y(step.Running)}`).join("");
  return html`<svg class="chart" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" aria-label="From ${job.Before} down to ${job.Lowest}, then ${job.After}"><path d="${line}H${width}"/><path class="area" d="${line}H${width}V${height}H0Z"/></svg>`;
}
