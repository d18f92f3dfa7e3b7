/** Runs storm-lab's commands for the dashboard, and stores their output. */
import { getErrorMessage, quoteTypedArg } from "../../platform/base/index.ts";
import { pause, type Runtime } from "../../runtime/index.ts";
import { type CommandRun, isLabCommand } from "./model.ts";

const outputLinesMax = 200;
const commandsMax = 100;
/** A lab lets a call wait while the student submits, or kills workers during a benchmark. */
const runningMax = 8;
/** The first run of a Java program downloads Apache Storm. */
const commandMs = 900_000;

/**
 * `changed` gets the commands, newest first. `left` is aborted when the person leaves the dashboard.
 * A running command then ends in an orderly way.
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
    /** The commands of a lab change its progress, so they run one at a time. */
    isBusy: ([verb]: readonly string[]): boolean => {
      const running = commands.filter(({ exitCode }) => exitCode === null);
      return verb === "lab" ? running.some(isLabCommand) : running.length >= runningMax;
    },
    /** `args` are the words after `storm-lab`. Resolves when the command has ended. */
    run: async (args: readonly string[], cwd: string): Promise<void> => {
      const output: string[] = [];
      const text = `storm-lab ${args.map(quoteTypedArg).join(" ")}`;
      const begun: CommandRun = { atMs: clock.nowMs(), text, exitCode: null, output };
      commands = [begun, ...commands.slice(0, commandsMax - 1)];
      changed(commands);
      const exitCode = await runToExit(args, cwd, (line) => {
        if (output.length < outputLinesMax) output.push(line);
      }).catch((error: unknown) => {
        output.push(getErrorMessage(error));
        return 1;
      });
      commands = commands.map((each) => (each === begun ? { ...begun, exitCode, endedMs: clock.nowMs() } : each));
      changed(commands);
    },
  };
}
