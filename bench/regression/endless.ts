/**
 * A case of the check: an endless word count that answers each message with a count of finished work. Arguments: workers, then
 * `--trident` or the arguments of the topology.
 */
import { countSentences, withTopology } from "../word-count/cases.ts";

const [workers = "1", ...args] = process.argv.slice(2);
const isTrident = args.includes("--trident");
await withTopology(isTrident ? "trident-topology.ts" : "topology.ts", Number(workers), args, async (run) => {
  const respond = async (): Promise<void> => {
    const report = await run.report(false);
    // Trident combines the words of a batch, so its last bolt gets the same number of tuples for each batch.
    const done = isTrident ? report.components["b-1-count"]?.executed : countSentences(report, args);
    process.send?.({ done, atMs: performance.now() });
  };
  process.on("message", () => void respond());
  process.send?.("ready");
  await new Promise((resolve) => process.once("disconnect", resolve));
});
process.exit();
