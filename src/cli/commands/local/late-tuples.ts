/** Ends a local run with a warning if its windows have dropped tuples. */
import { escapeControls } from "../../../platform/base/index.ts";
import { describeLateTuples } from "../../../storm/topology/index.ts";
import type { CommandContext } from "../../command.ts";
import { getShellCommand } from "../../shell.ts";
import { warn } from "../texts.ts";

/** Null for `componentId` means that it is unknown. */
export function warnOfLateTuples(context: CommandContext, componentId: string | null, count: number): void {
  if (count === 0) return;
  const { en, zh } = describeLateTuples(componentId && escapeControls(componentId), count);
  const command = `${getShellCommand()} explain SL-WINDOW-LATE`;
  warn(context, { en: `${en}. This says why: ${command}`, zh: `${zh}。查看原因：${command}` });
}
