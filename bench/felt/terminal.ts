/** Runs a command in a terminal, and waits for what it shows. */
import { spawn } from "@lydell/node-pty";

const timeoutMs = 300_000;
const keptCharacters = 20_000;

export interface TerminalOptions {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
}

export class Terminal implements AsyncDisposable {
  readonly exited: Promise<number>;
  readonly #child: ReturnType<typeof spawn>;
  #text = "";
  #onText = (): void => {};

  constructor([program = "", ...args]: readonly string[], { cwd, env }: TerminalOptions) {
    this.#child = spawn(program, args, { cwd, env: { ...env }, cols: 120, rows: 50 });
    this.#child.onData((more) => {
      this.#text += more;
      this.#onText();
      this.#text = this.#text.slice(-keptCharacters);
    });
    this.exited = new Promise((resolve) => this.#child.onExit(({ exitCode }) => resolve(exitCode)));
  }

  /** Waits for `text` to appear. Rejects with the latest output otherwise. */
  waitFor(text: string): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const fail = () => reject(new Error(`${text} did not appear:\n${this.#text}`));
    const timer = setTimeout(fail, timeoutMs);
    this.#onText = () => {
      if (this.#text.includes(text)) resolve();
    };
    this.#onText();
    void this.exited.then(fail);
    return promise.finally(() => clearTimeout(timer));
  }

  type(keys: string): void {
    this.#child.write(keys);
  }

  /** Presses Ctrl-C. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.type("\u0003");
    await this.exited;
  }
}
