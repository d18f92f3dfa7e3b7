/** Runs a description on storm-lab, in virtual time. WindowsInterpreter.java does the same on Apache Storm. */
import {
  BaseWindowedBolt,
  type Conf,
  Count,
  Duration,
  JoinBolt,
  type OutputCollector,
  type OutputFieldsDeclarer,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
  type TupleWindow,
} from "../../../src/index.ts";
import { pause } from "../../../src/runtime/index.ts";
import { bolt, spout } from "../../kit/scripted-components.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";
import { decodeValue, encodeValue } from "../values.ts";
import {
  type Extent,
  getFailedName,
  getRowName,
  listFields,
  type WindowsDescription,
  type WindowsResult,
} from "./description.ts";

type Log = { -readonly [Name in keyof WindowsResult]: Array<WindowsResult[Name][number]> };

/** The topology's watermark interval. Rows arrive only `rowMs` apart, so the watermark advances only in a pause. */
const intervalMs = 1000;
const firstRowMs = 200;
const rowMs = 5;

export async function runWindows(description: WindowsDescription): Promise<WindowsResult> {
  const { inputs, selector, join, eventTime } = description;
  const log: Log = { windows: [], results: [], fields: [], late: [], acked: [], failed: [] };
  const cluster = new VirtualCluster();
  const builder = new TopologyBuilder();
  const windowed = builder.setBolt("window", () => configure(createBolt(description, log), description));
  if (selector === "STREAM") builder.setSpout("rows", createSpout(description, inputs, cluster, log));
  for (const input of inputs) {
    if (selector === "STREAM") windowed.globalGrouping("rows", input);
    else windowed.globalGrouping(builder.setSpout(input, createSpout(description, [input], cluster, log)));
  }
  const sink = builder.setBolt("sink", createSink(description, log));
  sink.globalGrouping("window", join?.outputStream ?? "default");
  if (eventTime?.hasLateStream) sink.globalGrouping("window", "late");
  const endMs = cluster.world.nowMs + getDueMs(description, description.rows.length) + firstRowMs;
  const running = await cluster.submit(builder.createTopology(), {
    "topology.enable.message.timeouts": false,
    "topology.bolts.watermark.event.interval.ms": intervalMs,
  });
  await cluster.finish(pause(cluster.runtime.timers, endMs - cluster.world.nowMs), "all rows are processed");
  const result = structuredClone(log);
  await cluster.finish(running.kill(), "the topology is killed");
  if (cluster.errors.length > 0) throw cluster.errors[0];
  return result;
}

/** Returns the time from the topology's start to the row with this index. */
function getDueMs({ rows }: WindowsDescription, index: number): number {
  return rows.slice(0, index).filter((row) => row.pause).length * intervalMs + firstRowMs + index * rowMs;
}

function createSpout(description: WindowsDescription, inputs: readonly string[], cluster: VirtualCluster, log: Log) {
  const getStream = (input: string) => (description.selector === "STREAM" ? input : "default");
  const waiting = [...description.rows.entries()].filter(([, { input }]) => inputs.includes(input));
  const startMs = cluster.world.nowMs;
  return spout({
    declares: Object.fromEntries(inputs.map((input) => [getStream(input), listFields(input)])),
    nextTuple: async (collector) => {
      const [index, row] = waiting.shift() ?? [];
      if (index === undefined || row === undefined) return;
      await pause(cluster.runtime.timers, startMs + getDueMs(description, index) - cluster.world.nowMs);
      const name = getRowName(row, index);
      const key = decodeValue(row.key);
      collector.emit(getStream(row.input), [name, row.time, key, row.isFlat ? null : { id: key }, name], name);
    },
    ack: (name) => void log.acked.push(name as string),
    fail: (name) => void log.failed.push(name as string),
  });
}

function createBolt({ join, selector }: WindowsDescription, log: Log): BaseWindowedBolt {
  if (join === null) return new NamesBolt(log);
  class SeenJoinBolt extends JoinBolt {
    override execute(window: TupleWindow): void {
      recordWindow(window, log);
      super.execute(window);
    }
  }
  const joinBolt =
    selector === "SOURCE" ? new SeenJoinBolt("a", join.field) : new SeenJoinBolt(selector, "a", join.field);
  for (const { type, input, field, prior } of join.clauses) joinBolt[type](input, field, prior);
  if (join.outputStream !== null) joinBolt.withOutputStream(join.outputStream);
  return joinBolt.select(join.select);
}

function configure(windowed: BaseWindowedBolt, { length, slide, eventTime }: WindowsDescription): BaseWindowedBolt {
  const convert = (extent: Extent) => ("count" in extent ? Count.of(extent.count) : Duration.of(extent.ms));
  if (slide === null) windowed.withWindow(convert(length));
  else windowed.withWindow(convert(length), convert(slide));
  if (eventTime === null) return windowed;
  if (eventTime.hasLateStream) windowed.withLateTupleStream("late");
  if (eventTime.intervals !== undefined) windowed.withWatermarkInterval(Duration.of(eventTime.intervals * intervalMs));
  return windowed.withTimestampField("time").withLag(Duration.of(eventTime.lagMs));
}

class NamesBolt extends BaseWindowedBolt {
  readonly #log: Log;
  #collector!: OutputCollector;

  constructor(log: Log) {
    super();
    this.#log = log;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["names"]);
  }

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.#collector = collector;
  }

  override execute(window: TupleWindow): void {
    recordWindow(window, this.#log);
    this.#collector.emit([listNames(window.get())]);
  }
}

function recordWindow(window: TupleWindow, log: Log): void {
  log.windows.push({
    rows: listNames(window.get()),
    fresh: listNames(window.getNew()),
    expired: listNames(window.getExpired()),
    start: window.getStartTimestamp(),
    end: window.getEndTimestamp(),
  });
}

function listNames(tuples: readonly Tuple[]): string[] {
  return tuples.map((tuple) => tuple.getString(0));
}

function createSink(description: WindowsDescription, log: Log) {
  const failedName = getFailedName(description);
  // A result that is emitted again has the same list of values.
  const seen = new WeakSet<readonly unknown[]>();
  return bolt({
    execute: (tuple, collector) => {
      if (tuple.getSourceStreamId() === "late") {
        const late = tuple.getValueByField("late_tuple") as { readonly name: string };
        log.late.push({ row: late.name, isTuple: "getValues" in late });
        return collector.ack(tuple);
      }
      if (seen.has(tuple.getValues())) return collector.ack(tuple);
      seen.add(tuple.getValues());
      log.results.push(tuple.getValues().map(encodeValue));
      log.fields = [...tuple.getFields().names];
      if (tuple.getValues().flat().includes(failedName)) collector.fail(tuple);
      else collector.ack(tuple);
    },
  });
}
