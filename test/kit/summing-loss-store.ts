/** Keeps the counts of losses for tasks that a test replaces, as ZooKeeper would. */
import { type Loss, MemoryLossStore } from "../../src/storm/topology/index.ts";

export class SummingLossStore extends MemoryLossStore {
  /** True means that the next write arrives, and rejects. */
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
