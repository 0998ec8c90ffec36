// @ts-check
// html`<p>${text}</p>`: HTML in which every value is text, unless it is html`` itself or a list of it.

class Html extends String {}

/** @param {unknown} value @returns {string} */
const safe = value =>
  value instanceof Html ? value.toString()
  : Array.isArray(value) ? value.map(safe).join("")
  : value === false || value === null || value === undefined ? ""
  : String(value).replace(/[&<>"']/g, c => `&#${c.charCodeAt(0)};`);

/** @param {TemplateStringsArray} parts @param {unknown[]} values */
export const html = (parts, ...values) => new Html(parts.map((part, i) => part + (i < values.length ? safe(values[i]) : "")).join(""));

/**
 * Gives an element new content. Elements that are there already stay, so that focus, selected text and a press of the mouse survive an update.
 * @param {Element} element @param {Html} content
 */
export function render(element, content) {
  const text = content.toString();
  if (rendered.get(element) === text) return;
  rendered.set(element, text);
  const next = document.createElement("template");
  next.innerHTML = text;
  updateChildren(element, next.content);
}

/** @type {WeakMap<Element, string>} */
const rendered = new WeakMap();

/** Elements with the same data-key are the same; all others are matched by their place. @param {Node | null} node */
const keyOf = node => node instanceof HTMLElement ? node.dataset.key : undefined;

/** @param {Node} parent @param {Node} next */
function updateChildren(parent, next) {
  const kept = new Set([...next.childNodes].map(keyOf));
  const keyed = new Map([...parent.childNodes].filter(keyOf).map(child => [keyOf(child), child]));
  let place = parent.firstChild;
  for (const child of [...next.childNodes]) {
    while (place && keyOf(place) && !kept.has(keyOf(place))) place = removeAt(place);
    const key = keyOf(child);
    const same = key ? keyed.get(key) : keyOf(place) ? undefined : place;
    if (!same || same.nodeName !== child.nodeName) {
      parent.insertBefore(child, place);
      continue;
    }

    if (same === place) place = place.nextSibling;
    else parent.insertBefore(same, place);
    update(same, child);
  }

  while (place) place = removeAt(place);
}

/** @param {ChildNode} node */
function removeAt(node) {
  const after = node.nextSibling;
  node.remove();
  return after;
}

/** @param {Node} node @param {Node} next */
function update(node, next) {
  if (node instanceof Element && next instanceof Element) {
    // What the user has opened stays open.
    if (node instanceof HTMLDetailsElement) next.toggleAttribute("open", node.open);
    for (const { name } of [...node.attributes]) if (!next.hasAttribute(name)) node.removeAttribute(name);
    for (const { name, value } of next.attributes) if (node.getAttribute(name) !== value) node.setAttribute(name, value);
    // What the user has ticked or chosen no longer follows the attribute.
    if (node instanceof HTMLInputElement) node.checked = next.hasAttribute("checked");
    if (node instanceof HTMLOptionElement) node.selected = next.hasAttribute("selected");
    updateChildren(node, next);
  } else if (node.nodeValue !== next.nodeValue) {
    node.nodeValue = next.nodeValue;
  }
}
