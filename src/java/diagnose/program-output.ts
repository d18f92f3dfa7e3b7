/** Collects from a JVM's output what explains its failure. This code is pure. */
import { parseConnection } from "../needs/connections.ts";
import { formatJavaException, readJavaException } from "./java-exception.ts";
import { ErrorOutput, mainFailed } from "./program-failure.ts";
import { findUnmetNeed, NeedReader, type UnmetNeed } from "./unmet-need.ts";

export interface ProgramEnd {
  /** Null means that a signal has ended the program. */
  readonly exitCode: number | null;
  /** The text of its `ErrorOutput`. */
  readonly errors: string;
  /** The first server, file or table that it has missed, or null. */
  readonly need: UnmetNeed | null;
  /** The first exception that it has printed, as `Type: message`, or null. */
  readonly firstException: string | null;
}

export class ProgramOutput {
  readonly errors = new ErrorOutput();
  readonly needs = new NeedReader();
  firstException: string | null = null;

  /** Takes any line. A caller that filters the output may feed the three parts separately instead. */
  add(line: string): void {
    this.needs.add(line);
    if (parseConnection(line) !== null) return;
    this.errors.add(line);
    this.noteException(line);
  }

  noteException(line: string): void {
    // Storm interrupts a sleeping spout when the program itself ends its topology.
    if (!line.includes("InterruptedException"))
      this.firstException ??= readJavaException(line).map(formatJavaException)[0] ?? null;
  }

  /** For a JVM that has sent the `trace` of its fatal exception through its channel, instead of printing it. */
  summarizeThrow(trace: string): ProgramEnd {
    return { ...this.summarize(1), errors: `${mainFailed}${trace}`, need: this.needs.first ?? findUnmetNeed(trace) };
  }

  summarize(exitCode: number | null): ProgramEnd {
    return { exitCode, errors: this.errors.text, need: this.needs.first, firstException: this.firstException };
  }
}
