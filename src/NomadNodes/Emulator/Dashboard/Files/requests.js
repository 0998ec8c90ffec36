// @ts-check
// <nn-requests>: what clients have sent, newest first. Requests that wait for their response grow a bar.
import { act, announce, clientAddress, curl, readForAction } from "./api.js";
import { get, onAddress, set, showValue } from "./address.js";
import { confirm, show } from "./dialog.js";
import { model, on } from "./feed.js";
import { html, render } from "./html.js";
import { dateText, decoded, durationText, plural, targetText } from "./text.js";

/** @typedef {import("./feed.js").Request} Request */

const mostRows = 200;
// A blocking query waits for five minutes unless its client asks for less.
const longestWait = 300;

customElements.define("nn-requests", class extends HTMLElement {
  /** The requests at the moment of “Freeze list”. @type {Request[] | null} */
  #frozen = null;

  connectedCallback() {
    this.innerHTML = `
      <div class="toolbar"><input type="search" placeholder="Find: PUT, /drain, 404, waiting" aria-label="Find requests">
        <button data-do="pause" aria-pressed="false" title="Keep the list as it is">Freeze list</button><button data-do="clear">Clear…</button><span class="frozen hint"></span></div>
      <div class="unknown"></div><div class="rows"></div>`;
    const search = /** @type {HTMLInputElement} */ (this.querySelector("input"));
    search.addEventListener("input", () => set({ request: search.value }, undefined, true));
    onAddress(() => {
      showValue(search, "request");
      this.#show();
    });
    on(["requests", "connection"], () => this.#frozen ? this.#showFrozen() : this.#show());
    setInterval(() => !this.#frozen && !this.hidden && [...model.requests.values()].some(isWaiting) && this.#show(), 1000);
    this.addEventListener("click", async ({ target }) => {
      const button = target instanceof Element ? target.closest("button") : null;
      const entry = this.#entries.find(({ Sequence }) => Sequence === Number(button?.value));
      switch (button?.dataset.do) {
        case "pause":
          this.#frozen = this.#frozen ? null : [...model.requests.values()];
          button.setAttribute("aria-pressed", String(this.#frozen !== null));
          this.#show();
          break;
        case "clear": await this.#clear(); break;
        case "details": await showDetails(Number(button.value)); break;
        case "fault": if (entry) set({ method: entry.Method, path: entry.Target.split("?")[0] }, "faults"); break;
      }
    });
  }

  get #entries() {
    return this.#frozen ?? [...model.requests.values()];
  }

  async #clear() {
    const text = `Removes ${plural(model.requests.size, "request")}. Tests that check the journal no longer find them.`;
    const isCleared = await confirm("Clear the journal", text, "Clear", () => act("DELETE", "/_emulator/requests"));
    if (isCleared && this.#frozen) {
      this.#frozen = [];
      this.#show();
    }
  }

  #showFrozen() {
    const known = new Set(this.#entries.map(entry => entry.Sequence));
    const newer = [...model.requests.keys()].filter(sequence => !known.has(sequence)).length;
    render(/** @type {Element} */ (this.querySelector(".frozen")), html`${newer > 0 && `${plural(newer, "newer request")} not shown.`}`);
  }

  #show() {
    this.#showFrozen();
    const words = get("request").toLowerCase().split(/\s+/).filter(Boolean);
    const fits = (/** @type {Request} */ entry) => words.every(word => `${entry.Method} ${entry.Target} ${targetText(entry.Target)} ${entry.Status ?? "waiting"} ${entry.Fault} ${entry.Condition} ${entry.Error}`.toLowerCase().includes(word));
    const rows = this.#entries.filter(fits).sort((a, b) => b.Sequence - a.Sequence);
    const unknown = [...Map.groupBy(this.#entries.filter(isUnknown), entry => `${entry.Method} ${entry.Target.split("?")[0]}`)];
    render(/** @type {Element} */ (this.querySelector(".unknown")), html`${unknown.length > 0 && html`
      <section class="card warning"><h2>Clients requested paths that this server does not have</h2>
        <ul>${unknown.slice(0, mostRows).map(([path, entries]) => html`<li><code>${path}</code> <small>${plural(entries.length, "time")}</small></li>`)}</ul></section>`}`);
    const none = this.#frozen
      ? html`<b>The list is frozen</b><p>Click “Freeze list” again to see new requests.</p>`
      : html`<b>No requests yet</b><p>Point a client at <code>${clientAddress}</code></p>`;
    render(/** @type {Element} */ (this.querySelector(".rows")), rows.length === 0
      ? html`<div class="empty">${words.length > 0 ? html`<b>No request matches</b>` : none}</div>`
      : html`<table class="card"><thead><tr><th class="number">#</th><th>Arrived</th><th>Method</th><th class="wide">Path</th><th>Status</th><th class="number">Duration</th><td></td></tr></thead><tbody>${rows.slice(0, mostRows).map(row)}</tbody></table>
        ${rows.length > mostRows && html`<p class="hint">${plural(rows.length - mostRows, "older request")} not shown.</p>`}`);
  }
});

/** @param {Request} entry */
const isWaiting = entry => entry.Duration === undefined;

/** Nomad: the response for a missing object has a text, and that for a missing path has none. @param {Request} entry */
function isUnknown({ Target, Status, Error, Fault }) {
  return Target.startsWith("/v1/") && !Fault && (Status === 501 || (Status === 404 && !Error));
}

/** @param {Request} entry */
export const hasFailed = ({ Status }) => Status !== undefined && (Status >= 400 || Status === 0);

/** @param {Request} entry */
function row(entry) {
  const { Sequence, Method, Target, Status, Duration, Fault } = entry;
  const waited = (Date.now() - Date.parse(entry.Time)) / 1000;
  const arrived = dateText(new Date(entry.ClusterTime));
  return html`<tr data-key="${Sequence}" class="${hasFailed(entry) && "error"}">
    <td class="number hint">${Sequence}</td><td class="hint" title="${arrived} UTC on the cluster's clock">${arrived.split(" ")[1]}</td><td>${Method}</td>
    <td class="wide"><button class="link" data-do="details" value="${Sequence}" title="Show headers and body">${targetText(Target)}</button>${Fault && html` <span class="badge">${Fault}</span>`}${entry.Condition && html` <span class="badge">${entry.Condition}</span>`}${entry.Error && html`<div class="hint">${entry.Error.slice(0, 200)}</div>`}</td>
    <td class="${hasFailed(entry) && "failed"}">${Status === 0 ? "none" : Status ?? html`<span class="hint">waiting</span>`}</td>
    <td class="number">${Duration === undefined ? html`<progress max="${longestWait}" value="${Math.round(waited)}" aria-label="Waits for its response"></progress> ${durationText(Math.round(waited))}` : durationText(Duration)}</td>
    <td class="actions"><button data-do="fault" value="${Sequence}" title="Add a fault rule for requests like this one">Fault…</button></td></tr>`;
}

/** @param {number} sequence */
export async function showDetails(sequence) {
  const path = `/_emulator/requests?after=${sequence - 1}`;
  const response = await readForAction(path);
  if (!response) return;
  const { Requests } = await response.json();
  const entry = Requests.find((/** @type {Request} */ other) => other.Sequence === sequence);
  if (!entry) {
    announce([curl("GET", path)], new Error(`The journal no longer has request ${sequence}. Send it again to see its details.`));
    return;
  }

  show(`${entry.Method} ${entry.Path}`, html`
    <p>Arrived at ${dateText(new Date(entry.ClusterTime))} UTC on the cluster's clock</p>
    <p>Status <b class="${hasFailed(entry) && "failed"}">${entry.Status ?? "none yet"}</b>${entry.Index !== null && html`, index ${entry.Index}`}${entry.Duration && html`, after ${entry.Duration}`}${entry.Fault && html`, by the rule <b>${entry.Fault}</b>`}</p>
    ${entry.Error && html`<pre class="failed">${entry.Error}</pre>`}
    ${entry.Query && html`<h3>Query</h3><dl>${entry.Query.split("&").map(parameter)}</dl>
      ${decoded(entry.Query) !== entry.Query && html`<p class="hint">Sent as <code>${entry.Query}</code></p>`}`}
    <h3>Headers</h3><dl>${Object.entries(entry.Headers).map(([name, value]) => html`<dt>${name}</dt><dd><code>${value}</code></dd>`)}</dl>
    ${entry.Body && html`<h3>Body</h3><pre>${entry.Body}</pre>`}
    ${entry.BodyTruncated && html`<p class="hint">The journal has only the beginning of this body.</p>`}`);
}

/** @param {string} pair */
function parameter(pair) {
  const [name, ...value] = pair.split("=");
  return html`<dt>${decoded(name)}</dt><dd><code>${decoded(value.join("="))}</code></dd>`;
}
