/** Checks an exercise by trying many schedules of faults, and shows the events of the first one that breaks it. */
import { type Text, wrapText } from "../../platform/i18n/index.ts";
import { findCompileError } from "./compile-error.ts";
import { deriveSeed } from "./generated-check.ts";
import { createInputRandom } from "./input-random.ts";
import type { Check, FolderCheckContext, InputRandom } from "./lab.ts";
import { pageColumns } from "./lab-page.ts";
import type { StepVerdict } from "./verdict.ts";

/** Describes a check for `createSearchCheck`. */
export interface SearchOptions {
  /** The arguments of `storm-lab run` that name the program. It is compiled before the search. */
  readonly program: readonly string[];
  readonly expected: Text;
  /** A command with which the student can try the program. */
  readonly where: string;
  /** Tries the schedules, shortest first. `random` depends only on the student's code. */
  readonly search: (context: FolderCheckContext, random: InputRandom) => Promise<StepVerdict>;
}

/** How long a failed search of the same code is not repeated. A busy machine may have caused the failure. */
const retryMs = 30_000;
/** A longer sequence would push the verdict off the screen. */
const eventsMax = 14;

/**
 * Returns a check that reports the program's compile error, or else the verdict of `search`. A passing verdict is
 * cached until the code changes, a failing one for 30 seconds, and an unfinished one not at all.
 */
export function createSearchCheck({ program, expected, where, search }: SearchOptions): Check<FolderCheckContext> {
  let last: { readonly key: string; readonly untilMs: number; readonly verdict: StepVerdict } | null = null;
  return async (context) => {
    const { clock } = context.runtime;
    const compileError = await findCompileError(context, program);
    if (compileError !== null) return { expected, where, met: false, seen: compileError };
    const seed = await deriveSeed(context);
    const key = `${context.folder} ${seed}`;
    if (last?.key === key && clock.monotonicMs() < last.untilMs) return { expected, where, ...last.verdict };
    const verdict = await search(context, createInputRandom(seed));
    if (!verdict.isUnfinished) last = { key, verdict, untilMs: verdict.met ? Infinity : clock.monotonicMs() + retryMs };
    return { expected, where, ...verdict };
  };
}

/** Adds the events that led to a failing verdict, as a numbered list. Of a long sequence it shows the last 14. */
export function withEvents(verdict: StepVerdict, events: readonly Text[]): StepVerdict {
  if (verdict.met || events.length === 0) return verdict;
  const format = (language: keyof Text, title: string) => {
    const items = events.map((event, index) =>
      wrapText(event[language], pageColumns, { first: `${index + 1}. `.padStart(5), indent: "     " }),
    );
    return [title, ...(items.length > eventsMax ? ["     ..."] : []), ...items.slice(-eventsMax).flat()].join("\n");
  };
  const diagram = {
    en: format("en", "Your program fails on this sequence of events:"),
    zh: format("zh", "你的程序在以下事件序列中出错："),
  };
  return { ...verdict, diagram };
}
