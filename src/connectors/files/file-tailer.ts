/** Keeps the files of one FileSpout task open, reads them in turn, and stores their offsets once a second. */
import { getErrorMessage, type MaybeAsync, SerialQueue } from "../../platform/base/index.ts";
import type { Runtime, Timer } from "../../runtime/index.ts";
import type { SavedContent } from "../../storm/topology/index.ts";
import type { PartitionFilter } from "../set-aside.ts";
import type { FileTracker } from "./file-tracker.ts";
import { type FoundFile, openFound } from "./find-files.ts";
import type { Line } from "./lines.ts";
import { TailedFile } from "./tailed-file.ts";
import type { TrackedFile } from "./tracked-file.ts";

/** How often new files are looked for and offsets are stored. */
const roundMs = 1000;

export interface ReadLines {
  readonly file: TrackedFile;
  readonly lines: readonly Line[];
}

export class FileTailer {
  private readonly runtime: Runtime;
  private readonly tracker: FileTracker;
  private readonly onFound: (count: number) => MaybeAsync<void>;
  /** The open files, least recently read first. */
  private readonly open = new Map<TrackedFile, TailedFile>();
  /** The unreadable files whose error has already been logged. */
  private readonly unreadable = new WeakSet<TrackedFile>();
  /** Keeps a scan from moving an offset during a read. */
  private readonly turns = new SerialQueue();
  private timer: Timer | null = null;
  private round: Promise<void> | null = null;

  /** `onFound` is called after each scan with the total number of files for all tasks. */
  constructor(runtime: Runtime, tracker: FileTracker, onFound: (count: number) => MaybeAsync<void>) {
    this.runtime = runtime;
    this.tracker = tracker;
    this.onFound = onFound;
  }

  async begin(): Promise<void> {
    await this.scan();
    this.timer = this.runtime.timers.every(roundMs, () => {
      this.round ??= this.runRound();
    });
  }

  /** Returns why a savepoint cannot hold the file offsets, or null if it can. */
  findRefusal(): SavedContent | null {
    const files = [...this.tracker.files.values()];
    return files.flatMap(({ path, acked }) => acked.findRefusal(`${path}:${acked.position}`) ?? [])[0] ?? null;
  }

  listOpen(): [TrackedFile, TailedFile][] {
    return [...this.open];
  }

  /** Returns the next lines of one file. Returns "read" if all files are read to the end, and otherwise "later". */
  next(filter: PartitionFilter = () => true): Promise<ReadLines | "read" | "later"> {
    return this.turns.run(async () => {
      let isAllRead = !this.tracker.isWaiting;
      for (const [file, tailed] of this.open) {
        const answer = filter(file.key) ? await tailed.poll() : "skipped";
        if (typeof answer === "object") {
          this.open.delete(file);
          this.open.set(file, tailed);
          return { file, lines: answer.lines };
        }
        if (answer !== "pending") isAllRead = false;
        const isOver = answer === "changed" || (answer === "pending" && tailed.isAbandoned);
        if (isOver && file.found === null) await this.release(file);
      }
      return isAllRead ? "read" : "later";
    });
  }

  async close(): Promise<void> {
    this.timer?.cancel();
    await this.round;
    await this.tryToKeep(() => this.tracker.store());
    await this.turns.run(() => Promise.all([...this.open.keys()].map((file) => this.release(file))));
  }

  private async runRound(): Promise<void> {
    await this.tryToKeep(async () => {
      await this.scan();
      await this.tracker.store();
    });
    this.round = null;
  }

  /** Runs `work` and tolerates a failure (a ZooKeeper outage), because the next round retries it. */
  private async tryToKeep(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      this.runtime.log.info(`could not save the file positions: ${getErrorMessage(error)}`);
    }
  }

  private async scan(): Promise<void> {
    const listed = await this.tracker.list();
    await this.onFound(listed.length);
    await this.turns.run(() => this.follow(listed));
  }

  /** Closes the files whose content has moved, and opens the new ones. */
  private async follow(listed: readonly FoundFile[]): Promise<void> {
    try {
      await this.tracker.scan(listed);
    } finally {
      const inodes = new Set([...this.tracker.files.values()].map(({ found }) => found?.inode));
      for (const [file, { inode }] of this.open) {
        const isSuperseded = file.found === null && inodes.has(inode);
        if (isSuperseded || file.isEdited || file.inode !== inode) await this.release(file);
      }
    }
    const unopened = [...this.tracker.files.values()].filter((file) => !this.open.has(file));
    for (const file of unopened) if (file.found !== null) await this.tail(file, file.found);
  }

  /** An unreadable file is retried each round, and does not block the others. */
  private async tail(file: TrackedFile, found: FoundFile): Promise<void> {
    const { fs, clock, log } = this.runtime;
    try {
      const handle = await openFound(fs, found);
      if (handle !== null) this.open.set(file, new TailedFile(clock, file, found, handle));
    } catch (error) {
      if (!this.unreadable.has(file)) log.error(`${found.path} cannot be read: ${getErrorMessage(error)}`);
      this.unreadable.add(file);
    }
  }

  private async release(file: TrackedFile): Promise<void> {
    const tailed = this.open.get(file);
    this.open.delete(file);
    await tailed?.handle.close();
  }
}
