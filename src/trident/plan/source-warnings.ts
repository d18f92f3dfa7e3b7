/** Warns about sources that are too weak for the guarantee of the state they feed. This code is pure. */
import type { Text } from "../../platform/i18n/index.ts";
import { RichSpoutBatchExecutor } from "../spout/rich-spout-batches.ts";
import type { Node } from "./node.ts";

export function listSourceWarnings(nodes: readonly Node[]): Text[] {
  const upstream = new Set(
    nodes.filter(({ isPersisting, state }) => isPersisting === true && state?.factory.guarantee !== "none"),
  );
  for (const { inputs } of upstream) for (const { from } of inputs) upstream.add(from);
  const sources = nodes.flatMap((node) => (upstream.has(node) ? (node.source ?? []) : []));
  return sources
    .filter(({ spout }) => spout instanceof RichSpoutBatchExecutor)
    .map(({ streamId }) => ({
      en:
        `stream "${streamId}" uses a regular spout, so its state may count a tuple twice after a failure; use a Trident ` +
        "spout, such as KafkaTridentSpoutOpaque or FileBatchSpout",
      zh: `stream“${streamId}”用的是普通 spout，故障之后状态可能重复计数：请改用 Trident 的 spout，例如 KafkaTridentSpoutOpaque 或 FileBatchSpout`,
    }));
}
