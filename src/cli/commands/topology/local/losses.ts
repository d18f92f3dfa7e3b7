/** Ends a local run with a warning if it has lost data. */
import { describeLoss, type Loss, lossCodes } from "../../../../storm/topology/index.ts";
import type { CommandContext } from "../../../command.ts";
import { getShellCommand } from "../../../shell.ts";
import { warn } from "../../shared/texts.ts";

export function warnOfLoss(context: CommandContext, loss: Loss): void {
  if (loss.count === 0) return;
  const { en, zh } = describeLoss(loss);
  const command = `${getShellCommand()} explain ${lossCodes[loss.kind]}`;
  warn(context, { en: `${en}. For details, run: ${command}`, zh: `${zh}。查看原因：${command}` });
}
