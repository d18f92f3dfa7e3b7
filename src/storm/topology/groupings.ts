/** The groupings: how a stream is divided among a bolt's tasks. Source: Storm, Concepts, "Stream groupings". */

export type GroupingSpec =
  | { readonly type: "shuffle" }
  | { readonly type: "fields"; readonly fields: readonly string[] }
  | { readonly type: "partial-key"; readonly fields: readonly string[] }
  | { readonly type: "all" }
  | { readonly type: "global" }
  | { readonly type: "none" }
  | { readonly type: "direct" }
  | { readonly type: "local-or-shuffle" }
  | { readonly type: "custom" /** The name of its class, to show to people. */; readonly className: string };

interface GroupingProperties {
  /**
   * Where tuples with equal values go. `by-key`: to the one task of their key. `fixed`: always to the same tasks.
   * `scattered`: to any task. `by-user`: where the user's code says.
   */
  readonly routing: "by-key" | "fixed" | "scattered" | "by-user";
  /** True if each emitting task has a route of its own, because the route remembers what that task has sent. */
  readonly isPerTask: boolean;
  /**
   * True if, on Apache Storm, storm-lab's subprocess must choose the tasks, because the Java worker would hash the
   * values differently or cannot run the user's class.
   */
  readonly isChosenBySource: boolean;
  /** Whether Storm's own worker can apply the grouping. `first-field`: only to the first field of the stream. */
  readonly inJava: "yes" | "first-field" | "no";
}

/**
 * The properties of each grouping. They are in one table so that the compiler requires all of them for a new grouping.
 */
export const groupingProperties: Readonly<Record<GroupingSpec["type"], GroupingProperties>> = {
  shuffle: { routing: "scattered", isPerTask: false, isChosenBySource: false, inJava: "yes" },
  fields: { routing: "by-key", isPerTask: false, isChosenBySource: true, inJava: "yes" },
  "partial-key": { routing: "scattered", isPerTask: true, isChosenBySource: true, inJava: "first-field" },
  all: { routing: "fixed", isPerTask: false, isChosenBySource: false, inJava: "yes" },
  global: { routing: "fixed", isPerTask: false, isChosenBySource: false, inJava: "yes" },
  none: { routing: "scattered", isPerTask: false, isChosenBySource: false, inJava: "yes" },
  direct: { routing: "by-user", isPerTask: false, isChosenBySource: false, inJava: "yes" },
  "local-or-shuffle": { routing: "scattered", isPerTask: false, isChosenBySource: false, inJava: "yes" },
  custom: { routing: "by-user", isPerTask: true, isChosenBySource: true, inJava: "no" },
};

/** Returns true if all tuples of one key reach the same task. */
export function isKeyedGrouping({ type }: GroupingSpec): boolean {
  return groupingProperties[type].routing === "by-key";
}

/** Returns the fields that the grouping reads. Most groupings read none. */
export function listGroupingFields(grouping: GroupingSpec): readonly string[] {
  return "fields" in grouping ? grouping.fields : [];
}

/** A stream and the component that emits it. */
export interface StreamId {
  /** The id of the component that emits the stream. */
  readonly componentId: string;
  /** The id of the stream, such as `default`. */
  readonly streamId: string;
}
