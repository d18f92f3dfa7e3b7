/**
 * Runs a Java word count on storm-lab's own cluster: it counts each word once, rejects unauthorized connections, and
 * survives kill -9.
 */

import assert from "node:assert/strict";
import { mkdir, readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { fetchStormJars } from "../../../scripts/interop/apache-storm-jars.ts";
import type { UiTopology } from "../../../src/storm/client/index.ts";
import { deriveTopologyLogin } from "../../../src/storm/cluster-state/index.ts";
import { eventually, findListeningSockets, repositoryRoot, startProcess, timeouts } from "../../kit/index.ts";
import { readSubmittedId } from "../output-patterns.ts";
import { buildJar, buildWordCountJar, compileJava } from "../word-count-jar.ts";
import { type Engine, killHard } from "./engine.ts";

const lines = 500;
/**
 * Slows the spout, so that it is still emitting when the workers have authenticated. Storm drops tuples sent before
 * that.
 */
const pauseMs = 10;
const name = "java-words";

export async function checkJavaWordCount(engine: Engine): Promise<void> {
  const results = engine.getPath("java-results");
  await mkdir(results);
  const jar = await buildWordCountJar(engine.lab.directory.path);
  const args = [jar, "WordCount", name, results, `${lines}`, `${pauseMs}`];
  // A timeout on a busy machine must not cause duplicate counts.
  const conf = ["--conf", "topology.workers=2", "--conf", "topology.message.timeout.secs=120"];
  const output = await engine.run(["submit", ...conf, ...args]);
  assert.doesNotMatch(output, /payload/);
  const hasAcked = async (count: number) => {
    const spout = await readFile(join(results, "spout"), "utf8").catch(() => "");
    return Number(spout.split(" ")[1] ?? 0) >= count || undefined;
  };
  await eventually(() => hasAcked(lines), timeouts.largeCluster, "all lines to be acked");
  const truth = Array.from({ length: lines }, (_, line) => ["storm", `word-${line % 7}`, `line-${line % 100}`]).flat();
  const isCounted = async () => (await readCounts(results)).total === truth.length || undefined;
  await eventually(isCounted, timeouts.largeCluster, "all words");
  await checkRejectsStrangers(engine, output);
  const counted = Map.groupBy(truth, (word) => word);
  assert.deepEqual(
    (await readCounts(results)).lines,
    [...counted].map(([word, { length }]) => `${word} ${length}`).sort(),
  );

  const [, port] = /:(\d+) .* lines\[/.exec(output) ?? [];
  const workers = (await engine.lab.listProcesses()).filter(({ role }) => role === "worker");
  assert.equal(workers.length, 2);
  const sockets = workers.flatMap(({ pid }) => findListeningSockets(pid ?? 0));
  assert.deepEqual(
    sockets.map(({ isLoopback }) => isLoopback),
    [true, true],
  );
  await checkShowsJava(engine, output);
  await rm(join(results, "spout"));
  killHard(workers.find(({ ports }) => ports.includes(Number(port)))?.pid ?? undefined);
  await eventually(
    () => hasAcked(1),
    timeouts.largeCluster,
    "lines to be acked again, from a new worker with the spout",
  );
  await engine.killTopologies(name);
}

export async function checkRejectsLarge(engine: Engine): Promise<void> {
  const classes = await compileJava(engine.getPath("large"), [join(import.meta.dirname, "large.java")]);
  const jar = await buildJar(engine.getPath("large.jar"), classes, ["."]);
  const listArchives = () => readdir(join(engine.lab.getFolder(), "node1", "storm-local", "nimbus", "inbox"));
  const before = await listArchives();
  assert.match(await engine.run(["submit", jar, "Large"], { exitCode: 11 }), /SL-\S+ .*\n.*\btopology\b.* 1024 kB/);
  await eventually(
    async () => `${await listArchives()}` === `${before}` || undefined,
    timeouts.largeCluster,
    "the jar to leave the inbox",
  );
}

/** Checks that every view of the topology shows its workers as Java processes. */
async function checkShowsJava(engine: Engine, output: string): Promise<void> {
  const status = await engine.run(["status"]);
  assert.match(status, new RegExp(`^${name} +ACTIVE +2 \\(Java\\) `, "m"));
  assert.match(await engine.run(["logs", name]), / \(Java\) \| /);
  const [, ui = ""] = /UI\W+(http:\S+)/.exec(status) ?? [];
  const id = readSubmittedId(output);
  const { isJava } = (await (await fetch(`${ui}/api/v1/topology/${id}`)).json()) as UiTopology;
  assert.equal(isJava, true);
}

/** Checks that the workers reject unauthorized connections. `output` is the output of `submit`. */
async function checkRejectsStrangers(engine: Engine, output: string): Promise<void> {
  const [, node, port = "", task = ""] = /node(\d):(\d+) .* count\[(\d+)-/.exec(output) ?? assert.fail(output);
  const host = `127.0.0.${node}`;
  const [, source = ""] = / split\[(\d+)-/.exec(output) ?? [];
  await using log = engine.tailLogs("NOT. authorized|Failed to evaluate client token");
  const program = join(repositoryRoot, "test", "interop", "engines", "stranger.java");
  const classPath = join(await fetchStormJars(), "*");
  const [, ofCluster = ""] =
    /\.auth\.payload: "(.+)"/.exec(await readFile(engine.lab.getClientYamlPath(), "utf8")) ?? [];
  const logins = [ofCluster, ...["other", name].map((each) => deriveTopologyLogin(ofCluster, `${each}-1-1`))];
  const args = ["-cp", classPath, program, host, port, task, source];
  await using stranger = startProcess("java", args, { env: { LOGINS: logins.join(" ") } });
  await log.waitForLine(/refusing to perform requested action/, timeouts.largeCluster);
  await stranger.waitForLine(/^taken 2$/, timeouts.largeCluster);
  await log.waitForLine(/Failed to evaluate client token/, timeouts.largeCluster);
  assert.doesNotMatch(stranger.stdout, /^taken [01]$/m, "only the topology's own login counts");
}

async function readCounts(results: string): Promise<{ readonly lines: readonly string[]; readonly total: number }> {
  const files = (await readdir(results)).filter((file) => file.startsWith("count-"));
  const texts = await Promise.all(files.map((file) => readFile(join(results, file), "utf8")));
  const all = texts.flatMap((text) => text.trimEnd().split("\n")).sort();
  return { lines: all, total: all.reduce((sum, line) => sum + Number(line.split(" ")[1]), 0) };
}
