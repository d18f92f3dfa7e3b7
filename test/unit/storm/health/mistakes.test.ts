/** Tests that mistakes which throw nothing are found in a running topology, and that similar correct code is not. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { it } from "node:test";
import {
  BaseBasicBolt,
  BaseRichSpout,
  BaseWindowedBolt,
  type BasicOutputCollector,
  type Conf,
  Constants,
  Count,
  Duration,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
} from "../../../../src/index.ts";
import { must } from "../../../../src/platform/base/index.ts";
import { pause } from "../../../../src/runtime/index.ts";
import { findProblems } from "../../../../src/storm/health/index.ts";
import { describeProblem, findMistakes } from "../../../../src/storm/health/mistake-rules.ts";
import { type TaskEvidence, toSystemContext } from "../../../../src/storm/topology/index.ts";
import { createBolt, withTopology } from "../../../kit/health-facts.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";

const startMs = 1_800_000_000_001;
const ownLines = readFileSync(import.meta.filename, "utf8").split("\n");

/** Emits five tuples a second, `limit` in all. With `isEndless`, it does so from one call. */
class Clock extends BaseRichSpout {
  readonly #limit: number;
  readonly #isEndless: boolean;
  #out!: SpoutOutputCollector;
  #wait!: () => Promise<unknown>;
  #n = 0;

  constructor(limit = Number.POSITIVE_INFINITY, isEndless = false) {
    super();
    this.#limit = limit;
    this.#isEndless = isEndless;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["ms", "secs", "us", "fixed"]);
  }

  open(_conf: Conf, context: TopologyContext, out: SpoutOutputCollector): void {
    this.#out = out;
    this.#wait = () => pause(toSystemContext(context).runtime.timers, 200);
  }

  async nextTuple(): Promise<void> {
    do {
      await this.#wait();
      const ms = startMs + 200 * this.#n;
      if (this.#n++ < this.#limit) this.#out.emit([ms, Math.floor(ms / 1000), ms * 1000, startMs]);
    } while (this.#isEndless);
  }
}

abstract class Step extends BaseBasicBolt {
  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["value"]);
  }
}

abstract class Fork extends BaseBasicBolt {
  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["value"]);
    declarer.declareStream("side", ["reason"]);
  }
}

class ReusedValues extends Step {
  readonly #values = [0];
  execute(tuple: Tuple, out: BasicOutputCollector): void {
    this.#values[0] = tuple.getNumber(0);
    out.emit(this.#values);
  }
}

class ReusedMap extends Step {
  readonly #counts = new Map<string, number>();
  execute(tuple: Tuple, out: BasicOutputCollector): void {
    out.emit([{ counts: this.#counts.set("last", tuple.getNumber(0)) }]);
  }
}

class ClearedBatch extends Step {
  execute(tuple: Tuple, out: BasicOutputCollector): void {
    const batch = [tuple.getValue(0)];
    out.emit([batch]);
    batch.length = 0;
  }
}

class NewObjects extends Step {
  execute(_tuple: Tuple, out: BasicOutputCollector): void {
    out.emit([{}]);
  }
}

class Enrich extends Step {
  execute(tuple: Tuple, out: BasicOutputCollector): void {
    if (tuple.getSourceStreamId() === "__tick") return;
    out.emit([Object.assign(tuple.getValue(0) as object, { isSeen: true })]);
  }
}

class OnlySide extends Fork {
  execute(_tuple: Tuple, out: BasicOutputCollector): void {
    out.emit("side", [1]);
  }
}

class OnlyDefault extends Fork {
  execute(_tuple: Tuple, out: BasicOutputCollector): void {
    out.emit([1]);
  }
}

class RareErrors extends Fork {
  execute(tuple: Tuple, out: BasicOutputCollector): void {
    if (tuple.getNumber(0) < 0) out.emit("side", ["negative"]);
    else out.emit([1]);
  }
}

class Mute extends Step {
  execute(): void {}
}

class Filter extends Step {
  execute(tuple: Tuple, out: BasicOutputCollector): void {
    if (tuple.getNumber(0) < 0) out.emit([1]);
  }
}

class OnTick extends Step {
  execute(tuple: Tuple, out: BasicOutputCollector): void {
    if (tuple.getSourceStreamId() === Constants.SYSTEM_TICK_STREAM_ID) out.emit([1]);
  }
}

class Window extends BaseWindowedBolt {
  execute(): void {}
}

const byTime = (field: string) => new Window().withTumblingWindow(Duration.seconds(5)).withTimestampField(field);

function buildTopology(): TopologyBuilder {
  const builder = new TopologyBuilder();
  builder.setSpout("clock", () => new Clock());
  builder.setSpout("empty", () => new Clock(0));
  builder.setSpout("brief", () => new Clock(3));
  builder.setSpout("endless", () => new Clock(Number.POSITIVE_INFINITY, true));
  const sink = builder.setBolt("sink", () => new Mute());
  const steps = { ReusedValues, ReusedMap, ClearedBatch, OnlySide, OnlyDefault, RareErrors, Mute, Filter, OnTick };
  for (const [id, Bolt] of Object.entries(steps)) {
    builder.setBolt(id, () => new Bolt(), 2).shuffleGrouping("clock");
    sink.shuffleGrouping(id, Bolt === OnlyDefault || Bolt === RareErrors ? "side" : "default");
  }
  builder
    .setBolt("slow-ticks", () => new OnTick())
    .shuffleGrouping("clock")
    .addConfiguration("topology.tick.tuple.freq.secs", 5000);
  builder.setBolt("lagging", () => byTime("ms").withLag(Duration.minutes(5))).shuffleGrouping("clock");
  builder.setBolt("new", () => new NewObjects()).shuffleGrouping("clock");
  builder.setBolt("enrich", () => new Enrich()).shuffleGrouping("new");
  sink.shuffleGrouping("enrich");
  for (const field of ["ms", "secs", "us", "fixed"])
    builder.setBolt(field, () => byTime(field)).shuffleGrouping("clock");
  for (const id of ["empty", "brief"])
    builder
      .setBolt(`with-${id}`, () => byTime("ms"))
      .shuffleGrouping("clock")
      .shuffleGrouping(id);
  builder.setBolt("punctual", () => byTime("ms").withLateTupleStream("late")).shuffleGrouping("clock");
  sink.shuffleGrouping("punctual", "late");
  builder.setBolt("count", () => new Window().withTumblingWindow(Count.of(10))).shuffleGrouping("brief");
  builder.setBolt("short", () => byTime("ms")).shuffleGrouping("brief");
  return builder;
}

it("names the cause and the line of each mistake, and warns of nothing else", async () => {
  const cluster = new VirtualCluster();
  const running = await cluster.submit(buildTopology().createTopology());
  await cluster.finish(pause(cluster.runtime.timers, 28_000), "the topology has run for a while");
  const { evidence = [] } = running.report();
  await cluster.finish(running.kill(), "the topology is killed");
  const problems = findMistakes("test", evidence);
  assert.deepEqual(
    Object.fromEntries(problems.map(({ severity, values }) => [values.component, `${severity} ${values.kind}`])),
    {
      ReusedValues: "warning values-reused",
      ReusedMap: "warning object-changed",
      ClearedBatch: "warning object-changed",
      OnlySide: "warning other-stream",
      OnlyDefault: "warning other-stream",
      Mute: "warning no-emit",
      Filter: "info nothing-emitted",
      OnTick: "warning no-ticks",
      "slow-ticks": "warning ticks-in-ms",
      lagging: "info too-little-time",
      endless: "warning endless-emits",
      secs: "warning time-in-seconds",
      us: "warning time-too-large",
      fixed: "warning time-constant",
      count: "info too-few-tuples",
      short: "info too-little-time",
    },
  );
  for (const problem of problems) {
    const { what, next } = describeProblem(problem, "");
    const line = Number(/^mistakes\.test\.ts:(\d+): /.exec(what.en)?.[1]);
    const isAtEmit = /values-reused|object-changed|other-stream|endless-emits|^time-/.test(String(problem.values.kind));
    assert.match(ownLines[line - 1] ?? "", isAtEmit ? /\.emit\(/ : /setBolt\(/, what.en);
    assert.doesNotMatch([what.en, what.zh, next?.en, next?.zh].join(), /\{\w+\}|undefined|null|NaN/);
  }
});

const keyed = { id: "default", fields: ["key"], readers: ["count"], isFed: true };
function describeInputs(latestMs: number | null): Partial<TaskEvidence> {
  const inputs = [
    { componentId: "fast", streamId: "default", latestMs: 100_000, stillSecs: 0 },
    { componentId: "slow", streamId: "default", latestMs, stillSecs: 20 },
  ];
  return { activeSecs: 20, window: { hasClosed: false, slideMs: 1000, lagMs: 0, inputs } };
}

const onlyInJava: Readonly<Record<string, Partial<TaskEvidence>>> = {
  "warning endless-start": {
    call: { method: "open", seconds: 20, site: "S.java:9", isEmitting: false, holdsAcks: false },
  },
  "info waiting-call": {
    call: { method: "nextTuple", seconds: 20, site: "S.java:9", isEmitting: false, holdsAcks: false },
  },
  "warning blocked-acks": {
    call: { method: "nextTuple", seconds: 20, site: "S.java:9", isEmitting: false, holdsAcks: true },
  },
  "warning identity-key": { streams: [{ ...keyed, identityKey: { type: "Order", reader: "count" } }] },
  "warning input-silent": describeInputs(null),
  "warning input-behind": describeInputs(1000),
  "warning stray-task": { streams: [{ ...keyed, strayTask: 0, site: "S.java:9" }] },
};

for (const [expected, more] of Object.entries(onlyInJava))
  it(`a cluster's diagnosis reads the evidence in an executor's statistics: ${expected}`, () => {
    const task = { componentId: "b-0", received: 9, activeSecs: 9, idleSecs: 0, tickSecs: 0, streams: [], ...more };
    const bolt = createBolt();
    const executors = [{ ...bolt, stats: { ...must(bolt.stats, "stats"), evidence: JSON.stringify([task]) } }];
    const found = findProblems(withTopology({ executors }));
    assert.deepEqual(
      found.map(({ severity, values }) => `${severity} ${values.kind}`),
      [expected],
    );
  });
