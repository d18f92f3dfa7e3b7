/** Runs the wizard on this process's terminal. */

import type { ProvisionContext } from "../../../../provision/index.ts";
import type { Answers, WizardOptions } from "../../../tui/wizard/index.ts";
import type { CommandContext } from "../../command.ts";

/** Returns true if the terminal is interactive. */
export function canRunWizard(
  { globals, stdout }: CommandContext,
  options: { readonly yes?: boolean; readonly nonInteractive?: boolean } = {},
): boolean {
  const { CI = "", TERM = "" } = process.env;
  const isCi = !["", "0", "false"].includes(CI);
  const asksNot = options.yes || options.nonInteractive || globals.output !== "text";
  return stdout.interactive && process.stdin.isTTY === true && !isCi && TERM !== "dumb" && !asksNot;
}

/** Runs the wizard. If it is interrupted, prints a message and returns null. */
export async function promptForCluster(
  context: CommandContext,
  provisionContext: ProvisionContext,
  wizardOptions: Pick<WizardOptions, "draft" | "given" | "clusterExists">,
): Promise<Answers | null> {
  const { runWizard, getWizardTranslator } = await import("../../../tui/wizard/index.ts");
  const { openFilesMax } = await import("../../../runtime/real/machine.ts");
  const { globals, stdout, interrupted } = context;
  const t = getWizardTranslator(globals.language, globals.ascii);
  const answers = await runWizard({
    context: provisionContext,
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
    localUser: (await import("./open-hosts.ts")).getLocalUser(),
    ...wizardOptions,
  });
  if (answers === null) stdout.write(`${t("kept")}\n`);
  else if (answers.ending !== "print")
    stdout.write(`${t("sameAs")}  ${wizardOptions.draft.toCommand(answers).join(" ")}\n\n`);
  return answers;
}

const bytesOfMb = 1_000_000;
