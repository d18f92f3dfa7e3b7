/** The cases of rules.test.ts in which tuples fail or are late. */
import type { ExecutorSummary } from "../../../../src/platform/wire/thrift/index.ts";
import { causeTexts, lastFailureText } from "../../../../src/storm/health/texts/cause-texts.ts";
import { createBolt, createSpout, silentExecutor, withTopology } from "../../../kit/health-facts.ts";
import { inOrder, textPattern } from "../../../kit/index.ts";
import type { Case } from "./rule-case.ts";

const run = (...executors: ExecutorSummary[]) => withTopology({ executors });
const afterPause = (age_secs: number, ...executors: ExecutorSummary[]) =>
  withTopology({ executors }, {}, { pause: { duration_secs: 120, age_secs } });
const tenth = { acked: 2700, failed: 300 };
const newBolt = { ...createBolt(), uptime_secs: 50 };

const splitFails = textPattern(causeTexts.failed.what, { bolt: "Split" });
export const tupleCases: readonly Case[] = [
  [
    "the second bolt never acks",
    run(createSpout({ acked: 0, failed: 2800 }), createBolt(), createBolt({ id: "sink", input: "b-0", acked: 0 })),
    "error TUPLES-FAILED wc/sink, warning TUPLES-UNACKED wc/sink",
    inOrder(/^100% .*"lines"/, textPattern(causeTexts.unacked.what, { bolt: "sink" })),
  ],
  [
    "a bolt forgets some acks",
    run(createSpout(tenth), createBolt({ acked: 2690 })),
    "warning TUPLES-FAILED wc/b-0",
    /^10% .*not ack/,
  ],
  ["a bolt fails some", run(createSpout(tenth), createBolt(tenth)), "warning TUPLES-FAILED wc/b-0", splitFails],
  [
    "a bolt failed one tuple minutes ago",
    run(
      createSpout({ acked: 2, failed: 1 }, { failure_age_secs: 200 }),
      createBolt({ executed: 3, acked: 2, failed: 1 }),
    ),
    "warning TUPLES-FAILED wc/b-0",
    textPattern(lastFailureText, { seconds: 200 }),
  ],
  [
    "that bolt reads another spout",
    run(createSpout(tenth), createBolt({ ...tenth, input: "other" })),
    "warning TUPLES-FAILED wc/lines",
  ],
  [
    "a bolt is too slow",
    run(createSpout(tenth), createBolt({ ms: 99 })),
    "error TUPLES-FAILED wc/b-0",
    /max\.spout\.pending to 70,/,
  ],
  [
    "acks have just stopped",
    run(createSpout(tenth, { failing_secs: 4 }), createBolt()),
    "error TUPLES-FAILED wc/lines",
  ],
  [
    "a rebalance has moved a bolt",
    run(createSpout(tenth, { failure_age_secs: 10 }), newBolt),
    "resolved TUPLES-FAILED wc/lines",
  ],
  [
    "that bolt's worker is dead, and has no successor yet",
    run(createSpout(tenth, { failure_age_secs: 10 }), silentExecutor),
    "error WORKER-SILENT wc, warning TUPLES-FAILED wc/lines",
    textPattern(causeTexts.missing.what),
  ],
  [
    "a bolt has failed tuples before its restart, and now forgets acks",
    run(createSpout(tenth, { failure_age_secs: 60, timed_out: new Map([["600", 1]]) }), {
      ...createBolt({ acked: 2690 }),
      uptime_secs: 50,
    }),
    "warning TUPLES-FAILED wc/lines",
    inOrder(textPattern(causeTexts.failedByUnknown.what), /\b299\b/),
  ],
  [
    "a slow bolt fails the tuples that have timed out",
    run(createSpout(tenth, { timed_out: new Map([["600", 300]]) }), createBolt({ ...tenth, ms: 99 })),
    "error TUPLES-FAILED wc/b-0",
    textPattern(causeTexts.slow.what, { bolt: "Split" }),
  ],
  [
    "the busier of two slow bolts side by side is blamed",
    run(createSpout(tenth), createBolt({ id: "customs", ms: 99 }), createBolt({ id: "scale", ms: 85 })),
    "error TUPLES-FAILED wc/customs",
  ],
  [
    "most tuples have timed out before the restart",
    run(createSpout(tenth, { failure_age_secs: 10, median_failure_age_secs: 100 }), newBolt),
    "warning TUPLES-FAILED wc/lines",
    textPattern(causeTexts.unknown.what),
  ],
  [
    "failures outlast that",
    run(createSpout(tenth, { failure_age_secs: 1 }), { ...newBolt, uptime_secs: 90 }),
    "warning TUPLES-FAILED wc/lines",
  ],
  [
    "a bolt that has started late forgets acks",
    run(createSpout(tenth), { ...createBolt({ acked: 2690 }), uptime_secs: 250 }),
    "warning TUPLES-FAILED wc/b-0",
  ],
  [
    "the last tuple of an idle spout has failed",
    run(createSpout({ failed: 1 }, { failing_secs: 300, failure_age_secs: 300 })),
    "warning TUPLES-FAILED wc/lines",
  ],
  [
    "all tuples of a file have failed long ago",
    run(createSpout({ acked: 0, failed: 9, window: ":all-time" })),
    "error TUPLES-FAILED wc/lines",
    /9 since the worker started/,
  ],
  [
    "a window holds its tuples",
    withTopology({ executors: [createSpout({ latencyMs: 20_000 }), createBolt()] }, { windowedBolts: ["b-0"] }),
    "",
  ],
  [
    "a window holds tuples too long",
    withTopology({ executors: [createSpout(tenth), createBolt({ acked: 2690 })] }, { windowedBolts: ["b-0"] }),
    "warning TUPLES-FAILED wc/b-0",
    textPattern(causeTexts.window.what, { bolt: "Split" }),
  ],
  ["tuples come close to the timeout", run(createSpout({ latencyMs: 20_000 })), "warning TUPLES-LATE wc/lines"],
  ["a pause has delayed them", afterPause(100, createSpout({ latencyMs: 20_000 })), ""],
  [
    "a built-in spout's tuples wait that long",
    withTopology({ executors: [createSpout({ latencyMs: 20_000 })] }, { builtInSpouts: ["lines"] }),
    "",
  ],
  ["that pause is too old", afterPause(400, createSpout({ latencyMs: 20_000 })), "warning TUPLES-LATE wc/lines"],
  [
    "tuples time out in a pause",
    afterPause(100, createSpout(tenth), createBolt({ ms: 99 })),
    "warning TUPLES-FAILED wc/lines",
    inOrder(textPattern(causeTexts.pause.what, { host: "node2", seconds: 120 }), textPattern(causeTexts.pause.next)),
  ],
  [
    "failures outlast the pause",
    afterPause(100, createSpout(tenth, { failure_age_secs: 1 }), createBolt({ ms: 99 })),
    "error TUPLES-FAILED wc/b-0",
  ],
  ["batches fail", run({ ...createSpout(tenth), component_id: "$mastercoord-bg0" }), "warning BATCHES-FAILED wc"],
];
