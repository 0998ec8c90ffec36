// @ts-check
// <nn-jobs>: the jobs with their allocations.
import { act, json } from "./api.js";
import { get, onAddress, set } from "./address.js";
import { ask } from "./dialog.js";
import { jobKey, model, on } from "./feed.js";
import { html, render } from "./html.js";
import { plural } from "./text.js";

/** @typedef {import("./feed.js").Job} Job */

const example = {
  ID: "web", Datacenters: ["*"],
  TaskGroups: [{ Name: "g", Count: 3, Tasks: [{ Name: "t", Driver: "docker", Config: { image: "nginx" }, Resources: { CPU: 100, MemoryMB: 128 } }] }],
};

const mostRows = 200;

/** How many instances run, as a bar and in numbers. @param {Job} job */
export const runningOf = job => job.Desired === undefined
  ? html`<progress max="1" value="${job.Running > 0 ? 1 : 0}" class="good" aria-label="Running"></progress><span>${job.Running}</span>`
  : html`<progress max="${Math.max(1, job.Desired)}" value="${Math.min(job.Running, job.Desired)}" class="good" aria-label="Running"></progress><span>${job.Running} of ${job.Desired}</span>`;

/** @param {Job} job */
const pathOf = job => `/v1/job/${encodeURIComponent(job.ID)}`;

/** @param {Job} job */
const inNamespace = job => `namespace=${encodeURIComponent(job.Namespace)}`;

/** @param {Job} job */
const statusOf = job => job.Stop ? "stopped" : job.Status;

const names = new Intl.Collator("en", { numeric: true });

/** Sorts allocations by name, each above those that it replaced. @param {any} a @param {any} b */
const byName = (a, b) => names.compare(a.Name, b.Name) || b.CreateIndex - a.CreateIndex;

customElements.define("nn-jobs", class extends HTMLElement {
  /** @type {any[]} */
  #allocations = [];

  connectedCallback() {
    this.innerHTML = `<div class="toolbar"><input type="search" placeholder="Find: name, type, status" aria-label="Find jobs"><button class="primary" data-do="register">Register a job…</button></div><div class="rows"></div>`;
    const search = /** @type {HTMLInputElement} */ (this.querySelector("input"));
    search.value = get("jobs");
    search.addEventListener("input", () => set({ jobs: search.value }, undefined, true));
    on(["jobs", "nodes"], () => this.#load());
    onAddress(() => this.#load());
    this.addEventListener("click", async ({ target }) => {
      const button = target instanceof Element ? target.closest("button") : null;
      if (button?.dataset.do) await this.#do(button.dataset.do, button.value);
    });
  }

  async #load() {
    const job = model.jobs.get(get("job"));
    this.#allocations = job && !this.hidden ? await json(`${pathOf(job)}/allocations?${inNamespace(job)}`).catch(() => []) : [];
    this.#allocations.sort(byName);
    this.#show();
  }

  #show() {
    if (this.hidden) return;
    const words = get("jobs").toLowerCase().split(/\s+/).filter(Boolean);
    const fits = (/** @type {Job} */ job) => words.every(word => `${job.Namespace} ${job.ID} ${job.Type} ${statusOf(job)}`.toLowerCase().includes(word));
    const jobs = [...model.jobs.values()].filter(fits).sort((a, b) => jobKey(a) < jobKey(b) ? -1 : 1);
    const hasNamespaces = jobs.some(job => job.Namespace !== "default");
    render(/** @type {Element} */ (this.querySelector(".rows")), jobs.length === 0
      ? html`<div class="empty">${words.length > 0 ? html`<b>No job matches</b>` : html`<b>No jobs</b><p>Register one to see where its allocations go.</p>`}</div>`
      : html`<table class="card"><thead><tr>${hasNamespaces && html`<th>Namespace</th>`}<th class="wide">Job</th><th>Type</th><th>Status</th><th>Running</th><th class="number">Waiting</th><th class="number">Failed</th><th></th></tr></thead>
        <tbody>${jobs.slice(0, mostRows).map(job => this.#row(job, hasNamespaces))}</tbody></table>
        ${jobs.length > mostRows && html`<p class="hint">${plural(jobs.length - mostRows, "more job")} not shown.</p>`}`);
  }

  /** @param {Job} job @param {boolean} hasNamespaces */
  #row(job, hasNamespaces) {
    const key = jobKey(job);
    const isOpen = get("job") === key;
    return html`<tr data-key="${key}">${hasNamespaces && html`<td>${job.Namespace}</td>`}
      <td class="wide"><button class="link" data-do="open" value="${key}" aria-expanded="${isOpen}">${job.ID}</button></td><td>${job.Type}</td><td>${statusOf(job)}</td>
      <td><span class="measure">${runningOf(job)}</span></td>
      <td class="number" data-label="waiting">${job.Starting + job.Queued || ""}</td><td class="number ${job.Failed > 0 && "failed"}" data-label="failed">${job.Failed || ""}</td>
      <td class="actions"><button data-do="scale" value="${key}">Scale…</button> ${!job.Stop && html`<button data-do="stop" value="${key}">Stop</button>`}</td></tr>
      ${isOpen && html`<tr class="inner" data-key="open ${key}"><td colspan="8"><table>${this.#allocations.length === 0 && html`<tr><td class="hint">No allocations.</td></tr>`}${this.#allocations.map(alloc => html`
        <tr data-key="${alloc.ID}"><td><a href="/v1/allocation/${alloc.ID}?pretty">${alloc.Name}</a></td><td class="${alloc.ClientStatus}">${alloc.ClientStatus}</td>
        <td class="wide"><button class="link" data-do="node" value="${alloc.NodeID}">${alloc.NodeName}</button></td>
        <td class="actions">${["running", "pending"].includes(alloc.ClientStatus) && html`<button data-do="fail" value="${alloc.NodeID}" title="All allocations of this job on the node fail">Fail</button>`}</td></tr>`)}</table>
        <button data-do="place" value="${key}">Place an allocation…</button></td></tr>`}`;
  }

  /** @param {string} what @param {string} value */
  async #do(what, value) {
    const job = model.jobs.get(value) ?? model.jobs.get(get("job"));
    switch (what) {
      case "node": set({ node: value }); return;
      case "open": set({ job: get("job") === value ? "" : value }); return;
      case "register": {
        await ask("Register a job", html`<label>Job in JSON, as Nomad's API takes it <textarea name="Job" rows="16" spellcheck="false" autofocus>${JSON.stringify(example, null, 2)}</textarea></label>`, "Register", form => act("PUT", "/v1/jobs", /^\s*\{\s*"Job"\s*:/.test(form.Job) ? form.Job : `{"Job": ${form.Job}}`));
        return;
      }
    }

    if (!job) return;
    switch (what) {
      case "stop": await act("DELETE", `${pathOf(job)}?${inNamespace(job)}`); break;
      case "fail": await act("PUT", `/_emulator/node/${value}/client`, { Step: "set", Job: job.ID, ClientStatus: "failed" }); break;
      case "scale": {
        const full = await json(`${pathOf(job)}?${inNamespace(job)}`);
        const form = await ask(`Scale ${job.ID}`, html`${full.TaskGroups.map((/** @type {any} */ group) => html`<label>${group.Name} <input type="number" min="0" name="${group.Name}" value="${group.Count}" required></label>`)}`, "Scale");
        if (!form) break;
        for (const group of full.TaskGroups) group.Count = Number(form[group.Name]);
        await act("PUT", `/v1/jobs?${inNamespace(job)}`, { Job: full });
        break;
      }
      case "place": {
        const nodes = [...model.nodes.values()].filter(node => node.State === "ready").slice(0, 500);
        const form = await ask(`Place an allocation of ${job.ID}`, html`<p>Without the scheduler, even if the node has no room.</p>
          <label>Node <select name="NodeID">${nodes.map(node => html`<option value="${node.ID}">${node.Name}</option>`)}</select></label>`, "Place");
        if (form) await act("PUT", "/_emulator/allocations", { JobID: job.ID, Namespace: job.Namespace, NodeID: form.NodeID });
      }
    }

    await this.#load();
  }
});
