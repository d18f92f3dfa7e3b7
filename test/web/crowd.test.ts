/**
 * Opens the page for a cluster of over a hundred supervisors. Every daemon is storm-lab's own,
 * in a simulated world that a real browser reaches over a real socket (crowd-cluster.ts); this machine could
 * not run a tenth of them as real processes. How long a frame takes depends on the machine's other work,
 * so this test only reports it; `npm run soak -- page-crowd` compares it with a limit.
 */

import assert from "node:assert/strict";
import { join } from "node:path";
import { describe, it } from "node:test";
import { clusterEventTexts } from "../../src/storm/client/ui-snapshot.ts";
import { createPageTranslator } from "../../src/web/page/messages.ts";
import { type RunningProcess, repositoryRoot, startProcess, textPattern, timeouts } from "../kit/index.ts";
import { animated, assertAccessible, type Page, TestBrowser, t, takeScreenshot, webSkipped } from "./browser.ts";
import { measureMemory, watchFrames } from "./cost.ts";

const isFullSize = process.env.STORM_LAB_CROWD_ROUNDS !== undefined || process.env.STORM_LAB_SCREENSHOTS === "1";
const supervisors = isFullSize ? 200 : 130;
/** Three ZooKeeper servers and two nimbuses have hosts of their own. */
const nodes = supervisors + 5;
const topologies = isFullSize ? 100 : 50;
const workersEach = 2;
const rounds = Number(process.env.STORM_LAB_CROWD_ROUNDS ?? 1);
const frameMsMax =
  process.env.STORM_LAB_CROWD_FRAME_MS === undefined ? null : Number(process.env.STORM_LAB_CROWD_FRAME_MS);
const memoryMbMax = 200;
/** The maximum number of DOM elements in the cluster view. A node's card has about 20, and a topology's row has 17. */
const elementsMax = 50 * supervisors;

function startCrowd(): RunningProcess {
  const program = join(repositoryRoot, "test", "web", "crowd-cluster.ts");
  const sizes = [supervisors, topologies, workersEach].map(String);
  return startProcess(process.execPath, ["--conditions=storm-lab-source", program, ...sizes]);
}

/** Counts the page's requests from now on, by path. */
function countRequests(page: Page): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  page.on("request", (request) => {
    const path = new URL(request.url()).pathname;
    counts.set(path, (counts.get(path) ?? 0) + 1);
  });
  return counts;
}

async function waitForRequests(page: Page, path: string, times: number): Promise<void> {
  for (let each = 0; each < times; each++) await page.waitForResponse((response) => response.url().endsWith(path));
}

describe("the page of a large cluster", { skip: webSkipped }, () => {
  it("shows all supervisors and topologies, with no more requests than for a small cluster", async (test) => {
    await using crowd = startCrowd();
    const [url = ""] = await crowd.waitForLine(/http:\S+/, timeouts.largeCluster);
    await using browser = await TestBrowser.launch();
    const page = await browser.open(url, animated);
    const frames = await watchFrames(page);
    const measurements: string[] = [];
    const measureFrames = async (what: string): Promise<void> => {
      const { longestGapMs, longestTaskMs } = await frames();
      measurements.push(`${what} ${Math.round(longestGapMs)} (${Math.round(longestTaskMs)})`);
      if (frameMsMax !== null)
        assert.ok(longestGapMs <= frameMsMax, `${what}: a frame of ${longestGapMs} ms, a task of ${longestTaskMs} ms`);
    };
    await page
      .locator("li.node")
      .nth(nodes - 1)
      .waitFor();
    await page
      .locator(".slot.used")
      .nth(topologies * workersEach - 1)
      .waitFor({ state: "attached" });
    await measureFrames("opened");
    await takeScreenshot(page, "cluster-crowd", "seen");
    await assertAccessible(page);
    await checkFewRequests(page);
    for (let round = 0; round < rounds; round++) {
      await frames();
      await checkScrolling(page);
      await measureFrames("scrolled");
      await checkSearch(page);
      await measureFrames("searched");
      await checkSorting(page);
      await measureFrames("sorted");
      await checkFaultBurst(crowd, page);
      await measureFrames("workers died");
      await toEvents(page);
      await measureFrames("events");
      await toTopology(page);
      await measureFrames("a graph");
      await toCluster(page);
      await measureFrames("the cluster again");
    }
    await onPhone(browser, url);
    const { heapMb, privateMb, elements } = await measureMemory(browser, page);
    const memory = `${heapMb.toFixed(1)} MB of objects, ${privateMb.toFixed(0)} MB in the tab, ${elements} elements`;
    test.diagnostic(`${memory}; longest frame, and task above 50, in ms: ${measurements.join(", ")}`);
    assert.ok(heapMb < memoryMbMax && privateMb < memoryMbMax && elements < elementsMax, memory);
  });
});

async function onPhone(browser: TestBrowser, url: string): Promise<void> {
  const phone = await browser.open(url, { viewport: { width: 390, height: 844 }, locale: "zh-CN" });
  await phone
    .locator("li.node")
    .nth(nodes - 1)
    .waitFor();
  const [wide, seen] = await phone.evaluate<number[]>("[document.documentElement.scrollWidth, innerWidth]");
  assert.equal(wide, seen, "nothing stands out on the right");
  await phone.getByRole("searchbox").first().fill("node12");
  await phone.getByText(createPageTranslator("zh")("shownOf", { shown: 11, total: nodes })).waitFor();
  await phone.close();
}

async function checkFewRequests(page: Page): Promise<void> {
  const requestCounts = countRequests(page);
  await waitForRequests(page, "/supervisor/summary", 3);
  const most = Math.max(...requestCounts.values());
  // A diagnosis of so many daemons can outlast these refreshes.
  if (!requestCounts.has("/api/v1/storm-lab/health")) await page.waitForRequest(/storm-lab\/health/);
  // The page asks for the nodes again whenever it reconnects, as it may on a busy machine.
  const polled = [...requestCounts.keys()].filter((path) => !path.endsWith("/nodes"));
  assert.deepEqual(polled.sort(), [
    "/api/v1/cluster/summary",
    "/api/v1/events",
    "/api/v1/nimbus/summary",
    "/api/v1/storm-lab/ensemble",
    "/api/v1/storm-lab/health",
    "/api/v1/supervisor/summary",
    "/api/v1/topology/summary",
  ]);
  // Allow more than three, because the page keeps refreshing fast requests while it waits for a slow one.
  assert.ok(most <= 15, `${most} times the same in three refreshes`);
}

async function checkScrolling(page: Page): Promise<void> {
  await page.locator("ul.nodes").hover();
  for (const down of [1, -1]) for (let step = 0; step < 25; step++) await page.mouse.wheel(0, down * 240);
  await page.getByRole("heading", { name: t("happened") }).scrollIntoViewIfNeeded();
  await page.locator("ul.nodes").scrollIntoViewIfNeeded();
}

function findTopologySearch(page: Page) {
  return page.getByLabel(t("searchIn", { what: t("topologies") }));
}

/** Uses only the keyboard. */
async function checkSearch(page: Page): Promise<void> {
  await page.keyboard.press("/");
  await page.keyboard.type("NODE12");
  await page.getByText(t("shownOf", { shown: 11, total: nodes })).waitFor();
  assert.equal(await page.locator("li.node").count(), 11);
  await page.keyboard.press("Escape");
  await page
    .locator("li.node")
    .nth(nodes - 1)
    .waitFor();
  await page.keyboard.type("word-count-47");
  await page
    .locator("li.node", { hasText: t("slotsUsed", { used: 1, total: 4 }) })
    .first()
    .waitFor();
  await page.getByText(t("shownOf", { shown: workersEach, total: nodes })).waitFor();
  await page.keyboard.press("Escape");
  await findTopologySearch(page).fill("count-3");
  await page.getByText(t("shownOf", { shown: 11, total: topologies })).waitFor();
  assert.equal(await page.locator("td a").count(), 11);
  await findTopologySearch(page).press("Escape");
  await page
    .locator("td a")
    .nth(topologies - 1)
    .waitFor();
}

async function checkSorting(page: Page): Promise<void> {
  const readNames = async () => [
    await page.locator("td a").first().textContent(),
    await page.locator("td a").last().textContent(),
  ];
  assert.deepEqual(await readNames(), ["word-count-1", `word-count-${topologies}`]);
  const name = page.getByRole("columnheader", { name: t("name") });
  const press = () => name.getByRole("button").press("Enter");
  await press();
  assert.equal(await name.getAttribute("aria-sort"), "ascending");
  await press();
  assert.equal(await name.getAttribute("aria-sort"), "descending");
  assert.deepEqual(await readNames(), [`word-count-${topologies}`, "word-count-1"]);
  await press();
}

/** Causes many events at once. Afterwards everything must be as before. */
async function checkFaultBurst(crowd: RunningProcess, page: Page): Promise<void> {
  const beforeText = await page.evaluate<string>("document.querySelector('.event time')?.dateTime ?? ''");
  crowd.signal("SIGUSR2");
  await page.locator(`.event:first-child time:not([datetime="${beforeText}"])`).waitFor();
  await page
    .locator(".event", { hasText: textPattern(clusterEventTexts["worker-started"]) })
    .first()
    .waitFor();
  const used = page.locator(".slot.used");
  await used.nth(topologies * workersEach - 1).waitFor({ state: "attached" });
  assert.equal(await page.locator("li.node").count(), nodes);
}

async function toEvents(page: Page): Promise<void> {
  await page.getByRole("link", { name: t("events") }).click();
  await page.locator(".event").nth(50).waitFor();
}

async function toTopology(page: Page): Promise<void> {
  await page.goBack();
  await findTopologySearch(page).fill("word-count-50");
  await page.getByRole("link", { name: "word-count-50", exact: true }).click();
  await page.locator(".edge.moving").first().waitFor();
}

async function toCluster(page: Page): Promise<void> {
  await page.getByRole("link", { name: t("cluster") }).click();
  await page
    .locator("td a")
    .nth(topologies - 1)
    .waitFor();
  await page
    .locator("li.node")
    .nth(nodes - 1)
    .waitFor();
}
