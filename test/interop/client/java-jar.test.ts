/** Tests `storm-lab submit APP.jar CLASS` on a real Apache Storm, with a Java word count and with wrong jars. */

import assert from "node:assert/strict";
import { mkdir, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { apacheStormVersion } from "../../../scripts/interop/apache-storm-jars.ts";
import { commandTexts } from "../../../src/cli/index.ts";
import { eventually, testLanguage, textPattern, timeouts } from "../../kit/index.ts";
import { ApacheCluster } from "../apache-cluster.ts";
import { listWorkerPids } from "../apache-workers.ts";
import { interopSkipped } from "../interop.ts";
import { submittedPattern } from "../output-patterns.ts";
import { buildCapitalsJar, buildWordCountJars, capitalsNeed } from "../word-count-jar.ts";

const lines = 70;

describe("a jar for Apache Storm", { skip: interopSkipped }, () => {
  let cluster: ApacheCluster;
  let jars: Awaited<ReturnType<typeof buildWordCountJars>>;
  before(async () => {
    cluster = await ApacheCluster.start();
    jars = await buildWordCountJars(cluster.directory.path);
  });
  after(() => cluster?.[Symbol.asyncDispose]());

  const submit = (args: readonly string[], exitCode = 0) => cluster.run(["submit", ...args], exitCode);

  /** `line` has the form "storm 70". */
  const waitForCount = (results: string, line: string) =>
    eventually(
      async () => {
        const files = (await readdir(results)).filter((name) => name.startsWith("count-"));
        const texts = await Promise.all(files.map((name) => readFile(join(results, name), "utf8")));
        return texts.join("").includes(`${line}\n`) || undefined;
      },
      timeouts.cluster,
      "the counts of all lines",
    );

  test("runs on the cluster, with the given jars and conf", async () => {
    const results = cluster.directory.join("results");
    await mkdir(results);
    const args = [jars.jar, "WordCount", "words", results, `${lines}`, "1"];
    const consumer = '[{"class":"org.apache.storm.metric.LoggingMetricsConsumer","parallelism.hint":1}]';
    const keys = [
      "topology.acker.executors=2",
      "topology.worker.childopts=-Dgreeting=hello",
      `topology.metrics.consumer.register=${consumer}`,
    ];
    const conf = keys.flatMap((key) => ["--conf", key]);
    const { stdout, stderr } = await submit(["--jars", jars.counting, ...args, ...conf]);
    assert.match(stderr, new RegExp(`^(?=.*Maven).* Apache Storm ${apacheStormVersion}`, "m"));
    assert.doesNotMatch(
      stderr,
      new RegExp(`^${commandTexts.warning[testLanguage]} .*\\w\\.\\w`, "m"),
      "no setting is ignored",
    );
    assert.match(stdout, submittedPattern("words", /words-1-\d+/));
    assert.match(stdout, /^ {2}127\.0\.0\.1:\d+ .*__acker\[1-1\] {2}__acker\[2-2\]/m);
    assert.match(stdout, /__metrics_org\.apache\.storm\.metric\.LoggingMetricsConsumer\[/);
    assert.match(stdout, /storm-lab kill .*words -w 0/);
    await waitForCount(results, `storm ${lines}`);
    const workers = await listWorkerPids(cluster.home);
    const commands = await Promise.all(workers.map((pid) => readFile(`/proc/${pid}/cmdline`, "utf8")));
    assert.ok(commands.some((command) => command.split("\0").includes("-Dgreeting=hello")));
    await cluster.run(["kill", "words", "-w", "0"]);
  });

  test("is submitted with --storm-home, and the program's output stays out of the JSON on stdout", async () => {
    const args = [jars.jar, "WordCount", "read", cluster.directory.path, "1", "1", "--no-wait", "--output", "json"];
    const home = cluster.directory.join("lab", "apache", `apache-storm-${apacheStormVersion}`);
    const { stdout, stderr } = await submit(["--storm-home", home, "--jars", jars.counting, ...args]);
    assert.doesNotMatch(stderr, /Maven/);
    assert.deepEqual(Object.keys(JSON.parse(stdout) as object).slice(0, 1), ["name"]);
    await cluster.run(["kill", "read", "-w", "0"]);
  });

  test("gets missing dependencies from --artifacts, for its main class and for the workers", async () => {
    const results = cluster.directory.join("capitals");
    await mkdir(results);
    const args = [await buildCapitalsJar(cluster.directory.path), "Capitals", results, `${lines}`];
    const alone = await submit(args, 11);
    assert.match(
      alone.stderr,
      /NoClassDefFoundError: org\/apache\/commons\/text\/WordUtils[\s\S]*SL-JAR-FAILED[\s\S]*--artifacts/,
    );
    const { group, artifact, version } = capitalsNeed;
    const { stderr } = await submit([...args, "--artifacts", `${group}:${artifact}:${version}`]);
    assert.match(stderr, textPattern(commandTexts.getArtifacts, { names: "org.apache.commons:commons-text:1.12.0" }));
    await waitForCount(results, `Storm ${lines}`);
    await cluster.run(["kill", "Capitals", "-w", "0"]);
    const wrong = await submit([...args, "--artifacts", `${group}:${artifact}:0`], 3);
    assert.match(
      wrong.stderr,
      /SL-JAR-ARTIFACTS[\s\S]*mvn .*Could not find artifact org\.apache\.commons:commons-text:jar:0/,
    );
  });

  test("is reported with a suggested class for a wrong class name, and with the exception when main throws", async () => {
    const wrong = await submit([jars.jar, "org.example.wordcount"], 2);
    assert.match(wrong.stderr, /SL-JAR-CLASS.* org\.example\.wordcount\b/);
    assert.match(wrong.stderr, /storm-lab submit .*\.jar WordCount/);
    const failed = await submit(["--jars", jars.counting, jars.jar, "WordCount", "words"], 11);
    assert.match(failed.stderr, /SL-JAR-FAILED.* ArrayIndexOutOfBoundsException.*\n(?=.*WordCount\.main).* 1 /);
  });
});
