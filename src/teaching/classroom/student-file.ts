/** Stores a student's record in an append-only file, and tells a crash's unfinished write from later damage. */
import * as z from "zod";
import type { Runtime } from "../../runtime/index.ts";
import { LineFile } from "../lab-engine/index.ts";
import { count, parseJson } from "./fields.ts";
import { damagedError, damagedLineError, hasHole } from "./record-file.ts";
import { applyStudentLine, type Student, type StudentLine, studentLine } from "./student.ts";

/**
 * One line of the file. `n` counts the complete batches before it. A batch that a crash has torn was never counted, so
 * an unreadable line is damage only if it leaves a gap.
 *
 * The first batch that is written after a gap was found has `allowsReplay`. Earlier events are then accepted once more,
 * because the lost ones would otherwise be applied after those that depend on them.
 */
const batch = z.object({ n: count, allowsReplay: z.literal(true).optional(), lines: z.array(studentLine) });
const rawBatch = z.object({ lines: z.array(z.unknown()) });

export class StudentFile {
  readonly file: LineFile;
  readonly eventIds = new Set<string>();
  /** Null until the first join has been read. */
  student: Student | null = null;
  readonly #runtime: Runtime;
  readonly #id: string;
  #batchCount = 0;
  #hasGap = false;
  #lineNumber = 0;
  /** The number of the first unreadable line since the last complete batch. */
  #unreadableLine: number | null = null;

  constructor(runtime: Runtime, folder: string, id: string) {
    this.#runtime = runtime;
    this.#id = id;
    this.file = new LineFile(runtime, `${folder}/${id}.ndjson`);
  }

  /**
   * Writes one batch, of which a power failure keeps all or nothing. If it kept only the later events, the earlier ones
   * would be sent again, and then be applied out of order.
   */
  async append(lines: readonly StudentLine[]): Promise<void> {
    await this.file.append([
      JSON.stringify({ n: this.#batchCount, ...(this.#hasGap && { allowsReplay: true }), lines }),
    ]);
    await this.refresh();
  }

  /** Applies the new batches. Throws SL-CLASS-DAMAGED. */
  async refresh(): Promise<void> {
    const texts = await this.file.read();
    for (const text of texts) {
      this.#lineNumber++;
      const next = parseJson(batch, text);
      if (next === null) this.#unreadableLine ??= this.#lineNumber;
      else this.#apply(next);
    }
    // No later batch can reveal a gap here. A crash leaves a last line only with holes, or without its line break.
    const last = texts.at(-1) ?? "";
    if (this.#unreadableLine === null || last.trim() === "" || hasHole(last)) return;
    if ((await this.#runtime.fs.stat(this.file.path))?.size === this.file.readBytes)
      throw damagedLineError(this.file.path, this.#lineNumber);
  }

  /** Returns the record's lines as they are stored, each as JSON. */
  async readLines(): Promise<string[]> {
    const texts = await new LineFile(this.#runtime, this.file.path).read();
    return texts.flatMap((text) => parseJson(rawBatch, text)?.lines ?? []).map((line) => JSON.stringify(line));
  }

  #apply({ n, allowsReplay, lines }: z.infer<typeof batch>): void {
    if (this.student === null && lines[0]?.line !== "joined") throw damagedError(this.file.path);
    // A gap alone means that the teacher has deleted the damaged line, as the error advises.
    if (n > this.#batchCount && this.#unreadableLine !== null)
      throw damagedLineError(this.file.path, this.#unreadableLine);
    this.#unreadableLine = null;
    if (allowsReplay) this.eventIds.clear();
    this.#hasGap = !allowsReplay && (this.#hasGap || n > this.#batchCount);
    this.#batchCount = Math.max(this.#batchCount, n) + 1;
    for (const line of lines) {
      if (line.line === "event") {
        if (this.eventIds.has(line.id)) continue;
        this.eventIds.add(line.id);
      }
      this.student = applyStudentLine(this.#id, this.student, line);
    }
  }
}
