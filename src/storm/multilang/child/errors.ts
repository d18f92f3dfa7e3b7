/** The errors that several files of this folder throw. */
import { defineError, exitCodes } from "../../../platform/base/index.ts";

export const childTalkError = defineError({
  code: "SL-CHILD-TALK",
  meaning: {
    en: "Standard input did not have the message that Storm's multilang protocol expects.",
    zh: "标准输入收到的内容不符合 Storm 的 multilang 协议。",
  },
  hint: {
    en: "Only Storm's ShellBolt or ShellSpout should start this command. To run a topology: storm-lab local FILE.",
    zh: "这个命令只应由 Storm 的 ShellBolt 或 ShellSpout 启动；运行 topology 请用 storm-lab local FILE。",
  },
  exitCode: exitCodes.usage,
});
