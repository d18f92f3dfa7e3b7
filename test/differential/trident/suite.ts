/** Defines the differential test suite for Trident. */
import { defineSuite, type Mismatch } from "../suite.ts";
import { hasWindowReplay, tridentArbitrary } from "./arbitrary.ts";
import {
  type Aggregation,
  listUpstream,
  type Operation,
  type TridentDescription,
  type TridentResult,
} from "./description.ts";
import { tridentExamples } from "./examples.ts";
import { runTrident } from "./interpreter.ts";
import { formatRowsName, observeTrident } from "./observe.ts";

type TridentMismatch = Mismatch<TridentDescription, TridentResult>;

export const tridentSuite = defineSuite<TridentDescription, TridentResult>({
  name: "trident",
  javaClass: "TridentInterpreter",
  examples: tridentExamples,
  arbitrary: tridentArbitrary,
  run: runTrident,
  observe: observeTrident,
  // Generated topologies trigger only the first of these differences. The others need hand-written examples.
  allowed: {
    "trident-two-groupings": (mismatch) => hasStormRaised(mismatch, "no such vertex in graph"),
    "trident-empty-extreme": (mismatch) =>
      hasStormRaised(mismatch, "NullPointerException") &&
      has(mismatch, (operation) => "isGuarded" in operation && !operation.isGuarded),
    "trident-silent-chain": (mismatch) =>
      hasStormRaised(mismatch, "IndexOutOfBoundsException") && hasAggregator(mismatch, "silent"),
    "trident-null-zero": (mismatch) =>
      hasStormRaised(mismatch, "NullPointerException") && hasAggregator(mismatch, "strict-least"),
    "trident-weak-state": (mismatch) =>
      mismatch.name === "error" &&
      mismatch.stormLab === true &&
      has(mismatch, isOpaqueSpout) &&
      has(mismatch, (operation) => "guarantee" in operation && operation.guarantee === "transactional"),
    "trident-opaque-replay": (mismatch) =>
      has(mismatch, isOpaqueSpout) && isBehind(mismatch, ({ type }) => type === "persistentAggregate"),
    "trident-window-replay": (mismatch) =>
      hasWindowReplay(mismatch.description) && isBehind(mismatch, ({ type }) => type === "window"),
    "trident-self-join": (mismatch) =>
      isBehind(
        mismatch,
        (operation) =>
          operation.type === "join" && new Set(operation.sides.map(({ input }) => input)).size < operation.sides.length,
      ),
  },
});

function hasStormRaised({ outcomes: { storm } }: TridentMismatch, text: string): boolean {
  return "error" in storm && storm.error.includes(text);
}

function has({ description }: TridentMismatch, matches: (operation: Operation) => boolean): boolean {
  return description.operations.some(matches);
}

function hasAggregator(mismatch: TridentMismatch, kind: Aggregation["kind"]): boolean {
  return has(mismatch, (operation) => {
    if (operation.type === "aggregate") return operation.aggregations.some((aggregation) => aggregation.kind === kind);
    return "aggregation" in operation && operation.aggregation.kind === kind;
  });
}

/** Returns whether the rows differ at a matching operation or downstream of one. */
function isBehind(
  { description: { operations }, name }: TridentMismatch,
  matches: (operation: Operation) => boolean,
): boolean {
  const index = operations.findIndex((_, each) => formatRowsName(each) === name);
  return index >= 0 && listUpstream(operations, index).some((each) => matches(operations[each] as Operation));
}

function isOpaqueSpout(operation: Operation): boolean {
  return operation.type === "spout" && operation.replays !== undefined;
}
