/** Stores a student's progress events, one per line. A line truncated by a crash is skipped. */
import { dataFormats, type Runtime, requireDataFormat } from "../../runtime/index.ts";
import { LineFile } from "./line-file.ts";
import { applyEvent, type LabEvent, noProgress, type Progress } from "./progress.ts";

/** An event without its timestamp and format version. */
export type NewLabEvent = LabEvent extends infer E ? (E extends LabEvent ? Omit<E, "v" | "atMs"> : never) : never;

export class ProgressFile {
  readonly #runtime: Runtime;
  readonly #folder: string;
  readonly #file: LineFile;
  #progress: Progress = noProgress;
  #lines: readonly string[] = [];

  private constructor(runtime: Runtime, folder: string) {
    this.#runtime = runtime;
    this.#folder = folder;
    this.#file = new LineFile(runtime, `${folder}/events.ndjson`);
  }

  /** Opens the file. The folder is created with the first event. Throws SL-DATA-FORMAT. */
  static async open(runtime: Runtime, folder: string): Promise<ProgressFile> {
    const file = new ProgressFile(runtime, folder);
    file.#lines = await file.#file.read();
    const events = file.#lines.flatMap(parseEvent);
    for (const { v } of events) requireDataFormat("labProgress", v, file.path);
    file.#progress = events.reduce(applyEvent, noProgress);
    return file;
  }

  get path(): string {
    return this.#file.path;
  }

  get progress(): Progress {
    return this.#progress;
  }

  /** The lines that the file had when it was opened. */
  get lines(): readonly string[] {
    return this.#lines;
  }

  /** Flushes the file to stable storage, whichever process has written it. */
  async sync(): Promise<void> {
    await this.#file.sync();
    await this.#runtime.fs.syncDirectory(this.#folder);
  }

  /** Appends the lines of another progress file. The folder must exist. */
  async addLines(lines: readonly string[]): Promise<void> {
    await this.#file.append(lines);
    this.#progress = lines.flatMap(parseEvent).reduce(applyEvent, this.#progress);
  }

  async add(event: NewLabEvent): Promise<void> {
    const fullEvent = { v: dataFormats.labProgress, atMs: this.#runtime.clock.nowMs(), ...event } as LabEvent;
    await this.#runtime.fs.makeDirectory(this.#folder);
    await this.#file.append([JSON.stringify(fullEvent)]);
    this.#progress = applyEvent(this.#progress, fullEvent);
  }
}

function parseEvent(line: string): LabEvent[] {
  try {
    const event = JSON.parse(line) as LabEvent;
    return typeof event.v === "number" && typeof event.lab === "string" ? [event] : [];
  } catch {
    return [];
  }
}
