/** Machines without any Java get a real JDK: from a bundle, or by a download while their cluster runs. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { rename, symlink } from "node:fs/promises";
import { userInfo } from "node:os";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { packLocalJdk, serveAdoptium } from "../kit/adoptium.ts";
import {
  createTemporaryDirectory,
  eventually,
  getStormLabCommand,
  startProcess,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";
import { TestTerminal } from "../tui/terminal.ts";
import { hostsHome, preinstallProgram, startKnownHosts } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";

const hideJava = "mount -t tmpfs none /usr/lib/jvm";
const question = /Download Eclipse Temurin 17.*\[Y\/n\]/;
const submit = "submit lab-2-word-count-java WordCountTopology";

describe("a missing JDK", { skip: hostsSkipped }, () => {
  const stack = new AsyncDisposableStack();
  let api = "";
  before(async () => {
    const { path } = stack.use(await createTemporaryDirectory());
    await packLocalJdk(path);
    api = stack.use(await serveAdoptium(path)).url;
  });
  after(() => stack.disposeAsync());

  async function createUser(home: string) {
    // Storm's jars are not downloaded again.
    await symlink(join(userInfo().homedir, ".m2"), join(home, ".m2"));
    const env = { HOME: home, STORM_LAB_HOME: `${home}/.storm-lab`, STORM_LAB_JDK_API: api, JAVA_HOME: "", CI: "" };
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

  it("comes from a teacher's bundle to a student and to the hosts, and leaves them with the cluster", async () => {
    await using lab = await startKnownHosts({ setUp: hideJava });
    await preinstallProgram(lab);
    const { run, waitForCounts } = await createUser(lab.localHome);
    await run("bundle export lab.tar.gz --jdk", { STORM_LAB_HOME: `${lab.localHome}/teacher` });
    const imported = await run("bundle import lab.tar.gz", { STORM_LAB_JDK_API: "http://127.0.0.1:1" });
    assert.match(imported, /the JDK: \S+\/\.jdks\/temurin-17/);
    assert.equal((await run("up --with kafka --dry-run")).match(/put a JDK at/g)?.length, 3);
    await run("up");
    assert.doesNotMatch(await run("up --with kafka --dry-run"), /JDK/);
    await run("lab start 2 --in java");
    await run(submit);
    await waitForCounts();
    const countJdks = () => lab.hosts.filter(({ disk }) => existsSync(join(disk, hostsHome, "jdks"))).length;
    assert.equal(countJdks(), 3);
    await run("down --yes");
    assert.equal(countJdks(), 0);
  });

  it("is downloaded only with consent; doctor names a supervisor that has not found it, and submit waits", async () => {
    await using home = await createTemporaryDirectory();
    await using cleanup = new AsyncDisposableStack();
    const { start, run, openTerminal, waitForCounts } = await createUser(home.path);
    await using refused = start("lab start 2 --in java");
    await refused.assertExit(3, timeouts.command);
    await run("up --ports free");
    cleanup.defer(async () => void (await run("down --yes")));
    await using declined = openTerminal("up --with kafka");
    await declined.waitFor(question);
    declined.type("n\r");
    assert.equal(await declined.exit(), 3);
    assert.equal(existsSync(home.join(".jdks")), false);
    await run(/storm-lab (.*--fetch-jdk)/.exec(refused.stderr)?.[1] ?? refused.stderr);

    await rename(home.join(".jdks/temurin-17.0.6"), home.join("unusual"));
    await run("restart supervisor");
    await using doctor = start("doctor", { JAVA_HOME: home.join("unusual") });
    await doctor.waitForLine(/supervisor1 has not found the Java \d+/, timeouts.command);

    await using terminal = openTerminal(submit);
    await terminal.waitFor(question);
    terminal.type("\r");
    assert.equal(await terminal.exit(), 0, terminal.text);
    await waitForCounts();
  });
});
