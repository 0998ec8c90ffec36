// @ts-check
// <nn-fleet>: a square for each node, in groups; filters; actions on the selected nodes.
import { actOnAll } from "./api.js";
import { get, onAddress, set } from "./address.js";
import { failureText } from "./drivers.js";
import { model, on } from "./feed.js";
import { cellFor, Grid, stateOf } from "./grid.js";
import { states } from "./header.js";
import { html, render } from "./html.js";
import { addNodes, askDrain, confirmDown, confirmRemoval } from "./node-forms.js";
import { rehearse } from "./rehearse.js";
import { findPools, searchFilter, searchTest } from "./search.js";
import { stateFilter } from "./state-filter.js";
import { byName, compareNames, filterString, plural } from "./text.js";

/** @typedef {import("./feed.js").FeedNode} FeedNode */

const facets = /** @type {const} */ ({ State: "State", NodePool: "Pool", Datacenter: "Datacenter", NodeClass: "Class" });
/** @typedef {keyof typeof facets} Facet */
const facetNames = /** @type {Facet[]} */ (Object.keys(facets));
const noFilter = Object.fromEntries(["find", ...facetNames].map(name => [name, ""]));

const rowsAtOnce = 200;
// Pixels that the squares cannot have when all are to be seen at once.
const spaceAbove = 230;
const spaceOfHeading = 45;
const mostValues = 12;

/** The filter of Nomad's API that selects the same nodes. */
function expression() {
  const parts = [];
  for (const facet of facetNames) {
    const value = get(facet);
    if (value) parts.push(facet === "State" ? stateFilter(value) : `${facet} == ${filterString(value)}`);
  }
  if (get("find").trim()) parts.push(searchFilter(get("find")));
  return parts.join(" and ");
}

/** A test for the nodes that the address selects. It reads the address once, not for each node. @returns {(node: FeedNode) => boolean} */
function readFilter() {
  const wanted = facetNames.map(facet => /** @type {const} */ ([facet, get(facet)])).filter(([, value]) => value);
  const isFound = searchTest(get("find"));
  return node => wanted.every(([facet, value]) => node[facet] === value) && isFound(node);
}

/** The actions on selected nodes. Each is offered while it changes one of them. @type {Record<string, {text: string, fits: (node: FeedNode) => boolean, asks?: (nodes: FeedNode[], send: () => Promise<unknown>) => Promise<unknown>, of: (node: FeedNode) => [string, string, unknown?]}>} */
const actions = {
  stop: { text: "Stop drain, make eligible", fits: node => node.State === "draining", of: ({ ID }) => ["PUT", `/v1/node/${ID}/drain`, { DrainSpec: null, MarkEligible: true }] },
  ineligible: { text: "Make ineligible", fits: node => node.State === "ready", of: ({ ID }) => ["PUT", `/v1/node/${ID}/eligibility`, { Eligibility: "ineligible" }] },
  eligible: { text: "Make eligible", fits: node => node.State === "ineligible", of: ({ ID }) => ["PUT", `/v1/node/${ID}/eligibility`, { Eligibility: "eligible" }] },
  down: { text: "Set down", fits: node => node.State !== "down", asks: confirmDown, of: ({ ID }) => ["PUT", `/_emulator/node/${ID}/status`, { Status: "down" }] },
  ready: { text: "Set ready", fits: node => !node.Off && ["down", "initializing", "disconnected"].includes(node.State), of: ({ ID }) => ["PUT", `/_emulator/node/${ID}/status`, { Status: "ready" }] },
  silent: { text: "Stop heartbeats", fits: node => !node.Silent, of: ({ ID }) => ["PUT", `/_emulator/node/${ID}/silence`, { Silent: true }] },
  heard: { text: "Resume heartbeats", fits: node => node.Silent, of: ({ ID }) => ["PUT", `/_emulator/node/${ID}/silence`, { Silent: false }] },
  remove: { text: "Remove…", fits: () => true, asks: confirmRemoval, of: ({ ID }) => ["DELETE", `/_emulator/node/${ID}`] },
};

customElements.define("nn-fleet", class extends HTMLElement {
  /** @type {Set<string>} */
  #selected = new Set();
  /** @type {Map<string, Grid>} */
  #grids = new Map();
  /** The IDs of all nodes by name. @type {string[]} */
  #order = [];
  #isOrderOutdated = true;
  /** @type {FeedNode[]} */
  #shown = [];
  #rows = rowsAtOnce;
  /** The timer of the next count; 0 if none is due. */
  #counting = 0;

  connectedCallback() {
    this.innerHTML = `
      <div class="toolbar">
        <button data-do="options" aria-expanded="false">Filters</button>
        <label>Group by <select name="by"><option value="NodePool">pool</option><option value="Datacenter">datacenter</option><option value="NodeClass">class</option></select></label>
        <label>Colour <select name="colour"><option value="">state</option><option value="load">load</option></select></label>
        <label>Show <select name="as"><option value="">map</option><option value="list">list</option></select></label>
        <span class="end"><button data-do="add">Add nodes…</button> <button data-do="rehearse">Rehearse drain…</button></span>
      </div>
      <div class="facets"></div>
      <p class="found-pools"></p>
      <p class="expression"></p>
      <nn-booting></nn-booting>
      <div class="groups"></div>
      <div class="list"></div>
      <div class="selection" role="toolbar" aria-label="Selected nodes"></div>
      <output class="focused unseen" aria-live="polite"></output>`;
    this.addEventListener("click", event => this.#click(event));
    this.addEventListener("change", ({ target }) => {
      if (target instanceof HTMLSelectElement) set({ [target.name]: target.value });
      if (target instanceof HTMLInputElement && target.type === "checkbox") this.#toggle(target.value);
    });
    this.addEventListener("square", event => this.#choose(/** @type {CustomEvent} */ (event).detail));
    let width = 0;
    new ResizeObserver(() => {
      if (width === this.clientWidth) return;
      width = this.clientWidth;
      this.#layOut();
    }).observe(this);
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.#layOut());
    onAddress(() => {
      for (const select of /** @type {NodeListOf<HTMLSelectElement>} */ (this.querySelectorAll(".toolbar select"))) select.value = get(select.name) || select.options[0].value;
      this.#layOut();
    });
    on(["nodes", "connection"], changed => this.#update(changed));
    on(["pools"], () => this.#showPools());
    on(["pools"], () => this.#describeGroups());
  }

  /** @param {string} selector */
  #part(selector) {
    return /** @type {HTMLElement} */ (this.querySelector(selector));
  }

  get #by() {
    return facetNames.find(facet => facet === get("by")) ?? "NodePool";
  }

  /** Repaints single squares as long as every node keeps its place. @param {Set<string>} changed */
  #update(changed) {
    for (const id of changed) if (!model.nodes.has(id)) this.#selected.delete(id);
    const matches = readFilter();
    const by = this.#by;
    const staysInPlace = changed.size > 0 && changed.size < 1000 && get("as") !== "list" && [...changed].every(id => {
      const node = model.nodes.get(id);
      const grid = node && this.#grids.get(node[by]);
      return node && matches(node) ? grid?.has(id) : ![...this.#grids.values()].some(other => other.has(id));
    });
    // Nodes that the filter hides can have come, too.
    this.#isOrderOutdated = true;
    if (!staysInPlace) {
      this.#layOut();
      return;
    }

    for (const id of changed) {
      const node = model.nodes.get(id);
      if (node) this.#grids.get(node[by])?.paint(node, this.#selected.has(id));
    }
    // Counting 50,000 nodes for each change would leave no time for anything else.
    this.#counting ||= setTimeout(() => {
      this.#counting = 0;
      this.#showFacets();
      this.#showSelection();
    }, model.nodes.size / 100);
  }

  #layOut() {
    if (this.hidden || this.clientWidth === 0) return;
    // Sorting by number is slow, unless it begins with the last order.
    if (this.#isOrderOutdated) this.#order = [...new Set([...this.#order, ...model.nodes.keys()])].flatMap(id => model.nodes.get(id) ?? []).sort(byName).map(node => node.ID);
    this.#isOrderOutdated = false;
    this.#shown = this.#order.flatMap(id => model.nodes.get(id) ?? []).filter(readFilter());
    this.#showFacets();
    this.#showSelection();
    const isList = get("as") === "list";
    this.#part(".groups").hidden = isList;
    this.#part(".list").hidden = !isList;
    if (isList) this.#showList();
    else this.#showSquares();
  }

  #showSquares() {
    const by = this.#by;
    const groups = Map.groupBy(this.#shown, node => node[by]);
    const names = [...groups.keys()].sort(compareNames);
    const cell = cellFor(this.#shown.length, this.clientWidth, innerHeight - spaceAbove - names.length * spaceOfHeading);
    for (const [name, grid] of this.#grids) {
      if (!groups.has(name)) {
        grid.remove();
        this.#grids.delete(name);
      }
    }

    const parent = this.#part(".groups");
    for (const [i, name] of names.entries()) {
      let grid = this.#grids.get(name);
      if (!grid) {
        grid = new Grid();
        this.#grids.set(name, grid);
      }
      // A group that stays where it is keeps the focus.
      if (parent.children[i] !== grid) parent.insertBefore(grid, parent.children[i] ?? null);
      grid.show(name, groups.get(name) ?? [], cell, this.#selected, get("colour") === "load");
    }
    this.#describeGroups();
  }

  #describeGroups() {
    const descriptions = new Map(this.#by === "NodePool" ? model.pools.map(pool => [pool.Name, pool.Description]) : []);
    for (const [name, grid] of this.#grids) grid.describe(descriptions.get(name) ?? "");
  }

  #showList() {
    render(this.#part(".list"), html`
      <table class="card"><thead><tr><td></td><th class="wide">Name</th><th>ID</th><th>Pool</th><th>Datacenter</th><th>Class</th><th>State</th><th class="number">Allocations</th><th>Load</th></tr></thead>
      <tbody>${this.#shown.slice(0, this.#rows).map(node => html`
        <tr data-key="${node.ID}"><td><input type="checkbox" value="${node.ID}" aria-label="Select ${node.Name}" ${this.#selected.has(node.ID) && html`checked`}></td>
        <td class="wide"><button class="link" data-node="${node.ID}">${node.Name}</button></td><td><code>${node.ID.slice(0, 8)}</code></td>${[node.NodePool, node.Datacenter, node.NodeClass].map(name => html`<td>${name && html`<span class="name">${name}</span>`}</td>`)}
        <td class="state"><i class="dot ${node.State} ${node.Off && "off"} ${node.FailedDrivers && "broken"}"></i>${stateOf(node)}${node.FailedDrivers && html`<div class="failed">${failureText(node)}</div>`}</td><td class="number" data-label="allocations">${node.Allocs || ""}</td><td><span class="measure"><progress class="load" value="${node.Load}" aria-label="Load"></progress><span>${Math.round(node.Load * 100)} %</span></span></td></tr>`)}</tbody></table>
      ${this.#shown.length > this.#rows && html`<button data-do="more" data-key="more">Show more (${plural(this.#shown.length - this.#rows, "node")} left)</button>`}`);
  }

  #showFacets() {
    const all = [...model.nodes.values()];
    render(this.#part(".facets"), html`${facetNames.map(facet => {
      const counts = new Map();
      for (const node of all) counts.set(node[facet], (counts.get(node[facet]) ?? 0) + 1);
      if (counts.size < 2 && !get(facet)) return "";
      const values = [...counts].filter(([value]) => value)
        .sort(facet === "State" ? (a, b) => states.indexOf(a[0]) - states.indexOf(b[0]) : (a, b) => b[1] - a[1] || compareNames(a[0], b[0]));
      const { buttons = [], others = [] } = Object.groupBy(values, ([value], i) => i < mostValues || value === get(facet) ? "buttons" : "others");
      return html`<span role="group" aria-label="${facets[facet]}"><b>${facets[facet]}</b>${buttons.map(([value, count]) => html`
        <button data-facet="${facet}" data-value="${value}" data-key="${facet} ${value}" aria-pressed="${get(facet) === value}">${facet === "State" && html`<i class="dot ${value}"></i>`}${value} <small>${count.toLocaleString("en")}</small></button>`)}
        ${others.length > 0 && html`<select name="${facet}" data-key="others ${get(facet)}" aria-label="More values of ${facets[facet]}"><option value="">${plural(others.length, "more", "more")}…</option>${
          others.sort((a, b) => compareNames(a[0], b[0])).map(([value, count]) => html`<option value="${value}">${value} (${count.toLocaleString("en")})</option>`)}</select>`}</span>`;
    })}`);
    this.#showPools();
    const filter = expression();
    render(this.#part(".expression"), filter === ""
      ? html`${model.nodes.size === 0 && model.isConnected && html`<span class="empty"><b>This cluster has no nodes</b><button class="primary" data-do="add">Add nodes…</button></span>`}`
      : html`<span>${plural(this.#shown.length, "node matches", "nodes match")}</span> <a href="/v1/nodes?pretty&amp;filter=${encodeURIComponent(filter)}"><code>${filter}</code></a>
        <button data-do="select" data-key="select">Select ${this.#shown.length === 1 ? "it" : "them"}</button> <button data-do="clear" data-key="clear">Show all</button>`);
  }

  #showPools() {
    const text = get("find").trim();
    const pools = text ? findPools(text) : [];
    render(this.#part(".found-pools"), html`${pools.length > 0 && html`<span>Node pools</span>${pools.slice(0, mostValues).map(({ Name }) => html`
      <a href="#pools?pool=${encodeURIComponent(Name)}">${Name}</a>`)}${pools.length > mostValues && html`
      <a href="#pools?pool=${encodeURIComponent(text)}">${plural(pools.length - mostValues, "more pool")}</a>`}`}`);
  }

  get #selectedNodes() {
    return [...this.#selected].flatMap(id => model.nodes.get(id) ?? []);
  }

  #showSelection() {
    const nodes = this.#selectedNodes;
    const count = nodes.length;
    const hidden = count - nodes.filter(readFilter()).length;
    render(this.#part(".selection"), html`${count > 0 && html`
      <b>${plural(count, "node")} selected</b>${hidden > 0 && html`<span class="badge">${hidden.toLocaleString("en")} hidden by the filter</span>`}
      <button class="primary" data-do="drain" data-key="drain">Drain…</button>
      ${Object.entries(actions).map(([name, { text, fits }]) => nodes.some(fits) && html`<button data-action="${name}" data-key="${name}">${text}</button>`)}
      <button data-do="rehearse" data-key="rehearse">Rehearse drain…</button><button data-do="none" data-key="none">Clear selection</button>`}`);
  }

  /** @param {FeedNode[]} nodes */
  #select(nodes) {
    for (const node of nodes) this.#selected.add(node.ID);
    this.#layOut();
  }

  /** @param {string} group */
  #selectGroup(group) {
    const by = this.#by;
    this.#select(this.#shown.filter(node => node[by] === group));
  }

  /** @param {string} id */
  #toggle(id) {
    if (!this.#selected.delete(id)) this.#selected.add(id);
    const node = model.nodes.get(id);
    if (node) this.#grids.get(node[this.#by])?.paint(node, this.#selected.has(id));
    this.#showSelection();
  }

  /** @param {{id: string, range?: string[], adds: boolean}} square */
  #choose({ id, range, adds }) {
    if (range) {
      for (const other of range) this.#selected.add(other);
      this.#layOut();
    } else if (adds) {
      this.#toggle(id);
    } else {
      set({ node: id });
    }
  }

  /** @param {MouseEvent} event */
  async #click({ target }) {
    const button = target instanceof Element ? target.closest("button") : null;
    if (!button) return;
    const { facet, value, node, action, group } = button.dataset;
    if (facet) set({ [facet]: get(facet) === value ? "" : value ?? "" });
    else if (node) set({ node });
    else if (group !== undefined) this.#selectGroup(group);
    else if (action) await this.#act(actions[action]);
    else await this.#do(button.dataset.do ?? "");
  }

  /** @param {typeof actions[string]} action */
  async #act({ fits, asks, of }) {
    const nodes = this.#selectedNodes.filter(fits);
    const send = () => actOnAll(nodes, of);
    await (asks ? asks(nodes, send) : send());
  }

  /** @param {string} what */
  async #do(what) {
    const selected = this.#selectedNodes;
    switch (what) {
      case "more": this.#rows += rowsAtOnce; this.#showList(); break;
      case "select": this.#select(this.#shown); break;
      case "none": this.#selected.clear(); this.#layOut(); break;
      case "clear": set(noFilter); break;
      case "rehearse": await rehearse(selected.length > 0 ? { Nodes: selected } : { Filter: expression() }); break;
      case "drain": await askDrain(selected, body => actOnAll(selected, ({ ID }) => ["PUT", `/v1/node/${ID}/drain`, body])); break;
      case "add": {
        const pool = await addNodes(get("NodePool") || "default");
        // No filter may hide the new nodes.
        if (pool) set({ ...noFilter, NodePool: pool === get("NodePool") ? pool : "" });
        break;
      }
      case "options": this.#part("[data-do=options]").ariaExpanded = String(this.classList.toggle("has-options")); break;
    }
  }
});
