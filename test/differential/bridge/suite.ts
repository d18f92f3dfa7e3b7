/** The third side: the descriptions of `acks` in TypeScript on Apache Storm, beside the same code on storm-lab. */
import type { AcksDescription, AcksResult } from "../acks/description.ts";
import { observeAcks } from "../acks/observe.ts";
import { acksSuite } from "../acks/suite.ts";
import type { StormSide } from "../oracle.ts";
import { defineSuite, type Mismatch, type Suite } from "../suite.ts";
import type { Bridge } from "./bridge.ts";

export const bridgeSuite = defineSuite<AcksDescription, AcksResult>({
  ...(acksSuite as Suite<AcksDescription, AcksResult>),
  name: "bridge",
  observe: (description, result) => {
    // A subprocess cannot ask for the trees of a tuple.
    const executions = result.executions.map((execution) => ({ ...execution, roots: 0 }));
    return observeAcks(description, { ...result, executions });
  },
  allowed: { "subprocess-after-ack": isLateFail },
});

/** `bridge` must have acks-topology.ts. */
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

/** storm-lab has failed a tree in which a tuple was used after its ack. On Storm that tree is still open. */
function isLateFail({ name, storm, stormLab, outcomes }: Mismatch<AcksDescription, AcksResult>): boolean {
  if (storm !== undefined || String(stormLab) !== "fail" || !("result" in outcomes.storm)) return false;
  return outcomes.storm.result.executions.some(
    ({ rows, history }) =>
      rows.split(" ").some((row) => name === `callbacks of ${row}`) && /ack.*(fail|emit)/.test(history.join()),
  );
}
