/** Measures the cost of tracking: the XORs that a worker collects and sends, and the acker's ledger. */

import { AckBatcher, findAckStreams } from "../../src/storm/executor/ack-batcher.ts";
import { Acker } from "../../src/storm/executor/acker.ts";
import { Target } from "../../src/storm/executor/groupings.ts";
import { ackAck, ackFail, ackInit, ackResetTimeout } from "../../src/storm/executor/plan.ts";
import { Root, TaskTuple } from "../../src/storm/executor/tuple.ts";
import type { OutputCollector, TopologyContext } from "../../src/storm/topology/index.ts";
import type { MicroCase, MicroCases } from "./harness.ts";
import { batch, createIdBatch, createQueue, loop, stream } from "./parts.ts";

const init = stream(1, ackInit, 5);
const ack = stream(2, ackAck, 4);
const words = stream(0, "default", 1);

export const ackCases: MicroCases = {
  "acks: a root begun, acked and told": createAckBatchCase,
  "acker: init and ack of a root": createAckerCase,
};

function createAckBatchCase(): MicroCase {
  const ids = createIdBatch();
  const queue = createQueue();
  const acks = new AckBatcher({ send: () => {} }, loop, () => {});
  acks.setAckers([new Target(9, queue)]);
  const streams = findAckStreams([init, ack, stream(3, ackFail, 2), stream(4, ackResetTimeout, 2)]);
  for (const task of [1, 2]) acks.addTask(task, streams);
  const values = ["word"];
  const run = () => {
    for (const [hi, lo] of ids) {
      const root = new Root(hi, lo);
      acks.start(root, 1);
      acks.ack(new TaskTuple(values, words, 1, 2, root, lo, hi), 2);
    }
    acks.flush();
    let sent = 0;
    while (queue.shift() !== undefined) sent++;
    return sent;
  };
  return { operations: batch, run };
}

function createAckerCase(): MicroCase {
  const ids = createIdBatch();
  let complete = 0;
  const acker = new Acker(() => 0);
  const collector: Partial<OutputCollector> = { emitDirect: () => void complete++, ack: () => {} };
  acker.prepare({}, {} as TopologyContext, collector as OutputCollector);
  const run = () => {
    for (const [hi, lo] of ids) acker.execute(new TaskTuple([hi, lo, lo, hi, 1], init, 1, 9, null, 0, 0));
    for (const [hi, lo] of ids) acker.execute(new TaskTuple([hi, lo, lo, hi], ack, 2, 9, null, 0, 0));
    return complete;
  };
  const ledger = new Map<number, number>();
  const runBare = () => {
    for (const [hi, lo] of ids) ledger.set(lo, hi);
    for (const [hi, lo] of ids) if (((ledger.get(lo) as number) ^ hi) === 0 && ledger.delete(lo)) complete++;
    return complete;
  };
  return { operations: batch, run, bare: ["a Map of XORs", runBare] };
}
