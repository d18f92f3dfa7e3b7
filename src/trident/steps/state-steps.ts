/** Updates a state when a batch is committed, and answers queries from a state. */
import { isPromise } from "../../platform/base/index.ts";
import type { Values } from "../../storm/topology/index.ts";
import type { Operation } from "../operations.ts";
import type { QueryFunction, State, StateUpdater } from "../state/state.ts";
import type { Selection, TridentTuple } from "../trident-tuple.ts";
import { type Batch, type StateNode, Step, type StepContext } from "./step.ts";

export abstract class StateStep<O extends Operation, S> extends Step {
  protected readonly operation: O;
  protected readonly input: Selection;
  protected state!: S;
  private readonly node: StateNode;

  constructor(node: StateNode, operation: O, input: Selection) {
    super();
    this.node = node;
    this.operation = operation;
    this.input = input;
  }

  override async open(step: StepContext): Promise<void> {
    await super.open(step);
    this.state = (await step.getState(this.node)) as S;
    await this.operation.prepare?.(step.conf, step.context);
  }

  override async close(): Promise<void> {
    await this.operation.cleanup?.();
  }
}

export class PersistStep extends StateStep<StateUpdater<State>, State> {
  execute(batch: Batch, values: Values): void {
    this.getTuples(batch).push(this.input.toTuple(values));
  }

  override async finish(batch: Batch): Promise<void> {
    if (this.getTuples(batch).length === 0) await this.state.commitEmpty?.(batch.txid);
    else await this.update(batch);
  }

  private async update(batch: Batch): Promise<void> {
    // New values are emitted only after the state has been saved.
    const changed: Values[] = [];
    const collector = { emit: (values: Values) => void changed.push(values), reportError: this.step.report };
    await this.state.beginCommit(batch.txid);
    await this.operation.updateState(this.state, this.getTuples(batch), collector);
    await this.state.commit(batch.txid);
    for (const values of changed) this.step.next(batch, values);
  }

  private getTuples(batch: Batch): TridentTuple[] {
    return this.getBatchState<TridentTuple[]>(batch, () => []);
  }
}

export class QueryStep extends StateStep<QueryFunction<unknown, unknown>, unknown> {
  execute(batch: Batch, values: Values): void {
    this.getBatchState<Values[]>(batch, () => []).push(values);
  }

  override async finish(batch: Batch): Promise<void> {
    const queried = this.getBatchState<Values[]>(batch, () => []);
    if (queried.length === 0) return;
    const tuples = queried.map((values) => this.input.toTuple(values));
    const results = await this.operation.batchRetrieve(this.state, tuples);
    for (const [index, tuple] of tuples.entries()) {
      const before = queried[index] as Values;
      const executed = this.operation.execute(tuple, results[index], {
        emit: (values) => this.step.next(batch, [...before, ...values]),
        reportError: this.step.report,
      });
      if (isPromise(executed)) await executed;
    }
  }
}
