/** Runs a description on storm-lab, in virtual time. AcksInterpreter.java does the same on Apache Storm. */
import {
  BaseRichBolt,
  BaseRichSpout,
  type BoltDeclarer,
  type Conf,
  type CustomStreamGrouping,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  StormLabError,
  type StreamFields,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
} from "../../../src/index.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";
import { decodeValue, encodeValue } from "../values.ts";
import {
  type AcksDescription,
  type AcksResult,
  type Action,
  type BoltDescription,
  type Execution,
  fieldNames,
  type Input,
  type Row,
  streamIds,
  type Target,
} from "./description.ts";

type Log = { [Name in keyof AcksResult]: Array<AcksResult[Name][number]> };

type Declarer = BoltDeclarer<StreamFields>;

interface Received {
  readonly tuple: Tuple;
  readonly execution: Execution;
}

/** Virtual time. No step of a description waits, so everything is at rest long before. */
const runMs = 500;

export async function runAcks(description: AcksDescription): Promise<AcksResult> {
  const log: Log = { callbacks: [], executions: [], refusedEmits: [] };
  const builder = new TopologyBuilder();
  for (const [number, { rows }] of description.spouts.entries())
    builder.setSpout(`s${number}`, () => new RowSpout(rows, log));
  for (const [number, bolt] of description.bolts.entries()) {
    const declarer = builder.setBolt(`b${number}`, () => new ScriptedBolt(bolt, log), bolt.tasks);
    for (const input of bolt.inputs) subscribe(declarer, input);
  }
  const cluster = new VirtualCluster();
  const running = await cluster.submit(builder.createTopology(), {
    "topology.workers": description.workers,
    "topology.acker.executors": description.ackers,
    "topology.enable.message.timeouts": false,
  });
  const endMs = cluster.world.nowMs + runMs;
  await cluster.runUntil(() => cluster.world.nowMs >= endMs, "the run is at rest");
  await cluster.finish(running.kill(), "the topology is killed");
  if (cluster.errors.length > 0) throw cluster.errors[0];
  return log;
}

class RowSpout extends BaseRichSpout {
  readonly #rows: readonly Row[];
  readonly #log: Log;
  #context!: TopologyContext;
  #collector!: SpoutOutputCollector;
  #turn = 0;

  constructor(rows: readonly Row[], log: Log) {
    super();
    this.#rows = rows;
    this.#log = log;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declareStreams(declarer);
  }

  override open(_conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.#context = context;
    this.#collector = collector;
  }

  override nextTuple(): void {
    const turn = this.#turn++;
    const row = this.#rows[turn];
    if (row === undefined) return;
    const id = `${this.#context.thisComponentId}.${turn}`;
    const messageId = { given: id, null: null, none: undefined }[row.messageId];
    const values = [id, row.messageId === "given" ? id : "", turn, decodeValue(row.key)];
    tryEmit(this.#log, id, () => {
      if (row.direct === undefined) this.#collector.emit(row.stream, values, messageId);
      else this.#collector.emitDirect(findTask(this.#context, row.direct), row.stream, values, messageId);
    });
  }

  override ack(row: unknown): void {
    this.#log.callbacks.push({ type: "ack", row: row as string | null });
  }

  override fail(row: unknown): void {
    this.#log.callbacks.push({ type: "fail", row: row as string | null });
  }
}

class ScriptedBolt extends BaseRichBolt {
  readonly #scripts: BoltDescription["scripts"];
  readonly #log: Log;
  #context!: TopologyContext;
  #collector!: OutputCollector;
  #previous: Received | undefined;

  constructor({ scripts }: BoltDescription, log: Log) {
    super();
    this.#scripts = scripts;
    this.#log = log;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declareStreams(declarer);
  }

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.#context = context;
    this.#collector = collector;
  }

  override execute(tuple: Tuple): void {
    const [id, rows, turn, key] = tuple.getValues() as [string, string, number, unknown];
    const execution: Execution = {
      bolt: this.#context.thisComponentId,
      taskIndex: this.#context.thisTaskIndex,
      from: tuple.getSourceComponent(),
      stream: tuple.getSourceStreamId(),
      id,
      rows,
      key: encodeValue(key),
      roots: tuple.getMessageId().size,
      history: [],
      isHeld: false,
    };
    this.#log.executions.push(execution);
    const input = { tuple, execution };
    const script = this.#scripts[turn % this.#scripts.length] ?? [];
    for (const [step, action] of script.entries()) this.#act(action, input, `${id}/${execution.bolt}.${step}`);
    this.#previous = input;
  }

  #act(action: Action, input: Received, childId: string): void {
    const names = action.type === "emit" ? action.anchors : [action.subject];
    const subjects = names.flatMap((name) => (name === "input" ? input : (this.#previous ?? [])));
    for (const subject of subjects) subject.execution.isHeld ||= subject !== input;
    if (action.type === "emit") {
      tryEmit(this.#log, childId, () => this.#emit(action, input, subjects, childId));
      return;
    }
    for (const { tuple, execution } of subjects) {
      if (action.type === "reset-timeout") this.#collector.resetTimeout(tuple);
      else {
        this.#collector[action.type](tuple);
        execution.history.push(action.type);
      }
    }
  }

  #emit({ stream, direct }: Target, input: Received, anchors: readonly Received[], id: string): void {
    const rows = new Set(anchors.flatMap(({ execution }) => execution.rows.split(" ")).filter((row) => row !== ""));
    const values = [id, [...rows].sort().join(" "), input.tuple.getValue(2), input.tuple.getValue(3)];
    const tuples = anchors.map(({ tuple }) => tuple);
    // storm-lab has a faster path for a single anchor.
    const anchor = tuples.length === 1 ? (tuples[0] as Tuple) : tuples;
    if (direct !== undefined) this.#collector.emitDirect(findTask(this.#context, direct), stream, anchor, values);
    else if (this.#collector.emit(stream, anchor, values).length === 0) return;
    for (const { execution } of anchors) execution.history.push("emit");
  }
}

class TurnGrouping implements CustomStreamGrouping {
  #tasks: readonly number[] = [];

  prepare(_context: unknown, _stream: unknown, tasks: readonly number[]): void {
    this.#tasks = tasks;
  }

  chooseTasks(_taskId: number, values: readonly unknown[]): readonly number[] {
    const turn = values[2] as number;
    const task = this.#tasks[turn % this.#tasks.length] as number;
    return Array.from({ length: (turn + 1) % 3 }, () => task);
  }
}

function subscribe(declarer: Declarer, { from, stream, grouping }: Input): Declarer {
  switch (grouping.type) {
    case "shuffle":
      return declarer.shuffleGrouping(from, stream);
    case "none":
      return declarer.noneGrouping(from, stream);
    case "local-or-shuffle":
      return declarer.localOrShuffleGrouping(from, stream);
    case "all":
      return declarer.allGrouping(from, stream);
    case "global":
      return declarer.globalGrouping(from, stream);
    case "direct":
      return declarer.directGrouping(from, stream);
    case "custom":
      return declarer.customGrouping(from, () => new TurnGrouping(), stream);
    case "fields":
      return declarer.fieldsGrouping(from, stream, grouping.fields);
    case "partial-key":
      return declarer.partialKeyGrouping(from, stream, grouping.fields);
  }
}

function declareStreams(declarer: OutputFieldsDeclarer): void {
  for (const stream of streamIds) declarer.declareStream(stream, stream === "direct", fieldNames);
}

function findTask(context: TopologyContext, { bolt, index }: NonNullable<Target["direct"]>): number {
  return context.getComponentTasks(bolt)[index] as number;
}

function tryEmit(log: Log, id: string, emit: () => void): void {
  try {
    emit();
  } catch (error) {
    if (!(error instanceof StormLabError) || error.code !== "SL-EMIT-DIRECT") throw error;
    log.refusedEmits.push(id);
  }
}
