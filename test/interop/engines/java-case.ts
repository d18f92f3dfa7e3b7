/** Runs a Java word count on storm-lab's own cluster: it counts each word once, lets no stranger count along, and survives kill -9. */
import assert from "node:assert/strict";
import { mkdir, readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { apacheStormJars } from "../../../scripts/interop/apache-storm-jars.ts";
import type { UiTopology } from "../../../src/client/index.ts";
import { topologyLogin } from "../../../src/state/index.ts";
import { eventually, repositoryRoot, startProcess, timeouts } from "../../kit/index.ts";
import { compiled, jarOf, wordCountJar } from "../word-count-jar.ts";
import { type Engine, killHard } from "./engine.ts";

const lines = 500;
/** A worker loses what comes before it has checked the password of a new connection. So lines must still come then. */
const pauseMs = 10;
const name = "java-words";
/** No node of the cluster has this address. */
const secondAddress = "127.0.0.99";

export async function countsInJava(engine: Engine): Promise<void> {
  const results = engine.path("java-results");
  await mkdir(results);
  const jar = await wordCountJar(engine.lab.directory.path);
  const words = [jar, "WordCount", name, results, `${lines}`, `${pauseMs}`];
  // Nothing may be counted twice because a busy machine was late.
  const conf = ["--conf", "topology.workers=2", "--conf", "topology.message.timeout.secs=120"];
  const told = await engine.run(["submit", ...conf, ...words]);
  assert.doesNotMatch(told, /payload/);
  const acked = async (count: number) => {
    const spout = await readFile(join(results, "spout"), "utf8").catch(() => "");
    return Number(spout.split(" ")[1] ?? 0) >= count || undefined;
  };
  await eventually(() => acked(lines), timeouts.largeCluster, "all lines to be acked");
  const truth = Array.from({ length: lines }, (_, line) => ["storm", `word-${line % 7}`, `line-${line % 100}`]).flat();
  const isCounted = async () => (await countsIn(results)).total === truth.length || undefined;
  await eventually(isCounted, timeouts.largeCluster, "all words");
  await refusesStrangers(engine, told);
  const counted = Map.groupBy(truth, (word) => word);
  assert.deepEqual(
    (await countsIn(results)).lines,
    [...counted].map(([word, { length }]) => `${word} ${length}`).sort(),
  );

  const [, port] = /:(\d+) .* lines\[/.exec(told) ?? [];
  const workers = (await engine.lab.processes()).filter(({ role }) => role === "worker");
  assert.equal(workers.length, 2);
  await tellsJava(engine, told);
  await rm(join(results, "spout"));
  killHard(workers.find(({ ports }) => ports.includes(Number(port)))?.pid ?? undefined);
  await eventually(() => acked(1), timeouts.largeCluster, "lines to be acked again, from a new worker with the spout");
  await engine.killTopologies(name);
}

export async function refusesLarge(engine: Engine): Promise<void> {
  const classes = await compiled(engine.path("large"), [join(import.meta.dirname, "large.java")]);
  const jar = await jarOf(engine.path("large.jar"), classes, ["."]);
  const archives = () => readdir(join(engine.lab.folder(), "node1", "storm-local", "nimbus", "inbox"));
  const before = await archives();
  assert.match(await engine.run(["submit", jar, "Large"], { exitCode: 11 }), /too large: .* 1024 kB/);
  await eventually(
    async () => `${await archives()}` === `${before}` || undefined,
    timeouts.largeCluster,
    "the jar to leave the inbox",
  );
}

/** Everything that shows the topology says that its workers are Java processes. */
async function tellsJava(engine: Engine, told: string): Promise<void> {
  const status = await engine.run(["status"]);
  assert.match(status, new RegExp(`^${name} +ACTIVE +2 \\(Java\\) `, "m"));
  assert.match(await engine.run(["logs", name]), / \(Java\) \| /);
  const [, ui = ""] = /UI: (http:\S+)/.exec(status) ?? [];
  const [, id = ""] = / as (\S+)$/m.exec(told) ?? [];
  const { isJava } = (await (await fetch(`${ui}/api/v1/topology/${id}`)).json()) as UiTopology;
  assert.equal(isJava, true);
}

/** `told`: what `submit` has printed. */
async function refusesStrangers(engine: Engine, told: string): Promise<void> {
  const [, port = "", task = ""] = /:(\d+) .* count\[(\d+)-/.exec(told) ?? [];
  const [, source = ""] = / split\[(\d+)-/.exec(told) ?? [];
  await using log = engine.follow("NOT. authorized|Failed to evaluate client token");
  const program = join(repositoryRoot, "test", "interop", "engines", "stranger.java");
  const classPath = join(await apacheStormJars(), "*");
  const [, ofCluster = ""] = /\.auth\.payload: "(.+)"/.exec(await readFile(engine.lab.clientYaml(), "utf8")) ?? [];
  const logins = [ofCluster, ...["other", name].map((each) => topologyLogin(ofCluster, `${each}-1-1`))];
  const words = ["-cp", classPath, program, secondAddress, port, task, source];
  await using stranger = startProcess("java", words, { env: { LOGINS: logins.join(" ") } });
  await log.line(/refusing to perform requested action/, timeouts.largeCluster);
  await stranger.line(/^taken 2$/, timeouts.largeCluster);
  await log.line(/Failed to evaluate client token/, timeouts.largeCluster);
  assert.doesNotMatch(stranger.stdout, /^taken [01]$/m, "only the topology's own login counts");
}

async function countsIn(results: string): Promise<{ readonly lines: readonly string[]; readonly total: number }> {
  const files = (await readdir(results)).filter((file) => file.startsWith("count-"));
  const texts = await Promise.all(files.map((file) => readFile(join(results, file), "utf8")));
  const all = texts.flatMap((text) => text.trimEnd().split("\n")).sort();
  return { lines: all, total: all.reduce((sum, line) => sum + Number(line.split(" ")[1]), 0) };
}
