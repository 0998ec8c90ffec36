// The dialog that asks for an ACL token, or for the control token.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { launch, open, start } from "./server.js";

const controlToken = "for-this-test";
const nodeId = "f7476465-4d6e-c0de-26d0-e383c49be941";
const signedIn = `X-Emulator-Token=${controlToken}`;
const browser = await launch();
const server = await start({ args: ["--Acl:Enabled", "true", "--Control:Token", controlToken] });
after(() => Promise.all([browser.close(), server.stop()]));
const { SecretID: aclToken } = await server.send("PUT", "/v1/acl/bootstrap");

const at = (address, run) => async () => {
  const { page, close } = await open({}, browser);
  try {
    await page.goto(`${server.address}/_emulator/ui/#${address}`);
    await run(page);
  } finally {
    await close();
  }
};

const question = page => page.getByRole("dialog", { name: "A token is needed" });
const details = page => page.getByRole("complementary", { name: "Node", exact: true });
const click = (page, name) => page.getByRole("button", { name, exact: true }).first().click();

async function enter(page, token, header = "X-Nomad-Token") {
  await question(page).getByLabel(header).fill(token);
  await click(question(page), "Use token");
}

async function cancel(page) {
  await click(question(page), "Cancel");
  await page.locator("dialog").waitFor({ state: "detached" });
}

test("a wrong token is asked for again, and a valid one opens the node", at(`fleet?node=${nodeId}&${signedIn}`, async page => {
  await enter(page, "wrong");
  await question(page).getByText("your last token").waitFor();
  await enter(page, aclToken);

  await details(page).getByText("Datacenter", { exact: true }).waitFor();
  assert.equal(await question(page).count(), 0);
}));

test("the dialog links to the manual", at(`fleet?node=${nodeId}&${signedIn}`, async page => {
  const opened = page.waitForEvent("popup");
  await question(page).getByRole("link", { name: "Get an ACL token" }).click();

  await (await opened).locator(":target", { hasText: "Get an ACL token" }).waitFor();
}));

test("after Cancel, the same node asks again", at(`fleet?as=list&${signedIn}`, async page => {
  const node = page.locator(`button[data-node="${nodeId}"]`);
  await node.click();
  await cancel(page);
  await details(page).getByText("Permission denied").waitFor();

  await node.press("Enter");
  await enter(page, aclToken);

  await details(page).getByText("Datacenter", { exact: true }).waitFor();
}));

test("after Cancel, the node has a button for the token", at(`fleet?node=${nodeId}&${signedIn}`, async page => {
  await cancel(page);
  await click(details(page), "Enter a token…");
  await enter(page, aclToken);

  await details(page).getByText("Datacenter", { exact: true }).waitFor();
}));

test("a new token takes the denial out of an open form", at(`jobs?${signedIn}`, async page => {
  await click(page, "Register a job…");
  await click(page, "Register");
  await page.getByRole("alert").getByText("Permission denied").waitFor();

  await enter(page, aclToken);

  await page.getByText("Permission denied").first().waitFor({ state: "detached" });
}));

test("after Cancel, the next action asks again, and its token loads each denied view", at(`jobs?${signedIn}`, async page => {
  await click(page, "webapp");
  await cancel(page);
  await page.getByRole("main").getByText("Permission denied").waitFor();

  await click(page, "Scale…");
  await enter(page, aclToken);

  await page.getByRole("dialog", { name: /^Scale/ }).waitFor();
  await page.locator("nn-jobs a[href^='/v1/allocation/']").first().waitFor();
}));

test("a link to the API shows its error after Cancel, and its response after a token", at(`state?${signedIn}`, async page => {
  const link = page.getByRole("link", { name: "Nodes as JSON" });
  await link.click();
  await cancel(page);
  await page.getByRole("status").getByText("Permission denied").waitFor();

  await link.click();
  await enter(page, aclToken);

  await page.getByRole("dialog").getByText(nodeId).waitFor();
}));

test("after Cancel, a search does not ask", at(`jobs?job=default+webapp&node=${nodeId}&${signedIn}`, async page => {
  await cancel(page);
  const search = page.getByLabel("Find jobs");
  await search.click();
  for (const letter of "web") await Promise.all([page.waitForResponse("**/v1/job/webapp/allocations*"), page.keyboard.press(letter)]);

  assert.equal(await search.inputValue(), "web");
  assert.equal(await question(page).count(), 0);
}));

test("a denied change keeps its form, and the user repeats it", at(`pools?${signedIn}`, async page => {
  const form = page.getByRole("dialog", { name: "Create a node pool" });
  await page.getByRole("button", { name: /^Create/ }).click();
  await form.getByLabel("Name", { exact: true }).fill("repeated");
  await click(form, "Create");
  await form.getByText("Permission denied").waitFor();
  await enter(page, aclToken);

  await form.getByText("Permission denied").waitFor({ state: "detached" });
  await page.keyboard.press("Enter");

  await form.waitFor({ state: "detached" });
  await page.getByRole("heading", { name: "repeated" }).waitFor();
}));

test("the form of a pool opens after a token", at(`pools?${signedIn}`, async page => {
  await page.getByRole("button", { name: /^Edit/, disabled: false }).first().click();
  await enter(page, aclToken);

  await page.getByRole("dialog", { name: /^Edit/ }).waitFor();
}));

test("after Cancel, only an action asks for the control token again", at("fleet?as=list", async page => {
  await cancel(page);
  // The page has handled the first response when it sends the second request.
  await page.waitForResponse("**/_emulator/feed");
  await page.waitForResponse("**/_emulator/feed");
  assert.equal(await question(page).count(), 0);

  await page.getByRole("main").click();
  await enter(page, "wrong", "X-Emulator-Token");
  await question(page).getByText("your last token").waitFor();
  await enter(page, controlToken, "X-Emulator-Token");
  await page.locator(`button[data-node="${nodeId}"]`).click();
  await enter(page, aclToken);

  await details(page).getByText("Datacenter", { exact: true }).waitFor();
}));

test("without the control token, the page has a button for it instead of an empty cluster", at("fleet", async page => {
  await cancel(page);
  await page.getByRole("main").getByText("This page needs the control token").waitFor();
  assert.doesNotMatch(await page.locator("body").innerText(), /No jobs|No node is draining/);

  await click(page, "Enter the token…");
  await enter(page, controlToken, "X-Emulator-Token");

  await page.getByRole("region", { name: "At a glance" }).getByText("webapp", { exact: true }).waitFor();
  assert.equal(await page.getByText("This page needs the control token").isVisible(), false);
}));
