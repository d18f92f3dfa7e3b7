/**
 * The three virtual machines of a course: like CentOS 7, without internet, and with the student's own JDK 8 and
 * ZooKeeper. The student has no root access, and works on node1.
 */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { basename, join } from "node:path";
import { text } from "node:stream/consumers";
import { must, quoteShellArg } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { getAllCourseJars, getPinnedLibraries } from "../../src/software/index.ts";
import { sharedLabHome } from "../kit/conda.ts";
import { eventually, startProcess, testLanguage, timeouts, waitForOutput } from "../kit/index.ts";
import { TestTerminal } from "../tui/terminal.ts";
import { startNamedHosts } from "./control-machine.ts";
import { exportAsTeacher } from "./course-commands.ts";
import { prepareHome } from "./home-override.ts";
import { oldJavaHome } from "./old-system/old-system.ts";
import { hostUser, type SshHosts } from "./ssh-hosts.ts";
import { type StudentMachine, terminalSize } from "./student-machine.ts";

export interface CourseMachines extends StudentMachine {
  /** Asserts that the student's JDK, profile and ZooKeeper are unchanged on each host. */
  assertUntouched(): Promise<void>;
}

/**
 * Installs the student's JDK, profile and ZooKeeper. The student owns them, so a bug in storm-lab could change them.
 * The profile extends the PATH as that of CentOS 7 does.
 */
const setUpScript = `cp -r ${oldJavaHome} jdk8
echo 'export JAVA_HOME=$HOME/jdk8 PATH=$HOME/jdk8/bin:$PATH' >.bashrc
echo '. ~/.bashrc; export PATH=$PATH:$HOME/.local/bin:$HOME/bin' >.bash_profile
(umask 077; cp "$1/id_ed25519" "$1/known_hosts" .ssh)
setsid jdk8/bin/java -Xint -XX:+UseSerialGC -Dzookeeper.jmx.log4j.disable=true -cp "$1/*" \\
  org.apache.storm.shade.org.apache.zookeeper.server.ZooKeeperServerMain 2181 zookeeper >zookeeper.out 2>&1 </dev/null &`;

/** Prints the state of the JDK, the profile and ZooKeeper. Even one client session would show, as a new log file. */
const describeScript = `java -version 2>&1; echo "$JAVA_HOME $PATH"; cat .bashrc .bash_profile
find jdk8 -printf '%p %s %T@\\n' | sort | cksum; find zookeeper; pgrep -f 'ZooKeeperServer[M]ain'`;

/** Starts the machines, and does the handout's first step on node1. `java` is false for a class in TypeScript. */
export async function startCourseMachines(java: boolean): Promise<CourseMachines> {
  await using stack = new AsyncDisposableStack();
  const lab = stack.use(await startNamedHosts({ system: "centos7" }));
  const buildLogin = prepareLogin(lab);
  const runScript = (host: string, script: string) =>
    waitForOutput(startProcess("env", buildLogin(host, ["sh", "-ec", script, "sh", lab.shared])), timeouts.job);
  await shareFiles(lab);
  for (const { name, address } of lab.hosts) {
    await runScript(name, setUpScript);
    const ask = () => text(connect(2181, address).end("ruok")).catch(() => "");
    await eventually(async () => (await ask()) === "imok" || undefined, timeouts.command, `ZooKeeper on ${name}`);
  }
  const describeOwnSoftware = () => Promise.all(lab.hosts.map(({ name }) => runScript(name, describeScript)));
  const ownSoftwareBefore = await describeOwnSoftware();
  const { file, commands } = await exportAsTeacher("Linux", lab.shared, { java });
  await runScript("node1", [`ln -s "$1/${file}" .`, ...commands].join("\n"));
  const owned = stack.move();
  return {
    home: join(must(lab.hosts[0], "node1").disk, "home", hostUser.name),
    program: "storm-lab",
    start: (...argv) => startProcess("env", buildLogin("node1", argv)),
    openTerminal: (...args) => new TestTerminal(buildLogin("node1", ["storm-lab", ...args], "-tt"), {}, terminalSize),
    assertUntouched: async () => assert.deepEqual(await describeOwnSoftware(), ownSoftwareBefore),
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

/** Returns a function that builds the command which runs `argv` in the student's login shell. `flag` is for ssh. */
export function prepareLogin({ localHome }: SshHosts) {
  const prefix = prepareHome(localHome);
  return (host: string, argv: readonly string[], flag = "-T"): string[] => {
    const command = ["bash", "-lc", `LANG=en_US.UTF-8 STORM_LAB_LANG=${testLanguage} exec "$@"`, "bash", ...argv]
      .map(quoteShellArg)
      .join(" ");
    return [...prefix, "ssh", "-F", "none", "-q", flag, `${hostUser.name}@${host}`, command];
  };
}

/** Shares the student's SSH key, and Apache ZooKeeper 3.4.6, which is part of an old Storm's jar. */
async function shareFiles({ localHome, shared }: SshHosts): Promise<void> {
  const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
  const libraries = await getAllCourseJars(runtime, sharedLabHome);
  const files = [
    ...(await getPinnedLibraries(runtime, sharedLabHome, ["storm010"], () => {})),
    ...[...libraries.values()].filter((file) => file.includes("slf4j-api-1.7.36")),
    ...["id_ed25519", "known_hosts"].map((name) => join(localHome, ".ssh", name)),
  ];
  for (const file of files) await writeFile(join(shared, basename(file)), await readFile(file));
}
