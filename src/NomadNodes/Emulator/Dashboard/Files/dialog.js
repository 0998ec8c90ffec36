// @ts-check
import { html } from "./html.js";

// A browser can close a dialog at the second Escape, although the event cancel was prevented.
addEventListener("keydown", event => {
  if (event.key === "Escape" && [...document.querySelectorAll("dialog")].at(-1)?.querySelector(".primary:disabled")) event.preventDefault();
});

/**
 * Shows a form and returns its values; null if the user cancels.
 * @param {string} title @param {unknown} fields html`` with inputs @param {string} submit The text of the button.
 * @param {(values: Record<string, string>) => Promise<any>} [run] Uses the values while the form is still open. The form stays, with the error, until this succeeds; its result is then returned.
 * @returns {Promise<any>}
 */
export function ask(title, fields, submit, run) {
  const dialog = open(title, html`${fields}<progress class="wait" hidden aria-label="Please wait"></progress><p class="failed" role="alert"></p>
    <footer><button value="" formnovalidate>Cancel</button><button class="primary" value="ok">${submit}</button></footer>`);
  const form = /** @type {HTMLFormElement} */ (dialog.querySelector("form"));
  const button = /** @type {HTMLButtonElement} */ (dialog.querySelector(".primary"));
  const bar = /** @type {HTMLElement} */ (dialog.querySelector("progress.wait"));
  const alert = /** @type {Element} */ (dialog.querySelector("[role=alert]"));
  const valuesOf = () => /** @type {Record<string, string>} */ (Object.fromEntries(new FormData(form)));
  /** @type {any} */
  let result = null;
  // A request that has been sent cannot be taken back, so neither Cancel nor Escape is offered.
  const setRunning = (/** @type {boolean} */ isRunning) => {
    bar.hidden = !isRunning;
    for (const one of form.querySelectorAll("button")) one.disabled = isRunning;
    dialog.setAttribute("closedby", isRunning ? "none" : "closerequest");
  };
  // Safari ignores closedby.
  dialog.addEventListener("cancel", event => button.disabled && event.preventDefault());
  // Enter submits with the first button, which would cancel.
  form.addEventListener("keydown", event => {
    if (event.key === "Enter" && event.target instanceof HTMLInputElement) {
      event.preventDefault();
      button.click();
    }
  });
  // The click comes before the browser validates the fields.
  button.addEventListener("click", () => {
    for (const input of form.querySelectorAll("input")) if (input.type === "text") input.value = input.value.trim();
  });
  form.addEventListener("submit", async event => {
    if (event.submitter !== button) return;
    if (!run) {
      result = valuesOf();
      return;
    }

    event.preventDefault();
    const showError = (/** @type {Event} */ action) => alert.textContent = withLabels(form, /** @type {CustomEvent} */ (action).detail.error);
    document.addEventListener("action", showError);
    alert.textContent = "";
    setRunning(true);
    result = await run(valuesOf()).catch(error => { alert.textContent = error.message; });
    document.removeEventListener("action", showError);
    setRunning(false);
    if (result) dialog.close();
    else button.scrollIntoView({ block: "nearest" });
  });
  const forgetDenial = () => {
    alert.textContent = "";
    button.focus();
  };
  document.addEventListener("token-stored", forgetDenial);
  dialog.addEventListener("close", () => document.removeEventListener("token-stored", forgetDenial));
  return new Promise(done => dialog.addEventListener("close", () => done(result), { once: true }));
}

/**
 * An error of the control API begins with a field of its JSON, such as Nodes[0].NodePool. The user knows that field by its label.
 * @param {HTMLFormElement} form @param {string} error @returns {string}
 */
function withLabels(form, error) {
  return error.replace(/(?<=^|\.\)? )(?:\w*\[\d+\]\.)?(\w+)(?=: )/g, (field, name) => {
    const label = form.querySelector(`label:has([name="${name}"])`)?.firstChild?.nodeValue;
    // An explanation can follow the label.
    return label?.split(/[;,]/)[0].trim() || field;
  });
}

/**
 * Asks before something is removed or replaced. The focus is on "Cancel", so that a second Enter does no harm.
 * @param {string} title @param {string} text What is lost, and how much. @param {string} submit @param {() => Promise<any>} [run] As for ask.
 */
export const confirm = async (title, text, submit, run) => Boolean(await ask(title, html`<p class="loss">${text}</p>`, submit, run));

/** Shows content until the user closes it. @param {string} title @param {unknown} content */
export function show(title, content) {
  const dialog = open(title, html`${content}<footer><button class="primary" autofocus>Close</button></footer>`);
  dialog.className = "wide";
  // The focus on the button has scrolled a long text to its end.
  dialog.scrollTop = 0;
}

/** @param {string} title @param {unknown} content */
function open(title, content) {
  const dialog = document.createElement("dialog");
  dialog.setAttribute("aria-label", title);
  dialog.innerHTML = html`<form method="dialog"><h2>${title}</h2>${content}</form>`.toString();
  document.body.append(dialog);
  dialog.addEventListener("close", () => dialog.remove(), { once: true });
  dialog.showModal();
  return dialog;
}
