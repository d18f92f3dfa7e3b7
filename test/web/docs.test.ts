/** Tests `storm-lab docs` in a browser that can reach nothing else. */

import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { docsTexts as texts } from "../../src/web/docs/index.ts";
import { assertEvery, isSoak, type RunningProcess, startStormLab, timeouts } from "../kit/index.ts";
import { assertAccessible, type Page, TestBrowser, webSkipped } from "./browser.ts";

const phone = { viewport: { width: 360, height: 720 } };
/** Nothing listens on this port, so each request that is not for this machine fails. */
const withoutNetwork = { proxy: { server: "http://127.0.0.1:1", bypass: "127.0.0.1" } };
const samples = [
  "en/",
  "zh/",
  "en/docs/book/03-acking.md",
  "zh/docs/book/04-exactly-once.md",
  "zh/docs/topologies/02-groupings.md",
  "zh/docs/api/lab.md",
  "en/src/storm/executor/acker.ts",
  "zh/search?q=窗口",
  "en/no-such-page",
];

describe("storm-lab docs", { skip: webSkipped }, () => {
  let server: RunningProcess;
  let browser: TestBrowser;
  let origin = "";
  const open = (path: string, options = {}) => browser.open(`${origin}/${path}`, { ...withoutNetwork, ...options });

  before(async () => {
    server = startStormLab(["docs", "--no-open"]);
    const [url] = await server.waitForLine(/^http:.*/, timeouts.command);
    origin = new URL(url).origin;
    browser = await TestBrowser.launch();
  });

  after(async () => {
    await server[Symbol.asyncDispose]();
    // This fails if a page has requested another host, which is reported as a Content-Security-Policy violation.
    await browser[Symbol.asyncDispose]();
  });

  it("finds English words, and links to their section", async () => {
    const page = await open("en/");
    await search(page, "spout task exhausted pending");
    await page.getByRole("link", { name: "See the results › Finishing a run and publishing results" }).click();
    assert.equal(await readText(page, ":target"), "Finishing a run and publishing results");
  });

  it("finds Chinese words inside a sentence, and links to their section", async () => {
    const page = await open("zh/");
    await search(page, "状态会丢失");
    await page.getByRole("link", { name: "替换运行中的 topology › 状态会丢失的时候" }).click();
    assert.equal(await readText(page, ":target"), "状态会丢失的时候");
  });

  it("shows results while the reader types, and opens a result with the keyboard", async () => {
    const page = await open("zh/");
    await page.getByRole("searchbox").fill("临时节点");
    await page.locator(".suggestions a").first().waitFor();
    await assertAccessible(page);
    await page.keyboard.press("Escape");
    await page.locator(".suggestions").waitFor({ state: "hidden" });
    await page.getByRole("searchbox").fill("顺序节点");
    await page.locator(".suggestions a").first().waitFor();
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
    await page.waitForURL(/book\/08-zookeeper/);
  });

  it("says so if the server is down while the reader types", async () => {
    const page = await open("en/");
    await page.context().setOffline(true);
    await page.getByRole("searchbox").fill("rebalance");
    await page.locator(".suggestions [role=alert]").waitFor();
  });

  it("has a front page, whose command can be copied", async () => {
    const page = await open("zh/", { permissions: ["clipboard-read", "clipboard-write"] });
    await page.getByRole("button", { name: texts.copy.zh }).click();
    await page.getByRole("button", { name: texts.copied.zh }).waitFor();
    assert.equal(await page.evaluate("navigator.clipboard.readText()"), "storm-lab lab start 1");
    await page.locator(".front .actions a").last().click();
    await page.waitForURL(/zh\/docs\/book\/README/);
  });

  it("follows the system's colours until the reader chooses, and keeps that choice", async () => {
    const page = await open("en/", { colorScheme: "dark" });
    const readColours = () =>
      page.evaluate(
        "[getComputedStyle(document.documentElement).colorScheme, getComputedStyle(document.body).backgroundColor]",
      );
    assert.deepEqual(await readColours(), ["dark", "rgb(16, 21, 27)"]);
    await page.getByRole("button", { name: texts.dark.en, pressed: true }).click();
    await page.goto(`${origin}/en/docs/labs.md`);
    assert.deepEqual(await readColours(), ["light", "rgb(255, 255, 255)"]);
  });

  it("switches the language, and stays on the page", async () => {
    const page = await open("en/docs/topologies/02-groupings.md");
    await page.getByRole("link", { name: "中文" }).click();
    await page.getByRole("heading", { name: "选择 grouping", level: 1 }).waitFor();
    await page.getByRole("link", { name: texts.next.zh }).click();
    await page.getByRole("heading", { name: "查看结果", level: 1 }).waitFor();
  });

  it("keeps the section that is being read when the language changes", async () => {
    const page = await open("en/docs/playground.md", { viewport: { width: 1280, height: 400 } });
    await page.evaluate("document.getElementById('elections-and-acks').scrollIntoView(); scrollBy(0, 60)");
    await switchLanguage(page);
    assert.match(await readText(page, ":target"), /选举/);
    await switchLanguage(page);
    await page.waitForURL(/en\/docs\/playground\.md#elections-and-acks/);
  });

  it("has an index of the error codes", async () => {
    const page = await open("en/docs/errors.md");
    await page.getByRole("link", { name: "SL-ZK-NO-NODE", exact: true }).click();
    await switchLanguage(page);
    await page.waitForURL(/zh\/docs\/errors\.md#sl-zk-no-node/);
  });

  it("shows the source file that a page names", async () => {
    const page = await open("en/docs/architecture.md");
    await page.getByRole("link", { name: "src/storm/executor/acker.ts" }).first().click();
    assert.match(await readText(page, "pre.source"), /export class Acker/);
  });

  it("shows a program in Java, and expands its TypeScript version and an exercise's answer on a click", async () => {
    const page = await open("zh/docs/book/03-acking.md");
    const isShown = (text: string) => page.getByText(text).first().isVisible();
    const look = async () => [
      await isShown("Reliable.java"),
      await isShown("reliable.ts"),
      await isShown("却没有人发现"),
    ];
    assert.deepEqual(await look(), [true, false, false]);
    for (const name of ["TypeScript", "答案"]) await page.locator("summary", { hasText: name }).first().click();
    assert.deepEqual(await look(), [true, true, true]);
    assert.match(await readText(page, "figure:has(img[src$='tuple-tree.zh.svg']) figcaption"), /^图 3\.1/);
  });

  it("aligns the columns of terminal output that contains Chinese text", async () => {
    const page = await open("zh/docs/book/09-election.md");
    // The heading is preceded by Chinese characters, and its value is not. They must still line up.
    const [heading = 0, value = Infinity] = await page.evaluate<number[]>(`["epoch  ", "1      0x"].map((piece) => {
      const run = [...document.querySelectorAll("pre code")].find(({ textContent }) => textContent.includes("最后的 zxid"));
      const node = [...run.childNodes].find(({ data }) => data?.includes(piece));
      const range = new Range();
      range.setStart(node, node.data.indexOf(piece));
      range.setEnd(node, node.data.indexOf(piece) + 1);
      return range.getBoundingClientRect().x;
    })`);
    assert.ok(Math.abs(heading - value) < 1, `${heading} and ${value}`);
  });

  it("has no broken link, image or anchor in either language", async () => {
    const idsByUrl = new Map<string, readonly string[]>();
    const sourceByLink = new Map([[`${origin}/en/`, "the start"]]);
    const broken: string[] = [];
    for (const [link, source] of sourceByLink) {
      const [url = "", anchor] = link.split("#");
      if (!idsByUrl.has(url)) {
        const { ids, links } = await readLinks(url, source);
        idsByUrl.set(url, ids);
        for (const found of links)
          if (found.startsWith(origin) && !sourceByLink.has(found)) sourceByLink.set(found, url);
      }
      if (anchor !== undefined && !idsByUrl.get(url)?.includes(decodeURIComponent(anchor)))
        broken.push(`${source}: ${link}`);
    }
    assert.deepEqual(broken, []);
    assertEvery(["zh/docs/design/packaging.md", "en/docs/architecture.svg"], (path) =>
      idsByUrl.has(`${origin}/${path}`),
    );
  });

  it("fits a phone, where a link leads to the contents", async () => {
    const page = await open("en/", phone);
    await page.getByRole("link", { name: texts.contents.en, exact: true }).click();
    assert.ok(((await page.locator("#site-contents").boundingBox())?.y ?? Infinity) < phone.viewport.height);
    for (const path of [...samples, "en/docs/commands.md", "en/docs/storm-yaml.md"]) {
      await page.goto(`${origin}/${path}`);
      assert.equal(await page.evaluate("document.documentElement.scrollWidth"), phone.viewport.width, path);
    }
    await page.goto(`${origin}/zh/`);
    await assertAccessible(page);
  });

  for (const colorScheme of ["light", "dark"]) {
    it(`is accessible in ${colorScheme} colours`, async () => {
      const page = await open("en/", { colorScheme });
      // Only the colours differ, and a chapter and a source file have all of them.
      const paths =
        colorScheme === "light" || isSoak
          ? samples
          : samples.filter((path) => /^en\/.*(acking|acker)|^en\/$/.test(path));
      for (const path of paths) {
        await page.goto(`${origin}/${path}`);
        await assertAccessible(page);
      }
    });
  }
});

/** Uses the mouse, because Playwright's own click scrolls the page to a link in the sticky header. */
async function switchLanguage(page: Page): Promise<void> {
  const { x = 0, y = 0 } = (await page.locator("header a[hreflang]").boundingBox()) ?? {};
  await Promise.all([page.waitForEvent("load"), page.mouse.click(x + 5, y + 5)]);
}

async function readText(page: Page, selector: string): Promise<string> {
  return (await page.locator(selector).textContent()) ?? "";
}

async function search(page: Page, words: string): Promise<void> {
  await page.getByRole("searchbox").fill(words);
  await page.keyboard.press("Enter");
  await page.locator(".results").waitFor();
}

/** Reads the attributes from the markup, because a browser would take minutes for a thousand pages. */
async function readLinks(url: string, source: string): Promise<{ ids: string[]; links: string[] }> {
  const response = await fetch(url);
  const html = await response.text();
  assert.equal(response.status, 200, `${source}: ${url}`);
  if (!response.headers.get("content-type")?.startsWith("text/html")) return { ids: [], links: [] };
  const readValues = (attribute: string) =>
    [...html.matchAll(new RegExp(`<\\w[^>]*?\\s${attribute}="([^"]*)"`, "g"))].map(([, value = ""]) => value);
  return { ids: readValues("id"), links: ["href", "src"].flatMap(readValues).map((link) => new URL(link, url).href) };
}
