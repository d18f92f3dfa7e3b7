/**
 * Runs a process in short turns and suspends it in between, so that compared processes see the same background load.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";

interface Progress {
  readonly done: number;
  readonly atMs: number;
}

/** The time that the processes need to resume communicating after being suspended. */
const settleMs = 50;
const answerLimitMs = 30_000;

export class Rival implements Disposable {
  readonly #child: ChildProcess;

  private constructor(child: ChildProcess) {
    this.#child = child;
  }

  /** Starts the process, lets it run for `warmUpMs`, and suspends it. */
  static async start(script: URL, args: readonly string[], warmUpMs: number): Promise<Rival> {
    const nodeArgs = ["--conditions=storm-lab-source", fileURLToPath(script), ...args];
    // The child has its own process group, so that a signal reaches its workers, too.
    const child = spawn(process.execPath, nodeArgs, { detached: true, stdio: ["ignore", "inherit", "inherit", "ipc"] });
    const rival = new Rival(child);
    process.once("exit", rival[Symbol.dispose]);
    await rival.#nextMessage();
    await sleep(warmUpMs);
    rival.#signal("SIGSTOP");
    return rival;
  }

  /** Runs the process for `ms`, and returns its units of work per second. */
  async run(ms: number): Promise<number> {
    this.#signal("SIGCONT");
    await sleep(settleMs);
    const before = await this.#fetchProgress();
    await sleep(ms);
    const after = await this.#fetchProgress();
    this.#signal("SIGSTOP");
    return ((after.done - before.done) / (after.atMs - before.atMs)) * 1000;
  }

  readonly [Symbol.dispose] = (): void => {
    process.off("exit", this[Symbol.dispose]);
    if (this.#child.exitCode === null && this.#child.signalCode === null) this.#signal("SIGKILL");
  };

  async #fetchProgress(): Promise<Progress> {
    this.#child.send("progress");
    return (await this.#nextMessage()) as Progress;
  }

  /** Returns the next message. Rejects when the process has ended, or is silent for long. */
  async #nextMessage(): Promise<unknown> {
    const silent = new AbortController();
    const signal = AbortSignal.any([silent.signal, AbortSignal.timeout(answerLimitMs)]);
    try {
      const ended = once(this.#child, "exit", { signal }).then(([code]) => {
        throw new Error(`the measured process ended with ${code}`);
      });
      const [message] = await Promise.race([once(this.#child, "message", { signal }), ended]);
      return message;
    } finally {
      silent.abort();
    }
  }

  #signal(name: NodeJS.Signals): void {
    process.kill(-(this.#child.pid as number), name);
  }
}
