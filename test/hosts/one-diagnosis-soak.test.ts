/**
 * Runs a part of the table of faults on three SSH hosts, with topologies in Java. The ui daemon sees only node1's
 * processes. `test:all` has test/hosts/same-codes.test.ts instead.
 */

import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import { repositoryRoot, timeouts, waitForOutput } from "../kit/index.ts";
import { TestTerminal } from "../tui/terminal.ts";
import { TestBrowser } from "../web/browser.ts";
import {
  assertShown,
  dashboardSize,
  faults,
  matchProblem,
  startLab,
  testFault,
  type Views,
  waitUntilHealthy,
} from "../web/five-views.ts";
import { preinstallProgram, program, startKnownHosts, startStormLab, writeClusterFile } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { useQuickJava } from "./quick-java.ts";
import type { SshHosts } from "./ssh-hosts.ts";

/** These are the faults that a Java worker reports in its own way: by sampled counts, and by an error. */
const titles = ["a bolt never acks", "a bolt throws"] as const;

describe("on hosts, `status`, `doctor`, `lab check`, the dashboard and the page", { skip: hostsSkipped }, () => {
  const resources = new AsyncDisposableStack();
  let lab: SshHosts;
  let views: Views;
  before(async () => {
    lab = resources.use(await startKnownHosts(useQuickJava()));
    await writeClusterFile(lab, "zookeeper: { servers: 1 }\n");
    await preinstallProgram(lab);
    await waitForOutput(startStormLab(lab, "up", "--yes"), timeouts.largeCluster);
    const forwarding = resources.use(startStormLab(lab, "open"));
    const [url] = await forwarding.waitForLine(/^http:\/\/127\.0\.0\.1:\d+\/$/, timeouts.command);
    const env = { HOME: lab.localHome, STORM_LAB_HOME: join(lab.localHome, ".storm-lab") };
    views = {
      start: (args) => startStormLab(lab, ...args),
      file: join(repositoryRoot, "test/kit/faulty-topology/Faulty.java"),
      dashboard: resources.use(new TestTerminal([program, "dashboard"], env, dashboardSize, lab.localHome)),
      page: await resources.use(await TestBrowser.launch()).open(url),
    };
    await startLab(views);
    await waitUntilHealthy(views);
  });
  after(() => resources.disposeAsync());

  for (const title of titles) it(`agree when ${title}`, () => testFault(views, faults[title]));

  it("agree when a host is off", async () => {
    await must(lab.hosts[2], "node3").powerOff();
    const subject = { role: "host", node: "node3" };
    await assertShown(views, {
      severity: "error",
      subject,
      sentence: matchProblem("SL-DOCTOR-HOST-DOWN", { hosts: /node3.*?/ }),
      label: "supervisor",
    });
  });
});
