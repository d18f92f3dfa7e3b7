/**
 * A case of the check: an endless word count that answers each message with a count of finished work.
 * Arguments: workers, then `--trident` for the word count in Trident, and the arguments of the topology.
 */
import type { TopologyReport } from "../../src/storm/local/index.ts";
import { countSentences, withTopology } from "../word-count/cases.ts";

const [workers = "1", ...args] = process.argv.slice(2);
const isTrident = args.includes("--trident");
await withTopology(isTrident ? "trident-topology.ts" : "topology.ts", Number(workers), args, async (run) => {
  const respond = async (): Promise<void> => {
    const report = await run.report(false);
    process.send?.({ done: countWork(report), atMs: performance.now() });
  };
  process.on("message", () => void respond());
  process.send?.("ready");
  await new Promise((resolve) => process.once("disconnect", resolve));
});
process.exit();

/**
 * An earlier commit counts with its own copy of this function.
 * So the unit of a case must stay, or the case needs a new baseline.
 */
function countWork(report: TopologyReport): number | undefined {
  if (!isTrident) return countSentences(report, args);
  // Large batches send their keys in chunks, so the last bolt's tuples depend on the build.
  // The coordinator emits the same for each batch.
  if (args.includes("--million")) return report.components["$mastercoord-bg0"]?.emitted;
  // Trident combines the words of a batch, so its last bolt gets the same number of tuples for each batch.
  return report.components["b-1-count"]?.executed;
}
