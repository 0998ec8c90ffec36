// @ts-check
// <nn-warnings>: the mistakes of clients that a real Nomad accepts silently, and the hints at likely ones.
import { model, on } from "./feed.js";
import { html, render } from "./html.js";
import { dateText, plural } from "./text.js";

/**
 * @param {import("./feed.js").Warning} warning
 * @param {string} label
 */
const card = ({ Kind, Count, Text, Time }, label) => html`
  <section class="card"><h2>${Kind} <small>${label}${plural(Count, "time")} since ${dateText(new Date(Time))} UTC</small></h2>
    <p>${Text}</p></section>`;

customElements.define("nn-warnings", class extends HTMLElement {
  connectedCallback() {
    on(["warnings"], () => render(this, model.warnings.length + model.hints.length === 0
      ? html`<div class="empty"><b>No warnings</b><p>Mistakes of your service appear here, such as a busy loop or a deadline in seconds.</p></div>`
      : html`${model.warnings.map(warning => card(warning, ""))}${model.hints.map(hint => card(hint, "hint, "))}`));
  }
});
