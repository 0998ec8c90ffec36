// @ts-check
// <nn-warnings>: the mistakes of clients that a real Nomad accepts silently.
import { model, on } from "./feed.js";
import { html, render } from "./html.js";
import { dateText, plural } from "./text.js";

customElements.define("nn-warnings", class extends HTMLElement {
  connectedCallback() {
    on(["warnings"], () => render(this, model.warnings.length === 0
      ? html`<div class="empty"><b>No warnings</b><p>Mistakes of your service appear here, such as a busy loop or a deadline in seconds.</p></div>`
      : html`${model.warnings.map(({ Kind, Count, Text, Time }) => html`
        <section class="card"><h2>${Kind} <small>${plural(Count, "time")} since ${dateText(new Date(Time))} UTC</small></h2>
          <p>${Text}</p></section>`)}`));
  }
});
