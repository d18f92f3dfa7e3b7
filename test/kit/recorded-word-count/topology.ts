/**
 * A reliable word count that records every emit, ack, fail and counted word in files, so it survives any crash that
 * leaves the disk intact. Each step is recorded before it is acknowledged.
 */
import { appendFileSync, existsSync, mkdirSync, openSync, readFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { parseArgs } from "node:util";
import {
  BaseRichBolt,
  BaseRichSpout,
  type Conf,
  Config,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";
import { generateSentence } from "./text.ts";

const splitMs = 100;
const splitsInFlight = 100;

export interface TextOptions {
  readonly folder: string;
  readonly sentences: number;
  readonly perSecond: number;
}

/** Sentence n of the text belongs to task n mod tasks. A restarted task does not emit again what was already acked. */
export class RecordingSpout extends BaseRichSpout {
  private readonly options: TextOptions;
  private collector!: SpoutOutputCollector;
  private files!: { readonly emits: string; readonly acks: string };
  private startMs = 0;
  private life = 0;
  private attempts = 0;
  private next = 0;
  private step = 1;
  private acked!: Set<number>;
  private readonly failed: number[] = [];

  constructor(options: TextOptions) {
    super();
    this.options = options;
  }

  override open(_conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    const { folder } = this.options;
    const index = context.thisTaskIndex;
    this.collector = collector;
    this.step = context.getComponentTasks(context.thisComponentId).length;
    this.next = index;
    this.files = { emits: join(folder, `emits-${index}`), acks: join(folder, `acks-${index}`) };
    this.startMs = readStartIndex(join(folder, "start"));
    this.life = readLines(this.files.emits).filter((line) => line.startsWith("open")).length;
    this.acked = new Set(readLines(this.files.acks).map((line) => Number(line.split(" ")[0])));
    addRecord(this.files.emits, `open ${this.life} ${process.pid}`);
  }

  override nextTuple(): void {
    const again = this.failed.pop();
    if (again !== undefined) {
      this.emit(again);
      return;
    }
    const { sentences, perSecond } = this.options;
    while (this.next < sentences && this.acked.has(this.next)) this.next += this.step;
    if (this.next >= sentences || Date.now() < this.startMs + (this.next / perSecond) * 1000) return;
    const index = this.next;
    this.next += this.step;
    this.emit(index);
  }

  override ack(messageId: string): void {
    addRecord(this.files.acks, `${messageId}`);
  }

  override fail(messageId: string): void {
    addRecord(this.files.emits, `fail ${messageId}`);
    this.failed.push(Number(messageId.split(" ")[0]));
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["sentence", "index", "attempt"]);
  }

  private emit(index: number): void {
    const attempt = `${this.life}.${this.attempts++}`;
    addRecord(this.files.emits, `emit ${index} ${attempt}`);
    this.collector.emit([generateSentence(index).join(" "), index, attempt], `${index} ${attempt}`);
  }
}

/** Works slowly, so that many sentences are in flight when a process dies. */
class SplitBolt extends BaseRichBolt {
  private collector!: OutputCollector;

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override async execute(tuple: Tuple): Promise<void> {
    await setTimeout(splitMs);
    const words = tuple.getString(0).split(" ");
    for (const [position, word] of words.entries())
      this.collector.emit(tuple, [word, tuple.getNumber(1), tuple.getString(2), position]);
    this.collector.ack(tuple);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word", "index", "attempt", "position"]);
  }
}

/** The counts are lines of a file, so they survive the bolt. */
export class RecordingCountBolt extends BaseRichBolt {
  private readonly folder: string;
  private collector!: OutputCollector;
  private file = "";

  constructor(folder: string) {
    super();
    this.folder = folder;
  }

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
    this.file = join(this.folder, `counts-${context.thisTaskIndex}`);
  }

  override execute(tuple: Tuple): void {
    const [word, index, attempt, position] = tuple.getValues();
    addRecord(this.file, `${index} ${attempt} ${position} ${word}`);
    this.collector.ack(tuple);
  }
}

/** The files stay open until the worker ends. Under Wine, opening one takes as long as 15 writes. */
const descriptors = new Map<string, number>();

/** Each line is one write, so kill -9 leaves no half line. */
function addRecord(file: string, line: string): void {
  const descriptor = descriptors.get(file) ?? openSync(file, "a");
  descriptors.set(file, descriptor);
  writeSync(descriptor, `${line}\n`);
}

/** Returns the time at which the first task originally started, so that restarts do not shift the emit schedule. */
function readStartIndex(file: string): number {
  // Another task may have made the file and not written to it yet.
  appendFileSync(file, String(Date.now()));
  return Number(readFileSync(file, "utf8").slice(0, 13));
}

function readLines(file: string): string[] {
  return existsSync(file) ? readFileSync(file, "utf8").split("\n").slice(0, -1) : [];
}

export default function recordedWordCount(args: readonly string[]): TopologyDefinition {
  const { values } = parseArgs({
    args: [...args],
    options: { folder: { type: "string" }, sentences: { type: "string" }, rate: { type: "string" } },
  });
  const { folder } = values;
  if (folder === undefined) throw new Error("--folder FOLDER: where the records are kept");
  mkdirSync(folder, { recursive: true });
  const text = { folder, sentences: Number(values.sentences), perSecond: Number(values.rate) };
  const builder = new TopologyBuilder();
  builder.setSpout("spout", () => new RecordingSpout(text), 2);
  builder.setBolt("split", () => new SplitBolt(), 3).shuffleGrouping("spout");
  builder.setBolt("count", () => new RecordingCountBolt(folder), 2).fieldsGrouping("split", ["word"]);
  const conf = new Config();
  conf.setNumWorkers(3);
  conf.setMaxSpoutPending(200);
  conf.setMessageTimeoutSecs(5);
  conf.put(Config.STORM_LAB_TASK_EXECUTE_MAX_IN_FLIGHT, splitsInFlight);
  return { name: "recorded-word-count", conf, topology: builder.createTopology() };
}
