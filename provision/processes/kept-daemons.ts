/**
 * Tells keep-running.sh which daemons it must start again: each has an empty file `run/ID.keep`.
 * The script and a command never act at the same time. Each first creates its lock, `run/KIND.PID.IDENTITY.lock`,
 * and then looks for the other's. The script gives way, and the command waits.
 * All these files are empty, and stopping only removes one, so that it works on a full disk.
 */
import { FsError, listFolderIfExists, type Runtime, waitFor } from "../../src/runtime/index.ts";
import { getKeepRunningPath } from "../cluster/keep-running-script.ts";

/** The script waits 20 seconds for a daemon's pid file, or longer on a busy machine. */
const restartWaitMs = 60_000;
const pollMs = 20;

export class KeptDaemons {
  readonly #runtime: Runtime;
  readonly #folder: string;

  /** `folder`: the cluster's. Where it has no keep-running.sh, no file is written. */
  constructor(runtime: Runtime, folder: string) {
    this.#runtime = runtime;
    this.#folder = folder;
  }

  /** Runs `work` while the script starts nothing. */
  async withLock<T>(work: () => Promise<T>): Promise<T> {
    if (!(await this.#hasScript())) return work();
    const { fs, processes } = this.#runtime;
    const lock = `${this.#folder}/run/command.${processes.pid}.${processes.getIdentity(processes.pid)}.lock`;
    // The script cannot create its lock then either, and so starts nothing.
    await fs.writeFile(lock, new Uint8Array()).catch((error: unknown) => {
      if (!(error instanceof FsError)) throw error;
    });
    try {
      const wait = { what: "the restart of daemons", intervalMs: pollMs, timeoutMs: restartWaitMs };
      await waitFor(this.#runtime, wait, async () => !(await this.#isRestarting()));
      return await work();
    } finally {
      await fs.remove(lock);
    }
  }

  /** Returns the ids of the daemons that the script starts again. */
  async list(): Promise<string[]> {
    const names = await listFolderIfExists(this.#runtime.fs, `${this.#folder}/run`);
    return names.filter((name) => name.endsWith(".keep")).map((name) => name.slice(0, -".keep".length));
  }

  /** Call it when the daemon has its pid file. */
  async add(id: string): Promise<void> {
    if (await this.#hasScript()) await this.#runtime.fs.writeFile(this.#getPath(id), new Uint8Array());
  }

  /** Call it before the daemons are ended. */
  async remove(ids: readonly string[]): Promise<void> {
    for (const id of await this.list()) if (ids.includes(id)) await this.#runtime.fs.remove(this.#getPath(id));
  }

  #getPath(id: string): string {
    return `${this.#folder}/run/${id}.keep`;
  }

  async #hasScript(): Promise<boolean> {
    return (await this.#runtime.fs.stat(getKeepRunningPath(this.#folder))) !== null;
  }

  async #isRestarting(): Promise<boolean> {
    const { fs, processes } = this.#runtime;
    return (await listFolderIfExists(fs, `${this.#folder}/run`)).some((name) => {
      const [, pid, identity] = /^restart\.(\d+)\.(.+)\.lock$/.exec(name) ?? [];
      return pid !== undefined && processes.getIdentity(Number(pid)) === identity;
    });
  }
}
