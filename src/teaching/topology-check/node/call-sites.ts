/** Finds the currently executing line of user code. */
import { fileURLToPath } from "node:url";
import { toSlashes } from "../../../platform/base/paths.ts";
import { listUserFrames } from "../../../storm/user-code/index.ts";
import { nameFile } from "../files/run-files.ts";

/** The stack depth to capture, which must cover the wrappers of the check and of a stateful bolt. */
const framesMax = 21;
const streakMax = 20;

const sites = new Map<string | undefined, string | undefined>();

/** Returns `file:line`, or undefined if only storm-lab's own code is on the stack. */
export function findCallSite(): string | undefined {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = framesMax;
  const here = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  if (!sites.has(here.stack))
    sites.set(here.stack, toSite(listUserFrames(here).find((frame) => !frame.includes("node_modules"))));
  return sites.get(here.stack);
}

/** Caches the source line for each kind of call once it is stable, because capturing a stack trace is slow. */
export class CallSites {
  readonly #streaks = new Map<string, { readonly site: string | undefined; count: number }>();

  find(kind: string): string | undefined {
    const streak = this.#streaks.get(kind);
    if (streak !== undefined && streak.count >= streakMax) return streak.site;
    const site = findCallSite();
    if (streak === undefined) this.#streaks.set(kind, { site, count: 1 });
    else streak.count = site === streak.site ? streak.count + 1 : Number.NEGATIVE_INFINITY;
    return site;
  }
}

function toSite(frame = ""): string | undefined {
  const [, file, line] = /^at (?:async )?(?:.*? \()?(.*?)(?:\?copy=\d+)?:(\d+):\d+\)?$/.exec(frame) ?? [];
  if (file === undefined) return undefined;
  return `${nameFile(toSlashes(file.startsWith("file:") ? fileURLToPath(file) : file))}:${line}`;
}
