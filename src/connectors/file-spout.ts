/** Emits the lines of files as they grow, like `tail -F`, each at least once. */
import { resolve } from "../platform/base/paths.ts";
import {
  BaseRichSpout,
  type Conf,
  getFileOffsetsPath,
  isLocalRun,
  type OutputFieldsDeclarer,
  type PartitionStatus,
  resolveStatePath,
  type SourceFlow,
  type SpoutOutputCollector,
  type SystemContext,
  stateKeys,
  type TopologyContext,
  toSystemContext,
} from "../storm/topology/index.ts";
import { FileOffsets, findTaskIndex } from "./files/file-offsets.ts";
import { checkFileOptions, type FileSpoutOptions } from "./files/file-options.ts";
import { FileTailer, type ReadLines } from "./files/file-tailer.ts";
import { FileTracker } from "./files/file-tracker.ts";
import { requireFilesHost } from "./files/files-host.ts";
import type { Line } from "./files/lines.ts";
import { MissingFiles } from "./files/missing-files.ts";
import { restoreFiles, saveFiles } from "./files/saved-files.ts";
import type { TrackedFile } from "./files/tracked-file.ts";
import { createInFlightLimit } from "./in-flight-limit.ts";
import { RetryBackoff } from "./retry-backoff.ts";
import { findPartitionFilter, type PartitionFilter, SetAside } from "./set-aside.ts";
import { Unacked } from "./unacked.ts";

/** When nothing is left to read, the files are checked again after this time. */
const pollIntervalMs = 100;
/** Stands for the files that the spout has found but not yet opened. */
const unknownFile: PartitionStatus = ["new", "backlog", ""];

/** An emitted line. It is the message id, which debugging shows as `app.log:1234`. */
class EmittedLine {
  readonly file: TrackedFile;
  readonly line: Line;
  failures = 0;
  emittedMs = 0;

  constructor(file: TrackedFile, line: Line) {
    this.file = file;
    this.line = line;
  }

  get partitionId(): string {
    return this.file.key;
  }

  get position(): number {
    return this.line.from;
  }

  get bytes(): number {
    return this.line.to - this.line.from;
  }

  toJSON(): string {
    return `${this.file.path}:${this.line.from}`;
  }
}

/**
 * Emits `line` and `file` (the path) for each line of the files that match a pattern: a folder, a path, or a glob with
 * `*` and `?`, and with `**` for subfolders.
 *
 * The files are divided among the spout's tasks, so each task must see all of them: on one machine, or in a shared
 * folder. Renamed files are read to their end, and new files are found within a second. A failed line is replayed with
 * increasing delays. The acked positions are stored in ZooKeeper under the topology and spout names. A restarted worker
 * or a resubmitted topology resumes from them; `submit --fresh` starts over. `storm-lab local` exits when every file is
 * read. If a task moves to a host without these files, the whole topology moves back.
 *
 * @example
 * new TopologyBuilder().setSpout("lines", new FileSpout("/var/log/nginx/access.log*"), 2);
 */
export class FileSpout extends BaseRichSpout {
  private readonly pattern: string;
  private readonly options: FileSpoutOptions;
  private context!: SystemContext;
  private collector!: SpoutOutputCollector;
  private files!: FileTailer;
  private backoff!: RetryBackoff;
  private read: ReadLines | null = null;
  private nextLine = 0;
  private readonly aside = new SetAside<EmittedLine>();
  private unacked!: Unacked<EmittedLine>;
  private nextPollMs = 0;

  /** A relative path is resolved against the folder where the topology is started or submitted. */
  constructor(pattern: string, options: FileSpoutOptions = {}) {
    super();
    checkFileOptions("FileSpout", options);
    this.options = options;
    this.pattern = resolve(pattern);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["line", "file"]);
  }

  /** Returns the conf keys that tell `submit` which files the spout reads, and that it resumes from saved offsets. */
  getComponentConfiguration(): Conf {
    return { [stateKeys.kind]: "position", [stateKeys.files]: [this.pattern] };
  }

  /** Loads the saved offsets, and begins to follow this task's share of the files. */
  override async open(conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): Promise<void> {
    this.context = toSystemContext(context);
    this.collector = collector;
    this.unacked = new Unacked(createInFlightLimit(conf, this.context));
    const { runtime, thisTaskIndex, thisComponentId } = this.context;
    this.backoff = new RetryBackoff(runtime.timers);
    const tasks = context.getComponentTasks(thisComponentId).length;
    const isMine = (key: string) => findTaskIndex(key, tasks) === thisTaskIndex;
    const path = resolveStatePath(context, `${getFileOffsetsPath(context.topologyName)}/${thisComponentId}`);
    const offsets = new FileOffsets(this.context.transactional, path, this.context.host);
    const restored = this.context.savepoints.findRestored("files");
    if (restored !== null) await offsets.replace(await restoreFiles(this.context, this.pattern, restored), isMine);
    const kept = await offsets.load();
    await requireFilesHost(this.context, kept);
    const missing = thisTaskIndex === 0 ? new MissingFiles(this.context, this.pattern) : null;
    const { pattern, options } = this;
    const share = tasks > 1 ? { isMine } : {};
    const tracker = new FileTracker({ context: this.context, pattern, options, offsets, ...share }, kept);
    this.files = new FileTailer(runtime, tracker, (count) => missing?.check(count));
    this.context.addFailureCleanup(() => this.close());
    await this.files.begin();
    const flow = this.context.sourceFlow;
    flow?.describe({
      list: () => [...this.listPartitions(flow), ...(tracker.isWaiting ? [unknownFile] : [])],
      locate: (messageId) => (messageId instanceof EmittedLine ? messageId : null),
    });
    // A savepoint waits until the task has stored its offsets, which it does once a second.
    this.context.savepoints.add({
      isAtRest: () => tracker.isStored,
      save: async () => {
        const own = (await offsets.load()).filter(({ key }) => isMine(key));
        return this.files.findRefusal() ?? { kind: "files", entries: saveFiles(runtime, this.pattern, own) };
      },
    });
  }

  override nextTuple(): void | Promise<void> {
    const failed = this.unacked.next();
    if (failed !== undefined) this.emit(failed);
    else {
      const filter = findPartitionFilter(this.context.sourceFlow, this.unacked.isFull);
      if (filter === null) return;
      const emitted = this.takeLine(filter);
      if (emitted === undefined) return this.readOn(filter);
      this.unacked.add(emitted);
      this.emit(emitted);
    }
  }

  /** Marks the line as processed, so that the saved offset can move past it. */
  override ack(messageId: unknown): void {
    const emitted = messageId as EmittedLine;
    this.unacked.ack(emitted);
    emitted.file.acked.add(emitted.line.from, emitted.line.to);
  }

  /** Emits the line again after a delay. */
  override fail(messageId: unknown): void {
    const emitted = messageId as EmittedLine;
    this.unacked.fail(emitted);
    this.backoff.schedule(++emitted.failures, () => {
      this.unacked.retry(emitted);
      this.context.wakeUp();
    });
  }

  /** Stops following the files. */
  override close(): Promise<void> {
    this.backoff.cancel();
    return this.files.close();
  }

  private emit(emitted: EmittedLine): void {
    this.collector.emit([emitted.line.text, emitted.file.path], emitted);
  }

  private takeLine(filter: PartitionFilter): EmittedLine | undefined {
    const { read, aside } = this;
    const earlier = aside.take(filter);
    if (earlier !== undefined || read === null) return earlier;
    const { file, lines } = read;
    const isWanted = filter(file.key);
    while (this.nextLine < lines.length) {
      const emitted = new EmittedLine(file, lines[this.nextLine++] as Line);
      if (isWanted) return emitted;
      aside.add(file.key, emitted);
    }
    return undefined;
  }

  /** At a limit, the spout does not wait for each old file to become idle, which would take a minute per file. */
  private listPartitions(flow: SourceFlow): PartitionStatus[] {
    const { read, aside } = this;
    const isAtLimit = flow.isAtLimit || this.unacked.isFull;
    return this.files.listOpen().map(([file, { hasUnread, isAbandoned }]) => {
      const isEmitting = aside.has(file.key) || (read?.file === file && this.nextLine < read.lines.length);
      if (hasUnread || isEmitting) return [file.key, "backlog", file.path];
      return [file.key, isAtLimit && (isAbandoned || isLocalRun(this.context)) ? "finished" : "read", file.path];
    });
  }

  private async readOn(filter: PartitionFilter): Promise<void> {
    const { clock } = this.context.runtime;
    if (clock.monotonicMs() < this.nextPollMs) return;
    const next = await this.files.next(filter);
    if (typeof next === "object") {
      this.read = next;
      this.nextLine = 0;
      // Yield if all lines of this read were already acked. Skipping gigabytes of them at once would block acks.
      if (next.lines.length === 0) this.context.wakeUp();
      else await this.nextTuple();
      return;
    }
    this.read = null;
    this.nextPollMs = clock.monotonicMs() + pollIntervalMs;
    if (next === "read" && this.backoff.isEmpty && this.aside.isEmpty) this.collector.exhausted();
  }
}
