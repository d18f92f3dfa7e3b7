/** Finds the lines of a stack that a user can use: those in the user's own files. */
import { fileURLToPath } from "node:url";
import { isStormLabError } from "../../../platform/base/index.ts";

/** Returns the lines that belong neither to storm-lab nor to Node. */
export function listUserFrames(thrown: unknown): string[] {
  return listFrames(thrown).filter((frame) => !isBuiltIn(frame) && !isOurs(frame));
}

/**
 * Says whose code has caused an error. The uppermost line of the stack that is storm-lab's or the user's decides,
 * since both call packages. An error that storm-lab makes for a user is the user's whenever one of the user's lines is
 * in the stack. Returns null if the stack does not tell.
 */
export function findErrorOrigin(thrown: unknown): "user-code" | "storm-lab" | null {
  const frames = listFrames(thrown).filter(
    (frame) => isOurs(frame) || !(isBuiltIn(frame) || /[/\\]node_modules[/\\]/.test(frame)),
  );
  const isMade = isStormLabError(thrown) && frames.some((frame) => !isOurs(frame));
  const frame = isMade ? frames.find((each) => !isOurs(each)) : frames[0];
  if (frame === undefined) return null;
  return isOurs(frame) ? "storm-lab" : "user-code";
}

/** True when the uppermost line of the stack that is not Node's is storm-lab's. */
export function isCalledByStormLab(here: Error): boolean {
  return isOurs(listFrames(here).find((frame) => !isBuiltIn(frame)) ?? "");
}

function listFrames(thrown: unknown): string[] {
  if (!(thrown instanceof Error) || typeof thrown.stack !== "string") return [];
  const lines = thrown.stack.split("\n").filter((line) => /^\s+at /.test(line));
  return lines.map((line) => line.trim());
}

/** True for lines of Node or of the language, such as `Array.map` and `async Promise.all (index 0)`. */
function isBuiltIn(frame: string): boolean {
  return /[( ]node:|<anonymous>\)?$|\((native|index \d+)\)$/.test(frame);
}

/** The program is all of `src`, or `dist` when it is bundled. */
const program = import.meta.url.endsWith(".ts")
  ? new URL("../../../", import.meta.url)
  : new URL("./", import.meta.url);

function isOurs(frame: string): boolean {
  return frame.includes(program.href) || frame.includes(fileURLToPath(program));
}
