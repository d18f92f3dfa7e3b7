/** Runs the wizard on this process's terminal. */
import type { Place } from "../../../../provision/index.ts";
import type { Answers, WizardOptions } from "../../../tui/wizard/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";

/** True: a person who can answer sits at the terminal. */
export function mayAsk({ globals, stdout }: CommandContext, { options }: CommandInput): boolean {
  const { CI = "", TERM = "" } = process.env;
  const isCi = !["", "0", "false"].includes(CI);
  const asksNot = options.yes === true || options.nonInteractive === true || globals.output !== "text";
  return stdout.interactive && process.stdin.isTTY === true && !isCi && TERM !== "dumb" && !asksNot;
}

/** Null: it was interrupted, and has said so. */
export async function askForCluster(
  context: CommandContext,
  place: Place,
  asked: Pick<WizardOptions, "draft" | "given" | "isThere">,
): Promise<Answers | null> {
  const { runWizard, wizardSay } = await import("../../../tui/wizard/index.ts");
  const { openFilesMax } = await import("../../../base/runtime/real/machine.ts");
  const { globals, stdout, interrupted } = context;
  const say = wizardSay(globals.language, globals.ascii);
  const answers = await runWizard({
    place,
    language: globals.language,
    input: process.stdin,
    terminal: stdout,
    ascii: globals.ascii,
    interrupted,
    onResize: (listener) => {
      process.stdout.on("resize", listener);
      return () => process.stdout.off("resize", listener);
    },
    machine: { availableMb: process.availableMemory() / bytesOfMb, openFiles: openFilesMax() },
    localUser: (await import("./open-hosts.ts")).localUser(),
    ...asked,
  });
  if (answers === null) stdout.write(`${say("kept")}\n`);
  else if (answers.ending !== "print")
    stdout.write(`${say("sameAs")}  ${asked.draft.commandOf(answers).join(" ")}\n\n`);
  return answers;
}

const bytesOfMb = 1_000_000;
