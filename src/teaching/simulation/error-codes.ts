/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const simulateErrorCodes: ErrorCodes = {
  "SL-SIM-ACT": {
    meaning: "The playground's address names an action that is not possible in this cluster.",
    hint: "Ask for the link again, or begin a new run.",
    zh: { meaning: "playground 的网址里有一个这个集群做不了的操作。", hint: "重新索取链接，或者开始新的一次运行。" },
  },
  "SL-STEP-CHOICE": {
    meaning: "You chose a step that is not possible in the simulated world now.",
    hint: "Choose one of the steps that the message names.",
    zh: { meaning: "模拟世界当前无法执行你选的这一步。", hint: "从错误信息列出的步骤中选一个。" },
  },
  "SL-STEP-RECORD": {
    meaning: "The file does not hold saved steps, or it holds the steps of another scene.",
    hint: "Name a file that an earlier run with --steps has written, or a new file.",
    zh: {
      meaning: "指定的文件不是步骤记录，或记录的是另一个场景的步骤。",
      hint: "换成之前用 --steps 写出的文件，或者一个还不存在的文件名。",
    },
  },
};
