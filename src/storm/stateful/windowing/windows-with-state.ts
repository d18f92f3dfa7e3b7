/** Lets a StatefulBoltExecutor run a bolt that also has windows. Source: StatefulWindowedBoltExecutor of Storm 2.8. */
import type { AnyState, StateHooks } from "../stateful-bolt.ts";
import type { WindowSnapshot } from "./record-tuples.ts";
import type { IWindowedBolt } from "./windowed-bolt.ts";
import { WindowedBoltExecutor } from "./windowed-bolt-executor.ts";

export class WindowsWithState extends WindowedBoltExecutor<IWindowedBolt & StateHooks> implements StateHooks {
  protected override readonly hasState = true;
  /** The value of `processed` at the last checkpoint that was prepared. */
  private prepared = 0;
  protected override committed = 0;

  override takeSnapshot(): WindowSnapshot | null {
    return this.processed === this.committed ? super.takeSnapshot() : null;
  }

  initState(state: AnyState): void | Promise<void> {
    return this.bolt.initState(state);
  }

  /** Waits for the current window to finish, so that a partially processed window is never saved. */
  async prePrepare(txid: number): Promise<void> {
    await this.waitUntilIdle();
    this.prepared = this.processed;
    await this.bolt.prePrepare(txid);
  }

  preCommit(txid: number): void | Promise<void> {
    this.committed = this.prepared;
    void this.finished?.finish();
    return this.bolt.preCommit(txid);
  }

  /** A rollback discards the windows' changes to the state, so their tuples must be replayed. */
  async preRollback(): Promise<void> {
    await this.resetWindows();
    this.committed = this.processed;
    await this.bolt.preRollback();
  }
}
