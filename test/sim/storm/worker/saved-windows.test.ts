/** Restarts a worker whose windows are open. Each line must count once, in the windows and beside them. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  BaseBasicBolt,
  BaseWindowedBolt,
  type BasicOutputCollector,
  Count,
  Duration,
  FileSpout,
  type OutputCollector,
  type OutputFieldsDeclarer,
  TopologyBuilder,
  type Tuple,
  type TupleWindow,
} from "../../../../src/index.ts";
import { pause } from "../../../../src/runtime/index.ts";
import { FailedException } from "../../../../src/storm/topology/index.ts";
import { type LiveWorker, WorkerFixture } from "./worker-fixture.ts";

class Parse extends BaseBasicBolt {
  readonly parsed: number[];
  constructor(parsed: number[]) {
    super();
    this.parsed = parsed;
  }
  override execute(tuple: Tuple, collector: BasicOutputCollector) {
    const second = Number(tuple.getString(0));
    this.parsed.push(second);
    collector.emit([second * 1000]);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    declarer.declare(["ts"]);
  }
}

/** Emits `first-last+new` for each window. */
class Summary extends BaseWindowedBolt {
  collector!: OutputCollector;
  override prepare(_conf: unknown, _context: unknown, collector: OutputCollector) {
    this.collector = collector;
  }
  override execute(window: TupleWindow) {
    const seconds = window.get().map((tuple) => tuple.getNumber(0) / 1000);
    this.collector.emit([`${seconds[0]}-${seconds.at(-1)}+${window.getNew().length}`]);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    declarer.declare(["summary"]);
  }
}

/** Emits the size of each window, as a running sum in a field. */
class RunningSize extends Summary {
  size = 0;
  override execute(window: TupleWindow) {
    this.size += window.getNew().length - window.getExpired().length;
    this.collector.emit([`${this.size}`]);
  }
}

class Sink extends BaseBasicBolt {
  readonly run: Run;
  constructor(run: Run) {
    super();
    this.run = run;
  }
  override execute(tuple: Tuple) {
    if (this.run.failures-- > 0) throw new FailedException("rejected");
    this.run.windows.push(tuple.getString(0));
  }
}

type Shape = (bolt: Summary) => Summary;

class Run {
  readonly fixture: WorkerFixture;
  readonly parsed: number[] = [];
  readonly windows: string[] = [];
  failures = 0;

  constructor(shape: Shape) {
    this.fixture = new WorkerFixture({}, () => {
      const builder = new TopologyBuilder();
      builder.setSpout("lines", new FileSpout("/seconds.txt"));
      builder.setBolt("parse", () => new Parse(this.parsed)).shuffleGrouping("lines");
      builder.setBolt("sink", () => new Sink(this)).shuffleGrouping("window");
      builder.setBolt("window", () => shape(new Summary())).globalGrouping("parse");
      return builder.createTopology();
    });
  }

  /** Starts a worker, lets it read the lines from 1 to `last`, and stops it after a quiet time. */
  async readUntil(last: number, stop = (worker: LiveWorker): unknown => worker.running.stop()) {
    const { fixture } = this;
    if (this.parsed.length === 0) await fixture.begin([1, 2, 3, 4, 5].map((task) => [task, task, "s1", 6700] as const));
    const worker = await fixture.start(1, 6700);
    const { fs, timers } = worker.process.runtime;
    await fixture.finish(fs.writeFile("/seconds.txt", Buffer.from(range(last).join("\n").concat("\n"))));
    await fixture.finish(pause(timers, 15_000));
    await fixture.finish(Promise.resolve(stop(worker)));
  }
}

const range = (last: number) => Array.from({ length: last }, (_, index) => index + 1);
const seconds = Duration.seconds;
const tumbling: Shape = (bolt) => bolt.withTumblingWindow(seconds(10)).withTimestampField("ts");
const byCount: Shape = (bolt) => bolt.withTumblingWindow(Count.of(10));

describe("open windows across restarts", () => {
  for (const [kind, shape, expected] of [
    ["tumbling event-time", tumbling, ["1-10+10", "11-20+10", "21-30+10"]],
    [
      "sliding event-time",
      (bolt) => bolt.withWindow(seconds(20), seconds(10)).withTimestampField("ts"),
      ["1-10+10", "1-20+10", "11-30+10"],
    ],
    ["tumbling count", byCount, ["1-10+10", "11-20+10", "21-30+10"]],
    ["sliding count", (bolt) => bolt.withWindow(Count.of(20), Count.of(10)), ["1-10+10", "1-20+10", "11-30+10"]],
  ] satisfies [string, Shape, string[]][])
    it(`a ${kind} window continues, and no line is replayed`, async () => {
      const run = new Run(shape);
      for (const last of [14, 14, 27, 35, 35]) await run.readUntil(last);
      assert.deepEqual(run.windows, expected);
      assert.deepEqual(run.parsed, range(35));
    });

  it("keep a running sum in a field right", async () => {
    const run = new Run(() => new RunningSize().withWindow(Count.of(20), Count.of(10)));
    for (const last of [14, 27, 27, 45]) await run.readUntil(last);
    assert.deepEqual(run.windows, ["10", "20", "20", "20"]);
  });

  it("survive kill -9", async () => {
    const run = new Run(tumbling);
    await run.readUntil(14, (worker) => worker.process.runtime.processes.signal(worker.process.pid, "SIGKILL"));
    await run.readUntil(25);
    assert.deepEqual(run.windows, ["1-10+10", "11-20+10"]);
    assert.deepEqual(run.parsed, range(25));
  });

  it("replay their saved tuples if a result fails", async () => {
    const run = new Run(byCount);
    await run.readUntil(9);
    run.failures = 1;
    await run.readUntil(10);
    assert.deepEqual(
      run.windows.map((summary) => summary.split("+")[1]),
      ["10"],
    );
    assert.deepEqual(run.parsed, [...range(10), 10]);
  });
});
