/** The errors that several files of this folder throw. */
import { defineError, exitCodes } from "../../../platform/base/index.ts";

export const componentAloneError = defineError({
  code: "SL-COMPONENT-ALONE",
  meaning: {
    en: "storm-lab component was started by hand. It expects requests from a Storm worker on standard input.",
    zh: "storm-lab component 不能手动运行：它由 Storm 的 worker 启动，并从标准输入接收指令。",
  },
  hint: { en: "To run a topology: storm-lab local FILE.", zh: "运行 topology 请用 storm-lab local FILE。" },
  exitCode: exitCodes.usage,
});

export const confirmError = defineError({
  code: "SL-CONFIRM",
  meaning: { en: "The command removes data, and you have not agreed.", zh: "这条命令会删除数据，而你还没有确认。" },
  hint: {
    en: "Answer with y, or give --yes; --keep-data keeps the data.",
    zh: "回答 y，或加上 --yes；--keep-data 会保留数据。",
  },
  exitCode: exitCodes.usage,
});
