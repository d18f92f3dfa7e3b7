/** The codes of this module's errors. */
import type { ErrorCodes } from "../../../platform/base/index.ts";

export const childErrorCodes: ErrorCodes = {
  "SL-CHILD-UNTOLD": {
    meaning:
      "A component runs as a multilang subprocess, and asked for information that Storm does not give to subprocesses.",
    hint: "Ask for the component's own streams, its sources or the tasks of any component; or submit the topology to storm-lab.",
    zh: {
      meaning: "组件通过 multilang 协议在单独的进程里运行，它读取了 Storm 不向这种进程提供的信息。",
      hint: "只读取组件自己的 stream、它的上游，或各组件的 task；或把 topology 提交给 storm-lab。",
    },
  },
  "SL-CHILD-TALK": {
    meaning: "Standard input did not have the message that Storm's multilang protocol expects.",
    hint: "Only Storm's ShellBolt or ShellSpout should start this command. To run a topology: storm-lab local FILE.",
    zh: {
      meaning: "标准输入收到的内容不符合 Storm 的 multilang 协议。",
      hint: "这个命令只应由 Storm 的 ShellBolt 或 ShellSpout 启动；运行 topology 请用 storm-lab local FILE。",
    },
  },
};
