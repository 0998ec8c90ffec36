// Adds a copy button to each block of code, and scrolls the navigation to the current page. The manual also works without this file.

/**
 * Gets what a reader wants to paste: of a session its commands, and of a change its new lines.
 * @param {HTMLElement} code
 * @returns {string}
 */
function textOf(code) {
  const marker = code.matches(".language-console") ? "$ " : code.matches(".language-diff") ? "+" : "";
  const lines = code.textContent.trimEnd().split("\n");
  return lines.filter(line => line.startsWith(marker)).map(line => line.slice(marker.length)).join("\n");
}

/**
 * @param {HTMLElement} code
 * @returns {Promise<string>} The result, as the button shows it.
 */
async function copy(code) {
  try {
    await navigator.clipboard.writeText(textOf(code));
    return "Copied";
  } catch {
    // Browsers offer the clipboard only to localhost and HTTPS. The reader can copy a selection by hand.
    getSelection()?.selectAllChildren(code);
    return "Selected";
  }
}

/** @param {HTMLPreElement} block */
function addButton(block) {
  const code = block.querySelector("code");
  if (!code || code.matches(".language-text")) return;

  const button = Object.assign(document.createElement("button"), { type: "button", textContent: "Copy", ariaLive: "polite" });
  button.addEventListener("click", async () => {
    button.textContent = await copy(code);
    setTimeout(() => { button.textContent = "Copy"; }, 2000);
  });

  // The button is outside of the block, so that it stays in place when long lines scroll.
  const frame = Object.assign(document.createElement("div"), { className: "code" });
  block.replaceWith(frame);
  frame.append(button, block);
}

document.querySelectorAll("pre").forEach(addButton);

// The links keep the cluster that the page's address names.
const cluster = new URLSearchParams(location.search).get("cluster");
const links = [...document.links].filter(link => /^\/($|swagger|_emulator\/(ui|manual))/.test(link.getAttribute("href") ?? ""));
if (cluster) for (const link of links) link.search = `${new URLSearchParams({ cluster })}`;

// scrollIntoView would also scroll the page on a phone, where the navigation is below the content.
const navigation = document.querySelector("nav");
const current = navigation?.querySelector("[aria-current]")?.parentElement;
if (navigation && current && current.offsetTop + current.offsetHeight > navigation.clientHeight) {
  navigation.scrollTop = current.offsetTop - navigation.clientHeight / 4;
}

export {};
