/** `storm-lab plot NAME` saves charts of a topology's metrics as an image. */

import { defineCommand } from "../../define-command.ts";
import { clusterOption } from "../cluster/provision-context.ts";
import { positiveNumber } from "../shared/option-values.ts";

export const plotCommand = defineCommand({
  name: "plot",
  examples: [
    ["plot word-count", { en: "create word-count.png", zh: "生成 word-count.png" }],
    [
      "plot word-count --file report.svg --minutes 5",
      { en: "plot the last five minutes as SVG", zh: "最近五分钟，SVG 格式" },
    ],
  ],
  summary: {
    en: "chart a topology's metrics for the last hour, as PNG or SVG",
    zh: "把 topology 最近一小时的曲线画成 PNG 或 SVG",
  },
  description: {
    en:
      "Plots tuples per second, capacity and latency for each component. Dashed lines mark stopped workers, rebalances, " +
      "kills and errors. The UI daemon keeps this data for an hour, even after the topology is killed. With -o json, " +
      "prints the numbers instead.",
    zh: "绘制每个组件的每秒 tuple 数、负载和延迟。虚线标出 worker 停止、rebalance、kill 和错误。UI 守护进程会将这些数据保留一小时，topology 终止后也不例外。指定 -o json 时改为输出数值。",
  },
  args: [{ name: "<name>", summary: { en: "topology name", zh: "topology 名称" }, completes: "topology" }],
  options: [
    {
      flags: "-f, --file <file>",
      summary: {
        en: "the output file, ending in .png or .svg (default: NAME.png)",
        zh: "输出文件，以 .png 或 .svg 结尾（默认：NAME.png）",
      },
    },
    {
      flags: "--minutes <count>",
      type: positiveNumber,
      summary: { en: "number of recent minutes to plot (default: 60)", zh: "绘制最近多少分钟的数据（默认：60）" },
    },
    clusterOption,
  ],
});
