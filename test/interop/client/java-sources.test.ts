/**
 * Compiles source files as they are pasted from a blog about Storm 1, with the real javac, and runs one in local mode.
 */
import assert from "node:assert/strict";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import {
  createTemporaryDirectory,
  eventually,
  startStormLab,
  type TemporaryDirectory,
  timeouts,
} from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

const header = `package com.blog;
import java.util.Map;
import org.apache.storm.*;
import org.apache.storm.spout.*;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
`;
/** The GBK bytes of 单词 ("word"), as a Latin-1 string. */
const gbk = "\u00b5\u00a5\u00b4\u00ca";
const files = {
  "Words.java": `${header}// ${gbk}
public class Words extends BaseRichSpout {
  public void open(Map conf, TopologyContext context, SpoutOutputCollector out) {
    System.out.println("opened " + (int) "${gbk}".charAt(0));
    out.emit(new org.apache.storm.tuple.Values());
  }
  public void nextTuple() {}
  public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new org.apache.storm.tuple.Fields()); }
}`,
  "Main.java": `${header}public class WordTopology {
  public static void main(String[] args) throws Exception {
    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("words", new Words());
    StormSubmitter.submitTopology(args[0], new Config(), builder.createTopology());
  }
  static Object storm1() { return new LocalCluster(); }
}`,
  "Typo.java": `${header}class Typo {\n  public static void main(String[] args) { new LocalCluster().submitTopolgy(); }\n}`,
};

describe("Java sources", { skip: interopSkipped }, () => {
  let directory: TemporaryDirectory;
  before(async () => {
    directory = await createTemporaryDirectory();
    await mkdir(directory.join("blog"));
    for (const [name, text] of Object.entries(files)) await writeFile(directory.join("blog", name), text, "latin1");
  });
  after(() => directory?.[Symbol.asyncDispose]());
  const startLocal = (...args: readonly string[]) =>
    startStormLab(["local", ...args], {
      cwd: directory.join("blog"),
      env: { STORM_LAB_HOME: directory.join("home"), NO_COLOR: "1" },
    });

  it("fail with javac's first error, at the line of the user's own file", async () => {
    await using run = startLocal("Typo.java");
    await run.assertExit(2, timeouts.largeCluster);
    assert.match(
      run.stderr,
      /SL-JAVA-COMPILE Typo\.java:9\W.* submitTopolgy.*\n.* Typo\.java:9: error: cannot find symbol.*submitTopolgy/,
    );
  });

  it("get the libraries that Storm 1 shaded into its own package", async () => {
    const source = `${header}import org.apache.storm.shade.org.json.simple.JSONValue;
    import org.apache.storm.shade.org.joda.time.LocalDate;
    import org.apache.storm.shade.org.apache.http.client.utils.URIBuilder;
    class Shaded { public static void main(String[] args) throws Exception {
      TopologyBuilder builder = new TopologyBuilder();
      builder.setSpout("words", new Words());
      StormSubmitter.submitTopology("shaded", new Config(), builder.createTopology());
      System.out.println(JSONValue.toJSONString(new LocalDate(2020, 2, 28).plusDays(1).toString()));
      System.out.println(new URIBuilder("/tea").addParameter("q", "a&b"));
      System.exit(0);
    } }`;
    await mkdir(directory.join("shaded"));
    await writeFile(directory.join("shaded/Shaded.java"), source);
    await writeFile(directory.join("shaded/Words.java"), files["Words.java"]);
    await using run = startLocal("../shaded/Shaded.java");
    await run.assertExit(0, timeouts.largeCluster);
    assert.match(run.stdout + run.stderr, /^"2020-02-29"$/m);
    assert.match(run.stdout + run.stderr, /^\/tea\?q=a%26b$/m);
  });

  it("run until their own timers have fired", async () => {
    const source = `${header}import java.util.concurrent.*;
    class Late { public static void main(String[] args) throws Exception {
      TopologyBuilder builder = new TopologyBuilder();
      builder.setSpout("words", new Words());
      StormSubmitter.submitTopology("late", new Config(), builder.createTopology());
      Executors.newScheduledThreadPool(1).schedule(() -> System.out.println("fired"), 12, TimeUnit.SECONDS);
    } }`;
    await mkdir(directory.join("late"));
    await writeFile(directory.join("late/Late.java"), source);
    await writeFile(directory.join("late/Words.java"), files["Words.java"]);
    await using run = startLocal("../late/Late.java");
    await run.assertExit(0, timeouts.largeCluster);
    assert.match(run.stdout + run.stderr, /^fired$/m);
  });

  // The earlier tests have installed Storm, so the JVM now starts while the jar is still being built.
  it("run with a library of their pom, from a jar in the cache", async () => {
    const pom = `<project><dependencies><dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId>
      <version>2.8.9</version></dependency></dependencies></project>`;
    const source = `${header}class Json { public static void main(String[] args) throws Exception {
      TopologyBuilder builder = new TopologyBuilder();
      builder.setSpout("words", new Words());
      StormSubmitter.submitTopology("json", new Config(), builder.createTopology());
      System.out.println(new com.google.gson.Gson().toJson(args));
      System.exit(0);
    } }`;
    const folder = directory.join("project/src/main/java");
    await mkdir(folder, { recursive: true });
    await writeFile(directory.join("project/pom.xml"), pom);
    await writeFile(`${folder}/Json.java`, source);
    await writeFile(`${folder}/Words.java`, files["Words.java"]);
    await using run = startLocal("../project", "a b", "");
    await run.assertExit(0, timeouts.largeCluster);
    assert.match(run.stdout + run.stderr, /^\["a b",""\]$/m);
    assert.deepEqual((await readdir(directory.join("project"))).sort(), ["pom.xml", "src"]);
  });

  it("leave no Java behind when storm-lab dies by SIGKILL", async () => {
    const main = 'System.out.println("pid " + ProcessHandle.current().pid()); Thread.sleep(Long.MAX_VALUE);';
    await writeFile(
      directory.join("Endless.java"),
      `class Endless { public static void main(String[] args) throws Exception { ${main} } }`,
    );
    await using run = startLocal("../Endless.java");
    const [, pid] = await run.waitForLine(/^pid (\d+)$/, timeouts.largeCluster);
    await run.kill();
    const { processes } = createRealRuntime({ name: "test", self: { command: [] } });
    await eventually(
      () => processes.getIdentity(Number(pid)) === null || undefined,
      timeouts.reaction,
      "the end of Java",
    );
  });

  it("run though they are in GBK, for Storm 1, without package folders, and beside broken files", async () => {
    await using run = startLocal("Main.java", "pasted");
    await run.assertExit(0, timeouts.largeCluster);
    assert.match(run.stdout + run.stderr, /^opened 21333$/m);
    assert.deepEqual((await readdir(directory.join("blog"))).sort(), Object.keys(files).sort());
    assert.match(
      `${await readdir(directory.join("home/java"))}`,
      /rewritten-local/,
      "Storm's classes are the known ones",
    );
  });
});
