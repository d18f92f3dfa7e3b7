/**
 * The base class for windowed bolts whose state survives a worker restart. Source: BaseStatefulWindowedBolt of Storm
 * 2.8; docs/design/state.md lists the differences.
 */
import type { MaybeAsync } from "../../../platform/base/index.ts";
import type { IRichBolt } from "../../topology/index.ts";
import type { AnyState, StateHooks } from "../stateful-bolt.ts";
import { StatefulBoltExecutor } from "../stateful-bolt-executor.ts";
import { BaseWindowedBolt } from "./base-windowed-bolt.ts";
import { WindowsWithState } from "./windows-with-state.ts";

/**
 * Combines BaseWindowedBolt and BaseStatefulBolt. After `kill -9` the state is that of the last checkpoint,
 * and the tuples of all unfinished or unsaved windows are replayed.
 *
 * @example
 * class Total extends BaseStatefulWindowedBolt<KeyValueState<string, number>> {
 *   private totals!: KeyValueState<string, number>;
 *   override initState(totals: KeyValueState<string, number>) {
 *     this.totals = totals;
 *   }
 *   override execute(window: TupleWindow) {
 *     this.totals.put("tuples", this.totals.get("tuples", 0) + window.getNew().length);
 *   }
 * }
 * new Total().withTumblingWindow(Count.of(100));
 */
export abstract class BaseStatefulWindowedBolt<S extends AnyState> extends BaseWindowedBolt implements StateHooks<S> {
  override executor(): IRichBolt {
    return new StatefulBoltExecutor(new WindowsWithState(this));
  }

  abstract initState(state: S): MaybeAsync;
  prePrepare(_txid: number): MaybeAsync {}
  preCommit(_txid: number): MaybeAsync {}
  preRollback(): MaybeAsync {}
}
