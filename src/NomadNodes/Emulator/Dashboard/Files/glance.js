// @ts-check
// <nn-glance>: beside the fleet, what happens at the moment: drains, jobs that lack instances, and the latest requests.
import { addressOf, onAddress, set } from "./address.js";
import { clientAddress } from "./api.js";
import { progressOf } from "./drains.js";
import { jobKey, model, on } from "./feed.js";
import { html, render } from "./html.js";
import { jobName, runningOf } from "./jobs.js";
import { hasFailed, showDetails } from "./requests.js";
import { compareNames, durationText, targetText } from "./text.js";

const mostDrains = 6;
const mostJobs = 6;
const mostRequests = 12;

customElements.define("nn-glance", class extends HTMLElement {
  connectedCallback() {
    this.setAttribute("role", "region");
    this.setAttribute("aria-label", "At a glance");
    on(["drains", "jobs", "requests", "connection"], () => this.#show());
    onAddress(() => this.#show());
    this.addEventListener("click", async ({ target }) => {
      const button = target instanceof Element ? target.closest("button") : null;
      const value = button?.value ?? "";
      switch (button?.dataset.do) {
        case "node": set({ node: value }); break;
        case "job": set({ job: value }, "jobs"); break;
        case "request": await showDetails(Number(value)); break;
      }
    });
  }

  #show() {
    if (this.hidden) return;
    const jobs = [...model.jobs.values()].sort((a, b) => b.Missing - a.Missing || compareNames(jobKey(a), jobKey(b)));
    const requests = [...model.requests.values()].slice(-mostRequests).reverse();
    render(this, html`
      ${part("drains", "Drains", model.drains.length, "No node is draining.", model.drains.slice(0, mostDrains).map(drain => html`
        <li data-key="${drain.ID}"><button class="link" data-do="node" value="${drain.ID}">${drain.Name}</button>${progressOf(drain).bar}${drain.Stuck
          ? html`<span class="failed">stuck</span><small class="reason">${drain.WaitsFor.join("; ")}</small>` : html`<span>${drain.Remaining} left</span>`}</li>`))}
      ${part("jobs", "Jobs", jobs.length, "No jobs.", jobs.slice(0, mostJobs).map(job => html`
        <li data-key="${jobKey(job)}"><button class="link" data-do="job" value="${jobKey(job)}">${jobName(job)}</button>${runningOf(job)}</li>`))}
      ${part("requests", "Requests", model.requests.size, html`None yet. Point a client at <code>${clientAddress}</code>`, requests.map(entry => html`
        <li data-key="${entry.Sequence}" class="request"><small>${entry.Method}</small><button class="link" data-do="request" value="${entry.Sequence}" title="${targetText(entry.Target)}">${targetText(entry.Target)}</button>
          <span class="${hasFailed(entry) && "failed"}">${entry.Status || ""}</span><small>${entry.Duration === undefined ? "waits" : durationText(entry.Duration)}</small></li>`))}`);
  }
});

/** @param {string} panel @param {string} title @param {number} count @param {unknown} none @param {unknown[]} rows */
function part(panel, title, count, none, rows) {
  return html`
  <section class="card" data-key="${panel}"><h2><a href="${addressOf(panel)}">${title}</a>${count > 0 && html` <small>${count.toLocaleString("en")}</small>`}</h2>
    ${rows.length === 0 ? html`<p class="hint">${none}</p>` : html`<ul>${rows}</ul>`}</section>`;
}
