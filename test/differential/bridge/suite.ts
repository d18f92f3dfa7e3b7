/** Compares the TypeScript `acks` topologies on Apache Storm with the same code on storm-lab. */
import type { AcksDescription, AcksResult } from "../acks/description.ts";
import { observeAcks } from "../acks/observe.ts";
import { acksSuite } from "../acks/suite.ts";
import type { StormSide } from "../oracle.ts";
import { defineSuite, type Mismatch, type Suite } from "../suite.ts";
import type { Bridge } from "./bridge.ts";

type AcksMismatch = Mismatch<AcksDescription, AcksResult>;

export const bridgeSuite = defineSuite<AcksDescription, AcksResult>({
  ...(acksSuite as Suite<AcksDescription, AcksResult>),
  name: "bridge",
  observe: (description, result) => {
    // A subprocess cannot find out which tuple trees a tuple belongs to.
    const executions = result.executions.map((execution) => ({ ...execution, roots: 0 }));
    return observeAcks(description, { ...result, executions });
  },
  allowed: { "subprocess-after-ack": (mismatch) => isLateFail(mismatch) || isLateAnchor(mismatch) },
});

/** Creates the Storm side of the comparison. `bridge` must have been opened with acks-topology.ts. */
export function createBridgeSide(bridge: Bridge): StormSide {
  return {
    run: async (_suite, description) => {
      const logs = (await bridge.run(description)) as readonly AcksResult[];
      const result: AcksResult = {
        callbacks: logs.flatMap((log) => log.callbacks),
        executions: logs.flatMap((log) => log.executions),
        refusedEmits: logs.flatMap((log) => log.refusedEmits),
      };
      return { result };
    },
  };
}

/** Returns whether a tuple was used after its ack, and its tree failed on storm-lab but stayed open on Storm. */
function isLateFail(mismatch: AcksMismatch): boolean {
  return (
    mismatch.storm === undefined && String(mismatch.stormLab) === "fail" && hasHistory(mismatch, /ack.*(fail|emit)/)
  );
}

/**
 * Returns whether a bolt anchored to an acked tuple, and the tree stayed open on storm-lab but completed on Storm,
 * which never sees such an anchor.
 */
function isLateAnchor(mismatch: AcksMismatch): boolean {
  return String(mismatch.storm) === "ack" && mismatch.stormLab === undefined && hasHistory(mismatch, /ack.*emit/);
}

/** Returns whether the mismatch concerns a tree's callbacks, and `pattern` matches the history of one of its tuples. */
function hasHistory({ name, outcomes }: AcksMismatch, pattern: RegExp): boolean {
  if (!("result" in outcomes.storm)) return false;
  return outcomes.storm.result.executions.some(
    ({ rows, history }) =>
      rows.split(" ").some((row) => name === `callbacks of ${row}`) && pattern.test(history.join()),
  );
}
