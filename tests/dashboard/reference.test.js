// The Swagger page and the manual. They share a server and a browser, because starting these takes most of the time.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { open, start } from "./server.js";

let server, browser, page;

before(async () => {
  server = await start();
  browser = await open();
  page = browser.page;
});

after(async () => {
  try {
    await browser?.close();
  } finally {
    await server?.stop();
  }
});

const section = name => page.locator(`.opblock-tag[data-tag="${name}"]`);

async function openSwagger() {
  if (!page.url().includes("/swagger")) await page.goto(`${server.address}/swagger`);
  await section("Nodes").waitFor();
}

/** Executes an operation as it is prefilled, and returns the status and the body that the page shows. */
async function execute(sectionName, id) {
  if (await section(sectionName).getAttribute("data-is-open") === "false") await section(sectionName).getByRole("button").click();
  const operation = page.locator(`.opblock[id$="-${id}"]`);
  await operation.locator(".opblock-summary-method").click();
  await operation.getByRole("button", { name: "Try it out" }).click();
  await operation.getByRole("button", { name: "Execute" }).click();
  const response = operation.locator(".live-responses-table tbody");
  const status = await response.locator(".response-col_status").innerText();
  const body = (await response.locator(".highlight-code pre").allInnerTexts()).join("");
  const url = await operation.locator(".request-url pre").innerText();
  await operation.locator(".opblock-summary-method").click();
  return { status, body, url };
}

test("Swagger is short, begins with nodes and pools, and shows a write once", async () => {
  await openSwagger();
  const names = await page.locator(".opblock-tag").evaluateAll(tags => tags.map(tag => tag.dataset.tag));
  assert.deepEqual(names.slice(0, 3), ["Nodes", "Node pools", "Control"]);
  assert.ok(!names.includes("Empty"));
  assert.ok(await page.locator("body").evaluate(body => body.scrollHeight) < 2500);

  await section("Nodes").getByRole("button").click();
  const drain = page.locator('.opblock-summary:has([data-path="/v1/node/{id}/drain"]) .opblock-summary-method');
  await drain.first().waitFor();
  assert.deepEqual(await drain.allInnerTexts(), ["PUT"]);
});

test("Try it out reads and writes at once", async () => {
  await openSwagger();
  const nodes = await execute("Nodes", "getNodes");
  assert.deepEqual([nodes.url, nodes.status, JSON.parse(nodes.body).length], [`${server.address}/v1/nodes`, "200", 12]);

  assert.equal((await execute("Node pools", "putNodePools")).status, "200");
  assert.equal((await server.send("GET", "/v1/node/pool/staging")).Name, "staging");
  assert.equal((await execute("Control: nodes", "putEmulatorNodeHeartbeat")).status, "200");
});

test("Try it out shows the beginning of a stream", async () => {
  await server.send("PUT", "/v1/node/pools", { Name: "streamed" });
  await openSwagger();
  assert.match((await execute("Events", "getEventStream")).body, /"Key":"streamed"/);
  assert.match((await execute("Agent", "getAgentMonitor")).body, /\/v1\/status\/leader/);
  assert.match((await execute("Control: journal", "getEmulatorFeed")).body, /nomad-4/);
});

test("the manual has tables, pictures, and links to pages and headings", async () => {
  const content = page.getByRole("main");
  const pages = page.getByRole("navigation", { name: "Pages" });
  await page.goto(`${server.address}/_emulator/docs`);
  await content.locator('a[href$="/dashboard.md"]').first().click();
  await page.waitForURL("**/dashboard.md");
  assert.ok(await content.getByRole("img").first().evaluate(image => image.naturalWidth) > 0);

  await pages.locator('a[href$="/control-api.md"]').click();
  await content.getByRole("table").first().getByRole("cell").first().waitFor();
  const heading = content.getByRole("heading", { level: 2 }).nth(3);
  const anchor = await heading.getAttribute("id");
  await page.goto(`${server.address}/_emulator/docs/control-api.md#${anchor}`);
  const { y } = await heading.boundingBox();
  assert.ok(y > 48 && y < 200, `The heading is at ${y}.`);
});

test("the manual follows the colour scheme, and fits a phone", async () => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(`${server.address}/_emulator/manual/`);
  const background = () => page.locator("body").evaluate(body => body.computedStyleMap().get("background-color").toString());
  const light = await background();
  await page.emulateMedia({ colorScheme: "dark" });
  assert.notEqual(await background(), light);

  for (const name of ["", "README.md", "docs/control-api.md", "docs/settings.md"]) {
    await page.goto(`${server.address}/_emulator/manual/${name}`);
    assert.equal(await page.locator("html").evaluate(html => html.scrollWidth), 360, name);
  }
});
