/** A view is one way to read a part of a run's result. */
import type { ResultValue } from "../../../storm/results/values.ts";
import type { ComparedResult } from "../report.ts";
import type { Difference, Entries } from "./entries.ts";
import type { RunSummary } from "./run-summary.ts";

export interface View {
  readonly component: string;
  /**
   * - `published`, `stored` and `fields`: values of the bolt. `file`: what it leaves in a file.
   * - `tuples`: how often each tuple reaches it.
   *   `totals`, `latest` and `sums`: the greatest number that reaches it for each key, the last one, and their sum.
   * - `lines`: how often it prints each line. `last-lines`: its last line, or the last of each form.
   *   `printed`: the totals in its lines.
   * - `output`: the number of its printed lines or writes. `answers`: what the clients of a DRPC function get.
   */
  readonly kind:
    | "published"
    | "stored"
    | "fields"
    | "file"
    | "tuples"
    | "totals"
    | "latest"
    | "sums"
    | "lines"
    | "last-lines"
    | "printed"
    | "output"
    | "answers";
  /** The name of the published value, the database, the file or the field. */
  readonly name: string;
  /** True means that the view leaves out the fields of tuples that change from run to run. */
  readonly isPartial?: boolean;
  /** True means that each task prints a report of its own, so several tasks rightly print other lines than one. */
  readonly isByTask?: boolean;
  /** True means that the bolt holds its result, and these lines only show whether its tasks get the right tuples. */
  readonly isOnlyForParallel?: boolean;
  /** 1: its numbers only grow with each tuple. -1: they only shrink. 0: neither is known. */
  readonly trend: -1 | 0 | 1;
  read(run: RunSummary): Entries;
  /** Only for a value that each task has: the value by the task's id. */
  readTasks?(run: RunSummary): Map<number, ResultValue>;
}

/** What makes runs without faults differ. */
export type Instability = "chance" | "time" | "order";

/** The runs like the reference, by what was changed in them. */
export type Variations = Readonly<Record<Instability, RunSummary>>;

export interface ComparedView extends View {
  /** The first of chance, time and order on which the view depends. Null means that the runs without faults agree. */
  readonly instability: Instability | null;
  readonly dependsOnOrder: boolean;
  /** What the reference has. */
  readonly expected: Entries;
}

export interface ViewDifference extends Difference {
  readonly view: ComparedView;
}

/** True for the numbers in a stateful bolt's state, which its wrapper has in this field. */
export function isState({ kind, name }: View): boolean {
  return kind === "fields" && name === "state";
}

/** True for the views of the tuples that reach a bolt. */
export function readsTuples({ kind }: View): boolean {
  return kind === "tuples" || kind === "totals" || kind === "latest" || kind === "sums";
}

/** Says for a report what the views compare. */
export function listCompared(views: readonly View[]): ComparedResult[] {
  const all = views.flatMap((view): ComparedResult[] => {
    const { component, kind, name } = view;
    if (isState(view)) return [{ component, kind: "stored", name }];
    if (kind === "published" || kind === "stored" || kind === "fields" || kind === "answers" || kind === "file")
      return [{ component, kind, name }];
    return kind === "output" ? [] : [{ component, kind: readsTuples(view) ? "tuples" : "printed", name: component }];
  });
  return [...new Map(all.map((each) => [JSON.stringify(each), each])).values()];
}
