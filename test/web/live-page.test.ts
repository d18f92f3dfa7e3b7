/** The gate's short run of the page: a real browser follows a real cluster. page.test.ts has the other views. */

import assert from "node:assert/strict";
import { it } from "node:test";
import { clusterEventTexts } from "../../src/storm/client/ui-snapshot.ts";
import { createClusterHome } from "../e2e/cluster-processes.ts";
import { textPattern } from "../kit/index.ts";
import { assertAccessible, openTab, type Page, TestBrowser, t, takeScreenshot, webSkipped } from "./browser.ts";
import { runSteady } from "./steady-topology.ts";

const workerStarted = textPattern(clusterEventTexts["worker-started"], { address: /node\d:\d+/ });

it("shows the cluster, and a killed worker's exit and restart, without a reload", { skip: webSkipped }, async () => {
  await using lab = await createClusterHome();
  await lab.up();
  await runSteady(lab);
  const url = (await lab.run(["open", "--print"])).trim();
  await using browser = await TestBrowser.launch();
  const page = await browser.open(url);
  await page.getByText("3 / 8").waitFor();
  const assertSameLoad = await mark(page);
  await page.locator(".slot.used").nth(2).waitFor();
  // Both nimbus and ZooKeeper have a leader.
  await page.locator(".badge.good", { hasText: "leader" }).nth(1).waitFor();
  await page.getByRole("heading", { name: "node2" }).waitFor();
  await page.locator(".event", { hasText: workerStarted }).first().waitFor();
  await takeScreenshot(page, "cluster");
  await assertAccessible(page);
  const ended = page.locator(".event.bad", { hasText: textPattern(clusterEventTexts["worker-ended"]) });
  assert.equal(await ended.count(), 0);
  const started = await page.locator(".event", { hasText: workerStarted }).count();
  // Start times have one-second resolution, but the replacement worker must still be recognized as new.
  await page.locator("td a", { hasText: "recorded-word-count" }).click();
  await openTab(page, t("workers"));
  await page
    .locator("td", { hasText: /^(?:[2-9]|\d\d) ?\D$|^\d+ ?\D \d+ ?\D$/ })
    .nth(2)
    .waitFor();
  await page.goBack();
  await page.goBack();
  const worker = (await lab.listProcesses()).find(({ role }) => role === "worker");
  process.kill(worker?.pid ?? 0, "SIGKILL");
  await ended.first().waitFor();
  await page.locator(".event", { hasText: workerStarted }).nth(started).waitFor();
  await page.locator(".slot.used").nth(2).waitFor();
  await assertSameLoad();
});

/** Marks the page, and returns a function that asserts that it has not been reloaded since. */
async function mark(page: Page): Promise<() => Promise<void>> {
  await page.evaluate(() => Object.assign(globalThis, { isSameLoad: true }));
  return async () =>
    assert.equal(await page.evaluate(() => "isSameLoad" in globalThis), true, "the page was loaded again");
}
