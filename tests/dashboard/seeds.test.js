// The dashboard of a server that cannot read its folder of seeds.
import { mkdtemp, rm, rmdir, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { open, start } from "./server.js";

test("the page names the folder, and still resets to a built-in seed", async t => {
  const folder = await mkdtemp(join(tmpdir(), "seeds-"));
  const server = await start({ args: ["--Seeds:Directory", folder] });
  t.after(() => Promise.all([server.stop(), rm(folder, { recursive: true })]));
  // Not even root can follow a link to itself.
  await rmdir(folder);
  await symlink(folder, folder);
  const { page, close } = await open();
  t.after(close);

  await page.goto(`${server.address}/_emulator/ui/#state`);
  await page.getByText(`'${folder}' cannot be read`).waitFor();
  await page.getByRole("button", { name: "Reset to empty" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Reset", exact: true }).click();

  await page.getByLabel("Nodes by state").getByText("no nodes").waitFor();
});
