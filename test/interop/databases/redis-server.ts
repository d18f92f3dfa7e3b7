/** Runs a real Redis with its data in a folder. It loses nothing when a test kills it and starts it again. */
import { type RunningProcess, startProcess, timeouts } from "../../kit/index.ts";

export class RedisServer implements AsyncDisposable {
  readonly port: number;
  readonly #folder: string;
  #process: RunningProcess | null = null;

  constructor(folder: string, port: number) {
    this.#folder = folder;
    this.port = port;
  }

  async start(...options: string[]): Promise<void> {
    const durable = ["--appendonly", "yes", "--appendfsync", "always", "--save", ""];
    const place = ["--port", String(this.port), "--bind", "127.0.0.1", "--dir", this.#folder];
    this.#process = startProcess("redis-server", [...place, ...durable, ...options]);
    await this.#process.line(/Ready to accept connections/, timeouts.response);
  }

  /** Sends SIGKILL. */
  async kill(): Promise<void> {
    await this.#process?.kill();
  }

  signal(signal: "SIGSTOP" | "SIGCONT"): void {
    this.#process?.signal(signal);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.kill();
  }
}
