// @ts-check
// A link to Nomad's API opens in a dialog. The browser would send it without the token and the cluster, and the journal would record it.
import { curl, readForAction } from "./api.js";
import { show } from "./dialog.js";
import { html } from "./html.js";
import { plural, targetText } from "./text.js";

const mostCharacters = 200_000;

document.addEventListener("click", async event => {
  const target = event.target instanceof Element && event.target.closest("a[href^='/v1/']")?.getAttribute("href");
  if (!target) return;
  event.preventDefault();
  const response = await readForAction(target);
  if (!response) return;
  const text = await response.text();
  const rest = text.length - mostCharacters;
  show(`GET ${targetText(target)}`, html`<code>${curl("GET", target)}</code><pre class="tall" tabindex="0">${text.slice(0, mostCharacters)}</pre>
    ${rest > 0 && html`<p class="hint">${plural(rest, "more character")} not shown. The command prints all.</p>`}`);
});
