/** The errors that several files of this folder throw. */
import { defineError, exitCodes } from "../../../platform/base/index.ts";

export const componentAloneError = defineError({
  code: "SL-COMPONENT-ALONE",
  meaning: {
    en: "`storm-lab component` was started manually. It expects requests from a Storm worker on standard input.",
    zh: "storm-lab component 不能手动运行：它由 Storm 的 worker 启动，并从标准输入接收指令。",
  },
  hint: {
    en: "To run a topology, use `storm-lab local FILE`.",
    zh: "如需运行 topology，请使用 `storm-lab local FILE`。",
  },
  exitCode: exitCodes.usage,
});

export const confirmError = defineError({
  code: "SL-CONFIRM",
  meaning: { en: "The command deletes data and was not confirmed.", zh: "此命令会删除数据，但未经确认。" },
  hint: {
    en: "Answer y or pass --yes. To keep the data, use --keep-data.",
    zh: "请输入 y 或加上 --yes。如需保留数据，请使用 --keep-data。",
  },
  exitCode: exitCodes.usage,
});
