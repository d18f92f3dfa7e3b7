/** The errors that several files of this folder throw. */
import { defineError, exitCodes } from "../../../platform/base/index.ts";

export const childTalkError = defineError({
  code: "SL-CHILD-TALK",
  meaning: {
    en: "The data on standard input does not follow Storm's multilang protocol.",
    zh: "标准输入收到的内容不符合 Storm 的 multilang 协议。",
  },
  hint: {
    en: "Only Storm's ShellBolt or ShellSpout should start this command. To run a topology, use `storm-lab local FILE`.",
    zh: "此命令只应由 Storm 的 ShellBolt 或 ShellSpout 启动。如需运行 topology，请使用 `storm-lab local FILE`。",
  },
  exitCode: exitCodes.usage,
});
