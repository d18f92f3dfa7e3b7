/** Defines the differential test suite for acks and groupings. */
import { defineSuite } from "../suite.ts";
import { acksArbitrary } from "./arbitrary.ts";
import type { AcksDescription, AcksResult } from "./description.ts";
import { acksExamples } from "./examples.ts";
import { runAcks } from "./interpreter.ts";
import { observeAcks } from "./observe.ts";

export const acksSuite = defineSuite<AcksDescription, AcksResult>({
  name: "acks",
  javaClass: "AcksInterpreter",
  examples: acksExamples,
  arbitrary: acksArbitrary,
  run: runAcks,
  observe: observeAcks,
  allowed: {
    "direct-mismatch": ({ description, name, stormLab }) =>
      name === "error" && stormLab === true && hasDirectMismatch(description),
    "direct-to-stranger": ({ description, name }) => {
      const rows = listRowsForStrangers(description);
      return rows.length > 0 && (name === "refused emits" || rows.some((row) => name === `callbacks of ${row}`));
    },
  },
});

function hasDirectMismatch({ bolts }: AcksDescription): boolean {
  const inputs = bolts.flatMap((bolt) => bolt.inputs);
  return inputs.some(({ stream, grouping }) => (stream === "direct") !== (grouping.type === "direct"));
}

/**
 * Returns the ids of the rows that `emitDirect` sends to a bolt that does not subscribe to their stream. Only
 * hand-written examples have such rows.
 */
function listRowsForStrangers({ spouts, bolts }: AcksDescription): string[] {
  return spouts.flatMap(({ rows }, number) =>
    rows.flatMap(({ stream, direct }, turn) => {
      if (direct === undefined) return [];
      const inputs = bolts[Number(direct.bolt.slice(1))]?.inputs ?? [];
      return inputs.some((input) => input.from === `s${number}` && input.stream === stream) ? [] : `s${number}.${turn}`;
    }),
  );
}
