// @ts-check
// <nn-booting>: the machines whose nodes have not joined yet.
import { act } from "./api.js";
import { clusterTime, model, on } from "./feed.js";
import { html, render } from "./html.js";
import { durationText, plural } from "./text.js";

customElements.define("nn-booting", class extends HTMLElement {
  connectedCallback() {
    on(["booting", "clock"], () => this.#show());
    setInterval(() => model.booting.Count > 0 && model.clock?.Mode !== "manual" && this.#show(), 1000);
    this.addEventListener("click", async ({ target }) => {
      const button = target instanceof Element ? target.closest("button") : null;
      if (button) await act("DELETE", `/_emulator/node/${button.value}`);
    });
  }

  #show() {
    const { Count, Next } = model.booting;
    render(this, html`${Count > 0 && html`
      <section class="card" aria-label="Booting machines"><h2>${plural(Count, "machine is", "machines are")} booting</h2>
        <table>${Next.map(row)}</table>
        ${Count > Next.length && html`<p class="hint">${plural(Count - Next.length, "more machine")} not shown.</p>`}</section>`}`);
  }
});

/** @param {import("./feed.js").Machine} machine */
function row({ ID, Name, NodePool, JoinsAt, Silent }) {
  const left = Math.max(0, Date.parse(JoinsAt) - clusterTime().getTime()) / 1000;
  return html`<tr data-key="${ID}"><td class="wide">${Name}</td><td><span class="name">${NodePool}</span></td>
    <td>${Silent ? "silent" : `joins in ${durationText(left)}`}</td>
    <td class="actions"><button value="${ID}" aria-label="Remove ${Name}">Remove</button></td></tr>`;
}
