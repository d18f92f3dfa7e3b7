/** `storm-lab component FILE#ID` is what Storm starts for each task of a topology that storm-lab has packed. */

import { quoteTypedArg, type StormLabError, suggest } from "../../../platform/base/index.ts";
import { defineCommand } from "../../define-command.ts";
import { componentAloneError } from "../shared/errors.ts";
import { badOptionError } from "../shared/option-values.ts";

export const componentCommand = defineCommand({
  name: "component",
  examples: [
    [
      "component topology.ts#splitbolt",
      { en: "the command that Storm's ShellBolt runs", zh: "Storm 的 ShellBolt 所执行的命令" },
    ],
  ],
  summary: {
    en: "run one spout or bolt as a subprocess of Storm's ShellSpout or ShellBolt",
    zh: "把一个 spout 或 bolt 作为进程运行，供 Storm 的 ShellSpout 或 ShellBolt 调用",
  },
  description: {
    en:
      "Implements Storm's multilang protocol over standard input and output, which lets your topology run on Apache " +
      "Storm:\n" +
      "`storm-lab submit` adds this command to the topology and uploads storm-lab with it.\n" +
      "A component that runs this way has fewer features than in a storm-lab worker: emit returns task ids only on " +
      "request, resetTimeout does nothing, and counters, gauges and printed output go to the worker log.",
    zh:
      "通过标准输入和输出实现 Storm 的 multilang 协议，使你的 topology 也能在 Apache Storm 上运行：`storm-lab submit` 会将此命令写入 topology，并一同上传 " +
      "storm-lab。\n" +
      "以这种方式运行的组件功能少于在 storm-lab worker 中运行时：emit 只在请求时返回 task id，resetTimeout 不起作用，计数器、gauge 和打印的内容都会写入 worker 日志。",
  },
  args: [
    {
      name: "<component>",
      summary: {
        en: "the topology file and component id, separated by #",
        zh: "topology 的文件和组件的 id，中间用 # 隔开",
      },
      completes: "file",
    },
  ],
  takesRest: true,
  run: async (context, { args, rest }) => {
    const componentArg = args.component;
    const at = componentArg.lastIndexOf("#");
    if (at <= 0 || at === componentArg.length - 1)
      throw badOptionError("<component>", componentArg, {
        en: "FILE#ID: a topology file and a component id",
        zh: "文件#ID：topology 文件和组件 id",
      });
    if (process.stdin.isTTY) throw startedManuallyError(componentArg.slice(0, at));
    const { runComponent } = await import("./component/run-component.ts");
    return runComponent(context, { file: componentArg.slice(0, at), id: componentArg.slice(at + 1), args: rest });
  },
});

function startedManuallyError(file: string): StormLabError {
  return componentAloneError({
    what: {
      en: "`storm-lab component` is meant to be run by a Storm worker, not manually",
      zh: "storm-lab component 供 Storm 的 worker 调用，不能手动运行",
    },
    why: {
      en: "standard input is a terminal, but this command expects requests from Storm's ShellSpout or ShellBolt",
      zh: "标准输入是终端；这条命令由 Storm 的 ShellSpout 和 ShellBolt 启动和控制",
    },
    hint: suggest(
      { en: "to run the whole topology, use `{0}`", zh: "如需运行整个 topology，请使用 `{0}`" },
      `storm-lab local ${quoteTypedArg(file)}`,
    ),
  });
}
