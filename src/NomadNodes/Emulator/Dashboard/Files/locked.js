// @ts-check
// <nn-locked>: takes the place of the panels while the server wants its control token. They would describe an empty cluster.
import { model, on } from "./feed.js";
import { askForToken, controlHeader } from "./tokens.js";

customElements.define("nn-locked", class extends HTMLElement {
  connectedCallback() {
    this.innerHTML = `<div class="empty"><b>This page needs the control token</b>
      <p>It is the value of the server's setting <code>Control:Token</code>.</p><button class="primary">Enter the token…</button></div>`;
    this.querySelector("button")?.addEventListener("click", () => askForToken(controlHeader));
    on(["connection"], () => this.hidden = model.connectionError?.cause !== 403);
  }
});
