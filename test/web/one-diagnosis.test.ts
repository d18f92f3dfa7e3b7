/** Breaks a real cluster in many ways, while a terminal shows the dashboard and a browser the page. */

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import { stepMessages } from "../../src/teaching/lab-engine/index.ts";
import { createClusterHome } from "../e2e/cluster-processes.ts";
import { eventually, isSoak, pattern, repositoryRoot, runJson, timeouts } from "../kit/index.ts";
import { openDashboard } from "../tui/dashboard-terminal.ts";
import { assertAccessible, TestBrowser, takeScreenshot, webSkipped } from "./browser.ts";
import {
  assertShown,
  dashboardSize,
  faults,
  runCommand,
  startLab,
  testFault,
  type Views,
  waitUntilHealthy,
} from "./five-views.ts";

/** hosts/same-codes has these faults, and the views draw each like one of the others. */
const repeatedFaults: readonly string[] = [
  "a bolt fails every tenth tuple",
  "a window has dropped a tuple",
  "a topology names a wrong host",
  "a supervisor is killed",
  "a supervisor is paused",
  "a ZooKeeper server is killed",
] satisfies (keyof typeof faults)[];

describe("`status`, `doctor`, `lab check`, the dashboard and the page", { skip: webSkipped }, () => {
  const resources = new AsyncDisposableStack();
  let views: Views;
  before(async () => {
    const lab = resources.use(await createClusterHome());
    await writeFile(lab.directory.join("small.yaml"), "name: classroom\nsupervisors: { count: 2, slots: 1 }\n");
    await lab.up("--file", "small.yaml");
    const [url] = must(/http:\S+/.exec(await lab.run(["status"])), "the address of the page");
    views = {
      start: (args) => lab.start(args),
      file: join(repositoryRoot, "test/kit/faulty-topology/topology.ts"),
      dashboard: resources.use(openDashboard(lab, [], { size: dashboardSize })),
      page: await resources.use(await TestBrowser.launch()).open(url),
    };
    await startLab(views);
    await waitUntilHealthy(views);
  });
  after(() => resources.disposeAsync());

  for (const [title, fault] of Object.entries(faults))
    if (isSoak || !repeatedFaults.includes(title)) it(`agree when ${title}`, () => testFault(views, fault));

  it("still report a dropped tuple after a restart, until the suggested command acknowledges it", async () => {
    const fault = faults["a window has dropped a tuple"];
    await runCommand(views, "submit FILE late");
    await assertShown(views, fault);
    await runCommand(views, "restart nimbus");
    await assertShown(views, fault);
    await assertAccessible(views.page);
    await takeScreenshot(views.page, "problems", "seen");
    const [, command = ""] = must(/`storm-lab (get-errors .*?)`/.exec(views.dashboard.text), "the next step");
    assert.match(await runCommand(views, command), / 1 .*tuple/);
    await waitUntilHealthy(views);
  });

  it("name the stopped daemons in lab 1, and how to start them", async () => {
    const { problem, advice } = stepMessages;
    const startAdvice = (daemon: string) =>
      pattern`${problem} +.*${daemon}.*\n +${advice} +\S*storm-lab\s+start\s+${daemon}`;
    const waitForCheck = (expected: RegExp) => {
      const check = async () => {
        await using child = views.start(["lab", "check"]);
        await child.assertExit(8, timeouts.cluster);
        return expected.test(child.stdout) || undefined;
      };
      return eventually(check, timeouts.cluster, String(expected));
    };
    for (const line of [
      "lab start 1",
      "lab next",
      "stop supervisor",
      "submit lab-1-five-minutes/topology.ts --no-wait",
    ])
      await runCommand(views, line);
    await waitForCheck(startAdvice("supervisor1"));
    await runCommand(views, "stop nimbus");
    await waitForCheck(startAdvice("nimbus1"));
    assert.partialDeepStrictEqual(await runJson(views, ["lab", "check"], 8), { reasons: ["cluster-unreachable"] });
  });
});
