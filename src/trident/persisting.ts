/** Writes streams into states. */
import type { AggregateSpec } from "./aggregating.ts";
import { aggregateBatch, combineGlobally, combinePartitions, toPartialCombiner } from "./aggregating.ts";
import { addOperation, addPassThrough, copyForTask, type Flow, select, withRepartition } from "./flow.ts";
import { type CombinerAggregator, isCombiner, type ReducerAggregator } from "./operations.ts";
import type { Node, PersistedState } from "./plan/node.ts";
import { createCombiningUpdater } from "./state/map-updater.ts";
import type { MapState, State, StateFactory, StateUpdater } from "./state/state.ts";
import type { WindowContents } from "./state/window-store.ts";
import { checkWindow, type TridentWindow } from "./state/windows.ts";
import { CombinePersistStep } from "./steps/combine-persist-step.ts";
import { ReducePersistStep } from "./steps/reduce-persist-step.ts";
import { RunSendStep } from "./steps/run-send-step.ts";
import { PersistStep } from "./steps/state-steps.ts";
import type { Step } from "./steps/step.ts";
import { WindowStep } from "./steps/window-step.ts";
import { Selection } from "./trident-tuple.ts";

export interface Persisted {
  readonly state: PersistedState;
  /** The stream that the updater emits. */
  readonly values: Flow;
}

export function persistPartitions<S extends State>(
  flow: Flow,
  factory: StateFactory<S>,
  inputFields: readonly string[],
  updater: () => StateUpdater<S>,
  functionFields: readonly string[],
): Persisted {
  const input = select(flow, inputFields);
  return addPersisting(
    flow,
    factory,
    functionFields,
    (state) => new PersistStep(state, updater() as StateUpdater<State>, input),
  );
}

/** Adds an operation that writes to a state. `fields` are the fields of the state's `newValuesStream`. */
function addPersisting(
  flow: Flow,
  factory: StateFactory<unknown>,
  fields: readonly string[],
  makeStep: (state: PersistedState) => Step,
  chunks: Pick<Node, "takesChunks" | "makeSender"> = {},
): Persisted {
  const state: PersistedState = { factory, use: "results" };
  const name = fields.at(-1);
  const draft = { fields, make: () => makeStep(state), state, isPersisting: true, ...chunks };
  return { state, values: addOperation([flow], name === undefined ? draft : { ...draft, name }) };
}

/** Keeps an aggregate over all batches for each group. `groupedBy` is null for one total, whose key has no values. */
export function persistAggregate<T>(
  flow: Flow,
  groupedBy: readonly string[] | null,
  factory: StateFactory<MapState<T>>,
  { input, aggregator, output }: AggregateSpec,
): Persisted {
  const groupFields = groupedBy ?? [];
  const fields = [...groupFields, ...output];
  if (isCombiner(aggregator)) {
    const spec = { input, aggregator, output };
    const makeStep = (state: PersistedState) =>
      new CombinePersistStep(state, toPartialCombiner(copyForTask(aggregator)));
    if (groupFields.length > 0)
      return addPersisting(combinePartitions(flow, spec, groupFields), factory, fields, makeStep, {
        takesChunks: true,
      });
    const total = groupedBy === null ? combineGlobally(flow, spec) : aggregateBatch(flow, [spec], groupedBy);
    const createUpdater = () =>
      createCombiningUpdater<T>(toPartialCombiner(copyForTask(aggregator) as CombinerAggregator<T>));
    return persistPartitions(total, factory, fields, createUpdater, fields);
  }
  const grouped = withRepartition(flow, { type: "fields", fields: groupFields });
  const rowFields = [...new Set([...groupFields, ...input])];
  const layout = { row: select(grouped, rowFields), keyWidth: groupFields.length };
  const inputs = new Selection(rowFields, input);
  const makeStep = (state: PersistedState) =>
    new ReducePersistStep(state, copyForTask(aggregator) as ReducerAggregator<unknown>, layout, inputs);
  return addPersisting(grouped, factory, fields, makeStep, { makeSender: () => new RunSendStep(layout) });
}

/** Keeps the windows of each partition, and aggregates each. Throws SL-WINDOW. */
export function persistWindows(
  flow: Flow,
  window: TridentWindow,
  factory: StateFactory<MapState<WindowContents>>,
  { input, aggregator, output }: AggregateSpec,
): Flow {
  checkWindow(window);
  const kept = select(flow, input);
  const state: PersistedState = { factory, use: "window" };
  const make = () =>
    new WindowStep(state, kept, window, {
      aggregator: copyForTask(aggregator),
      input: new Selection(input, input),
      output,
    });
  const name = output.at(-1);
  const draft = { fields: output, make, state, isPersisting: true, ...(name === undefined ? {} : { name }) };
  const byTime = typeof window.length === "number" ? {} : { windowLengthMs: window.length.value };
  // Mirror the operation with which Storm drops an internal field after the window.
  return addPassThrough(addOperation([flow], { ...draft, ...byTime }));
}
