import assert from "node:assert/strict";
import { it } from "node:test";
import {
  automaticHostKey,
  type Conf,
  requireStateHost,
  topologyHostKey,
} from "../../../../src/storm/topology/index.ts";

/** Returns the errors that a task on node2 reports for a state on node1. */
function openOnOtherHost(conf: Conf, defersTaskIds = false): unknown[] {
  const reported: unknown[] = [];
  const reportError = (error: unknown) => void reported.push(error);
  requireStateHost({ host: "node2", conf, topologyName: "words", defersTaskIds, reportError }, "/a.db", "node1");
  return reported;
}

it("only the user can abandon a state that is on another host", () => {
  const refusal = { code: "SL-DATA-ELSEWHERE", message: /on node1, but .* on node2/ };
  assert.throws(() => openOnOtherHost({}), { ...refusal, hint: /^storm-lab rebalance / });
  assert.throws(() => openOnOtherHost({}, true), { ...refusal, hint: /^use Redis/ });
  assert.throws(() => openOnOtherHost({ [topologyHostKey]: "node2", [automaticHostKey]: "node2" }), refusal);
  assert.equal(openOnOtherHost({ [topologyHostKey]: "node2", [automaticHostKey]: "node1" }).length, 1);
});
