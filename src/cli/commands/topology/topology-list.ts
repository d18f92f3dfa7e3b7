/** `storm-lab list` prints the cluster's topologies in Storm's format. */

import type { TopologySummary } from "../../../platform/wire/thrift/index.ts";
import { defineCommand } from "../../define-command.ts";
import { withNimbus } from "../shared/nimbus-call.ts";
import { clientOptions } from "../shared/storm-conf.ts";

export const listCommand = defineCommand({
  name: "list",
  examples: [
    ["list", { en: "list in the same format as `storm list`", zh: "输出格式与 `storm list` 相同" }],
    ["list -o json", { en: "print JSON, for scripts", zh: "输出 JSON，供脚本使用" }],
  ],
  summary: { en: "list the topologies in the cluster", zh: "列出集群上的 topology" },
  options: clientOptions,
  run: async (context, input) => {
    const topologies = await withNimbus(context, input, "list", (calls) => calls.getTopologySummaries());
    const { output } = context.globals;
    if (output === "text") context.stdout.write(listText(topologies));
    else context.stdout.write(`${JSON.stringify(topologies, replaceMaps)}\n`);
  },
});

const heads = ["Topology_name", "Status", "Num_tasks", "Num_workers", "Uptime_secs", "Topology_Id", "Owner"];
const widths = [20, 10, 10, 12, 12, 20, 20];
const rule = "-".repeat(88);

/** Formats the topologies with the same columns as Storm's ListTopologies. */
function listText(topologies: readonly TopologySummary[]): string {
  if (topologies.length === 0) return "No topologies running.\n";
  const rows = topologies.map(({ name, status, num_tasks, num_workers, uptime_secs, id, owner }) => [
    name,
    status,
    num_tasks,
    num_workers,
    uptime_secs,
    id,
    owner ?? "null",
  ]);
  return [formatRow(heads), rule, ...rows.map(formatRow)].map((text) => `${text}\n`).join("");
}

function formatRow(cells: readonly (string | number)[]): string {
  return cells.map((cell, index) => String(cell).padEnd(widths[index] ?? 0)).join(" ");
}

function replaceMaps(_key: string, value: unknown): unknown {
  return value instanceof Map ? Object.fromEntries(value) : value;
}
