/** `storm-lab doctor multilang FILE` tests a component in another language by starting it as a worker would. */

import { defineCommand } from "../../../define-command.ts";
import { positiveNumber } from "../../shared/option-values.ts";

export const doctorMultilangCommand = defineCommand({
  name: "multilang",
  summary: {
    en: "test a spout or bolt written in another language",
    zh: "测试用其他语言编写的 spout 或 bolt",
  },
  description: {
    en:
      "Starts the script in its folder, as ShellBolt or ShellSpout would, and runs it through Storm's multilang " +
      "protocol: the pid handshake, then a heartbeat and a tuple, or the spout commands. The interpreter is chosen " +
      "from the file's extension or first line; to use a different one, specify it after --. If you pass a folder, " +
      "specify the whole command after --.\n" +
      "Exits with code 3 if the script would crash a worker, or 0 if there are only warnings or no problems.",
    zh:
      "按照 ShellBolt 或 ShellSpout 的方式在脚本所在的文件夹中启动脚本，并执行 Storm 的 multilang 协议：先是 pid 握手，然后是心跳和一个 tuple，或 spout 的命令。" +
      "解释器由文件扩展名或第一行决定，也可以在 -- 之后指定。指定文件夹时，请在 -- 之后给出完整命令。\n" +
      "一切正常或只有警告时退出码为 0；脚本会导致 worker 崩溃时为 3。",
  },
  examples: [
    ["doctor multilang resources/split.py", { en: "test a Python bolt", zh: "测试 Python 编写的 bolt" }],
    [
      'doctor multilang resources/count.rb --tuple "[storm]"',
      { en: "send the kind of tuple that the bolt expects", zh: "发送符合 bolt 要求的 tuple" },
    ],
    [
      'doctor multilang src -- streamparse_run "-s json bolts.WordCount"',
      { en: "test a streamparse component", zh: "测试 streamparse 组件" },
    ],
  ],
  args: [
    {
      name: "<file>",
      summary: { en: "the script, or the working folder for the command", zh: "脚本，或命令的工作目录" },
      completes: "file",
    },
  ],
  options: [
    {
      flags: "--tuple <json>",
      summary: {
        en: "values to send to a bolt, as a JSON or YAML list",
        zh: "发送给 bolt 的值，格式为 JSON 或 YAML 列表",
      },
      default: '["the cow jumped over the moon"]',
    },
    {
      flags: "-c, --conf <key=value>",
      summary: {
        en: "a topology configuration setting for the component (repeatable)",
        zh: "传给组件的 topology 配置项（可多次指定）",
      },
      repeatable: true,
    },
    {
      flags: "--timeout-secs <seconds>",
      type: positiveNumber,
      summary: { en: "the timeout for each response", zh: "每次响应的超时时间" },
      default: 5,
    },
  ],
  takesRest: true,
});
