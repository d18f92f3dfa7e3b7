/**
 * Uses jdb to pause a bolt of the `new java` project for a minute. With `--debugger`, the counts must stay exact.
 * `test:all` has test/e2e/debugger.test.ts instead.
 */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { fetchStormJars } from "../../../scripts/interop/apache-storm-jars.ts";
import { eventually, holdTimes, startProcess, timeouts, waitForOutput } from "../../kit/index.ts";
import { Engine, quickJava } from "../engines/engine.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";

const breakpoint = "org.example.SplitBolt.execute";
/** The last bolt prints one line for each word of the project's text. */
const words = 32;

describe("a one-minute pause at a breakpoint", { skip: interopSkipped, concurrency: true }, () => {
  let engine: Engine;
  before(async () => {
    const plan = `zookeeper: { servers: 1 }\nsupervisors: { count: 2 }\nui: { count: 0 }\n${quickJava}`;
    engine = await Engine.start(plan, { installStorm: warmHome });
    await engine.run(["new", "java", "words"]);
  });
  after(() => engine?.lab[Symbol.asyncDispose]());

  it("does not end a local run", async () => {
    await using local = engine.lab.start(["local", "--output", "json", "words", "--debugger"]);
    const [, port = ""] = await local.waitForLine(/^\D* 127\.0\.0\.1:(\d+)\D*$/, timeouts.largeCluster);
    await hold(port, () => local.stderr);
    local.signal("SIGINT");
    await local.exit(timeouts.command);
    assert.notEqual(local.stdout, "", local.stderr);
    const { emitted, failed } = JSON.parse(local.stdout).components.readfilesspout;
    assert.deepEqual([emitted, failed, countWords(local.stderr)], [5, 0, words]);
  });

  it("does not end Apache's LocalCluster in an IDE, if it suspends only its own thread", async () => {
    const cwd = engine.getPath("words");
    const classes = engine.getPath("classes");
    const classPath = ["-cp", `${classes}:src/main/resources:${await fetchStormJars()}/*`];
    const sources = globSync("src/main/**/*.java", { cwd });
    await waitForOutput(startProcess("javac", [...classPath, "-d", classes, ...sources], { cwd }), timeouts.job);
    const options = [`-Djava.io.tmpdir=${classes}`, "-agentlib:jdwp=transport=dt_socket,server=y,address=127.0.0.1:0"];
    await using java = startProcess("java", [...classPath, ...options, "org.example.WordCountTopology"], { cwd });
    const [, port = ""] = await java.waitForLine(/^Listening .*: (\d+)$/, timeouts.command);
    await hold(port, () => java.stdout, `stop thread in ${breakpoint}`);
    // If all threads had been suspended, nimbus would lose its session, and Java would exit about 13 seconds later.
    await assert.rejects(java.exit(2 * holdTimes.short));
  });

  it("restarts no worker of a cluster, and lets no tuple time out in the spout's worker", async () => {
    const printed = await engine.run(["submit", "words", "--debugger"]);
    const [, slot = ""] = /^ +(\S+) .*readfilesspout\[/m.exec(printed) ?? [];
    const workers = [...printed.matchAll(/^worker (\S+) \D*127\.0\.0\.1:(\d+)\D*?$/gm)];
    assert.equal(workers.length, 2, printed);
    const findPort = (hasSpout: boolean) => workers.find(([, name]) => (name === slot) === hasSpout)?.[2] ?? "";
    await using ofSpout = await attach(findPort(true));
    ofSpout.typeLine("cont");
    const { home } = engine.lab;
    const readLogs = () =>
      globSync("clusters/*/*/logs/workers-artifacts/*/*/worker.log", { cwd: home })
        .map((file) => readFileSync(join(home, file), "utf8"))
        .join("");
    // Break in the counting bolt: its fields grouping is sure to reach the second worker, unlike a shuffle.
    await hold(findPort(false), readLogs, "stop in org.example.WordCountBolt.execute");
    const pids = await engine.listWorkerPids();
    await assert.rejects(ofSpout.exit(holdTimes.short));
    assert.deepEqual(await engine.listWorkerPids(), pids);
    assert.equal(readLogs().match(/Launching worker for/g)?.length, 2);
    assert.doesNotMatch(readLogs(), /Halting process/);
    assert.equal(countWords(readLogs()), words);
    await engine.killTopologies("wordcount");
  });
});

/** Attaches jdb. It retries, because the port is printed before Java listens on it. */
function attach(port: string) {
  const args = ["-connect", `com.sun.jdi.SocketAttach:hostname=127.0.0.1,port=${port}`];
  const tryOnce = async () => {
    const jdb = startProcess("jdb", args, { isInteractive: true });
    const [line] = await jdb.waitForLine(/No frames on the current|Unable to attach/, timeouts.command);
    return line.startsWith("No frames") ? jdb : jdb.kill().then(() => undefined);
  };
  return eventually(tryOnce, timeouts.largeCluster, "the debugger's port");
}

/** Resolves when all words are counted after the breakpoint. */
async function hold(port: string, readOutput: () => string, command = `stop in ${breakpoint}`): Promise<void> {
  await using jdb = await attach(port);
  jdb.typeLine(command);
  jdb.typeLine("cont");
  await jdb.waitForLine(/Breakpoint hit/, timeouts.largeCluster);
  // Stay at the breakpoint until this timeout expires.
  await assert.rejects(jdb.exit(holdTimes.long), "jdb ends when its process is killed");
  assert.ok(countWords(readOutput()) < words);
  jdb.typeLine("exit");
  await eventually(() => countWords(readOutput()) >= words || undefined, timeouts.cluster, "all words");
}

function countWords(output: string): number {
  return output.match(/(^|\] )\{\w+=\d+(, \w+=\d+)*\}$/gm)?.length ?? 0;
}
