// @ts-check
// <nn-grid>: the nodes of one group on a canvas, which also takes 50,000 of them. The arrow keys move, space selects, Enter opens; dragging selects an area.
import { failureText } from "./drivers.js";
import { plural } from "./text.js";

/** @typedef {import("./feed.js").FeedNode} FeedNode */
/** @typedef {{width: number, height: number, gap: number, isTile: boolean}} Cell In pixels, with the gap. */
/** @typedef {{column: number, row: number}} Place */

const mostTiles = 60;
const tile = { width: 176, height: 62, gap: 8 };
const largest = 24;
// Browsers paint nothing on a canvas that is larger.
const mostPixels = 16_000_000;

/** Tiles with names for a few nodes; else squares that fit into the height, if they are large enough to be hit. @param {number} count @param {number} width @param {number} height */
export function cellFor(count, width, height) {
  if (count <= mostTiles) {
    const columns = Math.max(1, Math.floor((width + tile.gap) / tile.width));
    return { ...tile, width: Math.floor((width + tile.gap) / columns), isTile: true };
  }

  const smallest = matchMedia("(pointer: coarse)").matches && count <= 10_000 ? 14 : count <= 10_000 ? 8 : 5;
  const size = Math.min(Math.max(Math.floor(Math.sqrt(width * height / count * 0.9)), smallest), largest);
  return { width: size, height: size, gap: size > 7 ? 2 : 1, isTile: false };
}

export class Grid extends HTMLElement {
  #canvas = document.createElement("canvas");
  #heading = document.createElement("h2");
  #description = Object.assign(document.createElement("small"), { className: "description" });
  #area = Object.assign(document.createElement("div"), { className: "area", hidden: true });
  /** Lies on the square that the mouse or the keyboard points at. */
  #mark = Object.assign(document.createElement("div"), { className: "mark", hidden: true });
  /** @type {FeedNode[]} */
  #nodes = [];
  /** @type {Map<string, number>} */
  #places = new Map();
  /** @type {Set<string>} */
  #selected = new Set();
  /** @type {Cell} */
  #cell = { ...tile, isTile: true };
  #columns = 1;
  #focused = -1;
  /** The ID of the node at which a range begins. */
  #last = "";
  #showsLoad = false;
  /** Where the mouse was pressed. @type {Place | null} */
  #start = null;

  connectedCallback() {
    if (this.#canvas.isConnected) return;
    this.append(this.#heading, this.#canvas, this.#area, this.#mark);
    const canvas = this.#canvas;
    canvas.tabIndex = 0;
    canvas.setAttribute("role", "application");
    canvas.addEventListener("pointerdown", event => {
      if (event.pointerType !== "mouse" || event.button !== 0) return;
      this.#start = this.#placeOf(event);
      canvas.setPointerCapture(event.pointerId);
    });
    canvas.addEventListener("pointermove", event => this.#move(event));
    canvas.addEventListener("pointerleave", () => this.#focus(-1));
    canvas.addEventListener("click", event => this.#click(event));
    canvas.addEventListener("keydown", event => this.#press(event));
    canvas.addEventListener("focus", () => canvas.matches(":focus-visible") && this.#focus(Math.max(this.#focused, 0), true));
    canvas.addEventListener("blur", () => this.#focus(-1));
  }

  /** @param {string} name @param {FeedNode[]} nodes @param {Cell} cell @param {Set<string>} selected @param {boolean} showsLoad */
  show(name, nodes, cell, selected, showsLoad) {
    const select = Object.assign(document.createElement("button"), { className: "link", textContent: "Select all" });
    select.dataset.group = name;
    select.setAttribute("aria-label", `Select all nodes of ${name || "no class"}`);
    this.#heading.replaceChildren(name || "no class", Object.assign(document.createElement("small"), { textContent: nodes.length.toLocaleString("en") }), this.#description, select);
    this.#canvas.setAttribute("aria-label", `${name}: ${nodes.length} nodes. Use the arrow keys.`);
    [this.#nodes, this.#cell, this.#selected, this.#showsLoad] = [nodes, cell, selected, showsLoad];
    this.#places = new Map(nodes.map((node, i) => [node.ID, i]));
    this.#columns = Math.max(1, Math.floor((this.clientWidth + cell.gap) / cell.width));
    const [width, height] = [this.#columns * cell.width, Math.ceil(nodes.length / this.#columns) * cell.height];
    const scale = Math.min(devicePixelRatio, Math.sqrt(mostPixels / (width * height)));
    [this.#canvas.width, this.#canvas.height] = [width * scale, height * scale];
    [this.#canvas.style.width, this.#canvas.style.height] = [`${width}px`, `${height}px`];
    const context = this.#context;
    context.scale(scale, scale);
    const colours = coloursOf(this);
    for (let i = 0; i < nodes.length; i++) this.#draw(context, colours, i, selected.has(nodes[i].ID));
  }

  /** @param {string} text Stands beside the name of the group. */
  describe(text) {
    this.#description.textContent = text;
  }

  /** @param {string} id */
  has(id) {
    return this.#places.has(id);
  }

  /** @param {FeedNode} node @param {boolean} isSelected */
  paint(node, isSelected) {
    const i = this.#places.get(node.ID);
    if (i === undefined) return;
    this.#nodes[i] = node;
    const { width, height } = this.#cell;
    this.#context.clearRect((i % this.#columns) * width, Math.floor(i / this.#columns) * height, width, height);
    this.#draw(this.#context, coloursOf(this), i, isSelected);
  }

  get #context() {
    return /** @type {CanvasRenderingContext2D} */ (this.#canvas.getContext("2d"));
  }

  /** @param {CanvasRenderingContext2D} context @param {Record<string, string>} colours @param {number} i @param {boolean} isSelected */
  #draw(context, colours, i, isSelected) {
    const { width, height, gap, isTile } = this.#cell;
    const [x, y, w, h] = [(i % this.#columns) * width, Math.floor(i / this.#columns) * height, width - gap, height - gap];
    const node = this.#nodes[i];
    const colour = this.#showsLoad ? colours.load : colours[node.State] ?? colours.down;
    const strength = this.#showsLoad ? 0.15 + 0.85 * node.Load : 1;
    if (isTile) {
      drawTile(context, colours, node, { x, y, w, h }, colour, strength);
    } else if (node.Off) {
      context.strokeStyle = colour;
      context.lineWidth = 1;
      context.strokeRect(x + 0.5, y + 0.5, w - 1, h - 1);
    } else {
      context.globalAlpha = strength;
      context.fillStyle = colour;
      if (w > 6) {
        context.beginPath();
        context.roundRect(x, y, w, h, 2);
        context.fill();
      } else {
        // Round corners take most of the time, and nobody sees them.
        context.fillRect(x, y, w, h);
      }
      context.globalAlpha = 1;
      if (node.Silent) context.clearRect(x + w / 3, y + h / 3, w / 3, h / 3);
    }

    if (node.FailedDrivers) drawCorner(context, colours, x + w, y, isTile ? 16 : w * 0.8);

    if (isSelected) {
      context.strokeStyle = colours.text;
      context.lineWidth = w > 6 ? 2 : 1;
      const inset = context.lineWidth / 2;
      context.beginPath();
      context.roundRect(x + inset, y + inset, w - 2 * inset, h - 2 * inset, isTile ? 6 : 1);
      context.stroke();
    }
  }

  /** @param {MouseEvent} event @returns {Place} */
  #placeOf({ offsetX, offsetY }) {
    const rows = Math.ceil(this.#nodes.length / this.#columns);
    return {
      column: Math.min(Math.max(Math.floor(offsetX / this.#cell.width), 0), this.#columns - 1),
      row: Math.min(Math.max(Math.floor(offsetY / this.#cell.height), 0), rows - 1),
    };
  }

  /** @param {Place} place */
  #indexOf = ({ column, row }) => row * this.#columns + column;

  /** @param {PointerEvent} event */
  #move(event) {
    const place = this.#placeOf(event);
    this.#focus(this.#indexOf(place));
    if (!this.#start || event.buttons !== 1 || (this.#area.hidden && this.#indexOf(place) === this.#indexOf(this.#start))) return;
    this.#lay(this.#area, areaOf(this.#start, place));
  }

  /** Lays an element on an area of squares. @param {HTMLElement} element @param {ReturnType<typeof areaOf>} area */
  #lay(element, { left, top, right, bottom }) {
    const { width, height, gap } = this.#cell;
    element.hidden = false;
    Object.assign(element.style, {
      left: `${this.#canvas.offsetLeft + left * width}px`, top: `${this.#canvas.offsetTop + top * height}px`,
      width: `${(right - left + 1) * width - gap}px`, height: `${(bottom - top + 1) * height - gap}px`,
    });
  }

  /** @param {MouseEvent} event */
  #click(event) {
    const place = this.#placeOf(event);
    const start = this.#start;
    this.#start = null;
    if (this.#area.hidden || !start) {
      this.#choose(this.#indexOf(place), event);
      return;
    }

    this.#area.hidden = true;
    const { left, top, right, bottom } = areaOf(start, place);
    const range = this.#nodes.filter((_, i) => {
      const [column, row] = [i % this.#columns, Math.floor(i / this.#columns)];
      return column >= left && column <= right && row >= top && row <= bottom;
    });
    if (range.length > 0) this.#tell(range[0], range);
  }

  /** @param {number} i @param {{shiftKey: boolean, ctrlKey: boolean, metaKey: boolean}} keys */
  #choose(i, keys) {
    const node = this.#nodes[i];
    if (!node) return;
    const last = this.#places.get(this.#last);
    const range = keys.shiftKey && last !== undefined ? this.#nodes.slice(Math.min(i, last), Math.max(i, last) + 1) : undefined;
    this.#last = node.ID;
    this.#tell(node, range, keys.ctrlKey || keys.metaKey || keys.shiftKey);
  }

  /** @param {FeedNode} node @param {FeedNode[]} [range] */
  #tell(node, range, adds = true) {
    this.dispatchEvent(new CustomEvent("square", { bubbles: true, detail: { id: node.ID, range: range?.map(other => other.ID), adds } }));
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const steps = /** @type {Record<string, number>} */ ({ ArrowRight: 1, ArrowLeft: -1, ArrowDown: this.#columns, ArrowUp: -this.#columns });
    if (event.key in steps) this.#focus(Math.min(Math.max(this.#focused + steps[event.key], 0), this.#nodes.length - 1), true);
    else if (event.key === "Home") this.#focus(0, true);
    else if (event.key === "End") this.#focus(this.#nodes.length - 1, true);
    else if (event.key === "Enter") this.#choose(this.#focused, { shiftKey: false, ctrlKey: false, metaKey: false });
    else if (event.key === " ") this.#choose(this.#focused, { shiftKey: event.shiftKey, ctrlKey: true, metaKey: false });
    else return;
    event.preventDefault();
  }

  /** @param {number} i @param {boolean} [scrolls] */
  #focus(i, scrolls = false) {
    if (i === this.#focused) return;
    this.#focused = i;
    const node = this.#nodes[i];
    this.#mark.hidden = !node;
    const label = /** @type {HTMLElement} */ (document.querySelector("nn-fleet .focused"));
    label.textContent = textOf(node);
    label.classList.toggle("unseen", !node);
    if (!node) return;
    const place = { column: i % this.#columns, row: Math.floor(i / this.#columns) };
    this.#lay(this.#mark, areaOf(place, place));
    if (scrolls) this.#mark.scrollIntoView({ block: "nearest" });
    const { right, bottom } = this.#mark.getBoundingClientRect();
    label.style.left = `${Math.max(8, Math.min(right, innerWidth - label.offsetWidth - 8))}px`;
    label.style.top = `${Math.min(bottom + 4, innerHeight - label.offsetHeight - 8)}px`;
  }
}

/** @param {Place} a @param {Place} b */
const areaOf = (a, b) => ({ left: Math.min(a.column, b.column), right: Math.max(a.column, b.column), top: Math.min(a.row, b.row), bottom: Math.max(a.row, b.row) });

/**
 * Marks a failed driver at the top right. The line sets the corner off from any colour.
 * @param {CanvasRenderingContext2D} context @param {Record<string, string>} colours @param {number} right @param {number} top @param {number} size
 */
function drawCorner(context, colours, right, top, size) {
  for (const [colour, side] of /** @type {const} */ ([[colours.card, size * 1.2], [colours.down, size]])) {
    context.fillStyle = colour;
    context.fill(new Path2D(`M${right} ${top}h${-side}l${side} ${side}Z`));
  }
}

/**
 * A tile shows the node's name, its state and, as a bar, its load.
 * @param {CanvasRenderingContext2D} context @param {Record<string, string>} colours @param {FeedNode} node
 * @param {{x: number, y: number, w: number, h: number}} place @param {string} colour @param {number} strength
 */
function drawTile(context, colours, node, { x, y, w, h }, colour, strength) {
  context.save();
  context.beginPath();
  context.roundRect(x, y, w, h, 6);
  context.clip();
  context.fillStyle = colours.card;
  context.fillRect(x, y, w, h);
  context.fillStyle = colour;
  if (node.Off) {
    context.strokeStyle = colours.muted;
    context.lineWidth = 3;
    context.setLineDash([5, 4]);
    context.stroke();
  } else {
    context.globalAlpha = 0.13 * strength;
    context.fillRect(x, y, w, h);
    context.globalAlpha = strength;
    context.fillRect(x, y, 5, h);
  }
  context.globalAlpha = 1;
  context.fillStyle = colours.muted;
  context.globalAlpha = 0.35;
  context.fillRect(x + 15, y + h - 9, w - 26, 3);
  context.globalAlpha = 1;
  context.fillStyle = colours.load;
  context.fillRect(x + 15, y + h - 9, (w - 26) * node.Load, 3);
  context.fillStyle = colours.text;
  context.font = "600 13px system-ui, sans-serif";
  context.fillText(shortened(context, node.Name, w - 26, 0.7), x + 15, y + 20);
  context.fillStyle = node.FailedDrivers ? colours.error : colours.muted;
  context.font = "12px system-ui, sans-serif";
  const text = node.Off ? `off, ${node.State}` : `${node.State}${node.Silent ? ", silent" : ""}`;
  const detail = failureText(node) || (node.Allocs > 0 && `${node.Allocs} alloc${node.Allocs === 1 ? "" : "s"}`);
  context.fillText(shortened(context, detail ? `${text}, ${detail}` : text, w - 26), x + 15, y + 37);
  context.restore();
}

/**
 * Leaves out as many characters as the width requires.
 * @param {CanvasRenderingContext2D} context @param {string} text @param {number} width
 * @param {number} [tail] The share that is taken from the end, where the names of a fleet differ.
 */
function shortened(context, text, width, tail = 0) {
  let result = text;
  for (let length = text.length - 1; length > 0 && context.measureText(result).width > width; length--) {
    const fromEnd = Math.floor(length * tail);
    result = `${text.slice(0, length - fromEnd)}…${text.slice(text.length - fromEnd)}`;
  }
  return result;
}

/** @param {FeedNode} node */
export const stateOf = node => node.Off ? `machine off, node ${node.State}` : `${node.State}${node.Silent ? ", no heartbeats" : ""}`;

/** @param {FeedNode | undefined} node */
const textOf = node => node ? `${node.Name}: ${stateOf(node)}, ${node.FailedDrivers ? `${failureText(node)}, ` : ""}${plural(node.Allocs, "allocation")}, load ${Math.round(node.Load * 100)} %, ID ${node.ID.slice(0, 8)}` : "";

/** The colours of the present theme. @param {Element} element */
function coloursOf(element) {
  const style = getComputedStyle(element);
  return Object.fromEntries(["ready", "ineligible", "draining", "initializing", "disconnected", "down", "load", "text", "muted", "card", "error"].map(name => [name, style.getPropertyValue(`--${name}`)]));
}

customElements.define("nn-grid", Grid);
