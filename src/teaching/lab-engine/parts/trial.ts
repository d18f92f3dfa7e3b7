/** Runs the student's code on one scenario per seed, and shrinks a run that violates an invariant. */
import { escapeControls, getErrorMessage, isStormLabError } from "../../../platform/base/index.ts";
import { localize, type Text } from "../../../platform/i18n/index.ts";
import { SeededRandom } from "../../../runtime/index.ts";
import type { Label, Part, RunEvent, Violation } from "./part.ts";

/** A failing run, as plain data. */
export interface Run {
  readonly processes: readonly string[];
  readonly rows: readonly Row[];
  readonly broken: Violation;
}

/** An event, with the output of the student's code and the state of the processes after it. */
export type Row = RunEvent & { readonly printed?: readonly string[]; readonly state?: readonly Label[] };

export interface PartVerdict {
  /** The violation, or null if all invariants held. */
  readonly broken: Violation | null;
  /** The failing run. Null if there is none, or if the code failed before any run. */
  readonly run: Run | null;
  /** The number of failing seeds. Also 0 if the search did not finish. */
  readonly failed: number;
}

/** The invariants that apply to every part. */
export const codeInvariants = {
  loads: { en: "the file loads", zh: "文件能加载" },
  throws: { en: "no exception is thrown", zh: "不抛出异常" },
  hangs: { en: "every call returns", zh: "每次调用都会返回" },
  repeats: { en: "runs are reproducible", zh: "运行可以重现" },
  apart: { en: "processes share no variables", zh: "进程之间不共用变量" },
} as const;

/**
 * Fails the verdict if the student's file has a module-level `variable`. Unlike in a real cluster, all simulated
 * processes would share that variable, and it would survive their crashes. A verdict that the code failed to load,
 * threw or hung is kept.
 */
export function withVariable(verdict: PartVerdict, variable: string | null): PartVerdict {
  if (variable === null || ["loads", "throws", "hangs"].includes(verdict.broken?.promise ?? "")) return verdict;
  const sentence = {
    en: `Variable ${variable} is declared outside your function. In a cluster, each process has its own copy and loses it in a crash.`,
    zh: `变量 ${variable} 定义在函数之外。在集群中，每个进程各有一份副本，进程崩溃后就会丢失。`,
  };
  return { broken: { promise: "apart", at: "", sentence }, run: null, failed: 0 };
}

type Exports = Readonly<Record<string, unknown>>;

/** Finds the lines of the student's file in a stack, the innermost first. */
type StackLineFinder = (thrown: unknown) => readonly string[];

interface Failure {
  readonly scenario: unknown;
  readonly promise: string;
  readonly length: number;
}

/** The budget for shrinking a failing run: this many attempts for each seed, but at least `triesMin`. */
const triesPerSeed = 4;
const triesMin = 400;
const shortenedMax = 8;
const printedMax = 3;
const printedLengthMax = 200;
const stackLinesMax = 3;

export class PartChecker {
  readonly #part: Part;
  readonly #file: string;
  readonly #findStackLines: StackLineFinder;
  readonly #onRun: () => void;
  /** The state of the current run. */
  #processes: readonly string[] = [];
  #rows: Row[] = [];
  #early: string[] = [];
  #tries = 0;

  /** `file`: the name of the student's file. `onRun` is called before each run. */
  constructor(part: Part, file = part.file, findStackLines: StackLineFinder = () => [], onRun: () => void = () => {}) {
    this.#part = part;
    this.#file = file;
    this.#findStackLines = findStackLines;
    this.#onRun = onRun;
  }

  /** Tests the code and returns the verdict. `again` reloads the file with fresh module state. */
  async judge(
    load: () => Promise<Exports>,
    again: () => Promise<Exports>,
    world: string,
    seeds: number,
  ): Promise<PartVerdict> {
    const { exported } = this.#part;
    const code = await load().then(
      (module) => (typeof module[exported] === "function" ? module[exported] : this.#createExportViolation()),
      (thrown: unknown) => this.#createLoadViolation(thrown),
    );
    if (typeof code !== "function") return { broken: code as Violation, run: null, failed: 0 };
    const failures: Failure[] = [];
    // Stop at the first exception: one example is enough, and repeating an infinite recursion would be slow.
    const hasThrown = () => failures.at(-1)?.promise === "throws";
    for (let seed = 1; seed <= seeds && !hasThrown(); seed++) {
      const failure = await this.#findFailure(code, this.#part.createScenario(new SeededRandom(seed, world), world));
      if (failure !== null) failures.push(failure);
    }
    if (failures.length === 0) return { broken: null, run: null, failed: 0 };
    const { scenario, promise } = await this.#findShortest(code, hasThrown() ? failures.slice(-1) : failures, seeds);
    const failed = hasThrown() ? 0 : failures.length;
    const broken = await this.#run((await again())[exported], scenario, true);
    if (broken?.promise !== promise) return { broken: this.#createRepeatViolation(), run: null, failed };
    return { broken, run: this.#runWith(broken), failed };
  }

  /** Returns the verdict for a run that cannot finish. `thrown` provides the stack trace. */
  abort(promise: "throws" | "hangs", thrown: unknown): PartVerdict {
    const broken = this.#toViolation(promise, thrown);
    return { broken, run: this.#rows.length === 0 ? null : this.#runWith(broken), failed: 0 };
  }

  recordOutput(line: string): void {
    const last = this.#rows.at(-1);
    const printed = [...(last?.printed ?? this.#early), escapeControls(line.slice(0, printedLengthMax))];
    if (printed.length > printedMax) return;
    if (last === undefined) this.#early = printed;
    else this.#rows[this.#rows.length - 1] = { ...last, printed };
  }

  async #findShortest(code: unknown, failures: readonly Failure[], seeds: number): Promise<Failure> {
    const byLength = (a: Failure, b: Failure) => a.length - b.length;
    const shortened: Failure[] = [];
    this.#tries = Math.max(triesMin, seeds * triesPerSeed);
    for (let failure of failures.toSorted(byLength).slice(0, shortenedMax)) {
      for (let next: Failure | null = failure; next !== null; next = await this.#shrink(code, next)) failure = next;
      shortened.push(failure);
    }
    return shortened.toSorted(byLength)[0] as Failure;
  }

  async #shrink(code: unknown, { scenario, promise, length }: Failure): Promise<Failure | null> {
    for (const smaller of this.#part.shrink(scenario)) {
      if (this.#tries-- <= 0) break;
      const failure = await this.#findFailure(code, smaller);
      if (failure?.promise === promise && failure.length <= length) return failure;
    }
    return null;
  }

  async #findFailure(code: unknown, scenario: unknown): Promise<Failure | null> {
    const broken = await this.#run(code, scenario, false);
    return broken === null ? null : { scenario, promise: broken.promise, length: this.#rows.length };
  }

  async #run(code: unknown, scenario: unknown, isShown: boolean): Promise<Violation | null> {
    const rows: Row[] = [];
    this.#processes = this.#part.listProcesses(scenario);
    this.#rows = rows;
    this.#early = [];
    const onEvent = (event: RunEvent) =>
      void rows.push(rows.length === 0 && this.#early.length > 0 ? { ...event, printed: this.#early } : event);
    const show = (state: () => readonly Label[]) => {
      if (isShown && rows.length > 0) rows.push({ ...(rows.pop() as Row), state: state() });
    };
    const { random } = Math;
    const seeded = new SeededRandom(1);
    Object.assign(Math, { random: () => seeded.float() });
    this.#onRun();
    try {
      return await this.#part.run(code, scenario, onEvent, show);
    } catch (thrown) {
      return this.#toViolation("throws", thrown);
    } finally {
      Object.assign(Math, { random });
    }
  }

  #runWith(broken: Violation): Run {
    return { processes: this.#processes, rows: this.#rows, broken };
  }

  #toViolation(promise: "throws" | "hangs", thrown: unknown): Violation {
    const last = this.#rows.at(-1);
    let at = "";
    if (last !== undefined) at = "to" in last ? last.to : last.at;
    const { en, zh } = this.#describeLocation(thrown);
    if (promise === "hangs")
      return {
        promise,
        at,
        sentence: { en: `Your code is stuck in an infinite loop in ${en}.`, zh: `你的代码在 ${zh}陷入了死循环。` },
      };
    const what = escapeControls(
      thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : getErrorMessage(thrown),
    );
    return {
      promise,
      at,
      sentence: { en: `Your code threw an exception in ${en}: ${what}`, zh: `你的代码在 ${zh}抛出了异常：${what}` },
    };
  }

  #describeLocation(thrown: unknown): Text {
    const [line, ...callers] = [...new Set(this.#findStackLines(thrown))].slice(0, stackLinesMax);
    const file = this.#file;
    if (line === undefined) return { en: file, zh: `${file} 里` };
    const en = `${file}, line ${line}`;
    const zh = `${file} 第 ${line} 行`;
    if (callers.length === 0) return { en, zh };
    return { en: `${en} (called from line ${callers.join(", ")})`, zh: `${zh}（由第 ${callers.join("、")} 行调用）` };
  }

  #createLoadViolation(thrown: unknown): Violation {
    if (!isStormLabError(thrown)) return this.#toViolation("throws", thrown);
    if (thrown.trace.length > 0) return this.#toViolation("throws", thrown.cause);
    const { what, hint } = thrown.messages;
    const describe = (language: keyof Text, stop: string) =>
      escapeControls(
        `${localize(language, what).replace(/^\/.*?\/(?=[^/]+\.[jt]s\b)/, "")}${stop}${localize(language, hint)}`,
      );
    return { promise: "loads", at: "", sentence: { en: describe("en", "; "), zh: describe("zh", "；") } };
  }

  #createExportViolation(): Violation {
    const { exported } = this.#part;
    const sentence = {
      en: `${this.#file} must export "${exported}". Keep the line in the starter code that begins with "export".`,
      zh: `${this.#file} 必须导出 “${exported}”：请保留初始文件里以 “export” 开头的那一行。`,
    };
    return { promise: "loads", at: "", sentence };
  }

  #createRepeatViolation(): Violation {
    const sentence = {
      en: "The same run gave a different result the second time. Don't use the clock or mutable variables outside your function.",
      zh: "重复同一次运行得到了不同的结果。请不要使用时钟或函数之外的可变变量。",
    };
    return { promise: "repeats", at: "", sentence };
  }
}
