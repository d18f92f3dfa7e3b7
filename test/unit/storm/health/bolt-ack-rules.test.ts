import assert from "node:assert/strict";
import { it } from "node:test";
import { findAckMistake } from "../../../../src/storm/health/bolt-ack-rules.ts";
import type { ComponentEvidence } from "../../../../src/storm/health/mistake.ts";
import { samplingNote } from "../../../../src/storm/health/texts/cause-texts.ts";

it("calls the number of tuples without an ack an estimate only if it comes from samples", () => {
  const findNote = (step: number) => {
    const spout = { componentId: "spout", inputs: [], acks: { acked: 600, failed: 200, open: 0, step } };
    const bolt = {
      componentId: "bolt",
      inputs: [{ componentId: "spout" }],
      code: { marks: { acks: null, ackGap: null } },
      acks: { acked: 600, failed: 0, open: 200, step },
    };
    const evidence = { first: bolt, tasks: [bolt], all: [spout, bolt], received: 800 };
    return findAckMistake(evidence as unknown as ComponentEvidence)?.values?.sampling;
  };
  assert.deepEqual([findNote(1), findNote(20)], ["", samplingNote]);
});
