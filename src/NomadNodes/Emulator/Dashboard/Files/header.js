// @ts-check
// <nn-header>: the cluster, its nodes by state, its time. <nn-tabs>: the panels, the search, and the way back to an earlier state.
import { act } from "./api.js";
import { addressOf, linkTo, onAddress, panel, set, showValue } from "./address.js";
import { advance } from "./advance.js";
import { clusterName, nameInHost, pageOf } from "./clusters.js";
import { clusterTime, model, on } from "./feed.js";
import { html, render } from "./html.js";
import "./restore.js";
import { findPools, nodesCalled, searchTest } from "./search.js";
import { dateText, durationText, plural } from "./text.js";

export const states = ["ready", "ineligible", "draining", "initializing", "disconnected", "down"];

customElements.define("nn-header", class extends HTMLElement {
  /** The mode in which the page has last seen the clock run. */
  #running = "";

  connectedCallback() {
    this.innerHTML = `<header><a class="skip" href="#fleet">Skip to the nodes</a>
      <h1><a href="#fleet"><img src="icon.svg" alt="" width="18" height="18"> NomadNodes</a></h1>
      <div class="summary"><span class="cluster"></span><output class="counts" aria-label="Nodes by state"></output>
        <output class="drivers"></output><output class="condition" aria-label="Condition of the server"></output><output class="faults"></output>
        <output class="warnings"></output></div>
      <div class="clock" role="group" aria-label="Clock of the cluster"></div>
      <span class="help"><a href="${linkTo("/_emulator/docs")}" target="_blank">Docs</a><a href="${linkTo("/swagger/index.html")}" target="_blank">Swagger</a></span></header>`;
    on(["nodes", "connection"], () => this.#showCounts());
    on(["nodes"], () => this.#showDrivers());
    on(["state"], () => this.#showCluster());
    on(["state"], () => this.#showCondition());
    on(["faults"], () => this.#showFaults());
    on(["warnings"], () => render(this.#part(".warnings"), html`${model.warnings.length > 0 && html`
      <a href="#warnings" class="badge error">${plural(model.warnings.length, "warning")}</a>`}${model.hints.length > 0 && html`
      <a href="#warnings" class="badge">${plural(model.hints.length, "hint")}</a>`}`));
    on(["clock"], () => this.#showClock());
    setInterval(() => this.#tick(), 250);
    this.addEventListener("click", async ({ target }) => {
      const by = /** @type {HTMLElement} */ (target).closest("button")?.value;
      if (by === "pause") await act("PUT", "/_emulator/clock", { Mode: "manual" });
      else if (by === "run") await act("PUT", "/_emulator/clock", { Mode: this.#modeOfRun });
      else if (by) await advance(by === "next" ? { To: "next" } : { By: by });
    });
    this.querySelector(".cluster")?.addEventListener("change", ({ target }) => {
      const select = /** @type {HTMLSelectElement} */ (target);
      location.href = pageOf(select.value) + location.hash;
      // This page keeps its cluster, and the browser's "back" can show it again.
      select.value = clusterName() ?? "";
    });
  }

  /** @param {string} selector */
  #part(selector) {
    return /** @type {HTMLElement} */ (this.querySelector(selector));
  }

  /** A paused clock keeps its scale, but not its mode. */
  get #modeOfRun() {
    return this.#running || (model.clock?.Scale === 1 ? "real" : "scaled");
  }

  #showCounts() {
    /** @type {Record<string, number>} */
    const counts = {};
    for (const node of model.nodes.values()) counts[node.State] = (counts[node.State] ?? 0) + 1;
    render(this.#part(".counts"), model.isConnected
      ? html`${model.nodes.size === 0 && "no nodes"}${states.filter(state => counts[state]).map(state => html`
        <a href="#fleet?State=${state}" data-key="${state}" title="Show these nodes"><i class="dot ${state}"></i><b>${counts[state].toLocaleString("en")}</b> ${state}</a>`)}`
      : html`<span class="badge error">not connected</span>${connectionAdvice()}`);
  }

  #showDrivers() {
    const count = [...model.nodes.values()].filter(node => node.FailedDrivers).length;
    render(this.#part(".drivers"), html`${count > 0 && html`<a href="#fleet?find=failed+driver" class="badge error">${plural(count, "node")} with a failed driver</a>`}`);
  }

  #showCluster() {
    const shown = clusterName() ?? "";
    const names = model.cluster?.AtOwnPort ? [shown] : [...new Set(["", ...model.clusters, shown])];
    render(this.#part(".cluster"), html`${names.some(Boolean) && html`
      <select aria-label="Cluster">${names.map(name => html`<option value="${name}" ${name === shown && html`selected`}>${name || "default cluster"}</option>`)}</select>`}`);
  }

  #showCondition() {
    const limit = model.cluster?.MaxConnectionsPerClient;
    render(this.#part(".condition"), html`${model.condition && html`<span class="badge error">${model.condition}</span>`}${Boolean(limit) && html`
      <span class="badge">${plural(limit ?? 0, "connection")} per client</span>`}`);
  }

  #showFaults() {
    const active = model.faults.length - model.spentFaults.length;
    render(this.#part(".faults"), html`${active > 0 && html`<a href="#faults" class="badge">${plural(active, "fault rule")} active</a>`}`);
  }

  #showClock() {
    const { clock } = model;
    if (!clock) return;
    const isStill = clock.Mode === "manual";
    if (!isStill) this.#running = clock.Mode;
    const speed = this.#modeOfRun === "scaled" ? `at ${clock.Scale} times the real speed` : "in real time";
    const next = clock.Next ? (Date.parse(clock.Next) - Date.parse(clock.Now)) / 1000 : null;
    render(this.#part(".clock"), html`
      <span><time></time><small>UTC</small> ${isStill ? html`<em>stands still</em>` : clock.Mode === "scaled" && html`<em>× ${clock.Scale}</em>`}</span>
      <span class="joined"><button value="next" title="Advance the clock to the next event" ${next === null && html`hidden`}>Next${next !== null && next > 0 && `: ${durationText(next)}`}</button><button
        value="${isStill ? "run" : "pause"}" title="${isStill ? `Let the clock run ${speed}` : "Stop the clock"}">${isStill ? "Run" : "Pause"}</button><button
        value="1m" title="Advance the clock by one minute">+1m</button><button value="1h" title="Advance the clock by one hour">+1h</button></span>`);
    this.#tick();
  }

  #tick() {
    const time = this.querySelector("time");
    if (time) time.textContent = dateText(clusterTime());
  }
});

function connectionAdvice() {
  const error = model.connectionError;
  if (!error) return "";
  const name = clusterName();
  if (error.cause === 404 && name) {
    const back = html`<a href="${pageOf("")}#state">open the default cluster</a>`;
    // Each request to the host name of a missing cluster fails.
    return html`<span class="advice">The cluster ${name} does not exist. ${name === nameInHost ? html`To create it again, ${back}` : html`<a href="#state">Create it again</a>, or ${back}`}.</span>`;
  }

  if (!error.cause && model.cluster?.AtOwnPort) return html`<span class="advice">This port is closed. The cluster ${name} was deleted, or the server has stopped.</span>`;
  return html`<span class="advice">${error.cause ? error.message : "The server does not respond. Start it again, and this page continues by itself."}</span>`;
}

const panels = /** @type {Record<string, {text: string, count?: () => number}>} */ ({
  fleet: { text: "Nodes" },
  pools: { text: "Pools", count: () => model.pools.length },
  drains: { text: "Drains", count: () => model.drains.length },
  jobs: { text: "Jobs", count: () => model.jobs.size },
  history: { text: "History" },
  requests: { text: "Requests", count: () => model.requests.size },
  warnings: { text: "Warnings", count: () => model.warnings.length + model.hints.length },
  faults: { text: "Faults", count: () => model.faults.length },
  state: { text: "State" },
});

/** Goes to the first node, or to the button that adds one. */
function focusNodes() {
  const focus = () => /** @type {HTMLElement | null} */ (
    document.querySelector("nn-fleet .groups:not([hidden]) canvas, nn-fleet .list:not([hidden]) button") ?? document.querySelector("nn-fleet [data-do=add]"))?.focus();
  if (panel() === "fleet") {
    focus();
  } else {
    addEventListener("hashchange", focus, { once: true });
    set({}, "fleet");
  }
}

document.querySelector(".skip")?.addEventListener("click", event => {
  event.preventDefault();
  focusNodes();
});

/** Opens the node or the pool that a search means. If it can mean several nodes, the user chooses. Without a match, the panel stays. @param {string} text */
function openFound(text) {
  const called = nodesCalled(text);
  const pools = findPools(text);
  const isPool = pools.some(pool => panel() === "pools" || pool.Name.toLowerCase() === text.toLowerCase());
  const nodes = called.length > 0 || isPool ? called : [...model.nodes.values()].filter(searchTest(text));
  if (nodes.length > 0 && panel() === "pools") set({ find: text, pool: "", node: nodes.length === 1 ? nodes[0].ID : "" }, "fleet");
  else if (nodes.length === 1) set({ node: nodes[0].ID });
  else if (nodes.length > 1) focusNodes();
  else if (pools.length > 0 && panel() !== "pools") set({ find: "", pool: text }, "pools");
}

/** @param {HTMLInputElement} search */
function connectSearch(search) {
  // Nodes and pools have separate searches, so that one hides nothing of the other.
  const key = () => panel() === "pools" ? "pool" : "find";
  onAddress(() => showValue(search, key()));
  search.addEventListener("input", () => set({ [key()]: search.value }, panel() === "pools" ? "pools" : "fleet", true));
  search.addEventListener("keydown", event => {
    if (event.key === "ArrowDown") {
      event.preventDefault();
      focusNodes();
    }

    if (event.key === "Enter" && search.value.trim()) {
      // The key must not also press what gets the focus.
      event.preventDefault();
      openFound(search.value.trim());
    }
  });
  addEventListener("keydown", event => {
    if (event.key !== "/" || document.querySelector("dialog[open]") || event.target instanceof HTMLInputElement) return;
    event.preventDefault();
    search.select();
  });
}

customElements.define("nn-tabs", class extends HTMLElement {
  connectedCallback() {
    this.setAttribute("role", "region");
    this.setAttribute("aria-label", "Panels and search");
    this.innerHTML = `<nav aria-label="Panels"></nav><output class="short-jobs"></output><input type="search" placeholder="Find a node or pool  ( / )" aria-label="Find nodes and node pools"><nn-restore></nn-restore>`;
    connectSearch(/** @type {HTMLInputElement} */ (this.querySelector("input")));
    onAddress(() => {
      this.#show();
      for (const element of document.querySelectorAll("[data-panel]")) /** @type {HTMLElement} */ (element).hidden = element.getAttribute("data-panel") !== panel();
    });
    on(["pools", "drains", "requests", "warnings", "faults", "jobs"], () => this.#show());
  }

  #show() {
    const short = [...model.jobs.values()].filter(job => job.Missing > 0).length;
    render(/** @type {Element} */ (this.querySelector(".short-jobs")), html`${short > 0 && html`<a href="#jobs" class="badge error">${plural(short, "job")} below count</a>`}`);
    render(/** @type {Element} */ (this.querySelector("nav")), html`${Object.entries(panels).map(([name, { text, count }]) => html`
      <a href="${addressOf(name)}" data-key="${name}" ${name === panel() && html`aria-current="page"`}>${text}${Boolean(count?.()) && html` <small>${count?.().toLocaleString("en")}</small>`}</a>`)}`);
  }
});
