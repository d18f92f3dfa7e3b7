/** Lets a StatefulBoltExecutor run a bolt that also has windows. Source: StatefulWindowedBoltExecutor of Storm 2.8. */
import type { AnyState, StateHooks } from "../stateful-bolt.ts";
import type { IWindowedBolt } from "./windowed-bolt.ts";
import { WindowedBoltExecutor } from "./windowed-bolt-executor.ts";

export class WindowsWithState extends WindowedBoltExecutor<IWindowedBolt & StateHooks> implements StateHooks {
  initState(state: AnyState): void | Promise<void> {
    return this.bolt.initState(state);
  }

  /** Waits until the current window is finished, so that no half of one is saved. */
  async prePrepare(txid: number): Promise<void> {
    await this.waitUntilIdle();
    await this.bolt.prePrepare(txid);
  }

  preCommit(txid: number): void | Promise<void> {
    return this.bolt.preCommit(txid);
  }

  /** The state loses what the windows have changed, so their tuples are replayed. */
  async preRollback(): Promise<void> {
    await this.startAnew();
    await this.bolt.preRollback();
  }
}
