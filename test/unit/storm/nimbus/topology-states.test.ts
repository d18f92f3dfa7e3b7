import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { TopologyStatus } from "../../../../src/platform/wire/thrift/index.ts";
import { type Transition, transitions } from "../../../../src/storm/nimbus/topology-states.ts";

/** The next state for each transition, or null if the topology is removed. */
const leadsTo: Readonly<Record<Exclude<Transition, "nothing" | "do-rebalance">, TopologyStatus | null>> = {
  activate: "ACTIVE",
  inactivate: "INACTIVE",
  kill: "KILLED",
  rebalance: "REBALANCING",
  remove: null,
  "delay-remove": "KILLED",
  "delay-do-rebalance": "REBALANCING",
};

function listNextStatuses(status: TopologyStatus, transition: Transition): readonly (TopologyStatus | null)[] {
  if (transition === "nothing") return [status];
  if (transition === "do-rebalance") return ["ACTIVE", "INACTIVE"];
  return [leadsTo[transition]];
}

describe("the table of topology states", () => {
  it("has the same transitions as Storm's", () => {
    assert.deepEqual(transitions, {
      ACTIVE: { ACTIVATE: "nothing", INACTIVATE: "inactivate", REBALANCE: "rebalance", KILL: "kill" },
      INACTIVE: { ACTIVATE: "activate", INACTIVATE: "nothing", REBALANCE: "rebalance", KILL: "kill" },
      REBALANCING: { KILL: "kill", DO_REBALANCE: "do-rebalance", GAIN_LEADERSHIP: "delay-do-rebalance" },
      KILLED: { KILL: "kill", REMOVE: "remove", GAIN_LEADERSHIP: "delay-remove" },
    });
  });

  it("lets a topology leave KILLED only by its removal", () => {
    for (const transition of Object.values(transitions.KILLED)) {
      for (const next of listNextStatuses("KILLED", transition))
        assert.ok(next === "KILLED" || next === null, transition);
    }
  });

  it("allows KILL in every state", () => {
    for (const row of Object.values(transitions)) assert.equal(row.KILL, "kill");
  });

  it("handles GAIN_LEADERSHIP in exactly the states that have a delayed action", () => {
    for (const [status, row] of Object.entries(transitions)) {
      const waits = row.DO_REBALANCE !== undefined || row.REMOVE !== undefined;
      assert.equal(row.GAIN_LEADERSHIP !== undefined, waits, status);
    }
  });
});
