/** Runs a program in a real pseudo-terminal, and shows its screen like xterm. */

import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { spawn } from "@lydell/node-pty";
import type { Terminal as HeadlessTerminal, IBufferCell } from "@xterm/headless";
import { displayWidth } from "../../src/platform/i18n/index.ts";
import { eventually, timeouts } from "../kit/index.ts";

/** The reason for skipping these tests, or false to run them. */
export const tuiSkipped: string | false =
  process.env.STORM_LAB_TUI === "1" ? false : "needs a pty: npm test -- --kinds tui, or set STORM_LAB_TUI=1";

const { Terminal } = createRequire(import.meta.url)("@xterm/headless") as { Terminal: typeof HeadlessTerminal };

export class TestTerminal implements AsyncDisposable {
  readonly pid: number;
  readonly #pty: ReturnType<typeof spawn>;
  readonly #screen: HeadlessTerminal;
  #exitCode: number | null = null;
  #raw = "";

  constructor(
    commandLine: readonly string[],
    env: Readonly<Record<string, string>>,
    size = { columns: 80, rows: 24 },
    cwd = process.cwd(),
  ) {
    const [program = "", ...args] = commandLine;
    const { columns: cols, rows } = size;
    const inherited = { ...process.env };
    delete inherited.NODE_TEST_CONTEXT;
    delete inherited.NO_COLOR;
    this.#screen = new Terminal({ cols, rows, allowProposedApi: true });
    this.#pty = spawn(program, args, {
      cols,
      rows,
      cwd,
      name: "xterm-256color",
      env: { ...inherited, ...env } as Record<string, string>,
    });
    this.pid = this.#pty.pid;
    this.#pty.onData((text) => {
      this.#raw += text;
      this.#screen.write(text);
    });
    this.#pty.onExit(({ exitCode }) => {
      // The terminal emulator processes output asynchronously, so flush it at exit.
      this.#screen.write("", () => {
        this.#exitCode = exitCode;
      });
    });
  }

  /** Returns the ids of the program and of all processes that it has started. */
  listPids(): number[] {
    return [this.pid, ...listDescendants(this.pid)];
  }

  /** All bytes of the output. */
  get raw(): string {
    return this.#raw;
  }

  get isAlternate(): boolean {
    return this.#screen.buffer.active.type === "alternate";
  }

  /** Whether the program has enabled mouse reporting. */
  get hasMouse(): boolean {
    return this.#screen.modes.mouseTrackingMode !== "none";
  }

  /** The cells of the screen with their colours, row by row. */
  get cells(): IBufferCell[][] {
    return readCells(this.#screen);
  }

  get text(): string {
    const { active } = this.#screen.buffer;
    const lines = Array.from(
      { length: this.#screen.rows },
      (_, y) => active.getLine(active.baseY + y)?.translateToString(true, 0, this.#screen.cols) ?? "",
    );
    return lines.join("\n");
  }

  type(text: string): void {
    this.#pty.write(text);
  }

  /** Clicks on the first place of the screen with this text. */
  click(text: string): void {
    const lines = this.text.split("\n");
    const y = lines.findIndex((line) => line.includes(text));
    if (y < 0) throw new Error(`${text} is not on\n${this.text}`);
    const at = `${displayWidth(lines[y]?.split(text)[0] ?? "") + 1};${y + 1}`;
    this.type(`\u001b[<0;${at}M\u001b[<0;${at}m`);
  }

  resize(columns: number, rows: number): void {
    this.#screen.resize(columns, rows);
    this.#pty.resize(columns, rows);
  }

  async waitFor(pattern: RegExp, timeoutMs = timeouts.cluster): Promise<void> {
    const isOver = () => pattern.test(this.text) || this.#exitCode !== null || undefined;
    await eventually(isOver, timeoutMs, `${pattern}`).catch((error: unknown) => {
      throw new Error(`${(error as Error).message} on\n${this.text}`);
    });
    if (this.#exitCode !== null && !pattern.test(this.text))
      throw new Error(`the program ended with ${this.#exitCode}, and ${pattern} is not on\n${this.text}`);
  }

  async exit(): Promise<number> {
    return eventually(() => this.#exitCode ?? undefined, timeouts.cluster, "the end of the program");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#exitCode === null) this.#pty.kill("SIGKILL");
    await this.exit();
    this.#screen.dispose();
  }
}

/** Returns the cells that a terminal shows for these lines, which may contain escape codes. */
export async function emulateLines(lines: readonly string[], columns: number): Promise<IBufferCell[][]> {
  const screen = new Terminal({ cols: columns, rows: lines.length, allowProposedApi: true });
  await new Promise<void>((resolve) => screen.write(lines.join("\r\n"), resolve));
  return readCells(screen);
}

function readCells({ buffer, rows, cols }: HeadlessTerminal): IBufferCell[][] {
  return Array.from({ length: rows }, (_, y) =>
    Array.from({ length: cols }, (_, x) => buffer.active.getLine(buffer.active.baseY + y)?.getCell(x) ?? []).flat(),
  );
}

/** Returns this process's descendants, from /proc. */
function listDescendants(pid: number): number[] {
  const children = readdirSync("/proc")
    .filter((name) => /^\d+$/.test(name))
    .flatMap((name) => {
      try {
        return [[Number(name), Number(/\) \S (\d+)/.exec(readFileSync(`/proc/${name}/stat`, "latin1"))?.[1])] as const];
      } catch {
        return [];
      }
    })
    .filter(([, parent]) => parent === pid)
    .map(([child]) => child);
  return children.flatMap((child) => [child, ...listDescendants(child)]);
}
