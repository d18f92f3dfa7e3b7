/** Runs a real Redis with its data in a folder. It loses nothing when a test kills it and starts it again. */
import { Redis } from "ioredis";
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
    const addressArgs = ["--port", String(this.port), "--bind", "127.0.0.1", "--dir", this.#folder];
    this.#process = startProcess("redis-server", [...addressArgs, ...durable, ...options]);
    await this.#process.waitForLine(/Ready to accept connections/, timeouts.response);
  }

  /** Sends one command as the default user, on a connection of its own. */
  async call(name: string, ...args: (string | number)[]): Promise<unknown> {
    const redis = new Redis({ host: "127.0.0.1", port: this.port, retryStrategy: null, disconnectTimeout: 0 });
    try {
      return await redis.call(name, ...args);
    } finally {
      redis.disconnect();
    }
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
