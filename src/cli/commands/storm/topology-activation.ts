/** `storm-lab activate NAME` and `deactivate NAME` decide whether a topology's spouts emit. */

import type { Text } from "../../../platform/i18n/index.ts";
import type { CommandSpec } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import { checkNames, withNimbus } from "../shared/nimbus-call.ts";
import { clientOptions } from "../shared/storm-conf.ts";
import { printResult } from "../shared/texts.ts";

export const activateCommand = createActivationCommand(
  "activate",
  { en: "activate a topology so that its spouts emit again", zh: "让 topology 的 spout 恢复发出 tuple" },
  { en: "Activated topology: ", zh: "已激活 topology：" },
);
export const deactivateCommand = createActivationCommand(
  "deactivate",
  { en: "deactivate a topology so that its spouts stop emitting", zh: "让 topology 的 spout 停止发出 tuple" },
  { en: "Deactivated topology: ", zh: "已停用 topology：" },
);

function createActivationCommand(name: "activate" | "deactivate", summary: Text, done: Text): CommandSpec {
  return defineCommand({
    name,
    summary,
    examples: [[`${name} word-count`, summary]],
    args: [{ name: "<name>", summary: { en: "topology name", zh: "topology 名称" }, completes: "topology" }],
    options: clientOptions,
    run: async (context, input) => {
      const topology = input.args.name;
      await checkNames([topology]);
      await withNimbus(context, input, name, (calls) => calls[name]({ name: topology }));
      printResult(context, { [name]: topology }, `${done[context.globals.language]}${topology}\n`);
    },
  });
}
