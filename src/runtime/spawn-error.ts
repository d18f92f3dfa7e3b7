/** Both sides of the Runtime report a process that cannot be started with this error. */

import { StormLabError } from "../platform/base/index.ts";

/** `SpawnOptions.program` names storm-lab itself by this word. */
export const selfProgram = "storm-lab";

export function spawnError(program: string, code: string, cause?: unknown): StormLabError {
  return new StormLabError({
    code: "SL-PROCESS-SPAWN",
    what: `The process ${program} could not be started: ${code}.`,
    why: code === "ENOENT" ? "The program or the folder does not exist." : "The operating system refused it.",
    hint: "Check the program's path, its permissions, its working folder and its output files.",
    retriable: code === "EAGAIN",
    cause,
  });
}
