/** Finds the line of the user's code that runs now. */
import { fileURLToPath } from "node:url";
import { toSlashes } from "../../../platform/base/paths.ts";
import { listUserFrames } from "../../../storm/user-code/index.ts";
import { nameFile } from "../files/run-files.ts";

/** The wrappers of the check and of a stateful bolt lie above the user's line. */
const framesMax = 20;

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

function toSite(frame = ""): string | undefined {
  const [, file, line] = /^at (?:async )?(?:.*? \()?(.*?)(?:\?copy=\d+)?:(\d+):\d+\)?$/.exec(frame) ?? [];
  if (file === undefined) return undefined;
  return `${nameFile(toSlashes(file.startsWith("file:") ? fileURLToPath(file) : file))}:${line}`;
}
