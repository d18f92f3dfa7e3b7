/** `storm-lab doctor multilang FILE` tests a component in another language by starting it as a worker would. */

import { defineCommand } from "../../../define-command.ts";
import { positiveNumber } from "../../shared/option-values.ts";

export const doctorMultilangCommand = defineCommand({
  name: "multilang",
  summary: {
    en: "test a spout or bolt in another language, and report its problems",
    zh: "试运行用其他语言写的 spout 或 bolt，并指出它的问题",
  },
  description: {
    en:
      "Starts the script in its folder as ShellBolt or ShellSpout would, and takes it through Storm's multilang protocol: " +
      "its pid, a heartbeat and a tuple, or a spout's commands. The file's extension or first line decides which program runs it; " +
      "name another one after --. With a folder, write the whole command after --.\n" +
      "The exit code is 3 if the script would make a worker die, and 0 if there are at most warnings.",
    zh:
      "像 ShellBolt 或 ShellSpout 那样在脚本所在的文件夹里启动它，按 Storm 的 multilang 协议走一遍：pid、心跳和一个 tuple，或 spout 的命令。" +
      "运行它的程序由文件名或第一行决定；也可以写在 -- 后面。给出文件夹时，-- 后面是整条命令。\n" +
      "一切正常或只有警告时退出码为 0；worker 会因此退出时为 3。",
  },
  examples: [
    ["doctor multilang resources/split.py", { en: "a bolt in Python", zh: "用 Python 写的 bolt" }],
    [
      'doctor multilang resources/count.rb --tuple "[storm]"',
      { en: "with the kind of tuple that it expects", zh: "给它一个符合预期的 tuple" },
    ],
    [
      'doctor multilang src -- streamparse_run "-s json bolts.WordCount"',
      { en: "a component of streamparse", zh: "streamparse 的组件" },
    ],
  ],
  args: [
    {
      name: "<file>",
      summary: { en: "the script, or the working folder of its command", zh: "脚本，或命令的工作目录" },
      completes: "file",
    },
  ],
  options: [
    {
      flags: "--tuple <json>",
      summary: {
        en: "the values that a bolt is given, as a list in JSON or YAML",
        zh: "交给 bolt 的值，写成 JSON 或 YAML 列表",
      },
      default: '["the cow jumped over the moon"]',
    },
    {
      flags: "-c, --conf <key=value>",
      summary: {
        en: "a key of the topology's conf that the component reads; can be repeated",
        zh: "组件要读的 topology 配置项；可以多次使用",
      },
      repeatable: true,
    },
    {
      flags: "--timeout-secs <seconds>",
      type: positiveNumber,
      summary: { en: "the timeout for each response", zh: "每次应答最多等多久" },
      default: 5,
    },
  ],
  takesRest: true,
  run: async (context, input): Promise<number> =>
    (await import("./multilang-run.ts")).runDoctorMultilang(context, input),
});
