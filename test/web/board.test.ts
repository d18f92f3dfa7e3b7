/** Follows a topology's board in a real browser, from board.yaml to a new submission. */

import assert from "node:assert/strict";
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { it } from "node:test";
import { createClusterHome } from "../e2e/cluster-processes.ts";
import { assertAccessible, TestBrowser, t, webSkipped } from "./browser.ts";

const script = "<script>hacked=1</script><img src=x onerror=hacked=1>";

it("draws the panels of board.yaml as text, and follows a new submission", { skip: webSkipped }, async () => {
  await using lab = await createClusterHome();
  await lab.up();
  const file = lab.directory.join("topology.ts");
  copyFileSync(join(import.meta.dirname, "hostile-topology.ts"), file);
  const submit = (title: string, charts: readonly string[], exitCode = 0) => {
    const panels = charts.map((chart) => ({ result: script, chart, unit: script }));
    writeFileSync(lab.directory.join("board.yaml"), JSON.stringify({ title, panels }));
    return lab.run(["submit", file, "--replace"], exitCode);
  };
  await submit(script, ["number", "top", "line", "pie", "table"]);
  assert.match(await submit("wrong", ["radar"], 2), /SL-BOARD-FILE/);
  await using browser = await TestBrowser.launch();
  const page = await browser.open((await lab.run(["open", "--print"])).trim());
  await page.getByRole("link", { name: "hostile" }).first().click();
  await page.getByRole("link", { name: t("openBoard") }).click();
  await page.getByRole("heading", { level: 1, name: script }).waitFor();
  assert.equal(page.url(), (await lab.run(["open", "--print", "--board", "hostile"])).trim());
  await page.locator(".slices", { hasText: `${script}80.0%` }).waitFor();
  assert.equal(await page.locator(".figure").textContent(), `5${script}`);
  assert.equal(await page.locator("canvas").count(), 2);
  await page.locator("canvas").first().hover();
  assert.equal(await page.locator("main img, main script").count(), 0);
  await assertAccessible(page);
  await submit("second", ["top"]);
  await page.getByRole("heading", { level: 1, name: "second" }).waitFor();
  assert.equal(await page.evaluate(() => "hacked" in globalThis), false);
});
