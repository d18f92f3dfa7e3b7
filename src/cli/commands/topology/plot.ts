/** `storm-lab plot NAME` saves charts of a topology's metrics as an image. */

import { defineCommand } from "../../define-command.ts";
import { clusterOption } from "../cluster/provision-context.ts";
import { positiveNumber } from "../shared/option-values.ts";

export const plotCommand = defineCommand({
  name: "plot",
  examples: [
    ["plot word-count", { en: "writes word-count.png", zh: "写出 word-count.png" }],
    [
      "plot word-count --file report.svg --minutes 5",
      { en: "the last five minutes, as SVG", zh: "最近五分钟，SVG 格式" },
    ],
  ],
  summary: {
    en: "chart a topology's metrics for the last hour, as PNG or SVG",
    zh: "把 topology 最近一小时的曲线画成 PNG 或 SVG",
  },
  description: {
    en:
      "Draws tuples per second, capacity and latencies of each component. Dashed lines mark ended workers, rebalances, kills and errors. " +
      "The ui daemon keeps these curves for an hour, also after a kill. With -o json the command prints the numbers instead.",
    zh:
      "画出每个组件的每秒 tuple 数、负载和延迟。虚线标出 worker 结束、rebalance、kill 和错误。" +
      "UI 守护进程把这些曲线保留一小时，kill 之后也保留。加上 -o json 时改为打印数字。",
  },
  args: [{ name: "<name>", summary: { en: "the topology's name", zh: "topology 的名字" }, completes: "topology" }],
  options: [
    {
      flags: "-f, --file <file>",
      summary: {
        en: "the file to write, ending in .png or .svg; default: NAME.png",
        zh: "要写的文件，以 .png 或 .svg 结尾；默认：NAME.png",
      },
    },
    {
      flags: "--minutes <count>",
      type: positiveNumber,
      summary: { en: "only the last minutes; default: 60", zh: "只画最后几分钟；默认：60" },
    },
    clusterOption,
  ],
  run: async (context, input): Promise<void> => (await import("./plot-run.ts")).runPlot(context, input),
});
