/** Runs storm-lab's commands against real Storm 1.1.1 and ZooKeeper 3.4.14 daemons. The tests build on each other. */

import assert from "node:assert/strict";
import { copyFile, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { dashboardMessages } from "../../../src/tui/dashboard/index.ts";
import { countUp, readStatus } from "../../e2e/cluster-reports.ts";
import { problemPattern } from "../../e2e/output-patterns.ts";
import { prepareLogin } from "../../hosts/course-machines.ts";
import { hostUser } from "../../hosts/ssh-hosts.ts";
import {
  eventually,
  inOrder,
  repositoryRoot,
  testLanguage,
  textPattern,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";
import { TestTerminal } from "../../tui/terminal.ts";
import { submittedPattern } from "../output-patterns.ts";
import { nodeNames, studentHome, TutorialCluster } from "./tutorial-cluster.ts";

describe("commands on a hand-built Storm 1.1.1 cluster", () => {
  let cluster: TutorialCluster;
  let config: string[];
  const run = (...args: string[]) => waitForOutput(cluster.startOnLaptop(...args), timeouts.largeCluster);
  const waitForText = (pattern: RegExp, ...args: string[]) =>
    eventually(async () => pattern.test(await run(...args)) || undefined, timeouts.largeCluster, `${pattern}`);
  const refuse = async (...args: string[]) => {
    await using command = cluster.startOnLaptop(...args);
    assert.notEqual((await command.exit(timeouts.command)).code, 0);
    return command.stderr;
  };
  const typescriptFile = join(repositoryRoot, "labs/drpc/solution/exclamation.ts");

  before(async () => {
    cluster = await TutorialCluster.start();
    config = ["--config", join(cluster.lab.localHome, "storm.yaml")];
    await cluster.installStormLab("node1");
    await copyFile(join(import.meta.dirname, "programs/Numbers.java"), cluster.getPath("node1", "Numbers.java"));
    await cluster.runScript("node1", "javac -cp 'storm/lib/*' Numbers.java && jar cf numbers.jar Numbers*.class");
  });
  after(() => cluster?.[Symbol.asyncDispose]());

  it("submits a jar unchanged, on a node that has only JDK 8 and no network", async () => {
    const submit = "bin/storm-lab submit numbers.jar Numbers --config storm/conf/storm.yaml";
    assert.match(await cluster.runScript("node1", submit), submittedPattern("numbers"));
    assert.match(await cluster.runScript("node1", `${submit} --replace`), submittedPattern("numbers", /numbers-2-\d+/));
    const jar = await readFile(cluster.getPath("node1", "numbers.jar"));
    const inbox = cluster.getPath("node1", "storm/data/nimbus/inbox");
    const uploads = await Promise.all((await readdir(inbox)).map((name) => readFile(join(inbox, name))));
    assert.deepEqual(uploads, [jar, jar]);
  });

  it("shows the topology, and the error that its bolt reports", async () => {
    assert.match(await run("list", ...config), /^numbers +ACTIVE +3 +1 /m);
    await waitForText(/IllegalStateException: received 1 /, "get-errors", "numbers", ...config);
    assert.doesNotMatch(await run("status", ...config), problemPattern("SL-DOCTOR-WORKER-SILENT"));
  });

  it("reports a healthy cluster, its version, and what is unavailable", async () => {
    await waitForText(problemPattern("SL-DOCTOR-RECOVERED"), "status", ...config);
    const status = await readStatus(run, "--exit-code", ...config);
    assert.deepEqual([countUp(status, "zookeeper"), countUp(status, "supervisor")], ["3/3", "2/?"]);
    const notes = status.parts.filter(({ severity }) => severity === "info");
    assert.equal(notes.length, 2, "the version, and what is unavailable");
    assert.match(JSON.stringify(notes[0]), /\b1\.1\.1\b/);
  });

  it("draws the topology in the dashboard, and runs its commands on this cluster", async () => {
    const argv = ["bin/storm-lab", "dashboard", "--config", "storm/conf/storm.yaml"];
    await using terminal = new TestTerminal(
      prepareLogin(cluster.lab)("node1", argv, "-tt"),
      {},
      { columns: 120, rows: 40 },
    );
    await terminal.waitFor(
      inOrder(
        /numbers +● ACTIVE +1\/1 /,
        textPattern(dashboardMessages.perSecond, { rate: / \d+(\.\d)?/ }),
        dashboardMessages.handBuiltLogs[testLanguage].slice(0, 11),
      ),
      timeouts.largeCluster,
    );
    terminal.type(":deactivate numbers\r");
    await terminal.waitFor(/deactivate numbers/);
    terminal.type("numbers\r");
    await waitForText(/^numbers +INACTIVE /m, "list", ...config);
    terminal.type("q");
    assert.equal(await terminal.exit(), 0);
  });

  it("activates and rebalances the topology", async () => {
    await run("activate", "numbers", ...config);
    await run("rebalance", "numbers", "-w", "0", "-n", "2", ...config);
    await waitForText(/^numbers +ACTIVE +3 +2 /m, "list", ...config);
  });

  it("refuses what Storm 1 cannot do", async () => {
    const commands = [
      ["submit", typescriptFile, "demo"],
      ["submit", join(import.meta.dirname, "programs/Numbers.java")],
      ["dev", typescriptFile],
      ["results", "numbers"],
      ["savepoint", "numbers"],
      ["rebalance", "numbers", "-c", "topology.debug=true"],
    ];
    for (const args of commands)
      assert.match(await refuse(...args, ...config), /SL-STORM-VERSION .*Apache Storm 1\.1\.1/);
    assert.match(await refuse("logs", ...config), /SL-\S+ .*\blogs\b.* storm-lab\b/);
  });

  it("refuses to start the Storm that is installed on the hosts", async () => {
    const file = join(cluster.lab.localHome, "hosts.yaml");
    const hosts = `target: ssh\nhosts: [${nodeNames.map((name) => `${hostUser.name}@${name}`)}]\nports: 21000\nhome: ${studentHome}/lab`;
    await writeFile(file, `name: old\n${hosts}\nengine: apache-storm\napache: { storm: ${studentHome}/storm }\n`);
    assert.match(await refuse("up", "--file", file, "--yes"), /SL-APACHE-VERSION .*Apache Storm 1\.1\.1/);
  });

  it("kills the topology", async () => {
    await run("kill", "numbers", "-w", "0", ...config);
    await waitForText(/^\[\]$/m, "list", "-o", "json", ...config);
  });

  it("runs TypeScript and Java on a storm-lab cluster that uses ZooKeeper 3.4.14", async () => {
    const file = join(cluster.lab.localHome, "lab.yaml");
    const text = 'name: lab\nports: free\nzookeeper: { existing: ["node1:2181", "node2:2181", "node3:2181"] }\n';
    const tooOld = /SL-APACHE-VERSION .*ZooKeeper 3\.4\.14/;
    await writeFile(file, `${text}engine: apache-storm\n`);
    assert.match(await refuse("up", "--file", file), tooOld);
    await writeFile(file, `${text}apache: { storm: "1.1.1" }\n`);
    await run("up", "--file", file);
    try {
      await run("submit", typescriptFile, "demo", "--cluster", "lab");
      assert.match(await run("drpc", "call", "exclamation", "hi", "--cluster", "lab"), /^hi!/);
      await run("submit", cluster.getPath("node1", "numbers.jar"), "Numbers", "--cluster", "lab");
      await waitForText(/IllegalStateException: received 1 /, "get-errors", "numbers", "--cluster", "lab");
      assert.match(
        await refuse("migrate", "apache-storm", "--cluster", "lab", "--yes"),
        /SL-APACHE-VERSION .*Apache Storm 1\.1\.1/,
      );
    } finally {
      await run("down", "--cluster", "lab", "--yes");
    }
  });
});
