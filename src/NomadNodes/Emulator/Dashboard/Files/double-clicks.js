// @ts-check
// A double-click presses a button once. The second click would repeat the action, or hit the button that has taken its place.

// Users press these several times on purpose.
const repeatable = ".clock button, [aria-pressed], [aria-expanded]";

addEventListener("click", event => {
  const button = event.target instanceof Element ? event.target.closest("button") : null;
  if (event.detail < 2 || !button || button.matches(repeatable)) return;
  event.preventDefault();
  event.stopPropagation();
}, { capture: true });
