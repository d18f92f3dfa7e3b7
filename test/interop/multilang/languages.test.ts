/** Runs third-party spouts and bolts in storm-lab's workers: one word count for each adapter, all in its language. */
import assert from "node:assert/strict";
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { installStreamparse, unpackStormAdapters } from "../../../scripts/interop/multilang.ts";
import {
  type Conf,
  LocalCluster,
  type OutputFieldsDeclarer,
  ShellBolt,
  ShellSpout,
  type StormLabError,
  type StormTopology,
  TopologyBuilder,
} from "../../../src/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import {
  createTemporaryDirectory,
  eventually,
  repositoryRoot,
  type TemporaryDirectory,
  timeouts,
} from "../../kit/index.ts";
import { bolt } from "../../kit/scripted-components.ts";
import { interopSkipped } from "../interop.ts";

const sentences = [
  "once upon a time",
  "trouble is near",
  "say hello",
  "über den wolken ☂",
  "the cow jumped over the moon",
  "end",
];
const words = sentences.flatMap((sentence) => sentence.split(" "));
const ownComponents = join(repositoryRoot, "test", "interop", "multilang", "resources");
/**
 * A subprocess that is silent for this long is killed. The test runs for longer, to check that heartbeats keep idle
 * subprocesses alive.
 */
const subprocessTimeoutSecs = 4;
const ticksAwaited = subprocessTimeoutSecs + 1;

type Role = "sentences" | "split" | "count";
type Command = (role: Role) => readonly [command: string, script: string];

class Sentences extends ShellSpout {
  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["sentence"]);
    declarer.declareStream("told", ["what", "id"]);
  }
}

class Split extends ShellBolt {
  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["word"]);
    declarer.declareStream("longest", true, ["word"]);
  }
}

class Count extends ShellBolt {
  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["word", "count"]);
    declarer.declareStream("ticks", ["sum"]);
  }
}

/** The results of one topology. */
class Results {
  /** The spout's callbacks, such as `ack 3`. */
  readonly spoutEvents: string[] = [];
  readonly counts = new Map<string, number>();
  /** The longest words by task. */
  readonly longest = new Map<number, string[]>();
  /** The sums that each counting task has reported. */
  readonly sums = new Map<number, number[]>();

  buildTopology(command: Command): StormTopology {
    const builder = new TopologyBuilder();
    builder.setSpout("sentences", () => new Sentences(...command("sentences")));
    builder.setBolt("split", () => new Split(...command("split"))).shuffleGrouping("sentences");
    builder
      .setBolt("count", () => new Count(...command("count")), 2)
      .fieldsGrouping("split", ["word"])
      .addConfiguration("topology.tick.tuple.freq.secs", 1);
    const listen = bolt({
      execute: (tuple, collector, context) => {
        const [first, second] = tuple.getValues();
        if (tuple.getSourceStreamId() === "told") this.spoutEvents.push(`${first} ${second}`);
        else if (tuple.getSourceStreamId() === "ticks") append(this.sums, tuple.getSourceTask(), first as number);
        else if (tuple.getSourceStreamId() === "longest") append(this.longest, context.thisTaskIndex, first as string);
        else this.counts.set(first as string, Math.max(second as number, this.counts.get(first as string) ?? 0));
        collector.ack(tuple);
      },
    });
    builder.setBolt("longest", listen, 2).directGrouping("split", "longest");
    builder
      .setBolt("listener", listen)
      .shuffleGrouping("count")
      .shuffleGrouping("count", "ticks")
      .shuffleGrouping("sentences", "told");
    return builder.createTopology();
  }
}

function append<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  lists.set(key, [...(lists.get(key) ?? []), value]);
}

async function checkCounts(language: string, command: Command, ownConf: Conf = {}): Promise<void> {
  const results = new Results();
  const errors: StormLabError[] = [];
  const log: string[] = [];
  const runtime = createRealRuntime({
    ...{ name: "local", self: { command: [] } },
    sink: ({ level, message }) => log.push(`${level} ${message}`),
  });
  await using cluster = new LocalCluster({ runtime, onError: (error) => errors.push(error) });
  const conf = { "test.sentences": sentences, "topology.subprocess.timeout.secs": subprocessTimeoutSecs, ...ownConf };
  await cluster.submitTopology("words", conf, results.buildTopology(command));
  const hasTicked = () =>
    results.sums.size === 2 && [...results.sums.values()].every((sums) => sums.length >= ticksAwaited);
  // Also wait for the full sum, because the latest report may predate the last word.
  const countReportedWords = () => sum([...results.sums.values()].map((sums) => sums.at(-1) ?? 0));
  const isDone = () => {
    const failed = errors.find(({ code }) => code !== "SL-COMPONENT-REPORTED");
    if (failed !== undefined) throw failed;
    return (
      (hasTicked() && countReportedWords() >= words.length && results.spoutEvents.length > sentences.length) ||
      undefined
    );
  };
  await eventually(isDone, timeouts.command, `the counts of ${language}`);

  const expected = Map.groupBy(words, (word) => word);
  assert.deepEqual(
    [...results.counts].sort(),
    [...expected].map(([word, { length }]): [string, number] => [word, length]).sort(),
  );
  assert.equal(countReportedWords(), words.length);
  // The spout gets its ids back unchanged. Only the first sentence has failed and been replayed.
  const acks = sentences.map((_, number) => `ack ${language === "ruby" ? `nr ${number}` : number}`);
  assert.deepEqual(results.spoutEvents.toSorted(), [...acks, `fail ${language === "ruby" ? "nr 0" : 0}`].sort());
  const longest = sentences.map((sentence) => sentence.split(" ").reduce((a, b) => (b.length > a.length ? b : a)));
  for (const task of [0, 1])
    assert.deepEqual(results.longest.get(task)?.toSorted(), longest.filter((word) => word.length % 2 === task).sort());
  assert.ok(
    errors.some(({ message }) => message.includes(`trouble in ${language}`)),
    errors.join("\n"),
  );
  assert.ok(
    log.some((line) => line.startsWith("warn") && line.includes(`said in ${language}`)),
    log.join("\n"),
  );
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((a, b) => a + b, 0);
}

describe("a word count made only of multilang components", { skip: interopSkipped, concurrency: true }, () => {
  let directory: TemporaryDirectory;
  let streamparse = "";
  before(async () => {
    directory = await createTemporaryDirectory();
    await Promise.all([
      unpackStormAdapters(directory.path).then(() =>
        cp(ownComponents, directory.join("resources"), { recursive: true }),
      ),
      installStreamparse().then((folder) => {
        streamparse = folder;
      }),
    ]);
    // A LocalCluster looks for `resources/` next to the running program.
    process.argv[1] = directory.join("program.ts");
  });
  after(() => directory[Symbol.asyncDispose]());

  test("counts correctly with Storm's storm.py", () => checkCounts("python", (role) => ["python3", `${role}.py`]));
  test("counts correctly with Storm's storm.rb", () => checkCounts("ruby", (role) => ["ruby", `${role}.rb`]));
  test("counts correctly with Storm's storm.js", () =>
    checkCounts("javascript", (role) => [process.execPath, `${role}.js`]));
  test("counts correctly with pystorm, as streamparse runs it, over MessagePack", () => {
    const run = join(streamparse, "streamparse_run");
    return checkCounts(
      "pystorm",
      (role) => [run, `-s msgpack words_pystorm.${role[0]?.toUpperCase()}${role.slice(1)}`],
      // This serializer belongs to Pyleus, and users of streamparse use it too.
      { "topology.multilang.serializer": "com.yelp.pyleus.serializer.MessagePackSerializer" },
    );
  });
});
