/** The closing exercise: the student adds batches of points to a database that may fail at any write. */
import { type Check, createSearchCheck, type FolderCheckContext, startDriver } from "storm-lab/lab";
import { type AddBatch, generateBatches, searchFailures } from "./failure-search.ts";

/** A call of `addBatch` takes less than a millisecond. */
const callMs = 10_000;

/** Creates the check. `driver` contains the arguments of `storm-lab run`, and `topology` those of `storm-lab local`. */
export function createPointsCheck(driver: readonly string[], topology: string): Check<FolderCheckContext> {
  return createSearchCheck({
    program: driver,
    where: `storm-lab local ${topology} purchases.txt`,
    expected: {
      en: "every customer has the correct points after each batch, no matter which write fails",
      zh: "无论哪次写入出故障，每个批次之后每个顾客的积分都正确",
    },
    search: async (context, random) => {
      await using program = await startDriver(context, driver);
      const addBatch: AddBatch = async ({ isMemoryLost, txid, failsAt, purchases, rows }) => {
        const request = [isMemoryLost ? "lost" : "kept", txid, failsAt, formatRows(purchases), formatRows([...rows])];
        const reply = await program.ask(request.join("\t"), callMs);
        if (program.hasEnded()) return { writes: [], error: program.reportExit().seen };
        if (reply === null)
          return { writes: [], error: { reason: "hangs", en: "addBatch did not return", zh: "addBatch 一直没有返回" } };
        const [saved = "", thrown = ""] = reply.split("\t");
        return {
          writes: [...saved.matchAll(/(\S*)=(\S*)/g)].map(([, key = "", row = ""]) => [key, row]),
          error:
            thrown === ""
              ? null
              : { reason: "throws", en: `addBatch threw ${thrown}`, zh: `addBatch 抛出了 ${thrown}` },
        };
      };
      return await searchFailures(generateBatches(random), addBatch);
    },
  });
}

function formatRows(rows: readonly (readonly [key: string, value: string | number])[]): string {
  return rows.map((row) => row.join("=")).join(" ");
}
