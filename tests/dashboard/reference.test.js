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

/** Executes an operation as it is prefilled, and returns what the page shows. `answer` is the reply to its question. */
async function execute(sectionName, id, answer = "accept") {
  let question = "";
  const reply = dialog => {
    question = dialog.message();
    return dialog[answer]();
  };
  page.on("dialog", reply);
  if (await section(sectionName).getAttribute("data-is-open") === "false") await section(sectionName).getByRole("button").click();
  const operation = page.locator(`.opblock[id$="-${id}"]`);
  await operation.locator(".opblock-summary-method").click();
  await operation.getByRole("button", { name: "Try it out" }).click();
  await operation.getByRole("button", { name: "Execute" }).click();
  const response = operation.locator(".live-responses-table tbody");
  const status = await response.locator(".response-col_status").innerText();
  const body = (await response.locator(".highlight-code pre").allInnerTexts()).join("");
  const [url] = await operation.locator(".request-url pre").allInnerTexts();
  const [curl] = await operation.locator(".curl-command pre").allInnerTexts();
  const text = await response.innerText();
  page.off("dialog", reply);
  await operation.locator(".opblock-summary-method").click();
  return { status, body, url, curl, text, question };
}

test("Swagger is short, begins with nodes and pools unfolded, and shows a write once", async () => {
  await openSwagger();
  const names = await page.locator(".opblock-tag").evaluateAll(tags => tags.map(tag => tag.dataset.tag));
  assert.deepEqual(names.slice(0, 3), ["Nodes", "Node pools", "Control"]);
  assert.ok(!names.includes("Empty"));
  assert.ok(await page.locator("body").evaluate(body => body.scrollHeight) < 3300);
  const unfolded = await page.locator('.opblock-tag[data-is-open="true"]').evaluateAll(tags => tags.map(tag => tag.dataset.tag));
  assert.deepEqual([unfolded, new URL(page.url()).hash], [["Nodes", "Node pools"], ""]);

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

test("Cancel sends the example as it is, and changes nothing", async () => {
  await openSwagger();
  const before = await server.send("GET", "/_emulator");
  const { status, question } = await execute("ACL roles", "getAclRoles", "dismiss");
  assert.match(question, /1\. Reset the cluster.*LOST/);
  assert.equal(status, "400");
  const after = await server.send("GET", "/_emulator");
  assert.deepEqual([after.Index, after.Acl], [before.Index, false]);
});

test("a node pool is created for the example that deletes it", async () => {
  await server.send("POST", "/_emulator/reset");
  await openSwagger();
  const { status, question } = await execute("Node pools", "deleteNodePoolById");
  assert.match(question, /Create the node pool staging/);
  assert.equal(status, "200");
});

test("the ID of a new deployment is copied into the request", async () => {
  await openSwagger();
  const { status, curl } = await execute("Deployments", "putDeploymentPromoteById");
  const deployment = await server.send("GET", "/v1/job/example/deployment");
  assert.deepEqual([status, deployment.TaskGroups.cache.Promoted], ["200", true]);
  assert.equal(curl.split(deployment.ID).length - 1, 2);
});

test("a failed step is shown in place of the response", async () => {
  await server.send("POST", "/_emulator/faults", { Method: "PUT", Path: "/v1/namespace", Count: 1, Status: 503, Text: "busy" });
  await openSwagger();
  assert.match((await execute("Namespaces", "deleteNamespaceById")).text, /not sent.*Create the namespace.*returned 503: busy/s);
});

test("ACLs are turned on once, and the page stays authorized", async () => {
  await openSwagger();
  const first = await execute("ACL policies", "getAclPolicyById");
  assert.match(first.question, /Reset the cluster/);
  assert.equal(first.status, "200");
  assert.match(first.curl, /X-Nomad-Token: \w{8}-/);

  const second = await execute("ACL tokens", "deleteAclTokenById");
  assert.match(second.question, /1\. Create the token ci/);
  assert.equal(second.status, "200");

  await page.goto(`${server.address}/swagger`);
  await openSwagger();
  assert.equal((await execute("Nodes", "getNodes")).status, "200");
  await server.send("POST", "/_emulator/reset", { Acl: false });
});

test("the dashboard of a cluster links to Swagger for that cluster", async () => {
  await server.send("POST", "/_emulator/clusters/other", { Seed: "empty" });
  await page.goto(`${server.address}/_emulator/ui/?cluster=other`);
  await page.goto(await page.getByRole("link", { name: "Swagger" }).evaluate(link => link.href));
  await page.getByText("Requests go to the cluster other.").waitFor();
  await openSwagger();
  const { body, curl } = await execute("Nodes", "getNodes");
  assert.deepEqual(JSON.parse(body), []);
  assert.match(curl, /X-Emulator-Cluster: other/);

  const back = page.getByRole("link", { name: "Dashboard" });
  await back.focus();
  assert.match(await back.getAttribute("href"), /\?cluster=other$/);
});

test("a link of Swagger opens the manual, also on the own port of a cluster", async () => {
  const { Address } = await server.send("POST", "/_emulator/clusters/own-port", { Port: 0 });
  for (const address of [server.address, Address]) {
    await page.goto(`${address}/swagger/index.html`);
    await section("Control: warnings").getByRole("button").click();
    const operation = page.locator('.opblock[id$="-getEmulatorWarnings"]');
    await operation.locator(".opblock-summary-method").click();
    const [manual] = await Promise.all([page.waitForEvent("popup"), operation.getByRole("link", { name: "hint", exact: true }).click()]);
    await manual.getByText("A hint reports a likely mistake").waitFor();
    assert.match(manual.url(), /\/docs\/warnings\.md#hints$/);
    await manual.close();
  }
});

test("Swagger shows the errors of the endpoint, and fits a phone", async () => {
  const phone = await page.context().browser().newPage({ viewport: { width: 390, height: 800 }, isMobile: true });
  await phone.goto(`${server.address}/swagger/index.html#/Node%20pools/deleteNodePoolById`);
  const operation = phone.locator('.opblock[id$="-deleteNodePoolById"]');
  assert.match(await operation.locator('.response[data-code="500"]').innerText({ timeout: 60_000 }), /has nodes/);
  assert.doesNotMatch(await operation.innerText(), /node not found/);
  assert.equal(await phone.locator("html").evaluate(html => html.scrollWidth), 390);
  await phone.close();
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
  const heading = content.getByRole("heading", { level: 2 }).first();
  const anchor = await heading.getAttribute("id");
  await page.goto(`${server.address}/_emulator/docs/control-api.md#${anchor}`);
  const { y } = await heading.boundingBox();
  assert.ok(y > 48 && y < 200, `The heading is at ${y}.`);
});

test("a button of the manual copies its code, or selects it without a clipboard", async () => {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  const block = language => page.locator(`.code:has(.language-${language})`).first();
  async function copy(language, result = "Copied") {
    await block(language).getByRole("button", { name: "Copy" }).click();
    await block(language).getByRole("button", { name: result }).waitFor();
    return page.evaluate(() => globalThis.getSelection().toString() || navigator.clipboard.readText());
  }

  const response = await page.goto(`${server.address}/_emulator/manual/docs/first-test.md`);
  assert.match(response.headers()["content-security-policy"], /^default-src 'self'/);
  assert.equal(await copy("csharp"), (await block("csharp").locator("code").textContent()).trimEnd());
  assert.match(await copy("diff"), /^ +while [^\n]*DrainStrategy[^\n]*$/);

  await page.goto(`${server.address}/_emulator/manual/CONTRIBUTING.md`);
  assert.match(await copy("console"), /^\w/);
  await page.evaluate(() => Object.defineProperty(navigator, "clipboard", { value: undefined }));
  assert.match(await copy("console", "Selected"), /^\$ \w/);
});

test("the navigation of the manual has groups, and shows the current page", async () => {
  await page.setViewportSize({ width: 1400, height: 500 });
  await page.goto(`${server.address}/_emulator/manual/CONTRIBUTING.md`);
  const pages = page.getByRole("navigation", { name: "Pages" });
  assert.ok(await pages.getByRole("heading").count() > 3);
  const { y } = await pages.locator("[aria-current]").boundingBox();
  assert.ok(y > 48 && y < 480, `The link is at ${y}.`);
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
