/** Runs the student's program with `storm-lab local`, as the student does. */
import { stretchTimeout } from "../../runtime/index.ts";
import type { FolderCheckContext } from "./lab.ts";
import { findLastEditMs } from "./lab-files.ts";

/** A program may wait for ever. Java needs a quarter of this time on a busy machine. */
const runTimeoutMs = 120_000;
const linesMax = 1000;

/**
 * Returns a function that gives the lines of a run.
 * Checks come every two seconds, so it runs the program again only after an edit.
 */
export function createLocalRun(args: readonly string[]): (context: FolderCheckContext) => Promise<readonly string[]> {
  let last = { folder: "", editMs: 0, lines: [] as readonly string[] };
  return async (context) => {
    const { runtime, folder } = context;
    const editMs = await findLastEditMs(runtime, folder);
    if (last.folder !== folder || last.editMs !== editMs) last = { folder, editMs, lines: await run(context, args) };
    return last.lines;
  };
}

async function run({ runtime, folder }: FolderCheckContext, args: readonly string[]): Promise<string[]> {
  const { processes, timers } = runtime;
  const child = await processes.spawn({ program: "storm-lab", args: ["local", ...args], cwd: folder, output: "pipe" });
  const lines: string[] = [];
  child.onOutput((_stream, line) => {
    if (lines.length < linesMax) lines.push(line);
  });
  const limit = timers.after(stretchTimeout(timers, runTimeoutMs), () => child.signal("SIGINT"));
  await child.exited;
  limit.cancel();
  return lines;
}
