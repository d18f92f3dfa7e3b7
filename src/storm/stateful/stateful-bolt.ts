/** A stateful bolt has a state that survives its worker. Source: IStatefulBolt of Storm 2.8. */
import type { MaybeAsync } from "../../platform/base/index.ts";
import type { Conf, HostedBolt, OutputCollector, TopologyContext, Tuple } from "../topology/index.ts";
import type { KeyValueState, StateKey } from "./key-value-state.ts";

export type AnyState = KeyValueState<StateKey, unknown>;

/** The callbacks for the lifecycle of a bolt's state. */
export interface StateHooks<S extends AnyState = AnyState> {
  /** Called with the last committed state, before any tuple. */
  initState(state: S): MaybeAsync;
  /** Called before the state is saved for the checkpoint `txid`. */
  prePrepare(txid: number): MaybeAsync;
  /** Called before the saved state is committed. After a restart it may come before `initState`. */
  preCommit(txid: number): MaybeAsync;
  /** Called before the state goes back to the last commit. The tuples since then will be replayed. */
  preRollback(): MaybeAsync;
}

/**
 * Lifecycle: `prepare` → `initState` → `execute` …, with `prePrepare` and `preCommit` at each checkpoint → `cleanup`.
 */
export interface IStatefulBolt<S extends AnyState = AnyState> extends HostedBolt, StateHooks<S> {
  /** Prepares a task, once, before `initState`. Keep `collector` for `execute`. */
  prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): MaybeAsync;
  /**
   * Works like `execute` of a rich bolt. A tuple that the bolt acks is acked when the state is committed,
   * so tuples whose changes are lost are replayed. Emits need anchors.
   */
  execute(tuple: Tuple): MaybeAsync;
  /** Releases what `prepare` has opened, when the task stops. A killed worker never calls it. */
  cleanup(): MaybeAsync;
}
