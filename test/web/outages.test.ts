/** Tests what the pages say about things that they cannot see or measure, and after an outage. */

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import type { Route } from "playwright-core";
import { emptyUiSnapshot } from "../../src/storm/client/ui-snapshot.ts";
import { texts as boardTexts } from "../../src/web/page/board/messages.ts";
import { type ClusterHome, createClusterHome } from "../e2e/cluster-processes.ts";
import { problemPattern } from "../e2e/output-patterns.ts";
import { testLanguage } from "../kit/index.ts";
import { type Page, TestBrowser, t, webSkipped } from "./browser.ts";
import { runSteady } from "./steady-topology.ts";

/** Replaces `fields` in each response to `path`. */
async function amend(page: Page, path: RegExp, fields: object): Promise<void> {
  await page.route(path, async (route) => {
    const original = await (await fetch(route.request().url())).json();
    // The page may have closed meanwhile.
    await route.fulfill({ json: { ...(original as object), ...fields } }).catch(() => {});
  });
}

describe("a page during an outage", { skip: webSkipped }, () => {
  let lab: ClusterHome;
  let browser: TestBrowser;
  let url = "";
  before(async () => {
    lab = await createClusterHome();
    await writeFile(lab.directory.join("two.yaml"), "name: classroom\nnimbus: { count: 2 }\n");
    await lab.up("--file", "two.yaml");
    await runSteady(lab);
    url = (await lab.run(["open", "--print"])).trim();
    browser = await TestBrowser.launch();
  });
  after(async () => {
    await browser?.[Symbol.asyncDispose]();
    await lab?.[Symbol.asyncDispose]();
    assert.deepEqual(browser.complaints, []);
  });

  async function openTopology(): Promise<Page> {
    const page = await browser.open(url);
    await page.locator("td a").first().click();
    await page.locator(".graph svg").waitFor();
    return page;
  }

  it("says that there are no events only once it has loaded them", async () => {
    await using page = await browser.open("about:blank");
    const held = Promise.withResolvers<void>();
    await page.route(/storm-lab\/events$/, (route) => held.promise.then(() => route.fulfill({ json: { events: [] } })));
    await page.route(/events\?wait=false/, (route) =>
      route.fulfill({
        contentType: "text/event-stream",
        body: `event: snapshot\ndata: ${JSON.stringify(emptyUiSnapshot)}\n\n`,
      }),
    );
    await Promise.all([page.waitForRequest(/storm-lab\/events$/), page.goto(`${url}#/events`)]);
    await page.getByText(t("asking")).waitFor();
    held.resolve();
    await page.getByText(t("nothingHappened")).waitFor();
  });

  it("marks where events may be missing, because the ui daemon has started again", async () => {
    await using page = await browser.open("about:blank");
    const event = { seq: 1, atMs: 1000, event: "nimbus-joined", host: "node1", port: 6627 };
    const restarted = Promise.withResolvers<void>();
    const body = `retry: 10\nevent: snapshot\ndata: ${JSON.stringify(emptyUiSnapshot)}\n\n`;
    const respond = (route: Route) => route.fulfill({ contentType: "text/event-stream", body });
    await page.route(/storm-lab\/events$/, (route) => route.fulfill({ json: { events: [event] } }));
    await page.route(/events\?wait=false/, (route) => restarted.promise.then(() => respond(route)));
    await page.route(/events\?wait=false/, respond, { times: 1 });
    await page.goto(`${url}#/events`);
    await page.locator(".event").waitFor();
    assert.equal(await page.getByText(t("eventGap")).count(), 0);
    restarted.resolve();
    await page.locator("li:has(+ .event)", { hasText: t("eventGap") }).waitFor();
    await page.unrouteAll({ behavior: "ignoreErrors" });
  });

  it("marks the nodes as stale while the diagnosis is late", async () => {
    await using page = await browser.open(url);
    await amend(page, /storm-lab\/health/, { ageMs: 20_000 });
    await page.locator(".stale .nodes").waitFor();
    await page.unrouteAll();
    await page.locator(".stale .nodes").waitFor({ state: "detached" });
  });

  it("dates the error of an action, which outlasts its cause", async () => {
    await using page = await openTopology();
    await page.route(/\/deactivate$/, (route) => route.abort());
    await page.getByRole("button", { name: t("deactivate"), exact: true }).click();
    await page.locator(".actions .failure").waitFor();
    assert.match(
      await page.locator(".actions").innerText(),
      RegExp(t("actionFailed", { time: "\\d\\d:\\d\\d:\\d\\d" })),
    );
  });

  it("gives no capacity for a bolt that is stuck in a call", async () => {
    await using page = await openTopology();
    const subject = { topology: "recorded-word-count", component: "split" };
    const stuck = { code: "SL-DOCTOR-TUPLES-STUCK", severity: "error", subject, what: { en: "", zh: "" }, next: null };
    await amend(page, /storm-lab\/health/, { problems: [stuck] });
    const unknown = page.locator(".component", { hasText: t("nodeCapacity", { capacity: "?" }) });
    assert.match((await unknown.textContent()) ?? "", /\bsplit\b/);
  });

  it("calls a Java worker's counts estimates, and shows system streams only on request", async () => {
    await using page = await openTopology();
    await amend(page, /\/topology\/[^/?]+$/, { isJava: true, configuration: { "topology.stats.sample.rate": 0.1 } });
    await amend(page, /\/component\//, { outputStats: [{ stream: "__ack_init", emitted: 1, transferred: 1 }] });
    await Promise.all([page.waitForRequest(/\/component\/.*sys=false/), page.locator(".component.spout").click()]);
    await page.getByText(t("sampled", { tuples: 10 })).waitFor();
    const systemStreams = page.getByRole("cell", { name: /^__/ });
    assert.equal(await systemStreams.count(), 0);
    await Promise.all([page.waitForRequest(/\/component\/.*sys=true/), page.getByLabel(t("systemStreamsToo")).check()]);
    await systemStreams.waitFor();
  });

  it("marks a topology's figures while a worker cannot report them", async () => {
    await using page = await openTopology();
    const path = /\/topology\/[^/?]+\?window/;
    const { workers } = await (await page.waitForResponse(path)).json();
    await amend(page, path, { workers });
    await page.locator(".overdue").waitFor();
    await page.unrouteAll();
    await page.locator(".overdue").waitFor({ state: "detached" });
  });

  it("doesn't vouch for a worker that no daemon monitors", async () => {
    await using page = await browser.open(url);
    await page.locator(".slot.used").first().waitFor();
    for (const daemon of ["nimbus1", "nimbus2", "supervisor2"]) await lab.run(["fault", "kill", daemon]);
    await page.locator(".node", { hasText: "node3" }).locator(".slot.unknown").first().waitFor();
    await page.locator(".stale td .badge", { hasText: t("unobserved") }).waitFor();
    await lab.run(["fault", "heal"]);
  });

  it("doesn't call a board live while it lacks a worker's results", async () => {
    await using board = await browser.open(`${url}board`);
    await board.locator(".state.current").waitFor();
    await lab.run(["fault", "kill", "supervisor2"]);
    await board.locator(".state.stale", { hasText: boardTexts.lacksWorkers[testLanguage] }).waitFor();
    await lab.run(["fault", "heal"]);
  });

  it("doesn't blame a new failure of the board on an outage that is over", async () => {
    await using board = await browser.open(`${url}board`);
    const note = board.getByText(problemPattern("SL-DOCTOR-STOPPED", { process: "nimbus1" }));
    for (const daemon of ["nimbus1", "nimbus2"]) await lab.run(["fault", "kill", daemon]);
    await note.waitFor();
    await lab.run(["fault", "heal"]);
    await board.locator(".state.current").waitFor();
    await board.route(/storm-lab\/health/, () => {});
    await board.route(/storm-lab\/board/, (route) => route.abort());
    await board.locator(".state.stale").waitFor();
    assert.equal(await note.count(), 0);
  });

  it("follows the successor of a paused leader nimbus", async () => {
    await using page = await browser.open(url);
    const leader = page.locator("li:not(.stale *):has(> code[title]):has(.badge.good)", { hasText: /^node\d:/ });
    const [node = ""] = (await leader.innerText()).split(":");
    await lab.run(["fault", "pause", node.replace("node", "nimbus")]);
    await leader.filter({ hasNotText: node }).waitFor();
    await lab.run(["fault", "heal"]);
  });

  it("names a partition of its own node, and sees the ensemble across it", async () => {
    await using page = await browser.open(url);
    await lab.run(["fault", "partition", "node1"]);
    const hasText = problemPattern("SL-DOCTOR-NETWORK-FAULT", { a: "node1" });
    await page.locator(".problem.error", { hasText }).waitFor();
    await page.locator(".slot.unknown").first().waitFor();
    await page.locator(".ensemble .badge.warn").waitFor();
    await page.locator(".ensemble .badge.good").waitFor();
    await lab.run(["fault", "heal"]);
    await page.locator(".problem.error").first().waitFor({ state: "detached" });
  });

  it("claims no worker and no leader without a quorum, and then shows when it couldn't see", async () => {
    await using page = await browser.open(url);
    await using board = await browser.open(`${url}board`);
    await page.locator(".slot.used").first().waitFor();
    await lab.run(["fault", "kill", "zookeeper1"]);
    await lab.run(["stop", "node3"]);
    const hasText = problemPattern("SL-DOCTOR-ZK-MAJORITY", { running: 1 });
    await page.locator(".problem", { hasText }).waitFor();
    await page.locator(".slot.unknown").first().waitFor();
    assert.equal(await page.locator(".slot.used").count(), 0);
    await board.getByText(hasText).waitFor();
    await page.goto(`${url}#/zookeeper/%2Fstorm`);
    await page.getByRole("heading", { name: t("watches") }).waitFor();
    assert.equal(await page.getByText(t("noWatchFired")).count(), 0);
    await page.goto(`${url}#/events`);
    await page.locator(".reigns li:first-child .over").waitFor();
    await lab.run(["fault", "heal"]);
    await page
      .locator(".event", { hasText: /^\d\d:\d\d:\d\d – \d\d:\d\d:\d\d / })
      .first()
      .waitFor();
    await page.locator(".reigns li:first-child .reign:not(.over)").waitFor();
  });
});
