/**
 * Tests the page in a real browser with a real cluster. It is always up to date without a reload, in two languages, and
 * executes no untrusted content.
 */

import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { createPageTranslator } from "../../src/web/page/messages.ts";
import { type ClusterHome, createClusterHome } from "../e2e/cluster-processes.ts";
import { findEnglishWords } from "../kit/english-words.ts";
import { pattern, repositoryRoot, textPattern } from "../kit/index.ts";
import { animated, assertAccessible, openTab, TestBrowser, t, takeScreenshot, webSkipped } from "./browser.ts";
import { runSteady } from "./steady-topology.ts";

const zh = createPageTranslator("zh");
const hostile = join(repositoryRoot, "test", "web", "hostile-topology.ts");

/** Collects the page's texts and labels. Code, logs and data are left out, and so are hexadecimal numbers. */
const visibleTextScript = `(() => {
  const copy = document.querySelector("#root").cloneNode(true);
  for (const data of copy.querySelectorAll("code, pre")) data.remove();
  const texts = [...copy.querySelectorAll("*")].flatMap((element) => [
    element.getAttribute("aria-label") ?? "",
    ...[...element.childNodes].map((node) => node.nodeValue ?? ""),
  ]);
  return texts.join("\\n").replaceAll(/0x[0-9a-f]+/g, "");
})()`;

/** Matches the label of a bolt in the graph, with any capacity. */
function matchBolt(id: string, executors: number, tasks: number): RegExp {
  return textPattern(t("nodeLabel", { type: "bolt", id, executors, tasks, capacity: "{capacity}" }));
}

describe("the page", { skip: webSkipped }, () => {
  let lab: ClusterHome;
  let url = "";
  before(async () => {
    lab = await createClusterHome();
    await lab.up();
    url = (await lab.run(["open", "--print"])).trim();
  });
  after(() => lab?.[Symbol.asyncDispose]());

  // This test must come first, because later tests leave events that contain the topology's English sentences.
  it("shows no English text in any view when the language is Chinese", async () => {
    await runSteady(lab);
    await using browser = await TestBrowser.launch();
    const page = await browser.open(url, { locale: "zh-CN" });
    // Names of nodes, of the topology, of Storm's states and groupings, of commands and of formats are the
    // same in both languages.
    const names =
      "recorded word count re split default acker system metrics tick init ACTIVE shuffle fields English log".split(
        " ",
      );
    const assertChinese = async (ready: string, ...further: readonly string[]) => {
      await page.locator(ready).first().waitFor({ state: "attached" });
      const text = await page.evaluate<string>(visibleTextScript);
      assert.deepEqual(findEnglishWords(text.replaceAll(/\bnode\d+/g, ""), [...names, ...further]), [], page.url());
    };
    await page.locator(".badge", { hasText: "follower" }).first().waitFor();
    await assertChinese("td .badge");
    await page.locator("td a", { hasText: "recorded-word-count" }).click();
    await page.locator(".edge.moving").first().waitFor();
    await assertChinese(".results");
    for (const [tab, ready] of [
      [zh("charts"), ".curves"],
      [zh("workers"), "td code"],
      [zh("followTuple"), ".followed"],
      [zh("components"), "td button"],
    ] as const) {
      await openTab(page, tab);
      await assertChinese(ready);
    }
    await page.locator("td a", { hasText: "split" }).click();
    await assertChinese(".bars meter");
    const open = (name: string) => page.locator("nav").getByRole("link", { name }).click();
    await open(zh("events"));
    await assertChinese("option[value=worker-started]");
    await open("ZooKeeper");
    await assertChinese("td code", "utf");
    await open("DRPC");
    await assertChinese("input[name=function]");
    await open(zh("logs"));
    await assertChinese("td a", "out", "err");
    await page.getByRole("link", { name: "nimbus.log" }).click();
    await assertChinese("pre.log");
    await open(zh("configuration"));
    await assertChinese("td code");
  });

  it("animates tuple flow, and navigates from the graph to a component", async () => {
    await runSteady(lab);
    await using browser = await TestBrowser.launch();
    const page = await browser.open(url, animated);
    await page.locator("td a", { hasText: "recorded-word-count" }).click();
    await page.locator(".edge.moving").nth(1).waitFor();
    const edge = t("edgeLabel", { from: "spout", to: "split", grouping: "shuffle", rate: "{rate}" });
    await page.getByRole("img", { name: textPattern(edge, { rate: /[1-9][\d.k]*/ }) }).waitFor();
    await page
      .locator(".graph")
      .getByText(pattern`^${t("nodeSize", { executors: 3, tasks: 3 })} · `)
      .first()
      .waitFor();
    await page
      .getByRole("list", { name: t("legend") })
      .getByText(t("legendGood"))
      .waitFor();
    await assertAccessible(page);
    await openTab(page, t("workers"));
    await page
      .getByRole("region", { name: t("workers") })
      .getByText(/^node\d:\d+$/)
      .nth(2)
      .waitFor();
    await openTab(page, t("components"));
    const cutOff = await page
      .getByRole("region", { name: t("bolts") })
      .evaluate((table) => table.scrollWidth - table.clientWidth);
    assert.equal(cutOff, 0, "the table of bolts fits into 1280 pixels");
    await assertAccessible(page);
    await openTab(page, t("overview"));
    await page.getByRole("link", { name: matchBolt("split", 3, 3) }).press("Enter");
    await page.getByRole("heading", { name: "recorded-word-count › split bolt" }).waitFor();
    await page.locator(".bars li").nth(2).waitFor();
    await takeScreenshot(page, "component");
    await assertAccessible(page);
    await page.getByRole("link", { name: t("events") }).click();
    await page.getByText(t("topology-submitted", { name: "recorded-word-count" })).waitFor();
    await takeScreenshot(page, "events");
    await assertAccessible(page);
    await page.getByRole("link", { name: t("configuration") }).click();
    await page.getByRole("searchbox").fill("nimbus.seeds");
    await page.getByText('["127.0.0.1"]').waitFor();
    await assertAccessible(page);
  });

  it("traces a tuple from the spout to its ack", async () => {
    await runSteady(lab);
    await using browser = await TestBrowser.launch();
    const page = await browser.open(url);
    await page.locator("td a", { hasText: "recorded-word-count" }).click();
    await openTab(page, t("followTuple"));
    await page.getByRole("button", { name: t("followStart") }).click();
    const done = page.locator(".followed li", { hasText: t("acked") }).first();
    await done.waitFor();
    await done.getByRole("button").click();
    await page.locator(".followed tbody tr", { hasText: "count" }).nth(1).waitFor();
    await page.locator(".followed").scrollIntoViewIfNeeded();
    await takeScreenshot(page, "tuple");
    await assertAccessible(page);
    await page.getByRole("button", { name: t("followStop") }).click();
    await page.getByRole("button", { name: t("followStart") }).waitFor();
  });

  it("switches to Chinese, dark and projector modes, keeps settings on reload, and fits a phone", async () => {
    await runSteady(lab);
    await using browser = await TestBrowser.launch();
    const page = await browser.open(url, { locale: "en-US" });
    await page.getByRole("button", { name: "中文" }).click();
    await page.getByRole("heading", { name: zh("nodes") }).waitFor();
    await page.getByRole("button", { name: zh("dark") }).click();
    await page.getByRole("button", { name: zh("projector") }).click();
    await page.locator(".slot.used").nth(2).waitFor();
    await takeScreenshot(page, "cluster-projector-zh");
    await assertAccessible(page);
    await page.reload();
    await page.getByRole("heading", { name: zh("nodes") }).waitFor();
    assert.equal(await page.evaluate("document.documentElement.dataset.size"), "projector");
    assert.equal(await page.evaluate("document.documentElement.lang"), "zh-CN");
    const phone = await browser.open(url, { viewport: { width: 390, height: 844 }, locale: "zh-CN" });
    await phone.locator("td a", { hasText: "recorded-word-count" }).click();
    await phone.locator(".edge.moving").first().waitFor();
    await takeScreenshot(phone, "topology-phone");
    const [wide, seen] = await phone.evaluate<number[]>("[document.documentElement.scrollWidth, innerWidth]");
    assert.equal(wide, seen, "nothing stands out on the right");
    const rightEdges = await phone.evaluate<number[]>(
      "[...document.querySelectorAll('.graph .component')].map((node) => node.getBoundingClientRect().right)",
    );
    assert.deepEqual(
      rightEdges.map((right) => right < 390),
      [true, true, true],
      "the graph shows every component",
    );
    await openTab(phone, zh("workers"));
    await phone
      .getByRole("cell", { name: textPattern(zh("threadNumber", { number: 1, count: "{count}" })) })
      .first()
      .waitFor();
  });

  it("shows, tails and searches logs", async () => {
    await runSteady(lab);
    await using browser = await TestBrowser.launch();
    const page = await browser.open(url);
    await page.getByRole("link", { name: t("logs") }).click();
    await page.locator("td", { hasText: "zookeeper.out" }).nth(2).waitFor();
    await takeScreenshot(page, "logs");
    await assertAccessible(page);
    await page.getByRole("link", { name: "nimbus.log" }).click();
    await page.locator("pre.log", { hasText: "gained leadership" }).waitFor();
    await lab.run(["kill", "recorded-word-count", "-w", "0"]);
    await page.locator("pre.log", { hasText: "TRANSITION: recorded-word-count" }).waitFor();
    await page.getByRole("searchbox").fill("leadership");
    await page.getByRole("searchbox").press("Enter");
    await page.locator("mark", { hasText: "leadership" }).first().waitFor();
    await assertAccessible(page);
    await takeScreenshot(page, "log");
  });

  it("shows ZooKeeper's tree, and each watch that fires", async () => {
    await runSteady(lab);
    await using browser = await TestBrowser.launch();
    const page = await browser.open(url);
    await page.getByRole("link", { name: "ZooKeeper" }).click();
    await page.getByRole("link", { name: "storm", exact: true }).click();
    await page.getByRole("link", { name: "storms", exact: true }).click();
    await page.getByRole("link", { name: /^recorded-word-count-\d+-/ }).click();
    await page.locator("pre", { hasText: '"num_workers": 3' }).waitFor();
    await takeScreenshot(page, "zookeeper");
    await assertAccessible(page);
    await lab.run(["deactivate", "recorded-word-count"]);
    await page.getByText("NodeDataChanged").first().waitFor();
    await page.locator("pre", { hasText: '"status": "INACTIVE"' }).waitFor();
    await lab.run(["kill", "recorded-word-count", "-w", "0"]);
    await page.getByText("NodeDeleted").waitFor();
    await page.getByText(t("noZnode")).waitFor();
  });

  it("kills a topology only after confirmation", async () => {
    await runSteady(lab);
    await using browser = await TestBrowser.launch();
    const page = await browser.open(url);
    await page.locator("td a", { hasText: "recorded-word-count" }).click();
    await page.getByRole("button", { name: t("kill") }).click();
    await page.getByRole("button", { name: t("cancel") }).click();
    await page.getByRole("button", { name: t("deactivate") }).click();
    await page.getByText("INACTIVE").waitFor();
    await page.getByRole("button", { name: t("kill") }).click();
    await page.getByRole("button", { name: t("confirm") }).click();
    await page.locator(".gone").waitFor();
    await page.getByRole("link", { name: t("cluster") }).click();
    await page.getByText(t("noTopologies").replaceAll("`", "")).waitFor();
  });

  it("calls a DRPC function and shows its result", async () => {
    await lab.run(["submit", join(repositoryRoot, "labs", "drpc", "solution", "exclamation.ts"), "exclamation-drpc"]);
    await using browser = await TestBrowser.launch();
    const page = await browser.open(url);
    await page.getByRole("link", { name: "DRPC", exact: true }).click();
    await page.getByRole("textbox", { name: t("function") }).fill("exclamation");
    await page.getByLabel(t("arguments")).fill("<b>hello</b>");
    await page.getByRole("button", { name: t("call") }).click();
    await page.getByText("<b>hello</b>!").waitFor();
    await page.getByRole("row", { name: "exclamation exclamation-drpc node1" }).waitFor();
    await takeScreenshot(page, "drpc");
    await assertAccessible(page);
  });

  it("fits the reach topology with its class names on a laptop screen, and keeps the tab in the URL", async () => {
    await lab.run(["submit", join(repositoryRoot, "labs", "drpc", "solution", "reach-topology.ts"), "--name", "reach"]);
    await using browser = await TestBrowser.launch();
    const page = await browser.open(url, { viewport: { width: 1366, height: 768 } });
    await page.locator("td a", { hasText: "reach" }).click();
    await page.locator(".graph text", { hasText: "PartialUniquer" }).waitFor();
    assert.equal(await page.locator(".edge .grouping", { hasText: "direct" }).count(), 0, "no coordination stream");
    for (const part of [".graph svg", ".results"]) {
      const { y, height } = (await page.locator(part).boundingBox()) ?? assert.fail(part);
      assert.ok(y + height <= 768, `${part} ends at ${y + height}`);
    }
    const scale = await page.evaluate<number>("document.querySelector('.graph svg').getScreenCTM().a");
    assert.ok(scale >= 0.9, `the letters have ${scale} of their size`);
    await page.getByRole("tab", { name: t("overview") }).press("ArrowRight");
    await page.waitForURL(/\/components$/);
    await page.reload();
    await page.locator("td a", { hasText: "PartialUniquer" }).click();
    await page.getByText(`${t("stormId")} bolt2`).waitFor();
    await page.goBack();
    await openTab(page, t("charts"));
    await page.locator(".curves .legend", { hasText: "PartialUniquer" }).waitFor();
    await lab.run(["rebalance", "reach", "-w", "0", "-e", "PartialUniquer=2"]);
    await openTab(page, t("overview"));
    await page.getByRole("link", { name: matchBolt("PartialUniquer", 2, 4) }).waitFor();
    await lab.run(["kill", "reach", "-w", "0"]);
  });

  it("shows HTML and scripts from a cluster as text, and never runs them", async () => {
    await lab.run(["submit", hostile]);
    await using browser = await TestBrowser.launch();
    const page = await browser.open(url);
    const trouble = page.locator(".problem").filter({ hasText: "<script>hacked" });
    await trouble.first().waitFor();
    await page.locator("td a", { hasText: "hostile" }).click();
    await page.locator(".graph svg").waitFor();
    await trouble.first().waitFor();
    await page.getByText("<script>hacked").first().waitFor();
    await page.locator(".results tr", { hasText: "<script>hacked" }).locator("rect[width='1']").waitFor();
    await page.locator(".results tr", { hasText: "other" }).locator("rect[width='0.25']").waitFor();
    await page.locator(".results pre", { hasText: "<script>hacked" }).waitFor();
    const rows = page.getByRole("table", { name: "thirty" }).locator("tbody tr");
    assert.equal(await rows.count(), 20);
    await page.locator(".results").getByRole("checkbox").check();
    await rows.nth(29).waitFor();
    await openTab(page, t("components"));
    await page.locator("td a", { hasText: "<img" }).click();
    await page.locator(".errors pre", { hasText: "<script>hacked" }).first().waitFor();
    await page.locator(".errors a").first().click();
    await page.locator("pre.log .chosen mark", { hasText: "<script>hacked" }).waitFor();
    await page.getByRole("link", { name: t("events") }).click();
    await page.locator(".event.bad", { hasText: "<script>hacked" }).first().waitFor();
    assert.equal(await page.locator("img, .errors script, #root script").count(), 0);
    assert.equal(await page.evaluate(() => "hacked" in globalThis), false);
  });
});
