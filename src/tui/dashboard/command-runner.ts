/** Runs storm-lab's commands for the dashboard, one at a time, and stores their output. */
import { getErrorMessage, quoteTypedArg } from "../../platform/base/index.ts";
import { pause, type Runtime } from "../../runtime/index.ts";
import type { CommandRun } from "./model.ts";

const outputLinesMax = 200;
const commandsMax = 100;
const commandMs = 120_000;

/**
 * `changed` gets the commands, newest first. `left` is aborted when the person leaves the dashboard. A running command then ends in an
 * orderly way.
 */
export function createCommandRunner(
  { processes, timers, clock }: Runtime,
  env: Readonly<Record<string, string>>,
  left: AbortSignal,
  changed: (commands: readonly CommandRun[]) => void,
) {
  let commands: readonly CommandRun[] = [];
  const runToExit = async (args: readonly string[], cwd: string, onLine: (line: string) => void): Promise<number> => {
    const child = await processes.spawn({ program: "storm-lab", args, cwd, env, output: "pipe" });
    child.onOutput((_, line) => onLine(line));
    const ended = new AbortController();
    const late = pause(timers, commandMs, AbortSignal.any([ended.signal, left])).then(() => {
      if (!ended.signal.aborted) child.signal("SIGTERM");
    });
    const { code } = await child.exited;
    ended.abort();
    await late;
    return code ?? 1;
  };
  return {
    isBusy: () => commands[0]?.exitCode === null,
    /** `args` are the words after `storm-lab`. Resolves when the command has ended. */
    run: async (args: readonly string[], cwd: string): Promise<void> => {
      const output: string[] = [];
      const text = `storm-lab ${args.map(quoteTypedArg).join(" ")}`;
      const begun: CommandRun = { atMs: clock.nowMs(), text, exitCode: null, output };
      const others = commands.slice(0, commandsMax - 1);
      commands = [begun, ...others];
      changed(commands);
      const exitCode = await runToExit(args, cwd, (line) => {
        if (output.length < outputLinesMax) output.push(line);
      }).catch((error: unknown) => {
        output.push(getErrorMessage(error));
        return 1;
      });
      commands = [{ ...begun, exitCode, endedMs: clock.nowMs() }, ...others];
      changed(commands);
    },
  };
}
