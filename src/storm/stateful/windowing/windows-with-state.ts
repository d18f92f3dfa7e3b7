/** Lets a StatefulBoltExecutor run a bolt that also has windows. Source: StatefulWindowedBoltExecutor of Storm 2.8. */
import type { AnyState, StateHooks } from "../stateful-bolt.ts";
import type { IWindowedBolt } from "./windowed-bolt.ts";
import { WindowedBoltExecutor } from "./windowed-bolt-executor.ts";

export class WindowsWithState extends WindowedBoltExecutor<IWindowedBolt & StateHooks> implements StateHooks {
  initState(state: AnyState): void | Promise<void> {
    return this.bolt.initState(state);
  }

  /** Waits for the current window to finish, so that a partially processed window is never saved. */
  async prePrepare(txid: number): Promise<void> {
    await this.waitUntilIdle();
    await this.bolt.prePrepare(txid);
  }

  preCommit(txid: number): void | Promise<void> {
    return this.bolt.preCommit(txid);
  }

  /** A rollback discards the windows' changes to the state, so their tuples must be replayed. */
  async preRollback(): Promise<void> {
    await this.resetWindows();
    await this.bolt.preRollback();
  }
}
