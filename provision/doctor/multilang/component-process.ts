/**
 * Communicates with a component's process like a worker, but reports invalid responses and timeouts without killing it.
 */
import { must } from "../../../src/platform/base/index.ts";
import {
  type ChildMessage,
  type Handshake,
  jsonCodec,
  MalformedMessageError,
} from "../../../src/platform/wire/multilang/index.ts";
import type { Child, Pipe, Runtime } from "../../../src/runtime/index.ts";

/** The result of waiting for a message from the component. */
export type Received =
  | { readonly kind: "message"; readonly message: ChildMessage }
  /** Standard output had something that is not a message. */
  | { readonly kind: "noise"; readonly text: string }
  | { readonly kind: "ended"; readonly status: string }
  /** The wait timed out. `rest` is the beginning of an incomplete message. */
  | { readonly kind: "silence"; readonly rest: string };

/** How long a process may take to exit after it is asked to stop. */
const endMs = 1000;
const printedLinesMax = 100;

export class ComponentProcess implements AsyncDisposable {
  readonly #printed: string[] = [];
  readonly #runtime: Runtime;
  readonly #child: Child;
  readonly #pipe: Pipe;
  readonly #reader = jsonCodec.createReader();
  readonly #writer = jsonCodec.createWriter();
  readonly #received: Received[] = [];
  #wake: () => void = () => {};
  #isOver = false;

  private constructor(runtime: Runtime, child: Child, pipe: Pipe) {
    this.#runtime = runtime;
    this.#child = child;
    this.#pipe = pipe;
    pipe.handle({ data: (bytes) => this.#read(bytes), end: () => {}, close: () => {} });
    child.onOutput((_stream, line) => {
      this.#printed.push(line);
      if (this.#printed.length > printedLinesMax) this.#printed.shift();
    });
    child.exited.then(
      ({ code, signal }) => this.#add({ kind: "ended", status: signal ?? String(code) }),
      () => {},
    );
  }

  /** Throws SL-PROCESS-SPAWN. */
  static async start(
    runtime: Runtime,
    argv: readonly string[],
    cwd: string,
    first: Handshake,
  ): Promise<ComponentProcess> {
    const [program = "", ...args] = argv;
    const child = await runtime.processes.spawn({ program, args, cwd, output: "talk" });
    const component = new ComponentProcess(runtime, child, must(child.pipe, "the child's input and output pipe"));
    component.send(first);
    return component;
  }

  /** The last lines of standard error. */
  get printed(): string {
    return this.#printed.join("\n");
  }

  send(message: unknown): void {
    this.#writer.write(message);
    this.#pipe.write(this.#writer.take());
  }

  /** Waits for the next message. If no time is left, returns `silence` even if a message is queued. */
  async next(timeoutMs: number): Promise<Received> {
    if (timeoutMs <= 0) return { kind: "silence", rest: "" };
    const first = this.#received.shift();
    if (first !== undefined) return first;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#wake = resolve;
    const timer = this.#runtime.timers.after(timeoutMs, resolve);
    await promise;
    timer.cancel();
    return this.#received.shift() ?? { kind: "silence", rest: this.#reader.rest.trim() };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#pipe.end();
    this.#child.signal("SIGTERM");
    const timer = this.#runtime.timers.after(endMs, () => this.#child.signal("SIGKILL"));
    await this.#child.exited;
    timer.cancel();
  }

  #read(bytes: Uint8Array): void {
    if (this.#isOver) return;
    try {
      this.#reader.push(bytes);
      for (let message = this.#reader.next(); message !== undefined; message = this.#reader.next())
        this.#add({ kind: "message", message: message as ChildMessage });
    } catch (thrown) {
      if (!(thrown instanceof MalformedMessageError)) throw thrown;
      // After this error, the remaining output cannot be split into messages.
      this.#isOver = true;
      this.#add({ kind: "noise", text: thrown.text });
    }
  }

  #add(received: Received): void {
    this.#received.push(received);
    this.#wake();
  }
}
