/** Tests that the page stays true while the user pauses, and while its subject is replaced, killed or stopped. */

import assert from "node:assert/strict";
import { appendFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { type ClusterHome, createClusterHome } from "../e2e/cluster-processes.ts";
import { findEnglishWords } from "../kit/english-words.ts";
import { eventually, isSoak, timeouts } from "../kit/index.ts";
import { assertAccessible, TestBrowser, t, webSkipped } from "./browser.ts";
import { fillInForms, shout, type Visit, waitForPolls, watchSubjectsChange } from "./page-journey.ts";
import { runSteady } from "./steady-topology.ts";

describe("a page whose subject changes", { skip: webSkipped }, () => {
  let lab: ClusterHome;
  let browser: TestBrowser;
  let url = "";
  let visit: Visit;
  before(async () => {
    lab = await createClusterHome();
    await lab.up();
    url = (await lab.run(["open", "--print"])).trim();
    browser = await TestBrowser.launch();
    visit = { ...shout, browser, url, run: (args) => lab.run(args) };
  });
  after(async () => {
    await browser?.[Symbol.asyncDispose]();
    await lab?.[Symbol.asyncDispose]();
  });

  // Firefox makes the same visit to a local cluster, and Chromium to one on hosts.
  if (isSoak) it("sends what was typed into each form", () => fillInForms(visit));

  it("stays live in more tabs than a browser has connections", async () => {
    await using first = await browser.open(url);
    for (let tab = 0; tab < 7; tab++) {
      const page = await first.context().newPage();
      await page.goto(`${url}#/events`);
      await page.locator(".live .badge.good").waitFor();
    }
    await waitForPolls(first, /cluster\/summary/);
    // The requests that wait for nimbus must leave a connection for the diagnosis.
    for (const page of first.context().pages()) await page.goto(`${url}#/`);
    await lab.run(["fault", "pause", "nimbus"]);
    await first.locator(".stale .tiles").waitFor();
    await first.locator(".problem.error", { hasText: "nimbus1" }).waitFor();
    await first.locator(".live .badge.good").waitFor();
    await lab.run(["fault", "heal"]);
    await first.context().close();
  });

  it("follows a log's tail, counts all matches in any case, and marks the chosen one", async () => {
    await using page = await browser.open(`${url}#/logs`);
    await page.getByRole("link", { name: "nimbus.log" }).click();
    const lines = Array.from({ length: 1500 }, (_, at) => `2027-01-01 main [ERROR] 第 ${at} 个 Needle\n`);
    await appendFile(`${lab.getFolder()}/node1/logs/nimbus.log`, lines.join(""));
    const assertInView = async (selector: string, text: string) => {
      const isInView = `[...document.querySelectorAll("${selector}")].some((line) => {
        const { x, y } = line.getClientRects()[0];
        return line.textContent.includes("${text}") && document.elementFromPoint(x + 5, y + 5) === line;
      })`;
      await eventually(async () => (await page.evaluate(isInView)) || undefined, timeouts.command, text);
    };
    await assertInView("pre.log .bad", "第 1499 个");
    await page.getByRole("searchbox").fill("nEEDLE");
    await page.getByRole("searchbox").press("Enter");
    await page.getByRole("status").filter({ hasText: "1,000" }).waitFor();
    await page.getByRole("button", { name: t("findMore") }).click();
    await page.getByRole("status").filter({ hasText: "1,500" }).waitFor();
    await page.locator(".matches button").nth(700).click();
    await assertInView("pre.log .chosen", "第 700 个");

    await page.goto(`${url}#/logs`);
    await page.locator("td a").first().waitFor();
    const total = await page.locator("td a").count();
    const release = Promise.withResolvers<void>();
    await page.route(/\/search\?/, (route) => release.promise.then(() => route.continue()));
    await page.getByRole("searchbox").fill("第 12 个 needle");
    await page.getByRole("searchbox").press("Enter");
    await page.getByText(t("searchingLogs", { text: "第 12 个 needle", count: 0, searched: 0, total })).waitFor();
    release.resolve();
    await page.getByText(t("foundInLogs", { text: "第 12 个 needle", count: 1, searched: total, total })).waitFor();
    await page.locator("td a").click();
    await assertInView("pre.log .chosen", "第 12 个");
  });

  it("marks data as stale while its request hangs, also if the path has just changed", async () => {
    await using page = await browser.open(url);
    await using znode = await browser.open(`${url}#/zookeeper`);
    await page.locator(".tiles").waitFor();
    await znode.getByRole("link", { name: "storm", exact: true }).waitFor();
    await page.route(/cluster\/summary/, () => {});
    await znode.route(/znode/, () => {});
    await znode.getByRole("link", { name: "storm", exact: true }).click();
    await page.locator(".stale .tiles").waitFor();
    // The request's own timeout would end in the same message, but only after it has been aborted.
    const aborted: string[] = [];
    znode.on("requestfailed", (request) => aborted.push(request.url()));
    await znode.locator(".failure").waitFor();
    assert.deepEqual(
      aborted.filter((each) => each.includes("/znode?")),
      [],
    );
    await page.unrouteAll();
    await page.locator(".stale .tiles").waitFor({ state: "detached" });
  });

  it("names ZooKeeper's new leader on a projector, as the fault command does", async () => {
    await using page = await browser.open(`${url}#/zookeeper`);
    await page.getByRole("button", { name: t("projector") }).click();
    const leader = page.locator("li:has(> code):has(.badge.good)").first().locator("code");
    await leader.filter({ hasNotText: ":" }).waitFor();
    const before = await leader.innerText();
    await lab.run(["fault", "kill", before]);
    await leader.filter({ hasNotText: before }).waitFor();
    const election = page.locator(".columns .event.good", { hasText: await leader.innerText() });
    await page.locator(".problem").first().waitFor();
    const box = await election.boundingBox();
    assert.ok(box !== null && box.y + box.height <= 720, JSON.stringify(box));
    await lab.run(["fault", "heal"]);
  });

  it("shows no rate of zero for want of counts, and counts only the slots of live supervisors", async () => {
    await runSteady(lab);
    const [{ id }] = JSON.parse(await lab.run(["list", "-o", "json"])) as [{ id: string }];
    await using page = await browser.open(`${url}#/topology/${id}`);
    const rate = page.locator(".graph .rate").first();
    assert.equal(await rate.textContent(), t("perSecond", { rate: "?" }));
    await rate.filter({ hasText: /^[1-9]/ }).waitFor();
    await lab.run(["fault", "kill", "nimbus"]);
    // This is longer than a count may stay the same before its rate is zero.
    for (let round = 0; round < 4; round++) await waitForPolls(page, /\/health/);
    assert.match((await rate.textContent()) ?? "", /^[1-9]/);
    await lab.run(["fault", "heal"]);

    await page.goto(url);
    await lab.run(["fault", "kill", "supervisor2"]);
    await eventually(
      async () => (await page.locator(".node .note").count()) === 1 || undefined,
      timeouts.command,
      "one supervisor",
    );
    const [used, total] = (await page.locator(".node .note").innerText()).match(/\d+/g) ?? [];
    await page.locator(".tile", { hasText: `${used} / ${total}` }).waitFor();
    await lab.run(["fault", "heal"]);
  });

  it("shows the kill of that topology before nimbus' summary has it", async () => {
    await using page = await browser.open(url);
    const json = await (await fetch(new URL("/api/v1/topology/summary", url))).json();
    await page.route(/topology\/summary/, (route) => route.fulfill({ json }));
    await page.locator("td .badge", { hasText: "ACTIVE" }).waitFor();
    await lab.run(["kill", "recorded-word-count", "-w", "600"]);
    await page.locator("td .badge", { hasText: "KILLED" }).waitFor();
    await lab.run(["kill", "recorded-word-count", "-w", "0"]);
  });

  if (isSoak)
    it("keeps every view true while a topology is replaced and killed, and the cluster is stopped", async () => {
      await watchSubjectsChange(visit);
      await lab.run(["start"]);
    });

  it("shows nothing as healthy without nimbus or without the daemon, and says why in Chinese", async () => {
    await using page = await browser.open(url, { locale: "zh-CN" });
    await page.locator(".tiles").waitFor();
    await page.locator(".badge.good", { hasText: "leader" }).nth(1).waitFor();
    await lab.run(["fault", "kill", "nimbus"]);
    await page.locator(".stale .tiles").waitFor();
    await page.locator(".stale .badge", { hasText: "leader" }).waitFor();
    await page.locator(".problem.error").first().waitFor();
    await page.locator(".failure").waitFor({ state: "detached" });
    await page.goto(`${url}#/configuration`);
    const text = await page.locator(".failure strong").innerText();
    assert.deepEqual(findEnglishWords(text, ["seeds"]), []);
    await page.goto(`${url}#/`);
    await page.locator(".node").first().waitFor();
    await lab.run(["stop"]);
    await page.locator(".live .badge.bad").waitFor();
    await page.locator("main .badge.good:not(.stale *)").first().waitFor({ state: "detached" });
    assert.equal(await page.locator(".failure").count(), 1);
    await assertAccessible(page);
  });
});
