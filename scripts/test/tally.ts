/** Turns the events of Node's test runner into a summary for people, whose counts CI reads. */
import type { TestEvent } from "node:test/reporters";
import { inspect, stripVTControlCharacters } from "node:util";
import { isAbsolute, relative } from "../../src/platform/base/paths.ts";

export interface TallyOptions {
  readonly write: (text: string) => void;
  /** Paths are shown relative to this folder. */
  readonly root: string;
  /** How many files there are to run. */
  readonly files: number;
  /** Whether a skipped test counts as failed. Use it where everything is installed. */
  readonly forbidSkips: boolean;
  /** Whether to show the tests' diagnostic messages, such as measurements. */
  readonly notes: boolean;
}

interface FileTally {
  passed: number;
  failed: number;
  skipped: number;
  output: string;
}

/** How much of a failing file's output is shown, from its end. */
const outputShownChars = 8000;
/** After this long without output, the names of the running files are printed. */
const silenceMaxMs = 30_000;

export class Tally {
  readonly #options: TallyOptions;
  readonly #files = new Map<string, FileTally>();
  readonly #startMs = performance.now();
  readonly #running = new Map<string, number>();
  readonly #closed = new Set<string>();
  #silence: NodeJS.Timeout | undefined;

  constructor(options: TallyOptions) {
    this.#options = options;
  }

  begin(path: string): void {
    this.#running.set(this.#toDisplayPath(path), performance.now());
    this.#awaitSilence();
  }

  end(path: string): void {
    this.#running.delete(this.#toDisplayPath(path));
    if (this.#running.size === 0) clearTimeout(this.#silence);
  }

  hasFailed(path: string): boolean {
    return this.#getFile(path).failed > 0;
  }

  add(event: TestEvent): void {
    switch (event.type) {
      case "test:pass":
        this.#onPass(event.data);
        break;
      case "test:fail":
        this.#fail(event.data);
        break;
      case "test:stdout":
      case "test:stderr":
        this.#keepOutput(event.data.file, event.data.message);
        break;
      case "test:diagnostic":
        if (this.#options.notes && event.data.file !== undefined) this.#options.write(`  ${event.data.message}\n`);
        break;
      case "test:summary":
        if (event.data.file !== undefined) this.#closeFile(event.data.file, event.data.duration_ms);
        break;
      default:
    }
  }

  /** Prints the closing lines. Returns true when something ran and nothing failed. */
  finish(): boolean {
    const files = [...this.#files.values()];
    const passed = sum(files.map((file) => file.passed));
    const failed = sum(files.map((file) => file.failed));
    const skipped = sum(files.map((file) => file.skipped));
    const seconds = ((performance.now() - this.#startMs) / 1000).toFixed(1);
    this.#options.write(`\n${files.length} files, ${seconds} s\n`);
    if (passed + failed === 0) this.#options.write("no test ran\n");
    this.#options.write(`${passed} passed, ${failed} failed${skipped === 0 ? "" : `, ${skipped} skipped`}\n`);
    return failed === 0 && passed > 0;
  }

  #onPass(data: EventOf<"test:pass">): void {
    // Node does not report the tests of a skipped suite.
    if (data.details.type === "suite" && !data.skip) return;
    const path = getTestPath(data);
    const file = this.#getFile(path);
    if (isFileLevel(data)) {
      this.#onFail(path, "the file holds no test", undefined);
    } else if (data.todo !== undefined && data.todo !== false) {
      this.#onFail(path, data.name, "unfinished tests are not accepted");
    } else if (data.skip !== undefined && data.skip !== false) {
      this.#skip(path, data.name, data.skip);
    } else {
      file.passed += 1;
    }
  }

  #skip(path: string, name: string, skip: string | boolean): void {
    const reason = typeof skip === "string" && skip !== "" ? skip : undefined;
    if (reason === undefined) {
      this.#onFail(path, name, "skipped without a reason");
    } else if (this.#options.forbidSkips) {
      this.#onFail(path, name, `skipped here, where nothing may be: ${reason}`);
    } else {
      this.#getFile(path).skipped += 1;
      this.#options.write(`- skipped  ${this.#toDisplayPath(path)} › ${name}: ${reason.split("\n")[0]}\n`);
    }
  }

  #fail(data: EventOf<"test:fail">): void {
    const error = data.details.error as Error & { failureType?: string };
    // The failed tests inside were counted already.
    if (error.failureType === "subtestsFailed") return;
    this.#onFail(
      getTestPath(data),
      isFileLevel(data) ? "the file did not run to its end" : data.name,
      error.cause ?? error,
    );
    if (isFileLevel(data)) this.#closeFile(getTestPath(data), data.details.duration_ms);
  }

  #onFail(path: string, name: string, error: unknown): void {
    this.#getFile(path).failed += 1;
    const detail = formatError(error);
    const indented = detail === "" ? "" : `    ${stripVTControlCharacters(detail).replaceAll("\n", "\n    ")}\n`;
    this.#options.write(`✗ FAILED   ${this.#toDisplayPath(path)} › ${name}\n${indented}`);
  }

  #keepOutput(path: string | undefined, text: string): void {
    if (path === undefined) return;
    const file = this.#getFile(path);
    file.output = (file.output + text).slice(-outputShownChars);
  }

  #closeFile(path: string, durationMs: number): void {
    const file = this.#getFile(path);
    if (file.failed > 0 && file.output !== "") this.#options.write(`    it printed:\n${file.output}\n`);
    file.output = "";
    if (file.passed + file.failed + file.skipped === 0) return;
    const mark = file.failed === 0 ? "✓" : "✗";
    const counts = `${file.passed} passed${file.failed === 0 ? "" : `, ${file.failed} failed`}`;
    const position = `${this.#closed.add(path).size}/${this.#options.files}`;
    this.#options.write(
      `${mark} ${position} ${this.#toDisplayPath(path)}  ${counts}  ${(durationMs / 1000).toFixed(2)} s\n`,
    );
    this.#awaitSilence();
  }

  #awaitSilence(): void {
    clearTimeout(this.#silence);
    this.#silence = setTimeout(() => {
      const files = [...this.#running].map(([file, sinceMs]) => `${file} (${formatElapsedSecs(sinceMs)} s)`);
      this.#options.write(`… ${this.#closed.size}/${this.#options.files} done, at work: ${files.join(", ")}\n`);
      this.#awaitSilence();
    }, silenceMaxMs).unref();
  }

  #getFile(path: string): FileTally {
    const key = this.#toDisplayPath(path);
    const known = this.#files.get(key);
    if (known !== undefined) return known;
    const fresh: FileTally = { passed: 0, failed: 0, skipped: 0, output: "" };
    this.#files.set(key, fresh);
    return fresh;
  }

  #toDisplayPath(path: string): string {
    return isAbsolute(path) ? relative(this.#options.root, path) : path;
  }
}

/** An assertion's stack contains the difference, so the values need not be shown again. */
function formatError(error: unknown): string {
  if (error === undefined || typeof error === "string") return error ?? "";
  // A cleanup error may wrap the test's own error.
  if (isSuppressing(error)) return `${formatError(error.suppressed)}\nand then: ${formatError(error.error)}`;
  if (!(error instanceof Error) || error.stack === undefined) return inspect(error, { depth: 4 });
  const aggregated: unknown[] = "errors" in error && Array.isArray(error.errors) ? error.errors : [];
  const causes = [error.cause, ...aggregated].filter((cause) => cause !== undefined);
  return [error.stack, ...causes.map(formatError)].join("\ncaused by: ");
}

/** Recognizes a SuppressedError by its shape, because errors from another process lose their class. */
function isSuppressing(error: unknown): error is SuppressedError {
  return error instanceof Error && "suppressed" in error;
}

type EventOf<T extends TestEvent["type"]> = Extract<TestEvent, { type: T }>["data"];

/** The runner reports a file that crashed or has no test as one test with the file's name. */
function isFileLevel(data: EventOf<"test:pass"> | EventOf<"test:fail">): boolean {
  return findEntryFile(data) === undefined;
}

/** Returns the test file; `file` alone may be the module that has registered a hook. */
function getTestPath(data: EventOf<"test:pass"> | EventOf<"test:fail">): string {
  return findEntryFile(data) ?? data.file ?? data.name;
}

function findEntryFile(data: object): string | undefined {
  return "entryFile" in data && typeof data.entryFile === "string" ? data.entryFile : undefined;
}

function formatElapsedSecs(startMs: number): string {
  return ((performance.now() - startMs) / 1000).toFixed(0);
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
