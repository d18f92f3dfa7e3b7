/**
 * Tests what happens to the tuples of a worker when its splitter, which is a process, dies, hangs or sends nonsense.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Conf, ShellBolt, TopologyBuilder } from "../../../../src/index.ts";
import { classroomTimeouts } from "../../../../src/storm/conf/index.ts";
import { generateSeeds } from "../../../kit/index.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";
import { basicBolt } from "../../../kit/scripted-components.ts";
import { WorkerFixture } from "../worker/worker-fixture.ts";
import { lateMs, splitProgram, type Trouble } from "./scripted-child.ts";

const sentences = Array.from({ length: 200 }, (_, index) => [`the cow ${index}`]);
const many = Array.from({ length: 20_000 }, (_, index) => [`the cow ${index}`]);
const here = [
  [1, 1, "s1", 6700],
  [2, 2, "s1", 6700],
  [3, 3, "s1", 6700],
  [4, 5, "s1", 6700],
] as const;

class SplitSentence extends ShellBolt {
  constructor() {
    super("python3", "split.py");
  }
  override declareOutputFields(declarer: Parameters<ShellBolt["declareOutputFields"]>[0]): unknown {
    return declarer.declare(["word"]);
  }
}

class Splitting {
  readonly record = new ListRecord();
  readonly words = new Map<string, number>();
  readonly fixture: WorkerFixture;

  readonly #sentences: readonly string[][];

  constructor(seed: number, pickTrouble: () => readonly [Trouble, number], conf: Conf = {}, input = sentences) {
    this.#sentences = input;
    const life = {
      "topology.message.timeout.secs": 5,
      "topology.max.spout.pending": 50,
      "topology.subprocess.timeout.secs": 4,
    };
    this.fixture = new WorkerFixture({ seed, conf: { ...life, ...conf } }, () => this.#buildTopology());
    this.fixture.world.registerProgram("python3", splitProgram(pickTrouble));
  }

  get isComplete(): boolean {
    return new Set(this.record.acks).size === this.#sentences.length;
  }

  /** Starts another worker when one has ended, like a supervisor. */
  async run(): Promise<string[]> {
    const ends: string[] = [];
    await this.fixture.begin(here);
    while (!this.isComplete) {
      const life = await this.fixture.start(1, 6700);
      await this.fixture.until(
        () => this.isComplete || life.outcome !== null,
        "the last ack, or the worker's end",
        120_000,
      );
      if (life.outcome !== null) ends.push(life.outcome === "ended" ? "ended" : life.outcome.code);
      else await this.fixture.finish(life.running.stop());
    }
    return ends;
  }

  #buildTopology() {
    const builder = new TopologyBuilder();
    const spout = builder.setSpout("say", listSpout(this.#sentences, this.record));
    const split = builder.setBolt("split", new SplitSentence(), 2).shuffleGrouping(spout);
    const count = (word: string) => void this.words.set(word, (this.words.get(word) ?? 0) + 1);
    builder
      .setBolt("count", basicBolt({ execute: (tuple) => count(tuple.getString(0)) }))
      .fieldsGrouping(split, ["word"]);
    return builder.createTopology();
  }
}

describe("a bolt that is a process", () => {
  it("splits every sentence once while nothing goes wrong", async () => {
    const splitting = new Splitting(1, () => ["none", 0]);
    assert.deepEqual(await splitting.run(), []);
    assert.deepEqual(
      [splitting.words.get("the"), splitting.words.get("cow"), splitting.words.get("199")],
      [200, 200, 1],
    );
  });

  it("holds back the spout while the process reads nothing, so that memory stays bounded", async () => {
    const free = { "topology.max.spout.pending": null };
    const { fixture, record } = new Splitting(1, () => ["reads late", 1], free, many);
    await fixture.begin(here);
    await fixture.start(1, 6700);
    await fixture.until(() => record.emits.length > 0, "the first sentence");
    await fixture.world.run({ forMs: lateMs - 1000 });
    const held = record.emits.length;
    await fixture.world.run({ forMs: 500 });
    assert.equal(record.emits.length, held);
    assert.ok(held < many.length, `${held} sentences`);
    await fixture.until(() => record.emits.length > held, "more sentences, once it reads again");
  });

  it("sends thousands of tuples to a process that acks none before it has them all", async () => {
    const free = { "topology.max.spout.pending": null };
    const splitting = new Splitting(1, () => ["gathers", 5000], free, many);
    assert.deepEqual(await splitting.run(), []);
    assert.equal(splitting.words.get("cow"), many.length);
  });

  it("may be silent for 30 s with the classroom timeouts, and the error says how to give it more time", async () => {
    const { fixture } = new Splitting(1, () => ["hangs", 1], classroomTimeouts);
    await fixture.begin(here);
    const life = await fixture.start(1, 6700);
    await fixture.until(() => life.outcome !== null, "the worker's end", 120_000);
    assert.ok(life.outcome !== null && life.outcome !== "ended");
    assert.match(life.outcome.message, /has sent nothing for 30 s/);
    const command = "-w 0 -c topology.subprocess.timeout.secs=120";
    assert.match(life.outcome.hint, new RegExp(`storm-lab rebalance \\S+ ${command}$`));
    assert.ok(fixture.hasLogged(command));
  });

  const troubles: readonly (readonly [Trouble, code: string])[] = [
    ["dies", "SL-MULTILANG-ENDED"],
    ["hangs", "SL-MULTILANG-SILENT"],
    ["prints", "SL-MULTILANG-NOISE"],
    ["acks twice", "SL-MULTILANG-MESSAGE"],
    ["emits too little", "SL-EMIT-VALUES"],
    ["says no pid", "SL-MULTILANG-HANDSHAKE"],
  ];
  for (const [trouble, code] of troubles) {
    it(`halts the worker when it ${trouble}, and its pending tuples are replayed`, async () => {
      for (const seed of generateSeeds({ smoke: 5 })) {
        let lives = 0;
        const splitting = new Splitting(seed, () => [lives++ === 0 ? trouble : "none", 1 + ((seed * 7) % 60)]);
        assert.deepEqual(await splitting.run(), [code], `seed ${seed}`);
        const { record, words, fixture } = splitting;
        assert.ok((words.get("cow") ?? 0) >= sentences.length && words.get("150") !== undefined, `seed ${seed}`);
        assert.ok(record.acks.length >= sentences.length);
        assert.ok(
          fixture.hasLogged("Halting process: Shell component died. Command: [python3, split.py]"),
          `seed ${seed}`,
        );
      }
    });
  }
});
