/** A view is one way to read a part of a run's outcome. */
import type { ResultValue } from "../../../storm/results/values.ts";
import type { Entries } from "./entries.ts";
import type { RunSummary } from "./run-summary.ts";

export interface View {
  readonly component: string;
  /**
   * `published`, `stored`, `fields` and `printed`: values of the bolt. `tuples`: how often each tuple reaches it. `totals`: the greatest
   * number that reaches it for each key. `latest`: the last one. `output`: the number of its printed lines or writes.
   */
  readonly kind: "published" | "stored" | "fields" | "printed" | "tuples" | "totals" | "latest" | "output";
  /** The name of the published value, the database or the field. */
  readonly name: string;
  /** True: the view leaves out the fields of tuples that change from run to run. */
  readonly isPartial?: boolean;
  /** True: its numbers only grow with each tuple, so a smaller one proves a loss. */
  readonly onlyGrows: boolean;
  read(run: RunSummary): Entries;
  /** Only for a value that each task has: the value by the task's id. */
  readTasks?(run: RunSummary): Map<number, ResultValue>;
}
