// @ts-check
// <nn-drains>: every draining node, what is left on it, and the time until its deadline.
import { actOnAll } from "./api.js";
import { set } from "./address.js";
import { advanceUntilDrained } from "./advance.js";
import { confirm } from "./dialog.js";
import { clusterTime, model, on } from "./feed.js";
import { html, render } from "./html.js";
import { forceDrain } from "./node-forms.js";
import { namesOf } from "./node-names.js";
import { durationText, plural } from "./text.js";

/** @typedef {import("./feed.js").Drain} Drain */

const mostRows = 200;

/** An allocation has moved when its replacement runs; until then it is only stopped. @param {Drain} drain */
export function progressOf(drain) {
  const all = drain.Moved + drain.Remaining;
  const bar = html`<progress class="${drain.Stuck && "short"}" max="${Math.max(1, all)}" value="${all === 0 ? 1 : drain.Replaced}" aria-label="Moved allocations"></progress>`;
  return { all, moved: drain.Replaced, stopped: drain.Moved - drain.Replaced, bar };
}

customElements.define("nn-drains", class extends HTMLElement {
  #isAdvancing = false;

  connectedCallback() {
    on(["drains", "clock"], () => this.#show());
    setInterval(() => !this.hidden && model.clock?.Mode !== "manual" && this.#show(), 1000);
    this.addEventListener("click", async ({ target }) => {
      const button = target instanceof Element ? target.closest("button") : null;
      const id = button?.value ?? "";
      switch (button?.dataset.do) {
        case "node": set({ node: id }); break;
        case "stop": await stop("Stop the drain", model.drains.filter(drain => drain.ID === id)); break;
        case "force": await forceDrain(id); break;
        case "stop-all": await stop("Stop all drains", model.drains); break;
        case "advance": await this.#advance(); break;
      }
    });
  }

  #show() {
    render(this, model.drains.length === 0
      ? html`<div class="empty"><b>No node is draining</b><p>Select nodes in the panel <a href="#fleet">Nodes</a> and choose “Drain”.</p></div>`
      : html`
        <div class="toolbar"><h2>${plural(model.drains.length, "node")} draining</h2>
          <button class="primary" data-do="advance" title="Advance the clock from event to event" ${this.#isAdvancing && html`disabled`}>${this.#isAdvancing ? "Advancing…" : "Advance until done"}</button>
          <button data-do="stop-all">Stop all…</button></div>
        <table class="card drains"><thead><tr><th>Node</th><th class="wide">Moved allocations</th><th>Progress</th><th>Time left</th><td></td></tr></thead>
          <tbody>${model.drains.slice(0, mostRows).map(row)}</tbody></table>
        ${model.drains.length > mostRows && html`<p class="hint">${plural(model.drains.length - mostRows, "more node")} not shown.</p>`}`);
  }

  async #advance() {
    this.#isAdvancing = true;
    this.#show();
    await advanceUntilDrained();
    this.#isAdvancing = false;
    this.#show();
  }
});

/** @param {string} title @param {Drain[]} drains */
async function stop(title, drains) {
  await confirm(title, `Stops ${plural(drains.length, "drain")}, and makes ${plural(drains.length, "node")} eligible: ${namesOf(drains)}.`, "Stop", () => {
    // The request would also make a node eligible whose drain has completed since the question.
    const open = new Set(model.drains.map(drain => drain.ID));
    return actOnAll(drains.filter(drain => open.has(drain.ID)), ({ ID }) => ["PUT", `/v1/node/${ID}/drain`, { DrainSpec: null, MarkEligible: true }]);
  });
}

/** @param {Drain} drain */
function row(drain) {
  const { all, moved, stopped, bar } = progressOf(drain);
  const left = drain.Deadline ? (Date.parse(drain.Deadline) - clusterTime().getTime()) / 1000 : null;
  return html`<tr data-key="${drain.ID}" class="${drain.Stuck && "error"}"><td><button class="link name long" data-do="node" value="${drain.ID}">${drain.Name}</button>${drain.Stuck && html`<span class="badge error">stuck</span>`}</td>
    <td class="wide">${bar}${drain.WaitsFor.map(reason => html`<div class="hint">${reason}</div>`)}</td><td>${all === 0 ? "nothing to move" : `${moved} of ${all} moved`}${stopped > 0 && html`<div class="failed">${stopped} stopped, not replaced</div>`}</td>
    <td>${drain.Forced ? "forced" : left === null ? "no deadline" : left <= 0 ? "deadline reached" : `${durationText(left)} left`}</td>
    <td class="actions"><button data-do="stop" value="${drain.ID}">Stop…</button> <button data-do="force" value="${drain.ID}" title="Stop the remaining allocations at once">Force…</button></td></tr>`;
}
