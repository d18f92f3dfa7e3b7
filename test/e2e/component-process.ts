/** Starts `storm-lab component` like a worker of Storm, and talks with it. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdir } from "node:fs/promises";
import { type ChildMessage, type HandshakeContext, jsonCodec } from "../../src/platform/wire/multilang/index.ts";
import {
  createTemporaryDirectory,
  eventually,
  getStormLabCommand,
  type TemporaryDirectory,
  timeouts,
  withDeadline,
} from "../kit/index.ts";

/** The context of a bolt `count`, which reads words and emits them with their number. */
const context: HandshakeContext = {
  taskid: 2,
  componentid: "count",
  "task->component": { 1: "words", 2: "count" },
  streams: ["default"],
  "stream->outputfields": { default: ["word", "count"] },
  "stream->target->grouping": {},
  "source->stream->grouping": { words: { default: { type: "FIELDS", fields: ["word"] } } },
  "source->stream->fields": { words: { default: ["word"] } },
};

export class ComponentUnderTest implements AsyncDisposable {
  readonly received: ChildMessage[] = [];
  stderr = "";
  readonly #child;
  readonly #pids: TemporaryDirectory;
  readonly #writer = jsonCodec.createWriter();
  readonly #ended: Promise<readonly unknown[]>;

  private constructor(pids: TemporaryDirectory, args: readonly string[], cwd: string) {
    const [program, ...first] = getStormLabCommand();
    this.#pids = pids;
    this.#child = spawn(program, [...first, ...args], { cwd, stdio: "pipe" });
    this.#ended = once(this.#child, "close");
    const reader = jsonCodec.createReader();
    this.#child.stdout.on("data", (bytes: Uint8Array) => {
      reader.push(bytes);
      for (let message = reader.next(); message !== undefined; message = reader.next())
        this.received.push(message as ChildMessage);
    });
    this.#child.stderr.setEncoding("utf8").on("data", (text: string) => {
      this.stderr += text;
    });
    // The process may have ended before it got anything.
    this.#child.stdin.on("error", () => {});
  }

  /** `args` are the words after `storm-lab`. */
  static async start(args: readonly string[], cwd: string): Promise<ComponentUnderTest> {
    const pids = await createTemporaryDirectory();
    const component = new ComponentUnderTest(pids, args, cwd);
    component.send({ conf: { "topology.name": "test" }, pidDir: pids.path, context });
    return component;
  }

  send(message: unknown): void {
    this.#writer.write(message);
    this.#child.stdin.write(this.#writer.take());
  }

  sendWord(id: string, word: unknown): void {
    this.send({ id, comp: "words", stream: "default", task: 1, tuple: [word] });
  }

  /** Waits for `count` messages and returns them, excluding the pid message. Also checks that the pid file exists. */
  async waitForMessages(count: number): Promise<readonly ChildMessage[]> {
    const checkEnough = () => (this.received.length > count ? true : undefined);
    await eventually(checkEnough, timeouts.process, `${count} messages`).catch((error: Error) =>
      assert.fail(this.#describeFailure(error)),
    );
    const [first, ...rest] = this.received;
    const pids = await readdir(this.#pids.path);
    assert.deepEqual(first, { pid: Number(pids[0]) });
    return rest;
  }

  async exitCode(): Promise<unknown> {
    return (await withDeadline(this.#ended, timeouts.process, `the end; ${this.stderr}`))[0];
  }

  /** Closes the standard input, like a worker that has exited. */
  async end(): Promise<unknown> {
    this.#child.stdin.end();
    return this.exitCode();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#child.kill("SIGKILL");
    await this.exitCode();
    await this.#pids[Symbol.asyncDispose]();
  }

  #describeFailure({ message }: Error): string {
    return `${message}; it said ${JSON.stringify(this.received)}\n${this.stderr}`;
  }
}
