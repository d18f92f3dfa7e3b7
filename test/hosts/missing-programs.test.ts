/** Checks that machines get the JDK and the servers that they lack, also while their cluster runs. */

import assert from "node:assert/strict";
import { existsSync, globSync } from "node:fs";
import { readdir, rename, symlink, truncate, writeFile } from "node:fs/promises";
import { userInfo } from "node:os";
import { join } from "node:path";
import { describe, it } from "node:test";
import { readSteps } from "../e2e/cluster-reports.ts";
import { problemPattern } from "../e2e/output-patterns.ts";
import { shareDownloads } from "../kit/conda.ts";
import {
  createTemporaryDirectory,
  eventually,
  getStormLabCommand,
  repositoryRoot,
  startProcess,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";
import { TestTerminal } from "../tui/terminal.ts";
import { hostsHome, startKnownHosts, writeClusterFile } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { useQuickJava } from "./quick-java.ts";

const hideJava = "mount -t tmpfs none /usr/lib/jvm";
const question = /JDK 17 .*\.jdks.*\[Y\/n\]/;
const starter = join(repositoryRoot, "labs/word-count/java/starter");
const submit = "submit -c topology.workers=1 lab-2-word-count-java WordCountTopology";

describe("a missing program", { skip: hostsSkipped }, () => {
  async function createUser(home: string) {
    // Storm's jars are not downloaded again.
    await symlink(join(userInfo().homedir, ".m2"), join(home, ".m2"));
    const env = { HOME: home, STORM_LAB_HOME: `${home}/.storm-lab`, JAVA_HOME: "", CI: "" };
    shareDownloads(env.STORM_LAB_HOME);
    const toArgs = (line: string) => [
      "--mount",
      "sh",
      "-c",
      `${hideJava} && exec "$@"`,
      "sh",
      ...getStormLabCommand(),
      ...line.split(" "),
    ];
    const start = (line: string, more = {}) =>
      startProcess("unshare", toArgs(line), { cwd: home, env: { ...env, ...more } });
    const run = (line: string, more = {}) => waitForOutput(start(line, more), timeouts.job);
    const hasCounted = async () => {
      // The command fails until a worker has begun its log.
      await using logs = start("logs wordcount2");
      await logs.exit(timeouts.command);
      return /the=\d/.test(logs.stdout) || undefined;
    };
    return {
      start,
      run,
      openTerminal: (line: string) =>
        new TestTerminal(["unshare", ...toArgs(line)], env, { columns: 200, rows: 200 }, home),
      waitForCounts: () => eventually(hasCounted, timeouts.largeCluster, "the counts of a Java worker"),
    };
  }

  it("is installed on hosts like CentOS 7, found by their scripts, and removed with the cluster", async () => {
    await using lab = await startKnownHosts(useQuickJava({ system: "centos7" }), 4);
    const addresses = lab.hosts.map(({ address }) => address);
    const daemons = "zookeeper: { servers: 1 }\ndrpc: { count: 0 }\n";
    const settings = `${daemons}services: [kafka, redis, mysql]\n`;
    const { start, run, openTerminal, waitForCounts } = await createUser(lab.localHome);
    const listJdks = () => lab.hosts.map(({ disk }) => existsSync(join(disk, hostsHome, "jdks")));
    await writeClusterFile(lab, settings, addresses.slice(0, 3));
    const plan = await run("up --dry-run", { STORM_LAB_HOME: `${lab.localHome}/empty` });
    assert.match(plan, /OpenJDK .*\d+ MB\W\n.*Redis .*\d+ MB\W\n.*MySQL .*\d+ MB\W\n.*Kafka .*\d+ MB\W/);
    const runArgs = (...args: string[]) => run(args.join(" "));
    await writeFile(join(lab.localHome, "shop.sql"), "CREATE TABLE tea (name TEXT); INSERT INTO tea VALUES ('茶');");
    // The services come later, because all hosts of a new cluster get a JDK that is in the shared downloads.
    await writeClusterFile(lab, daemons, addresses.slice(0, 3));
    await run("up");
    await writeClusterFile(lab, settings, addresses.slice(0, 3));
    await run("up --yes --sql shop.sql");
    assert.deepEqual(listJdks(), [true, false, false, false]);

    await using declined = openTerminal("lab start 2 --in java");
    await declined.waitFor(question);
    declined.type("\r");
    await declined.waitFor(/node3.*OpenJDK.*\[Y\/n\]/s, timeouts.job);
    declined.type("n\r");
    assert.equal(await declined.exit(), 3);
    await using refused = start(`submit ${starter}`);
    await refused.assertExit(3, timeouts.command);
    assert.match(refused.stderr, /^✗ SL-NODE-JDK.*--fetch-jdk/s, "nothing is downloaded before the offer");
    await run(/storm-lab (.*--fetch-jdk)/.exec(declined.text)?.[1] ?? declined.text);
    assert.deepEqual(listJdks(), [true, true, true, false]);
    await run(submit);
    await waitForCounts();
    await run("kill wordcount2 -w 0");
    await writeClusterFile(lab, settings, addresses);
    await run("up --yes");
    assert.deepEqual(listJdks(), [true, true, true, true]);

    const [first] = lab.hosts;
    await first?.powerOff();
    await first?.powerOn();
    // A login or systemd runs this script without storm-lab's variables.
    await run("ssh node1 -- env -u STORM_LAB_HOME PATH=/usr/bin clusters/three/start-all.sh");
    assert.equal(await readSteps(runArgs, "up"), "");
    assert.match(await run("ssh node1 -- mysqldump -h127.0.0.1 shop"), /VALUES \('茶'\)/);
    await run("stop redis");
    await truncate(globSync(join(first?.disk ?? "", hostsHome, "packages/redis-*/bin/redis-server"))[0] ?? "");
    assert.match(await readSteps(runArgs, "up"), /^node1 packages Redis/m);
    await run("down --yes");
    assert.deepEqual(
      lab.hosts.flatMap(({ disk }) => globSync(join(disk, `${hostsHome}{,/**}`))),
      [],
    );
  });

  it("is downloaded only with consent; doctor names a supervisor that has not found it, and submit waits", async () => {
    await using home = await createTemporaryDirectory();
    await using cleanup = new AsyncDisposableStack();
    const { start, run, openTerminal, waitForCounts } = await createUser(home.path);
    await using refused = start("lab start 2 --in java");
    await refused.assertExit(3, timeouts.command);
    await run("up --ports free --zookeeper 1 --supervisors 2");
    cleanup.defer(async () => void (await run("down --yes")));
    await using declined = openTerminal("up --with kafka");
    await declined.waitFor(question);
    declined.type("n\r");
    assert.equal(await declined.exit(), 3);
    assert.equal(existsSync(home.join(".jdks")), false);
    await run(/storm-lab (.*--fetch-jdk)/.exec(refused.stderr)?.[1] ?? refused.stderr);

    await rename(home.join(".jdks", ...(await readdir(home.join(".jdks")))), home.join("unusual"));
    await run("restart supervisor");
    await using doctor = start("doctor", { JAVA_HOME: home.join("unusual") });
    await doctor.waitForLine(
      problemPattern("SL-DOCTOR-STALE-JAVA", { process: "supervisor1", version: /\d+/ }),
      timeouts.command,
    );

    await using terminal = openTerminal(submit);
    await terminal.waitFor(question);
    terminal.type("\r");
    assert.equal(await terminal.exit(), 0, terminal.text);
    await waitForCounts();
  });
});
