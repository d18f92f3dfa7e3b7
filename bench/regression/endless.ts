/**
 * A case of the check: an endless word count that answers each message with the number of finished sentences. Arguments: workers, then
 * those of the topology.
 */
import { countSentences, withTopology } from "../word-count/cases.ts";

const [workers = "1", ...args] = process.argv.slice(2);
await withTopology("topology.ts", Number(workers), args, async (run) => {
  const respond = async (): Promise<void> => {
    const report = await run.report(false);
    process.send?.({ done: countSentences(report, args), atMs: performance.now() });
  };
  process.on("message", () => void respond());
  process.send?.("ready");
  await new Promise((resolve) => process.once("disconnect", resolve));
});
process.exit();
