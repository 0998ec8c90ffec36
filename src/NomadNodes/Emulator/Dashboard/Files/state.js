// @ts-check
// <nn-state>: seeds, named snapshots, clusters, and the whole state as a file.
import { linkTo } from "./address.js";
import { act, announce, curl, readForAction, request } from "./api.js";
import { clusterName, pageOf } from "./clusters.js";
import { ask, confirm } from "./dialog.js";
import { model } from "./feed.js";
import { describeFile } from "./file-content.js";
import { html, render } from "./html.js";
import { lossText, newSnapshotName, onSeeds, reset, restore, seeds, seedsError } from "./restore.js";
import { plural } from "./text.js";

/** @param {string} name Empty for the default cluster. */
const clusterRow = name => html`<tr data-key="cluster ${name}">
  <td class="wide">${name === clusterName() ? html`<b>${name || "default cluster"}</b>` : html`<a href="${pageOf(name)}#state">${name || "default cluster"}</a>`}</td>
  <td class="actions">${name && html`<button data-do="delete" value="${name}">Delete…</button>`}</td></tr>`;

customElements.define("nn-state", class extends HTMLElement {
  connectedCallback() {
    onSeeds(() => this.#show());
    this.addEventListener("click", async ({ target }) => {
      const button = target instanceof Element ? target.closest("button") : null;
      if (button?.dataset.do) await this.#do(button.dataset.do, button.value);
    });
    this.addEventListener("change", async ({ target }) => {
      const file = target instanceof HTMLInputElement && target.files?.[0];
      if (!file) return;
      const question = html`<p>${describeFile(await file.text())}</p><p class="loss">${lossText()}</p>`;
      await ask(`Upload ${file.name}`, question, "Upload", () => act("PUT", "/_emulator/state", file));
      target.value = "";
    });
  }

  #show() {
    const info = model.cluster;
    render(this, html`
      <section class="card"><h2>Snapshots</h2><p class="hint">The whole cluster at one moment, with its machines, to return to. Snapshots last until the server stops.</p>
        ${model.snapshots.length > 0 && html`<table>${model.snapshots.map(({ Name, Index }) => html`
          <tr data-key="${Name}"><td class="wide"><b>${Name}</b> <small>index ${Index}</small></td><td class="actions"><button data-do="restore" value="${Name}">Restore…</button> <button data-do="forget" value="${Name}">Delete…</button></td></tr>`)}</table>`}
        <footer><button class="primary" data-do="save">Save a snapshot…</button></footer></section>
      <section class="card"><h2>Seeds</h2><p class="hint">What a cluster starts with. A reset replaces everything in it.</p>
        ${seedsError && html`<p class="hint">${seedsError}</p>`}
        <table>${seeds.map(name => html`<tr data-key="${name}"><td class="wide"><b>${name}</b></td><td class="actions"><button data-do="reset" value="${name}" aria-label="Reset to ${name}">Reset…</button></td></tr>`)}</table></section>
      <section class="card"><h2>File</h2><p class="hint">The state as JSON. Each file can be a seed, too. A download has no secrets of tokens or variables, so it is no <a href="${linkTo("/_emulator/docs/back-up-data.md")}" target="_blank">backup</a>.</p>
        <p class="hint">A file has no machines: after an upload, no machine is off, silent, unreachable or booting. A snapshot has them.</p>
        <footer><button data-do="download">Download the state</button> <label class="button">Upload a state or seed<input type="file" accept=".json,application/json"></label></footer></section>
      <section class="card"><h2>Clusters</h2><p class="hint">One server can run many, each with a state, a clock and faults of its own. Additional clusters last until the server stops.</p>
        ${info?.AtOwnPort ? html`<p>This port reaches only the cluster <b>${info.Name}</b>. To manage clusters, open the server's own address.</p>` : html`
          <table>${["", ...model.clusters].map(clusterRow)}</table><footer><button data-do="create">Create a cluster…</button></footer>`}</section>
      <section class="card"><h2>This server</h2>
        ${info && html`<dl><dt>Version</dt><dd>${info.Version}</dd><dt>Edition</dt><dd>${info.Edition}</dd><dt>ACLs</dt><dd>${info.Acl ? "on" : "off"}</dd><dt>Simulation</dt><dd>${info.Simulation}</dd></dl>`}
        <footer><a href="/v1/nodes?pretty">Nodes as JSON</a></footer></section>`);
  }

  /** @param {string} what @param {string} name */
  async #do(what, name) {
    switch (what) {
      case "reset": await reset(name); break;
      case "restore": await restore(name); break;
      case "forget": await confirm(`Delete ${name}`, "Removes this snapshot. The cluster stays as it is.", "Delete", () => act("DELETE", `/_emulator/snapshots/${name}`)); break;
      case "delete": {
        const nodes = await request("/v1/nodes", { cluster: name, ifDenied: "fail" }).then(response => response.json()).catch(() => null);
        const text = `Removes this cluster with ${nodes ? plural(nodes.length, "node") : "its nodes"} and all of its jobs and snapshots.`;
        if (await confirm(`Delete ${name}`, text, "Delete", () => act("DELETE", `/_emulator/clusters/${name}`)) && name === clusterName()) location.href = `${pageOf("")}#state`;
        break;
      }
      case "save": {
        const field = html`<label>Name <input name="Name" pattern="[A-Za-z0-9._\\-]{1,128}" title="Up to 128 letters, digits, dots, hyphens and underscores" value="${newSnapshotName()}" required autofocus></label>`;
        await ask("Save a snapshot", field, "Save", async form => {
          const isNew = model.snapshots.every(({ Name }) => Name !== form.Name);
          return (isNew || await confirm(`Replace ${form.Name}`, "A snapshot has this name. Its state is lost.", "Replace")) && act("PUT", `/_emulator/snapshots/${form.Name}`);
        });
        break;
      }
      case "create":
        await ask("Create a cluster", html`
          <label>Name <input name="Name" pattern="[A-Za-z0-9]([A-Za-z0-9\\-]{0,61}[A-Za-z0-9])?" title="Up to 63 letters, digits and hyphens, with no hyphen at either end" required autofocus></label>
          <label>Seed <select name="Seed">${seeds.map(seed => html`<option>${seed}</option>`)}</select></label>`, "Create", form => act("POST", `/_emulator/clusters/${form.Name}`, { Seed: form.Seed }));
        break;
      case "download": {
        const response = await readForAction("/_emulator/state");
        if (!response) break;
        // Not parsed: JavaScript would round times in nanoseconds.
        const file = await response.blob();
        const link = Object.assign(document.createElement("a"), { href: URL.createObjectURL(file), download: `${clusterName() || "cluster"}.json` });
        link.click();
        URL.revokeObjectURL(link.href);
        announce([curl("GET", "/_emulator/state")]);
      }
    }
  }
});
