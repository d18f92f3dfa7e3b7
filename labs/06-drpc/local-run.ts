/** Runs the student's program like the student, and reads its answer. */
import { dirname } from "node:path";
import { type Check, type CheckContext, findLastChangeMs } from "storm-lab/lab";

const expectedLine = "Results for 'hello': hello!";
/** A bolt that emits nothing leaves the call waiting. Java needs a quarter of this time on a busy machine. */
const responseTimeoutMs = 120_000;

/** The program is started again only after a file beside it has changed, although checks come every two seconds. */
let last = { folder: "", changeMs: 0, seen: "" };

/** The arguments are those of `storm-lab local`. */
export function createLocalRunCheck(file: string, ...rest: readonly string[]): Check {
  const args = ["local", file, ...rest];
  return async (context) => {
    const { runtime, folder } = context;
    const changeMs = await findLastChangeMs(runtime, dirname(`${folder}/${file}`));
    if (last.folder !== folder || last.changeMs !== changeMs)
      last = { folder, changeMs, seen: await runLocally(context, args) };
    const { seen } = last;
    const isThere = (await runtime.fs.stat(`${folder}/${file}`)) !== null;
    return {
      met: seen === expectedLine,
      expected: { en: expectedLine, zh: expectedLine },
      seen: isThere ? { en: seen, zh: seen } : { en: `there is no ${file} yet`, zh: `还没有 ${file}` },
      where: `storm-lab ${args.join(" ")}`,
    };
  };
}

/** Returns the line with the result, or the first line of an error. */
async function runLocally({ runtime, folder }: CheckContext, args: readonly string[]): Promise<string> {
  const child = await runtime.processes.spawn({ program: "storm-lab", args, cwd: folder, output: "pipe" });
  const lines: string[] = [];
  child.onOutput((_stream, line) => void lines.push(line));
  const limit = runtime.timers.after(responseTimeoutMs, () => child.signal("SIGINT"));
  await child.exited;
  limit.cancel();
  return (
    lines.find((line) => line.startsWith("Results")) ??
    lines.find((line) => /SL-|Exception/.test(line)) ??
    lines[0] ??
    ""
  );
}
