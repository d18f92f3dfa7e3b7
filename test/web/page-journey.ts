/**
 * One visit to every view at a person's pace, while its subject is changed, replaced, killed and stopped. Each browser
 * and each kind of cluster makes the same visit.
 */
import assert from "node:assert/strict";
import { join } from "node:path";
import { topologyTabs } from "../../src/web/page/route.ts";
import { eventually, repositoryRoot, timeouts } from "../kit/index.ts";
import { type Page, type TestBrowser, t } from "./browser.ts";

export interface Visit {
  readonly browser: TestBrowser;
  readonly url: string;
  /** Runs a command, and returns its output. */
  run(args: readonly string[]): Promise<string>;
  /** A topology that serves a DRPC function of its own name, and has a spout `calls`. */
  readonly name: string;
  readonly file: string;
}

interface Listed {
  readonly id: string;
  readonly status: string;
  readonly num_workers: number;
}

export const shout = { name: "shout", file: join(repositoryRoot, "test/kit/shout-topology.ts") };

/** Three responses have at least two whole polls between them. */
export async function waitForPolls(page: Page, path: RegExp): Promise<void> {
  for (let poll = 0; poll < 3; poll++) await page.waitForResponse(path);
}

/** Fills in each form, and compares its effect with the command line. The topology is killed at the end. */
export async function fillInForms(visit: Visit): Promise<void> {
  const { browser, url, run, name } = visit;
  const { id } = await submit(visit);
  // With a timeout, the call waits for a worker that is still starting.
  const expected = await run(["drpc", "call", name, "两个  空格", "--timeout", `${timeouts.command / 1000}`]);
  await using page = await browser.open(`${url}#/drpc`);
  await typeSlowly(page, { "[name=function]": name, "[name=args]": "两个  空格" }, /\/health/);
  await page.locator("form [type=submit]").click();
  assert.equal(`${await page.locator("li :is(pre.answer, .failure)").innerText()}\n`, expected);

  await page.goto(`${url}#/logs`);
  await typeSlowly(page, { "[type=search]": "nimbus.log" }, /\/logs/);
  await page.locator("td a").click();
  await page.locator("pre.log").waitFor();
  await typeSlowly(page, { "[type=search]": id }, /\/daemonlog/);
  await page.locator("form [type=submit]").click();
  assert.ok((await run(["logs", "nimbus"])).includes(await page.locator("pre.log .chosen mark").first().innerText()));

  await page.goto(`${url}#/topology/${id}/configuration`);
  await typeSlowly(page, { "[type=search]": "topology.name" }, /\?window=/);
  assert.deepEqual(await page.locator("tbody td").allInnerTexts(), ["topology.name", `"${name}"`]);

  const press = (action: string) => page.getByRole("button", { name: action, exact: true }).click();
  const confirm = async (action: string, fields: Record<string, string>): Promise<string> => {
    await press(action);
    await page.locator(".question input:focus").waitFor();
    await typeSlowly(page, fields, /\?window=/);
    const sent = page.waitForRequest((request) => request.method() === "POST");
    await page.locator(".question [type=submit]").click();
    return (await sent).url();
  };
  await press(t("deactivate"));
  await waitForListed(visit, (listed) => listed?.status === "INACTIVE");
  await press(t("activate"));
  await waitForListed(visit, (listed) => listed?.status === "ACTIVE");
  assert.match(await confirm(t("rebalance"), { "[name=workers]": "2", "[name=wait]": "1" }), /rebalance\/1$/);
  await waitForListed(visit, (listed) => listed?.status === "ACTIVE" && listed.num_workers === 2);
  assert.match(await confirm(t("kill"), { "[name=wait]": "2" }), /kill\/2$/);
  await waitForListed(visit, (listed) => listed === undefined);
}

/** Keeps every view open while the topology is replaced and killed, and then while the cluster is stopped. */
export async function watchSubjectsChange(visit: Visit): Promise<void> {
  const { browser, url, run, name } = visit;
  const { id } = await submit(visit);
  await using cluster = await browser.open(url);
  await using tabs = new AsyncDisposableStack();
  const open = async (path: string): Promise<Page> => {
    const page = tabs.use(await cluster.context().newPage());
    await page.goto(`${url}${path}`);
    return page;
  };
  const own = await Promise.all([...topologyTabs, "component/calls"].map((tab) => open(`#/topology/${id}/${tab}`)));
  const board = await open(`board#${name}`);
  const znode = await open(`#/zookeeper/${encodeURIComponent(`/storm/storms/${id}`)}`);
  const drpc = await open("#/drpc");
  const logs = await open("#/logs");
  const events = await open("#/events");
  const configuration = await open("#/configuration");
  const listings = [cluster, drpc].map((page) => page.locator("td", { hasText: name }).first());
  for (const listing of listings) await listing.waitFor();
  await znode.locator("pre", { hasText: "ACTIVE" }).waitFor();

  const successor = await submit(visit, "--replace");
  assert.notEqual(successor.id, id);
  for (const page of own) {
    await page.locator(".title").first().waitFor();
    await eventually(() => page.url().includes(successor.id) || undefined, timeouts.command, "the successor's page");
    await page.locator(".gone, .failure, .stale").first().waitFor({ state: "detached" });
  }
  await cluster.locator(`td a[href$="${successor.id}"]`).waitFor();
  await znode.locator("pre", { hasText: "ACTIVE" }).waitFor({ state: "detached" });
  await logs.locator("td a", { hasText: successor.id }).first().click();
  await logs.locator("pre.log span").first().waitFor();
  await board.locator(".state.current").waitFor();

  await run(["kill", name, "-w", "0"]);
  for (const page of own) {
    await page.locator(".gone").waitFor();
    assert.equal(await page.locator("main .badge, main .failure, main button").count(), 0);
  }
  for (const listing of listings) await listing.waitFor({ state: "detached" });
  await board.locator(".state.current").waitFor({ state: "detached" });
  await events.locator(".event", { hasText: name }).first().waitFor();

  await submit(visit);
  for (const page of own) await page.locator(".gone").waitFor({ state: "detached" });
  await run(["stop"]);
  await board.locator(".state.current").waitFor({ state: "detached" });
  for (const page of [cluster, ...own, znode, drpc, logs, events, configuration]) {
    await page.locator(".live .badge.bad").waitFor();
    await page.locator("main .badge.good:not(.stale *)").first().waitFor({ state: "detached" });
  }
  for (const page of [cluster, ...own, znode, drpc, logs]) await page.locator(".stale-since").first().waitFor();
}

/** Fills in the fields, and requires that polls leave their text and the focus alone. */
async function typeSlowly(page: Page, fields: Record<string, string>, poll: RegExp): Promise<void> {
  const locate = (selector: string) => page.locator(`input${selector}`);
  for (const [selector, text] of Object.entries(fields)) {
    await locate(selector).press("Control+a");
    await locate(selector).pressSequentially(text);
  }
  await waitForPolls(page, poll);
  for (const [selector, text] of Object.entries(fields)) assert.equal(await locate(selector).inputValue(), text);
  assert.equal(await locate(`${Object.keys(fields).at(-1)}:focus`).count(), 1);
}

async function submit(visit: Visit, ...options: readonly string[]): Promise<Listed> {
  await visit.run(["submit", visit.file, ...options]);
  return (await waitForListed(visit, (listed) => listed?.status === "ACTIVE")) as Listed;
}

async function waitForListed({ run }: Visit, isWanted: (listed?: Listed) => boolean): Promise<Listed | undefined> {
  const look = async () => {
    const all = JSON.parse(await run(["list", "-o", "json"])) as Listed[];
    return isWanted(all[0]) ? all : undefined;
  };
  return (await eventually(look, timeouts.cluster, `a topology with ${isWanted}`))[0];
}
