// @ts-check
// <nn-pools>: every node pool with its settings, its nodes, its capacity and its jobs.
import { get, onAddress, set } from "./address.js";
import { jobKey, model, on } from "./feed.js";
import { states } from "./header.js";
import { html, render } from "./html.js";
import { jobName, runningOf } from "./jobs.js";
import { createPool, deletePool, editPool } from "./pool-forms.js";
import { findPools } from "./search.js";
import { compareNames, plural, sizeText, speedText } from "./text.js";

/** @typedef {import("./feed.js").Pool} Pool */
/** @typedef {import("./feed.js").Job} Job */

const mostPools = 100;
const mostJobs = 8;
// In this order, after the other pools.
const builtIn = ["default", "all"];

/** @param {string} panel @param {Record<string, string>} values @returns {string} */
const linkTo = (panel, values) => `#${panel}?${new URLSearchParams(values)}`;

customElements.define("nn-pools", class extends HTMLElement {
  connectedCallback() {
    on(["pools", "nodes", "jobs"], () => this.#show());
    onAddress(() => this.#show());
    this.addEventListener("click", async ({ target }) => {
      const button = target instanceof Element ? target.closest("button") : null;
      switch (button?.dataset.do) {
        case "create": if (await createPool()) set({ pool: "" }); break;
        case "edit": await editPool(button.value); break;
        case "delete": await deletePool(button.value); break;
      }
    });
  }

  #show() {
    if (this.hidden) return;
    const text = get("pool").trim();
    const pools = findPools(text).sort((a, b) => builtIn.indexOf(a.Name) - builtIn.indexOf(b.Name));
    const counts = countNodes();
    const jobs = Map.groupBy(model.jobs.values(), job => job.NodePool);
    render(this, html`
      <div class="toolbar"><h2>${plural(pools.length, "node pool")}${text && ` with “${text}”`}</h2>
        ${text && html`<a href="#pools">Show all</a>`}
        <button class="primary end" data-do="create" data-key="create">Create a pool…</button></div>
      <div class="cards">${pools.slice(0, mostPools).map(pool => card(pool, counts.get(pool.Name) ?? {}, jobs.get(pool.Name) ?? []))}</div>
      ${pools.length > mostPools && html`
        <p class="hint">${plural(pools.length - mostPools, "more pool")} not shown. The search finds them.</p>`}`);
  }
});

/** @returns {Map<string, Record<string, number>>} The number of nodes in each state, for each pool. */
function countNodes() {
  /** @type {Map<string, Record<string, number>>} */
  const pools = new Map();
  for (const node of model.nodes.values()) {
    for (const name of [node.NodePool, "all"]) {
      const counts = pools.get(name) ?? {};
      counts[node.State] = (counts[node.State] ?? 0) + 1;
      pools.set(name, counts);
    }
  }
  return pools;
}

/** @param {Pool} pool @param {Record<string, number>} counts @param {Job[]} jobs @returns {unknown} */
function card(pool, counts, jobs) {
  const { Name, Capacity, Used } = pool;
  const meta = Object.entries(pool.Meta ?? {});
  const nodes = states.filter(state => counts[state]).map(state => html`
    <a href="${linkTo("fleet", Name === "all" ? { State: state } : { NodePool: Name, State: state })}"><i class="dot ${state}"></i><b>${
      counts[state].toLocaleString("en")}</b> ${state}</a>`);
  return html`<section class="card" data-key="${Name}" aria-label="Pool ${Name}">
    <header><h3>${Name}</h3>${builtIn.includes(Name) ? html`<small>built in</small>` : html`
      <button data-do="edit" value="${Name}">Edit…</button><button data-do="delete" value="${Name}">Delete…</button>`}</header>
    <p class="hint">${pool.Description || "No description."}</p>
    <dl>
      <dt>Nodes</dt><dd class="states">${nodes.length > 0 ? nodes : "none"}</dd>
      ${use("CPU", Used.Cpu, Capacity.Cpu, speedText)}
      ${use("Memory", Used.MemoryMB, Capacity.MemoryMB, sizeText)}
      ${use("Disk", Used.DiskMB, Capacity.DiskMB, sizeText)}
      <dt>Scheduler</dt><dd>${schedulerText(pool)}</dd>
      ${meta.length > 0 && html`<dt>Metadata</dt><dd>${meta.map(([key, value]) => html`<div><code>${key} = ${value}</code></div>`)}</dd>`}
      <dt>Jobs</dt><dd>${jobs.length === 0 ? "none" : jobList(Name, jobs)}</dd>
    </dl></section>`;
}

/** @param {string} pool @param {Job[]} jobs @returns {unknown} */
const jobList = (pool, jobs) => html`
  <ul>${jobs.toSorted((a, b) => b.Missing - a.Missing || compareNames(a.ID, b.ID)).slice(0, mostJobs).map(job => html`
    <li data-key="${jobKey(job)}"><a href="${linkTo("jobs", { job: jobKey(job) })}">${jobName(job)}</a>${runningOf(job)}</li>`)}</ul>
  ${jobs.length > mostJobs && html`<a href="${linkTo("jobs", { jobs: pool })}">${plural(jobs.length - mostJobs, "more job")}</a>`}`;

/** @param {string} name @param {number} used @param {number} capacity @param {(amount: number) => string} textOf @returns {unknown} */
const use = (name, used, capacity, textOf) => capacity > 0 && html`
  <dt>${name}</dt><dd class="measure"><progress class="load" max="${capacity}" value="${used}" aria-label="${name} in use"></progress>
    <span>${textOf(used)} of ${textOf(capacity)}</span></dd>`;

/** @param {Pool} pool @returns {string} */
function schedulerText({ SchedulerAlgorithm: algorithm, MemoryOversubscriptionEnabled: oversubscribes }) {
  const parts = [algorithm, oversubscribes !== undefined && `memory oversubscription ${oversubscribes ? "on" : "off"}`];
  return parts.filter(Boolean).join(", ") || "as the cluster";
}
