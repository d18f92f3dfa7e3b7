/** The spout and the bolt that follow a description. They run on storm-lab, and as subprocesses on Apache Storm. */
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
  type TopologyContext,
  type Tuple,
} from "storm-lab";
import { decodeValue, encodeValue } from "../values.ts";
import {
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

export interface Environment {
  readonly log: Log;
  wait(context: TopologyContext, ms: number): Promise<unknown>;
  countRoots(tuple: Tuple): number;
}

type Declarer = BoltDeclarer<StreamFields>;

interface Received {
  readonly tuple: Tuple;
  readonly execution: Execution;
}

export function createLog(): Log {
  return { callbacks: [], executions: [], refusedEmits: [] };
}

export class RowSpout extends BaseRichSpout {
  readonly #rows: readonly Row[];
  protected readonly environment: Environment;
  protected context!: TopologyContext;
  protected collector!: SpoutOutputCollector;
  #turn = 0;

  constructor(rows: readonly Row[], environment: Environment) {
    super();
    this.#rows = rows;
    this.environment = environment;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declareStreams(declarer);
  }

  override open(_conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.context = context;
    this.collector = collector;
  }

  protected get hasRows(): boolean {
    return this.#turn < this.#rows.length;
  }

  override nextTuple(): void | Promise<void> {
    const turn = this.#turn++;
    const row = this.#rows[turn];
    if (row === undefined) return;
    if (row.pauseMs === undefined) return this.#emit(row, turn);
    return this.environment.wait(this.context, row.pauseMs).then(() => this.#emit(row, turn));
  }

  #emit(row: Row, turn: number): void {
    const id = `${this.context.thisComponentId}.${turn}`;
    const messageId = { given: id, null: null, none: undefined }[row.messageId];
    const values = [id, row.messageId === "given" ? id : "", turn, decodeValue(row.key)];
    tryEmit(this.environment.log, id, () => {
      if (row.direct === undefined) this.collector.emit(row.stream, values, messageId);
      else this.collector.emitDirect(findTask(this.context, row.direct), row.stream, values, messageId);
    });
  }

  override ack(row: unknown): void {
    this.environment.log.callbacks.push({ type: "ack", row: row as string | null });
  }

  override fail(row: unknown): void {
    this.environment.log.callbacks.push({ type: "fail", row: row as string | null });
  }
}

export class ScriptedBolt extends BaseRichBolt {
  readonly #scripts: BoltDescription["scripts"];
  readonly #delayMs: number | undefined;
  protected readonly environment: Environment;
  protected context!: TopologyContext;
  protected collector!: OutputCollector;
  #previous: Received | undefined;

  constructor({ scripts, delayMs }: BoltDescription, environment: Environment) {
    super();
    this.#scripts = scripts;
    this.#delayMs = delayMs;
    this.environment = environment;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declareStreams(declarer);
  }

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.context = context;
    this.collector = collector;
  }

  override execute(tuple: Tuple): void | Promise<void> {
    if (this.#delayMs === undefined) return this.#runScript(tuple);
    return this.environment.wait(this.context, this.#delayMs).then(() => this.#runScript(tuple));
  }

  #runScript(tuple: Tuple): void {
    const [id, rows, turn, key] = tuple.getValues() as [string, string, number, unknown];
    const execution: Execution = {
      bolt: this.context.thisComponentId,
      taskIndex: this.context.thisTaskIndex,
      from: tuple.getSourceComponent(),
      stream: tuple.getSourceStreamId(),
      id,
      rows,
      key: encodeValue(key),
      roots: this.environment.countRoots(tuple),
      history: [],
      isHeld: false,
    };
    this.environment.log.executions.push(execution);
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
      tryEmit(this.environment.log, childId, () => this.#emit(action, input, subjects, childId));
      return;
    }
    for (const { tuple, execution } of subjects) {
      if (action.type === "reset-timeout") this.collector.resetTimeout(tuple);
      else {
        this.collector[action.type](tuple);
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
    if (direct !== undefined) this.collector.emitDirect(findTask(this.context, direct), stream, anchor, values);
    else if (!hasTasks(this.collector.emit(stream, anchor, values))) return;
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

export function subscribe(declarer: Declarer, { from, stream, grouping }: Input): Declarer {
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

/**
 * Returns whether an emit reached any task. In a subprocess, reading `tasks` throws if Storm chose the tasks itself.
 * The groupings for which that happens always choose at least one task.
 */
function hasTasks(tasks: readonly number[]): boolean {
  try {
    return tasks.length > 0;
  } catch (error) {
    if (!(error instanceof StormLabError) || error.code !== "SL-CHILD-UNTOLD") throw error;
    return true;
  }
}

function tryEmit(log: Log, id: string, emit: () => void): void {
  try {
    emit();
  } catch (error) {
    if (!(error instanceof StormLabError) || error.code !== "SL-EMIT-DIRECT") throw error;
    log.refusedEmits.push(id);
  }
}
