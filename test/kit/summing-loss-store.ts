/** An in-memory replacement for the loss counts in ZooKeeper, so that they survive when a test restarts a task. */
import assert from "node:assert/strict";
import { type Loss, MemoryLossStore, type SystemContext } from "../../src/storm/topology/index.ts";

export class SummingLossStore extends MemoryLossStore {
  /** Whether the next write is applied but still rejects, as if its response were lost. */
  losesNextAnswer = false;

  get total(): number {
    return [...this.losses.values()].reduce((sum, { count }) => sum + count, 0);
  }

  override async setLoss(key: string, loss: Loss): Promise<void> {
    await super.setLoss(key, loss);
    if (!this.losesNextAnswer) return;
    this.losesNextAnswer = false;
    throw new Error("the connection is lost");
  }
}

const ignore = (): void => {};

/** Creates a cluster task. It must not report losses as ordinary errors, because those clear by themselves. */
export function createClusterTask() {
  const losses = new SummingLossStore();
  const context = {
    losses,
    host: "node1",
    defersTaskIds: false,
    thisComponentId: "count",
    thisTaskIndex: 0,
    runtime: { log: { warn: ignore, error: ignore } },
    registerCounter: () => ({ increment: ignore }),
    reportError: assert.ifError,
  } as unknown as SystemContext;
  return { losses, context };
}
