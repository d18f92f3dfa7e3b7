/** `storm-lab simulate --step failure` goes through the failing run of the student's lab, and shows what the processes hold. */
import { diagram, diagramColumns, plainDiagram, type Run, runFile } from "../../../../labs/checker/index.ts";
import { exitCodes, interruption, StormLabError, textOf } from "../../../base/index.ts";
import { type Text, textIn, wrapped } from "../../../language/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { Keys } from "../../keys.ts";
import { currentSession, openDesk, told } from "./desk.ts";

const clearScreen = "\u001b[H\u001b[J";

/** Without a terminal it prints all steps. Throws SL-LAB-NONE and SL-STEP-RECORD. */
export async function stepFailure(context: CommandContext, input: CommandInput): Promise<undefined> {
  const { stdout, globals, interrupted } = context;
  const { language } = globals;
  const desk = await openDesk(context, input);
  const path = `${currentSession(desk).progress?.folder}/${runFile}`;
  const text = await textOf(desk.runtime.fs, path);
  if (text === null) throw noRun(path);
  const { run, promise } = JSON.parse(text) as { readonly run: Run; readonly promise: Text };
  const [names = [], ...rows] = diagram(run, promise[language], language);
  const below = (step: number) => {
    const words = step === run.rows.length ? [run.broken.sentence] : (run.rows[step]?.state ?? []);
    return words.flatMap((line) =>
      wrapped(textIn(language, line), diagramColumns, { first: "    ", indent: "      " }),
    );
  };
  const shown = (lines: readonly string[]) => `${globals.ascii ? plainDiagram(lines.join("\n")) : lines.join("\n")}\n`;
  if (!stdout.interactive || !process.stdin.isTTY || globals.output !== "text") {
    told(desk, shown([...names, ...rows.flatMap((row, step) => [...row, ...below(step)])]), {
      type: "failure",
      ...run,
    });
    return;
  }
  // The former content of the screen moves up, so that the person can scroll back to it.
  stdout.write("\n".repeat(stdout.rows));
  using keys = new Keys(interrupted);
  for (let step = 0; ; ) {
    const state = below(run.rows.findLastIndex((row, index) => index <= step && row.state !== undefined));
    const help = stdout.style("dim", desk.say("keysFailure", { step: step + 1, steps: rows.length }));
    const foot = ["", ...state, ...(step === run.rows.length ? ["", ...below(step)] : []), "", help];
    const past = rows.slice(0, step + 1).flat();
    stdout.write(clearScreen + shown([...names, ...past.slice(-Math.max(1, stdout.rows - foot.length - 2)), ...foot]));
    await keys.wait(() => interruption(interrupted));
    const key = keys.take() ?? "q";
    if (key === "q") return;
    step = Math.max(0, Math.min(rows.length - 1, step + ({ next: 1, b: -1, e: rows.length }[key] ?? 0)));
  }
}

function noRun(path: string): StormLabError {
  return new StormLabError({
    code: "SL-STEP-RECORD",
    what: {
      en: `there is no failed run to step through: ${path} is missing`,
      zh: `没有可以单步查看的失败运行：缺少 ${path}`,
    },
    why: {
      en: "a lab writes this file when your code fails one of its checks",
      zh: "你的代码没有通过某项检查时，实验才会写出这个文件",
    },
    hint: "storm-lab lab check",
    exitCode: exitCodes.usage,
  });
}
