// What a person needs is in view on a small screen, and says what has happened.
import assert from "node:assert/strict";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { open, start } from "./server.js";
import { click, drainPool, main, runWeb, visit, web, withPage } from "./steps.js";

const laptop = { width: 1280, height: 800 };
const details = page => page.getByRole("complementary", { name: "Node", exact: true });

/** Whether the element is what a person sees at its own place. */
const isInView = locator => locator.evaluate(element => {
  const { left, top } = element.getClientRects()[0];
  return element.contains(element.ownerDocument.elementFromPoint(left + 3, top + 6));
});

async function rehearse(page, Deadline) {
  await click(page, "Rehearse drain…");
  await page.getByLabel("Nodes that match").fill('NodePool == "prod-eng"');
  await page.getByLabel("Deadline").fill(Deadline);
  await click(page.getByRole("dialog"), "Rehearse");
}

withPage("a long rehearsal opens at its verdict", async (page, server) => {
  await page.setViewportSize(laptop);
  for (let i = 0; i < 12; i++) await server.send("PUT", "/v1/jobs", { Job: { ...web, ID: `web-${i}`, NodePool: "prod-eng" } });
  await server.send("POST", "/_emulator/clock/advance", { By: "1m" });

  await rehearse(page, "1h");

  const report = page.getByRole("dialog", { name: "Rehearsal" });
  assert.ok(await report.evaluate(dialog => dialog.scrollHeight > dialog.clientHeight));
  assert.ok(await isInView(report.locator("p > b").first()));
  await page.keyboard.press("Enter");
  await report.waitFor({ state: "detached" });
});

withPage("an error quotes a duration as it was typed", async page => {
  await rehearse(page, "999999d");

  await page.getByRole("alert").getByText("'999999d'").waitFor();
});

withPage("a node keeps its name in view, and a machine that is off cannot be set ready", async (page, server) => {
  await page.setViewportSize(laptop);
  const { NodeID, NodeName } = await runWeb(server);
  await server.send("PUT", `/_emulator/node/${NodeID}/terminate`, { ByService: false });
  await server.send("POST", "/_emulator/clock/advance", { By: "5m" });
  await visit(page, server, `fleet?node=${NodeID}`);

  await details(page).getByRole("heading", { name: "Events" }).scrollIntoViewIfNeeded();

  assert.ok(await details(page).evaluate(drawer => drawer.scrollTop > 0));
  assert.ok(await isInView(details(page).getByRole("heading", { name: NodeName })));
  assert.ok(await details(page).getByRole("button", { name: "Set ready" }).isDisabled());
  await visit(page, server, "jobs");
  await main(page).getByRole("cell", { name: /^\d lost$/ }).waitFor();
});

withPage("a stopped job gets no allocation by hand", async (page, server) => {
  await runWeb(server);
  await server.send("DELETE", "/v1/job/web");
  await visit(page, server, "jobs");

  await click(page, "web");

  await main(page).getByRole("link", { name: "web.g[0]" }).waitFor();
  assert.equal(await page.getByRole("button", { name: "Place an allocation…" }).count(), 0);
});

test("a drain that outlasts a restart is one drain in the history", async context => {
  await using data = await mkdtempDisposable(join(tmpdir(), "dashboard-data-"));
  const server = await start({ args: ["--Data:Directory", data.path] });
  const { page, close } = await open({ viewport: laptop });
  context.after(close);
  try {
    await visit(page, server, "history");
    await drainPool(server, 3600e9);
    await server.send("POST", "/_emulator/clock/advance", { By: "10m" });
    await server.send("POST", "/_emulator/restart");
    await main(page).getByText("The server restarted").waitFor();
    await server.send("POST", "/_emulator/clock/advance", { By: "70m" });

    await main(page).getByText("ended by deadline, 1h").first().waitFor();
    const names = await page.locator(".spans li:not([aria-hidden]) > span").allTextContents();
    assert.deepEqual(names, [...new Set(names)]);
  } finally {
    await server.stop();
  }
});
