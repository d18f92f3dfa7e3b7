/** Shortens the stack traces that a program prints, unless the user wants them whole. This code is pure. */
import { readJavaException } from "./java-exception.ts";
import { javaMistakeError } from "./mistakes.ts";
import { isFailureLine, isOwnFrame } from "./program-failure.ts";

const frameLine = /^\s+at (?:[\w.@-]*\/+)?(\S+\(.*)/;
const omittedFramesLine = /^\s+\.\.\. \d+ more$/;
const stormErrorLine = /^\S+ (Utils|ReportError\w*) \[ERROR\]/;
/** A program that prints more after its failure is not about to end. */
const heldLinesMax = 500;

export class TraceFilter {
  readonly #mainClass: string;
  readonly #isVerbose: boolean;
  readonly #print: (line: string) => void;
  /** The lines from the exception that ends the program on. One sentence may take the place of its trace. */
  readonly #held: string[] = [];
  #isExplained = false;

  constructor(mainClass: string, isVerbose: boolean, print: (line: string) => void) {
    this.#mainClass = mainClass;
    this.#isVerbose = isVerbose;
    this.#print = print;
  }

  /** True while lines are held back for the program's error. */
  get isFailing(): boolean {
    return this.#held.length > 0;
  }

  /** Takes a line of standard error. The frames of Storm and of Java itself are left out. */
  add(line: string): void {
    const frame = frameLine.exec(line)?.[1];
    const isForeign = frame === undefined ? omittedFramesLine.test(line) : !isOwnFrame(frame, this.#mainClass);
    if (isForeign && !this.#isVerbose) return;
    if (this.#isVerbose || !(this.isFailing || beginsFailure(line))) this.#print(line);
    else if (this.#held.push(line) > heldLinesMax) this.flush();
  }

  /** Takes the error that the command will show. */
  noteError(error: unknown): void {
    this.#isExplained = javaMistakeError.is(error);
  }

  /** Prints what was held back. Call it when the program has ended. */
  flush(): void {
    for (const line of this.#held.splice(0)) if (!this.#isExplained || !isOfTrace(line)) this.#print(line);
  }
}

/** StormSubmitter logs a refusal before it throws. */
function beginsFailure(line: string): boolean {
  return isFailureLine(line) || line.includes(" Topology submission exception: ");
}

function isOfTrace(line: string): boolean {
  return frameLine.test(line) || stormErrorLine.test(line) || beginsFailure(line) || readJavaException(line).length > 0;
}
