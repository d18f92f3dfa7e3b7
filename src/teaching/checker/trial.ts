/** Runs the student's code on one scenario for each seed, and shortens a run that breaks a promise. */
import { escapeControls, getErrorMessage, isStormLabError } from "../../platform/base/index.ts";
import { localize, type Text } from "../../platform/i18n/index.ts";
import { SeededRandom } from "../../runtime/index.ts";
import type { Label, Part, RunEvent, Violation } from "./part.ts";

/** A run that has broken a promise, as plain data. */
export interface Run {
  readonly processes: readonly string[];
  readonly rows: readonly Row[];
  readonly broken: Violation;
}

/** An event, the lines that the student's code has printed after it, and what the processes hold then. */
export type Row = RunEvent & { readonly printed?: readonly string[]; readonly state?: readonly Label[] };

export interface Verdict {
  /** Null means that every promise was kept. */
  readonly broken: Violation | null;
  /** Null also when the code did not get as far as a run. */
  readonly run: Run | null;
  /** How many seeds broke a promise. 0 also when the search did not end. */
  readonly failed: number;
}

/** What every part promises. */
export const codePromises = {
  loads: { en: "the file loads", zh: "文件能加载" },
  throws: { en: "no exception", zh: "不抛出异常" },
  hangs: { en: "every call returns", zh: "每次调用都会返回" },
  repeats: { en: "a run can be repeated", zh: "运行可以重现" },
  apart: { en: "processes share no variable", zh: "进程之间不共用变量" },
} as const;

/**
 * All processes of a run call one copy of the student's file. A `variable` outside the function would join them,
 * and outlive their deaths. So its runs prove nothing, unless the code itself has failed.
 */
export function withVariable(verdict: Verdict, variable: string | null): Verdict {
  if (variable === null || ["loads", "throws", "hangs"].includes(verdict.broken?.promise ?? "")) return verdict;
  const sentence = {
    en: `The variable ${variable} is outside your function: in a cluster, each process has its own, and loses it when it dies.`,
    zh: `变量 ${variable} 在你的函数外面：在集群里，每个进程各有一份，进程一崩溃它就没了。`,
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

/** Shortening may take this many runs for each seed, in all, and begins with this many of the shortest failures. */
const triesPerSeed = 4;
const triesMin = 400;
const shortenedMax = 8;
const printedMax = 3;
const printedLengthMax = 200;
const stackLinesMax = 3;

export class Trial {
  readonly #part: Part;
  readonly #file: string;
  readonly #findStackLines: StackLineFinder;
  readonly #onRun: () => void;
  /** The present run. */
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

  /** `again` loads the file anew, with fresh variables. */
  async judge(
    load: () => Promise<Exports>,
    again: () => Promise<Exports>,
    world: string,
    seeds: number,
  ): Promise<Verdict> {
    const { exported } = this.#part;
    const code = await load().then(
      (module) => (typeof module[exported] === "function" ? module[exported] : this.#createExportViolation()),
      (thrown: unknown) => this.#createLoadViolation(thrown),
    );
    if (typeof code !== "function") return { broken: code as Violation, run: null, failed: 0 };
    const failures: Failure[] = [];
    // An exception ends the search: it needs no second example, and an endless recursion is slow.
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

  /** The verdict in the middle of a run that will not end by itself. `thrown` has the stack. */
  abort(promise: "throws" | "hangs", thrown: unknown): Verdict {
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
        sentence: { en: `Your code loops without end in ${en}.`, zh: `你的代码在 ${zh}陷入了死循环。` },
      };
    const what = escapeControls(
      thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : getErrorMessage(thrown),
    );
    return {
      promise,
      at,
      sentence: { en: `Your code throws in ${en}: ${what}`, zh: `你的代码在 ${zh}抛出了异常：${what}` },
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
      en: `${this.#file} must export "${exported}": keep the starter's line that begins with "export".`,
      zh: `${this.#file} 必须导出 “${exported}”：请保留初始文件里以 “export” 开头的那一行。`,
    };
    return { promise: "loads", at: "", sentence };
  }

  #createRepeatViolation(): Violation {
    const sentence = {
      en: "The same run ends differently the second time: use no clock, and no variable outside the function that changes.",
      zh: "同一次运行，第二遍的结果不一样：不要用时钟，也不要用函数外面会变的变量。",
    };
    return { promise: "repeats", at: "", sentence };
  }
}
