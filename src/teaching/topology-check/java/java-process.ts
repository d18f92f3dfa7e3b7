/** A Java process with the classes of `agent/`. It ends with its input, so it cannot outlive this process. */
import { must } from "../../../platform/base/index.ts";
import { type Child, createLineSplitter, type Runtime, type SpawnOptions } from "../../../runtime/index.ts";
import { ErrorOutput } from "../../../storm/java/program/index.ts";
import type { Message } from "./messages.ts";

/** Java itself and the user's child processes may write to the same output. */
const mark = "storm-lab:";
/** A message holds a whole tuple, or all maps of a bolt. */
const messageCharactersMax = 32_000_000;

export class JavaProcess {
  /** Resolves with the exit code. Null means that a signal has ended it. */
  readonly exited: Promise<number | null>;
  readonly errors = new ErrorOutput();
  /** Gets each message, and the length of its line. */
  onMessage: (message: Message, characters: number) => void = () => {};
  readonly #child: Child;
  #brokenLine: string | null = null;

  static async start(
    runtime: Runtime,
    options: Pick<SpawnOptions, "program" | "args" | "env" | "cwd">,
  ): Promise<JavaProcess> {
    return new JavaProcess(await runtime.processes.spawn({ ...options, output: "talk" }));
  }

  constructor(child: Child) {
    this.#child = child;
    const lines = createLineSplitter((line) => this.#handleLine(line), messageCharactersMax);
    must(child.pipe, "the pipe of Java").handle({ data: lines.write, close: () => {} });
    child.onOutput((_, line) => this.errors.add(line));
    this.exited = child.exited.then(({ code }) => {
      if (this.#brokenLine !== null) this.errors.add(this.#brokenLine);
      return code;
    });
  }

  send(line: string): void {
    this.#child.pipe?.write(Buffer.from(`${line}\n`));
  }

  /** No message comes after this call. */
  async kill(): Promise<void> {
    this.onMessage = () => {};
    this.#child.signal("SIGKILL");
    await this.exited;
  }

  #handleLine(line: string): void {
    const start = line.indexOf(mark);
    if (start < 0) this.errors.add(line);
    else this.#handleMessage(line.slice(start + mark.length));
  }

  #handleMessage(line: string): void {
    let message: Message;
    try {
      message = JSON.parse(line) as Message;
    } catch {
      // A record with a gap would give a wrong verdict.
      this.#brokenLine = `storm-lab cannot read a message of ${line.length} characters: ${line.slice(0, 200)}`;
      this.#child.signal("SIGKILL");
      return;
    }
    this.onMessage(message, line.length);
  }
}
