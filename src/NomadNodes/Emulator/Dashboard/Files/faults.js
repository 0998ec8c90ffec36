// @ts-check
// <nn-faults>: the rules that make requests slow or fail.
import { act } from "./api.js";
import { get, onAddress, panel, set } from "./address.js";
import { confirm } from "./dialog.js";
import { model, on } from "./feed.js";
import { html, render } from "./html.js";
import { goDuration, highestCount, listText, plural } from "./text.js";

const effects = /** @type {Record<string, (form: Record<string, string>) => object>} */ ({
  status: form => ({ Status: Number(form.Status) }),
  leader: () => ({ NoLeader: true }),
  drop: () => ({ Drop: true }),
  truncate: () => ({ Truncate: 100 }),
  none: () => ({}),
});

/** A rule's members as text; those without an entry are shown by name. */
const texts = /** @type {Record<string, (value: any) => string>} */ ({
  Status: value => `status ${value}`,
  NoLeader: () => "no cluster leader",
  Drop: () => "closed connection",
  Truncate: value => `cut off after ${value} bytes`,
  AfterWrite: () => "after the write",
  BytesPerSecond: value => `${value} bytes per second`,
  Delay: value => `${value} later`,
  ResponseDelay: value => `response ${value} later`,
  Election: () => "starts an election",
  Condition: value => `starts ${Object.keys(value).filter(name => value[name] === true).join(", ")}${value.For ? ` for ${value.For}` : ""}`,
  Jitter: value => `up to ${value} more`,
  Text: value => `text “${value}”`,
  Headers: value => pairsText("header", value),
  Index: value => `index ${value}`,
  IndexOffset: value => `index ${value > 0 ? "+" : ""}${value}`,
  KnownLeader: value => `leader ${value ? "known" : "not known"}`,
  LastContact: value => `last contact ${value} ago`,
});

/** The members that select requests, beside the method and the path. */
const conditions = /** @type {Record<string, (value: any) => string>} */ ({
  Route: value => `route ${value}`,
  For: value => `for ${value}`,
  Token: value => `token ${value}`,
  Query: value => pairsText("query", value),
  RequestHeaders: value => pairsText("header", value),
  BodyPointer: value => `body has ${value}`,
  EqualTo: value => `equal to ${value}`,
  Skip: value => `after the first ${value}`,
  Probability: value => `${Number((value * 100).toPrecision(3))} % of them`,
  Count: value => value === 1 ? "once" : `${value} times`,
});

/** @param {string} kind @param {Record<string, string | null>} pairs */
const pairsText = (kind, pairs) =>
  Object.entries(pairs).map(([name, value]) => value === null ? `no ${kind} ${name}` : `${kind} ${name} = ${value}`).join(", ");

customElements.define("nn-faults", class extends HTMLElement {
  connectedCallback() {
    this.innerHTML = `
      <form class="card" aria-label="Add a fault rule">
        <label>Method <select name="Method"><option value="">any</option><option>GET</option><option>WATCH</option><option value="WRITE">PUT or POST</option><option>PUT</option><option>POST</option><option>DELETE</option>
          <option>HEAD</option><option>PATCH</option><option>OPTIONS</option></select></label>
        <label class="wide">Path <input name="Path" placeholder="all, or /v1/node/*" list="paths"></label><datalist id="paths"></datalist>
        <label>Response <select name="Effect"><option value="status">an error status</option><option value="leader">No cluster leader</option><option value="drop">closed connection</option>
          <option value="truncate">cut off after 100 bytes</option><option value="none">as usual</option></select></label>
        <label class="status">Status <input name="Status" type="number" min="200" max="599" value="503" required></label>
        <label>Delay <input name="Delay" placeholder="none" size="6" title="A duration such as 500ms or 2s"></label>
        <label>Times <input name="Count" type="number" min="1" max="${highestCount}" placeholder="always"></label>
        <button class="primary">Add fault</button>
        <p class="hint">The dashboard's own requests bypass the rules. To try a rule, use your client or curl.</p>
      </form><div class="rules"></div>`;
    const form = /** @type {HTMLFormElement} */ (this.querySelector("form"));
    onAddress(() => {
      if (panel() !== "faults") return;
      const paths = new Set([...model.requests.values()].map(entry => entry.Target.split("?")[0]));
      render(/** @type {Element} */ (this.querySelector("datalist")), html`${[...paths].slice(-50).map(path => html`<option value="${path}"></option>`)}`);
      // From a request: "Fault…".
      if (!get("path")) return;
      const method = /** @type {HTMLSelectElement} */ (form.elements.namedItem("Method"));
      method.value = [...method.options].some(({ value }) => value === get("method")) ? get("method") : "";
      /** @type {HTMLInputElement} */ (form.elements.namedItem("Path")).value = get("path");
      set({ method: "", path: "" }, undefined, true);
      /** @type {HTMLElement} */ (form.querySelector("[name=Effect]")).focus();
    });
    form.addEventListener("input", () => {
      const [effect, status, delay] = ["Effect", "Status", "Delay"].map(name => /** @type {HTMLInputElement} */ (form.elements.namedItem(name)));
      // The browser would refuse the form for a field that it cannot show.
      /** @type {HTMLElement} */ (form.querySelector(".status")).hidden = status.disabled = effect.value !== "status";
      delay.setCustomValidity(effect.value === "none" && !/[1-9]/.test(delay.value) ? "Enter a delay, such as 2s." : "");
    });
    form.addEventListener("submit", async event => {
      event.preventDefault();
      const values = /** @type {Record<string, string>} */ (Object.fromEntries(new FormData(form)));
      const rule = { ...effects[values.Effect](values) };
      for (const [name, placeholder] of [["Method", ""], ["Path", "all"], ["Delay", "none"]]) {
        const value = values[name].trim();
        if (value && value !== placeholder) Object.assign(rule, { [name]: name === "Delay" ? goDuration(value) : value });
      }
      if (values.Count) Object.assign(rule, { Count: Number(values.Count) });
      const button = /** @type {HTMLButtonElement} */ (form.querySelector("button"));
      if (button.ariaBusy) return;
      button.ariaBusy = "true";
      await act("POST", "/_emulator/faults", rule);
      button.ariaBusy = null;
    });
    this.addEventListener("click", async ({ target }) => {
      const button = target instanceof Element ? target.closest("button") : null;
      if (button?.dataset.do === "remove") await confirm(`Remove ${button.value}`, "Removes 1 fault rule.", "Remove", () => act("DELETE", `/_emulator/faults/${encodeURIComponent(button.value)}`));
      if (button?.dataset.do === "clear") await confirm("Remove all fault rules", `Removes ${plural(model.faults.length, "fault rule")}: ${listText(model.faults.map(rule => rule.Name))}.`, "Remove", () => act("DELETE", "/_emulator/faults"));
    });
    on(["faults"], () => this.#show());
  }

  #show() {
    render(/** @type {Element} */ (this.querySelector(".rules")), model.faults.length === 0
      ? html`<div class="empty"><b>No fault rules</b><p>Every request gets its usual response.</p></div>`
      : html`<table class="card"><thead><tr><th>Rule</th><th class="wide">Requests</th><th class="wide">Effect</th><th class="number">Matched</th><th class="number">Applied</th><th class="actions"><button data-do="clear">Remove all…</button></th></tr></thead><tbody>${model.faults.map(rule => {
          const { Name, Method, Path, Matched, Applied, ...members } = rule;
          const { selects = [], does = [] } = Object.groupBy(Object.entries(members), ([name]) => name in conditions ? "selects" : "does");
          return html`<tr data-key="${Name}"><td><span class="name long">${Name}</span>${model.spentFaults.includes(Name) && html` <span class="badge spent" title="Its count or its time is used up">spent</span>`}</td>
            <td class="wide"><code>${Method === "WRITE" ? "PUT or POST" : Method} ${Path ?? "/v1/*"}</code><div class="hint">${selects.map(textOf).join(", ")}</div></td><td class="wide">${does.map(textOf).join(", ")}</td>
            <td class="number" data-label="matched">${Matched}</td><td class="number" data-label="applied">${Applied}</td><td class="actions"><button data-do="remove" value="${Name}">Remove…</button></td></tr>`;
        })}</tbody></table>`);
  }
});

/** @param {[string, unknown]} member */
const textOf = ([name, value]) => (texts[name] ?? conditions[name])?.(value) ?? `${name}: ${typeof value === "object" ? JSON.stringify(value) : value}`;
