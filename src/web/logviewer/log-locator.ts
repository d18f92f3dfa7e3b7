/**
 * Finds logs by name: `<topology id>/<port>/worker.log` and similar files under a node's workers-artifacts, and
 * daemons' logs in a node's log folder. A name never resolves outside these folders, even through a symbolic link.
 */
import { pushAll } from "../../platform/base/index.ts";
import { listFolderIfExists, type Runtime } from "../../runtime/index.ts";

/** The log folders of each node, keyed by its host name in the UI. */
export type LogFolders = Readonly<Record<string, readonly string[]>>;

export interface LogFile {
  readonly host: string;
  /** The name by which clients request the log. */
  readonly name: string;
  readonly isDaemon: boolean;
  readonly size: number;
  readonly modifiedMs: number;
}

export interface LogLocation {
  readonly host: string;
  readonly path: string;
  readonly size: number;
}

const artifacts = "workers-artifacts";
/** The file system's limit for names. A longer name would cause an error instead of "not found". */
const nameBytesMax = 255;
/**
 * The files that workers and daemons write as logs.
 * Other files in the folder (pids, results, the user's own) are not served.
 */
const workerLog = /^(?:worker\.log|events\.log|gc\.log|tuple-steps\.jsonl)(?:\.[\w.]+)?$/;
const daemonLog = /^[\w-]+\.(?:log|out)(?:\.[\w.]+)?$/;

export class LogLocator {
  readonly #runtime: Runtime;
  readonly #folders: () => Promise<LogFolders>;

  constructor(runtime: Runtime, folders: () => Promise<LogFolders>) {
    this.#runtime = runtime;
    this.#folders = folders;
  }

  /**
   * Finds the log on this host, or on the first that has it.
   * Null means that there is none, or the name cannot belong to a log.
   */
  async find(name: string, isDaemon: boolean, host: string | null): Promise<LogLocation | null> {
    const inside = isDaemon ? toDaemonPath(name) : toWorkerPath(name);
    if (inside === null) return null;
    for (const [each, folder] of await this.#listFolders()) {
      if (host !== null && each !== host) continue;
      const path = await this.#resolveWithin(folder, inside);
      const stat = path === null ? null : await this.#runtime.fs.stat(path);
      if (path !== null && stat?.kind === "file") return { host: each, path, size: stat.size };
    }
    return null;
  }

  /** Returns all logs, or only those of one topology's workers. */
  async list(topologyId?: string): Promise<LogFile[]> {
    const ofDaemons = topologyId === undefined ? await this.#listDaemonLogs() : [];
    return [...ofDaemons, ...(await this.#listWorkerLogs(topologyId))];
  }

  async #listWorkerLogs(topologyId?: string): Promise<LogFile[]> {
    const found: LogFile[] = [];
    for (const [host, folder] of await this.#listFolders()) {
      for (const id of await this.#list(`${folder}/${artifacts}`, topologyId)) {
        for (const slot of await this.#list(`${folder}/${artifacts}/${id}`))
          pushAll(found, await this.#listLogs(host, folder, `${id}/${slot}`, false));
      }
    }
    return found;
  }

  async #listDaemonLogs(): Promise<LogFile[]> {
    const folders = await this.#listFolders();
    const found = await Promise.all(folders.map(([host, folder]) => this.#listLogs(host, folder, "", true)));
    return found.flat();
  }

  async #listFolders(): Promise<(readonly [host: string, folder: string])[]> {
    return Object.entries(await this.#folders()).flatMap(([host, all]) => all.map((folder) => [host, folder] as const));
  }

  async #listLogs(host: string, folder: string, below: string, isDaemon: boolean): Promise<LogFile[]> {
    const names = await this.#list(isDaemon ? folder : `${folder}/${artifacts}/${below}`);
    const found: LogFile[] = [];
    for (const each of names) {
      const name = isDaemon ? each : `${below}/${each}`;
      const inside = isDaemon ? toDaemonPath(name) : toWorkerPath(name);
      const path = inside === null ? null : await this.#resolveWithin(folder, inside);
      const stat = path === null ? null : await this.#runtime.fs.stat(path);
      if (stat?.kind === "file") found.push({ host, name, isDaemon, size: stat.size, modifiedMs: stat.modifiedMs });
    }
    return found;
  }

  /** Returns the names in a folder, or only the wanted one. Returns none when the folder is missing. */
  async #list(folder: string, onlyName?: string): Promise<string[]> {
    const names = await listFolderIfExists(this.#runtime.fs, folder);
    return onlyName === undefined ? names : names.filter((name) => name === onlyName);
  }

  /** Returns null if the path does not exist, or resolves outside `folder`. */
  async #resolveWithin(folder: string, inside: string): Promise<string | null> {
    const { fs } = this.#runtime;
    const [root, path] = await Promise.all([fs.realPath(folder), fs.realPath(`${folder}/${inside}`)]);
    return root !== null && path?.startsWith(`${root}/`) === true ? path : null;
  }
}

function toWorkerPath(name: string): string | null {
  const parts = name.split("/");
  const [id = "", port = "", file = ""] = parts;
  const isPlain = parts.length === 3 && isName(id) && isName(file) && /^\d{1,5}$/.test(port) && workerLog.test(file);
  return isPlain ? `${artifacts}/${id}/${port}/${file}` : null;
}

function toDaemonPath(name: string): string | null {
  return isName(name) && daemonLog.test(name) ? name : null;
}

/** Returns true for a single path segment that cannot escape its folder. */
function isName(part: string): boolean {
  return (
    part !== "" && Buffer.byteLength(part) <= nameBytesMax && !/[/\\\0]/.test(part) && part !== "." && part !== ".."
  );
}
