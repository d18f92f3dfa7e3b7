/** The base of the steps that keep an aggregate for each key in a map state. */
import type { Values } from "../../storm/topology/index.ts";
import type { MapState } from "../state/state.ts";
import { type Batch, type StateNode, Step, type StepContext } from "./step.ts";

export abstract class MapPersistStep extends Step {
  protected state!: MapState<unknown>;
  private readonly node: StateNode;

  constructor(node: StateNode) {
    super();
    this.node = node;
  }

  override async open(step: StepContext): Promise<void> {
    await super.open(step);
    this.state = (await step.getState(this.node)) as MapState<unknown>;
  }

  /** Commits one addition for each key. The new values are emitted only after the state has been saved. */
  protected async commit<A>(
    batch: Batch,
    keys: readonly Values[],
    additions: readonly A[],
    update: (stored: unknown, addition: A) => unknown,
  ): Promise<void> {
    const { state } = this;
    await state.beginCommit(batch.txid);
    const values = await state.multiUpdate(keys, additions, update);
    await state.commit(batch.txid);
    if (this.step.hasReaders) for (const [index, key] of keys.entries()) this.step.next(batch, [...key, values[index]]);
  }
}
