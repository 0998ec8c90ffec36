// @ts-check
// What the page shows is in its address, so that it can be shared and the browser's "back" works: #fleet?node=…&by=Datacenter

// Links such as #jobs are relative to the base, and must not leave the cluster that the query names.
/** @type {HTMLBaseElement} */ (document.querySelector("base")).href += location.search;

/** @type {Set<() => void>} */
const listeners = new Set();

const panels = [...document.querySelectorAll("[data-panel]")].map(element => element.getAttribute("data-panel"));

const parts = () => {
  const [panel, query = ""] = location.hash.slice(1).split("?");
  return { panel: panels.includes(panel) ? panel : "fleet", values: new URLSearchParams(query) };
};

export const panel = () => parts().panel;

/** @param {string} name */
export const get = name => parts().values.get(name) ?? "";

/** The address of a panel, with everything else as it is. @param {string} to */
export const addressOf = to => {
  const query = parts().values.toString();
  return `#${to}${query ? `?${query}` : ""}`;
};

/**
 * Changes values, keeps the others; an empty one is removed.
 * @param {Record<string, string>} values @param {string} [to] Another panel. @param {boolean} [isTyping] The browser's "back" does not go from letter to letter.
 */
export function set(values, to, isTyping = false) {
  const now = parts();
  for (const [name, value] of Object.entries(values)) {
    if (value) now.values.set(name, value);
    else now.values.delete(name);
  }
  const query = now.values.toString();
  const hash = `#${to ?? now.panel}${query ? `?${query}` : ""}`;
  if (hash === location.hash) {
    document.dispatchEvent(new CustomEvent("selected-again", { detail: values }));
  } else if (isTyping && (to ?? now.panel) === now.panel) {
    history.replaceState(null, "", location.pathname + location.search + hash);
    listeners.forEach(listener => listener());
  } else {
    location.hash = hash;
  }
}

/** @param {() => void} listener Called at once and after each change. */
export function onAddress(listener) {
  listeners.add(listener);
  listener();
}

/** Lets a search box say what the address says. @param {HTMLInputElement} input @param {string} name */
export function showValue(input, name) {
  // An assignment moves the cursor of a user who types.
  if (input.value !== get(name)) input.value = get(name);
}

addEventListener("hashchange", () => listeners.forEach(listener => listener()));

/** The address of the manual or of Swagger, with the cluster that this page's query names. @param {string} path @returns {string} */
export function linkTo(path) {
  const link = new URL(path, location.href);
  const cluster = new URLSearchParams(location.search).get("cluster");
  if (cluster) link.searchParams.set("cluster", cluster);
  return link.pathname + link.search + link.hash;
}
