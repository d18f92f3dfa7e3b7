/** Tests the playground in Chromium, opened as a file. It must show the runs of `storm-lab simulate`. */

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { createTranslator } from "../../src/platform/i18n/index.ts";
import {
  formatEventLine,
  replay,
  type SimulationEvent,
  steppingMessages,
} from "../../src/teaching/simulation/index.ts";
import { messages } from "../../src/web/page/playground/messages.ts";
import {
  createTemporaryDirectory,
  pattern,
  startStormLab,
  type TemporaryDirectory,
  testLanguage,
  textPattern,
  timeouts,
} from "../kit/index.ts";
import { generateSeeds } from "../kit/seeds.ts";
import { animated, assertAccessible, type Page, TestBrowser, takeScreenshot, webSkipped } from "./browser.ts";
import { watchFrames } from "./cost.ts";

/** A virtual time by which every run has ended. */
const end = "ms=7200000";

const t = createTranslator(messages, testLanguage);

/** Matches an event's sentence in the timeline, with any numbers. */
function matchEvent(event: Partial<SimulationEvent>, language = testLanguage): RegExp {
  const [, sentence = ""] = formatEventLine({ atMs: 0, actor: "@", ...event } as SimulationEvent, language).split("@");
  return textPattern(sentence.trim().replaceAll(/\d+(?= |$)/g, "{number}"));
}

const flowing = matchEvent({ event: "tuples-flow", id: "{id}" });
const leading = matchEvent({ event: "nimbus-leader" });
const countsLost = { event: "counts-lost", words: 2, total: 2 } as const;
const killed = { event: "fault", fault: "crash", forMs: null } as const;
const nimbusKilled = matchEvent({ ...killed, victim: "nimbus" });
const matchNimbus = (state: "leads" | "down") => pattern`^nimbus\d ${t(state)}`;
const matchStep = (step: number, language = testLanguage) => textPattern(steppingMessages.place, { step }, language);
const findVerdict = (page: Page) => page.locator(".verdict div").first();
const press = (page: Page, name: string | RegExp) => page.getByRole("button", { name }).click();
const readTimeline = (page: Page) => page.locator(".timeline div").allTextContents();

/** Returns what `simulate --save` writes for the run that has ended on the page. */
async function saveWithCli(page: Page): Promise<string> {
  await findVerdict(page).waitFor({ timeout: timeouts.largeCluster });
  return `${[await page.locator("code").textContent(), ...(await readTimeline(page))].join("\n")}\n`;
}

describe("the playground", { skip: webSkipped }, () => {
  let folder: TemporaryDirectory;
  let browser: TestBrowser;
  let url = "";
  const run = async (args: readonly string[], exitCode = 0) => {
    await using child = startStormLab(args, { cwd: folder.path });
    await child.assertExit(exitCode, timeouts.largeCluster);
    return child.stdout;
  };

  before(async () => {
    folder = await createTemporaryDirectory();
    browser = await TestBrowser.launch();
    url = /file:\S+/.exec(await run(["playground"]))?.[0] ?? "";
  });
  after(async () => {
    await folder[Symbol.asyncDispose]();
    await browser[Symbol.asyncDispose]();
  });

  it("is one file of at most 2.5 MB, and does not overwrite an unrelated file", async () => {
    assert.ok((await readFile(folder.join("playground.html"))).length <= 2_500_000);
    await run(["playground"]);
    await writeFile(folder.join("mine.html"), "mine");
    await run(["playground", "--to", "mine.html"], 5);
  });

  it("shows the timeline that storm-lab simulate gives for the same seed", async () => {
    for (const seed of generateSeeds({ smoke: 1 })) {
      await using page = await browser.open(`${url}#seed=${seed}&nodes=${2 + (seed % 4)}&faults=random&${end}`);
      const saved = await saveWithCli(page);
      assert.equal((await replay(saved))?.isSame, true, saved);
    }
  });

  it("lets the user inject faults, rewind, and share the run as a link", async () => {
    await using page = await browser.open(url);
    await press(page, t("submit"));
    await page.getByText(flowing).waitFor();
    await page.locator("[data-component=sentences] q").waitFor();
    await page.locator("[data-component=count] .word", { hasText: /^the [1-9]/ }).waitFor();
    await press(page, matchNimbus("leads"));
    await page.getByRole("button", { name: t("kill") }).press("Enter");
    await page.getByRole("button", { name: matchNimbus("down") }).waitFor();
    await assertAccessible(page);
    await press(page, /^zk1/);
    await page.getByLabel(t("peer")).selectOption("zk2");
    await press(page, t("link"));
    await page
      .locator(".host")
      .getByText(t("cutFrom", { hosts: "zk2" }))
      .waitFor();
    await page.getByLabel(t("speed")).selectOption("4");
    await page.getByText(leading).nth(1).waitFor();
    await takeScreenshot(page, "playground");
    await press(page, t("step"));
    await page.waitForURL(/ms=/);
    await assertAccessible(page);
    await press(page, t("finish"));
    const saved = await saveWithCli(page);
    const command = saved.split("\n")[0]?.match(/"[^"]*"|\S+/g) ?? [];
    await run([...command.slice(1).map((arg) => arg.replaceAll('"', "")), "--save", "run.txt"]);
    assert.equal(await readFile(folder.join("run.txt"), "utf8"), saved);
    await using other = await browser.open(page.url());
    assert.equal(await saveWithCli(other), saved);

    await page.getByText(nimbusKilled).click();
    await page.getByText(matchEvent({ event: "fault", peer: "zk2" })).waitFor({ state: "detached" });
    assert.match((await readTimeline(page)).at(-1) ?? "", nimbusKilled);
    await page.getByRole("button", { name: matchNimbus("down") }).waitFor();

    const earlier = (await readTimeline(page)).findLast((line) => leading.test(line)) ?? "";
    await page.getByRole("log").focus();
    const ups = (await readTimeline(page)).toReversed().indexOf(earlier) + 1;
    for (let up = 0; up < ups; up++) await page.keyboard.press("ArrowUp");
    await page.keyboard.press("Enter");
    await page.getByText(nimbusKilled).waitFor({ state: "detached" });
    assert.ok((await readTimeline(page)).includes(earlier));
  });

  it("keeps the moment when the language changes, and continues after a rewind of the final checks", async () => {
    await using page = await browser.open(`${url}#do=1+submit,+4+kill+node2:6700&ms=9000`);
    const other = testLanguage === "en" ? "zh" : "en";
    await page.getByText(matchEvent(countsLost)).waitFor();
    await press(page, t("play"));
    await press(page, t("otherLanguage"));
    assert.ok(Number.parseFloat((await page.locator(".clock").textContent()) ?? "") >= 9);
    await page.getByText(matchEvent(countsLost, other)).waitFor();
    await page.getByRole("heading", { name: messages.supervisor[other] }).waitFor();
    await press(page, messages.otherLanguage[other]);
    await press(page, t("finish"));
    await findVerdict(page).waitFor({ timeout: timeouts.largeCluster });
    await page.getByText(matchEvent({ ...killed, victim: "worker", port: 6700 })).click();
    await findVerdict(page).waitFor({ state: "detached" });
    await press(page, t("submit"));
    await page.waitForURL(({ hash }) => !hash.includes("finish"));
  });

  it("steps through acks and an election, in Chinese on a phone", async () => {
    const phone = { locale: "zh-CN", viewport: { width: 360, height: 740 } };
    await using page = await browser.open(`${url}#scene=ack`, phone);
    for (const [scene, title] of [
      [messages.ack.zh, steppingMessages.ack.zh],
      [messages.election.zh, steppingMessages.election.zh],
    ] as const) {
      await page.getByRole("link", { name: scene }).click();
      await page.getByText(pattern`${title}.*${matchStep(0, "zh")}`).waitFor();
      await press(page, messages.next.zh);
      await page.getByText(matchStep(1, "zh")).waitFor();
      await page.reload();
      await page.getByText(matchStep(1, "zh")).waitFor();
      await assertAccessible(page);
    }
    await page.getByRole("link", { name: messages.cluster.zh }).click();
    await page.getByRole("button", { name: matchNimbus("leads") }).waitFor();
    assert.equal(await page.evaluate("document.documentElement.scrollWidth"), phone.viewport.width);
  });

  it("draws votes and acks that do not overlap, and delivers a message on a click", async () => {
    await using page = await browser.open(`${url}#scene=election`);
    await page.locator(".message").nth(5).waitFor();
    const boxes = await Promise.all((await page.locator(".diagram .box rect").all()).map((each) => each.boundingBox()));
    for (const [index, a] of boxes.entries())
      for (const b of boxes.slice(0, index))
        assert.ok(
          a && b && (a.x > b.x + b.width || b.x > a.x + a.width || a.y > b.y + b.height || b.y > a.y + a.height),
        );
    await page.locator("[data-way='zk3 zk1']").click();
    await page.locator("[data-name=zk1]", { hasText: pattern`${steppingMessages.votesFor} zk3` }).waitFor();
    await takeScreenshot(page, "playground-election");
    await page.getByRole("link", { name: t("ack") }).click();
    for (const [index, way] of ["spout acker", "spout split", "split acker", "split count"].entries()) {
      await page.locator(`[data-way='${way}']`).click();
      // Wait for the new step, because a click on the previous diagram would replace it.
      await page.getByRole("heading", { name: matchStep(index + 1) }).waitFor();
    }
    await page.locator("[data-name=count]", { hasText: "hello 1" }).waitFor();
    await page.locator("[data-name=acker]", { hasText: "= b ^ c" }).waitFor();
    assert.equal(await page.locator(".tuple-tree .box").count(), 3);
    await takeScreenshot(page, "playground-acks");
    await assertAccessible(page);
  });

  it("shows an error for an invalid link", async () => {
    await using page = await browser.open(`${url}#do=1+kill+node7`);
    await page.getByRole("alert").getByText("1 kill node7").waitFor();
  });

  it("draws a running cluster of twelve nodes", async (test) => {
    await using page = await browser.open(`${url}#nodes=12&faults=random`, animated);
    await page.locator(".host").first().waitFor();
    const firstMs = await page.evaluate<number>("performance.now()");
    await page.getByText(flowing).first().waitFor();
    const frames = await watchFrames(page);
    const sinceMs = await page.evaluate<number>("performance.now()");
    await page.getByText(pattern`^${textPattern(messages.time, { seconds: /([5-9]|\d\d)\.\d/ })}`).waitFor();
    const seconds = ((await page.evaluate<number>("performance.now()")) - sinceMs) / 1000;
    const perSecond = (await frames()).frames / seconds;
    test.diagnostic(`first picture after ${Math.round(firstMs)} ms; ${perSecond.toFixed(1)} frames a second`);
    assert.equal(await page.locator(".host").count(), 17);
  });
});
