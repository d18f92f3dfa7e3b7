/**
 * The workload of the regression check: an endless word count that reports its progress on request. The arguments are
 * the number of workers, optionally `--trident`, and the topology's arguments.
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
 * Returns the units of work done so far. The baseline commit runs its own copy of this function, so changing a case's
 * unit requires a new baseline.
 */
function countWork(report: TopologyReport): number | undefined {
  if (!isTrident) return countSentences(report, args);
  // Count the coordinator's tuples, whose number per batch is fixed. The last bolt's tuple count differs between
  // builds, because large batches pack many keys into one tuple.
  if (args.includes("--million")) return report.components["$mastercoord-bg0"]?.emitted;
  // Trident combines the words of a batch, so its last bolt gets the same number of tuples for each batch.
  return report.components["b-1-count"]?.executed;
}
