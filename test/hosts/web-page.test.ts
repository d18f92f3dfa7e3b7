/** Visits every view of a cluster on three SSH hosts, with a topology for Storm 1 in Java. */
import { appendFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { isSoak, repositoryRoot, timeouts, waitForOutput } from "../kit/index.ts";
import { TestBrowser } from "../web/browser.ts";
import { fillInForms, type Visit, watchSubjectsChange } from "../web/page-journey.ts";
import { hostsHome, preinstallProgram, startKnownHosts, startStormLab, writeClusterFile } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { useQuickJava } from "./quick-java.ts";
import type { SshHosts } from "./ssh-hosts.ts";

describe("the page of a cluster on hosts", { skip: hostsSkipped }, () => {
  const resources = new AsyncDisposableStack();
  let lab: SshHosts;
  let visit: Visit;
  before(async () => {
    lab = resources.use(await startKnownHosts(useQuickJava()));
    const run = (args: readonly string[]) => waitForOutput(startStormLab(lab, ...args), timeouts.largeCluster);
    await writeClusterFile(lab, "zookeeper: { servers: 1 }\n");
    await preinstallProgram(lab);
    await run(["up", "--yes"]);
    const forwarding = resources.use(startStormLab(lab, "open"));
    const [url] = await forwarding.waitForLine(/^http:\/\/127\.0\.0\.1:\d+\/$/, timeouts.command);
    const file = join(repositoryRoot, "test/interop/tutorial-cluster/programs/Echo.java");
    visit = { browser: resources.use(await TestBrowser.launch()), url, run, name: "echo", file };
  });
  after(() => resources.disposeAsync());

  it("follows and searches the log of each host", async () => {
    for (const [index, { address, disk }] of lab.hosts.entries()) {
      const node = `node${index + 1}`;
      await using page = await visit.browser.open(`${visit.url}#/logs`);
      await page.locator("tr", { hasText: address }).getByRole("link", { name: "access.log" }).click();
      await page.locator("pre.log").waitFor();
      await appendFile(join(disk, hostsHome, "clusters/three", node, "logs/access.log"), `[ERROR] 来自 ${node}\n`);
      await page.locator("pre.log .bad", { hasText: `来自 ${node}` }).waitFor();
      await page.getByRole("searchbox").fill("来自");
      await page.getByRole("searchbox").press("Enter");
      await page.locator("pre.log .chosen", { hasText: node }).waitFor();
    }
  });

  // test/web has these on a local cluster.
  if (isSoak) {
    it("sends what was typed into each form", () => fillInForms(visit));
    it("stays true while its subjects change", () => watchSubjectsChange(visit));
  }
});
