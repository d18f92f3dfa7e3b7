/**
 * Tells keep-running.sh which daemons to restart, through empty `run/ID.keep` files. The script and commands exclude
 * each other: each creates its lock file, `run/KIND.PID.IDENTITY.lock`, and then checks for the other's. On a conflict,
 * the script backs off and the command waits. All files are empty, so that stopping works on a full disk.
 */
import { FsError, listFolderIfExists, type Runtime, waitFor } from "../../src/runtime/index.ts";
import { getKeepRunningPath } from "../machine/keep-script.ts";

/** How long to wait for keep-running.sh's lock. The script can hold it for 20 s or more while a daemon starts. */
const restartWaitMs = 60_000;
const pollMs = 20;

export class KeptDaemons {
  readonly #runtime: Runtime;
  readonly #folder: string;

  /** If the cluster's `folder` has no keep-running.sh, no files are written. */
  constructor(runtime: Runtime, folder: string) {
    this.#runtime = runtime;
    this.#folder = folder;
  }

  /** Runs `work` while keep-running.sh is prevented from starting daemons. */
  async withLock<T>(work: () => Promise<T>): Promise<T> {
    if (!(await this.#hasScript())) return work();
    const { fs, processes } = this.#runtime;
    const lock = `${this.#folder}/run/command.${processes.pid}.${processes.getIdentity(processes.pid)}.lock`;
    // If this lock cannot be created, the script cannot create its lock either, and so starts nothing.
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

  /** Returns the ids of the daemons that keep-running.sh restarts. */
  async list(): Promise<string[]> {
    const names = await listFolderIfExists(this.#runtime.fs, `${this.#folder}/run`);
    return names.filter((name) => name.endsWith(".keep")).map((name) => name.slice(0, -".keep".length));
  }

  /** Enables restarts for a daemon. Call it after the daemon has written its pid file. */
  async add(id: string): Promise<void> {
    if (await this.#hasScript()) await this.#runtime.fs.writeFile(this.#getPath(id), new Uint8Array());
  }

  /** Disables restarts for these daemons. Call it before stopping them. */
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
