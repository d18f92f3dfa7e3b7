/** Instruments Trident components for a check: records their tuples and DRPC responses, and injects commit failures. */

import { must } from "../../../platform/base/index.ts";
import {
  BatchBolt,
  batchSizeKey,
  type MasterBatchCoordinator,
  ReturnStep,
  SourceStep,
} from "../../../trident/components.ts";
import type { BatchRef, DrpcCall } from "../runner.ts";
import type { TaskProbe } from "./task-probe.ts";

/**
 * Instruments a Trident bolt, and records its DRPC responses as events. The bolt sends single tuples instead of packing
 * many keys into one, because a report can show only single tuples.
 */
export function probeBatchBolt({ plan }: BatchBolt, probe: TaskProbe, calls: readonly DrpcCall[]): BatchBolt {
  const send = async (returnInfo: unknown, text: string): Promise<void> => {
    // The id of a request begins with the index of its call.
    const call = Number.parseInt((JSON.parse(String(returnInfo)) as { id: string }).id, 10);
    probe.record({ kind: "answer", call, args: must(calls[call], "the call of an answer").args, text });
  };
  const steps = plan.steps.map((step) => ({
    ...step,
    outputs: step.outputs.map((output) => ({ ...output, chunksTo: null })),
    make: () => {
      const made = step.make();
      if (made instanceof SourceStep) probeSource(made, probe);
      return made instanceof ReturnStep ? new ReturnStep({ send, close: async () => {} }) : made;
    },
  }));
  return new BatchBolt({ ...plan, steps });
}

/** Records how many tuples the spout emits. They have no events, because the next steps run in the same bolt. */
function probeSource(source: SourceStep, probe: TaskProbe): void {
  const open = source.open.bind(source);
  const begin = source.begin.bind(source);
  let tuples = 0;
  source.open = (step) =>
    open({
      ...step,
      next: (batch, values) => {
        tuples++;
        step.next(batch, values);
      },
    });
  source.begin = async (batch, metadata) => {
    await begin(batch, metadata);
    if (tuples > 0) probe.record({ kind: "batch-input", tuples });
    tuples = 0;
  };
}

/** Turns a commit's ack into a failure when a fault requires it. With `isWithheld`, no batch starts. */
export function probeCoordinator(
  coordinator: MasterBatchCoordinator,
  probe: TaskProbe,
  isWithheld: boolean,
): MasterBatchCoordinator {
  if (isWithheld) coordinator.nextTuple = () => {};
  const open = coordinator.open.bind(coordinator);
  // Fix the batch size instead of adapting it to the clock, so that runs are comparable.
  coordinator.open = (conf, ...rest) => open({ [batchSizeKey]: Number.MAX_SAFE_INTEGER, ...conf }, ...rest);
  const ack = coordinator.ack.bind(coordinator);
  const faults = new Set(probe.faults.filter((each) => each.kind === "commit-failure"));
  coordinator.ack = (messageId) => {
    const { txid, attempt, phase } = messageId as BatchRef & { readonly phase: string };
    const fault = [...faults].find((each) => each.txid === txid);
    if (fault === undefined || phase !== "committing") return ack(messageId);
    probe.listener.onFault(fault);
    probe.record({ kind: "commit-failure", batch: { txid, attempt } });
    faults.delete(fault);
    coordinator.fail(messageId);
  };
  return coordinator;
}
