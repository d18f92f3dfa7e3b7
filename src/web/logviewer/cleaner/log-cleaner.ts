/**
 * Limits the disk usage of worker logs. It removes old folders of dead workers, then the oldest files of workers that
 * have too many, then the oldest files of all workers. Source: LogCleaner of Storm 2.8.
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import { listFolderIfExists, pause, type Runtime, Scope } from "../../../runtime/index.ts";
import {
  canDeleteForTotalLimit,
  canDeleteForWorkerLimit,
  type DeletionTotals,
  deleteOldest,
} from "./directory-cleaner.ts";
import { computeSize, type Entry, listEntries, listWorkerFolders, type WorkerFolder } from "./worker-folders.ts";

export interface CleanerSettings {
  /** `logviewer.cleanup.interval.secs`. Null means that nothing is deleted, as in Storm. */
  readonly intervalMs: number | null;
  /** `logviewer.cleanup.age.mins`. */
  readonly ageMs: number;
  /** `logviewer.max.sum.worker.logs.size.mb`, for each node. */
  readonly sumBytesMax: number;
  /** `logviewer.max.per.worker.logs.size.mb`, but at most half the sum, as in Storm. */
  readonly perWorkerBytesMax: number;
}

export interface LiveWorkers {
  readonly ids: ReadonlySet<string>;
  /** The slots of running workers, as `<topology id>/<port>`. */
  readonly slots: ReadonlySet<string>;
}

export interface CleanedNode {
  /** The node's storm.log.dir. */
  readonly folder: string;
  /** Returns the running workers. If it rejects, nothing is deleted. */
  readonly live: () => Promise<LiveWorkers>;
}

export class LogCleaner implements AsyncDisposable {
  readonly #runtime: Runtime;
  readonly #settings: CleanerSettings;
  readonly #nodes: () => Promise<readonly CleanedNode[]>;
  readonly #scope: Scope;

  constructor(runtime: Runtime, settings: CleanerSettings, nodes: () => Promise<readonly CleanedNode[]>) {
    this.#runtime = runtime;
    this.#settings = {
      ...settings,
      perWorkerBytesMax: Math.min(settings.perWorkerBytesMax, settings.sumBytesMax / 2),
    };
    this.#nodes = nodes;
    this.#scope = new Scope(runtime);
  }

  /** Cleans now and at regular intervals. */
  start(): void {
    const { log } = this.#runtime;
    const { intervalMs, sumBytesMax, perWorkerBytesMax } = this.#settings;
    const [sum, perWorker] = [sumBytesMax, perWorkerBytesMax].map((bytes) => bytes / 1024 / 1024);
    log.info(
      `configured max total size of worker logs: ${sum} MB, max total size of worker logs per directory: ${perWorker} MB`,
    );
    if (intervalMs === null) log.warn("The interval for log cleanup is not set. Skip starting log cleanup thread.");
    else this.#scope.spawn(() => this.#loop(intervalMs));
  }

  /** Cleans all nodes once. Never rejects. */
  async run(): Promise<DeletionTotals> {
    let all: DeletionTotals = { files: 0, bytes: 0 };
    try {
      for (const node of await this.#nodes()) all = sum(all, await this.#cleanNode(node));
    } catch (error) {
      this.#runtime.log.error(`Exception while cleaning up old log. ${getErrorMessage(error)}`);
    }
    return all;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#scope.close();
  }

  async #loop(intervalMs: number): Promise<void> {
    const { signal } = this.#scope;
    while (!signal.aborted) {
      await this.run();
      await pause(this.#runtime.timers, intervalMs, signal);
    }
  }

  /** Cleans one node. Never rejects, so that an error on one node does not affect the others. */
  async #cleanNode(node: CleanedNode): Promise<DeletionTotals> {
    let done: DeletionTotals = { files: 0, bytes: 0 };
    try {
      const root = await this.#runtime.fs.realPath(`${node.folder}/workers-artifacts`);
      if (root === null) return done;
      for (const folder of await listWorkerFolders(this.#runtime.fs, root))
        done = sum(done, await this.#removeOld(folder, node, root));
      return sum(done, await this.#cleanSizes(node, root));
    } catch (error) {
      this.#runtime.log.error(`Exception while cleaning up old log. ${getErrorMessage(error)}`, {
        folder: node.folder,
      });
      return done;
    }
  }

  /** Removes the whole folder when it is old and its worker is dead. */
  async #removeOld(folder: WorkerFolder, node: CleanedNode, root: string): Promise<DeletionTotals> {
    const nothing: DeletionTotals = { files: 0, bytes: 0 };
    if (this.#scope.signal.aborted || !(await this.#isOld(folder))) return nothing;
    // Running workers are listed again for each folder, since a worker may have restarted meanwhile.
    if (await this.#isAlive(folder, await node.live())) return nothing;
    const { fs, log } = this.#runtime;
    const bytes = await computeSize(fs, folder.path);
    try {
      if ((await fs.realPath(folder.path)) !== folder.path) return nothing;
      log.info(`Cleaning up: Removing ${folder.path}, ${bytes / 1000} KB`);
      await fs.remove(folder.path);
      const topology = `${root}/${folder.slot.split("/")[0]}`;
      if ((await listFolderIfExists(fs, topology)).length === 0) await fs.remove(topology);
      return { files: 1, bytes };
    } catch (error) {
      log.error(`Could not remove ${folder.path}: ${getErrorMessage(error)}`);
      return nothing;
    }
  }

  async #isOld({ path }: WorkerFolder): Promise<boolean> {
    const { fs, clock } = this.#runtime;
    const since = clock.nowMs() - this.#settings.ageMs;
    const stat = await fs.stat(path);
    if (stat === null || stat.modifiedMs > since) return false;
    return (await listEntries(fs, path)).every(({ modifiedMs }) => modifiedMs <= since);
  }

  async #cleanSizes(node: CleanedNode, root: string): Promise<DeletionTotals> {
    const { perWorkerBytesMax, sumBytesMax } = this.#settings;
    const folders = await listWorkerFolders(this.#runtime.fs, root);
    const live = await node.live();
    const living = new Set<string>();
    for (const folder of folders) if (await this.#isAlive(folder, live)) living.add(folder.path);
    const createRule =
      (canDelete: (isAlive: boolean, entry: Entry) => boolean) => (folder: WorkerFolder, entry: Entry) =>
        canDelete(living.has(folder.path), entry);
    let done: DeletionTotals = { files: 0, bytes: 0 };
    for (const folder of folders) {
      const of = `worker directory: ${folder.path} is over per-worker`;
      const quota = { bytes: perWorkerBytesMax, of, canDelete: createRule(canDeleteForWorkerLimit) };
      done = sum(done, await deleteOldest(this.#runtime, this.#scope.signal, [folder], quota));
    }
    const quota = {
      bytes: sumBytesMax,
      of: "log root directory is over global",
      canDelete: createRule(canDeleteForTotalLimit),
    };
    return sum(done, await deleteOldest(this.#runtime, this.#scope.signal, folders, quota));
  }

  /** Returns true if the folder's worker is running, judging by its slot or by the id in its worker.yaml. */
  async #isAlive({ path, slot }: WorkerFolder, { ids, slots }: LiveWorkers): Promise<boolean> {
    if (slots.has(slot)) return true;
    const { fs } = this.#runtime;
    const file = `${path}/worker.yaml`;
    if ((await fs.realPath(file)) !== file || (await fs.stat(file))?.kind !== "file") return false;
    const text = Buffer.from(await fs.readFile(file)).toString("utf8");
    const [, id] = /(?:^|[{,])\s*["']?worker-id["']?\s*:\s*["']?([\w-]+)/m.exec(text) ?? [];
    return id !== undefined && ids.has(id);
  }
}

function sum(a: DeletionTotals, b: DeletionTotals): DeletionTotals {
  return { files: a.files + b.files, bytes: a.bytes + b.bytes };
}
