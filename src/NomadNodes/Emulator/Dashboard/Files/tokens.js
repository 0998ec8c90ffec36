// @ts-check
// The tokens that the page sends, and the dialog that asks for one.
import { get, linkTo, onAddress, set } from "./address.js";
import { ask } from "./dialog.js";
import { html } from "./html.js";

export const aclHeader = "X-Nomad-Token";
export const controlHeader = "X-Emulator-Token";
export const tokenHeaders = [controlHeader, aclHeader];

/** @param {string} path @returns {string} */
export const tokenHeaderOf = path => path.startsWith("/v1/") ? aclHeader : controlHeader;

/** Calls the listener after each new token. @param {() => void} listener @returns {void} */
export const onToken = listener => document.addEventListener("token-stored", listener);

/** @param {string} header @param {string} token @returns {void} */
function store(header, token) {
  sessionStorage.setItem(header, token);
  document.dispatchEvent(new Event("token-stored"));
}

// The fixture's link has the tokens. They leave the address, so that it can be shared.
onAddress(() => {
  for (const header of tokenHeaders) {
    if (!get(header)) continue;
    store(header, get(header));
    set({ [header]: "" }, undefined, true);
  }
});

/** @type {Promise<boolean> | undefined} */
let question;

// The page repeats some requests by itself, so Cancel holds until the user acts.
let isCancelled = false;
for (const type of ["click", "keydown", "hashchange"]) {
  addEventListener(type, event => {
    // The dialog would take the rest of a search text for a token.
    const isTyping = event.target instanceof HTMLInputElement || (event instanceof KeyboardEvent && event.key !== "Enter");
    if (!isTyping) isCancelled = false;
  }, { capture: true });
}

/** Requests that are denied together share one dialog. @param {string} header @returns {Promise<boolean>} Whether a token was entered. */
export async function askForToken(header) {
  if (isCancelled) return false;
  question ??= showDialog(header).finally(() => question = undefined);
  return question;
}

/** @param {string} header @returns {Promise<boolean>} */
async function showDialog(header) {
  const reason = sessionStorage.getItem(header) ? "The server rejected a request with your last token." : "The server rejected a request.";
  const source = header === aclHeader
    ? html`<a href="${linkTo("/_emulator/docs/acls.md#get-an-acl-token")}" target="_blank">Get an ACL token</a>.
      If the bootstrap is already done, as after an upload, <code>GET /_emulator/state?secrets=true</code> shows the tokens' secrets.`
    : html`Enter the value of the server's setting <code>Control:Token</code>.`;
  // A token that a header cannot hold would fail each request before the server could reject it.
  const form = await ask("A token is needed", html`<p>${reason} This page stores the token until the tab is closed.</p>
    <label>${header} <input name="Token" type="password" pattern="[ -~]+" title="Only ASCII characters" required autofocus></label>
    <p class="hint">${source}</p>`, "Use token");
  isCancelled = !form;
  if (form) store(header, form.Token);
  return Boolean(form);
}
