/** Groups the events of a run by component. */

import { mergeByName } from "../../../storm/results/values.ts";
import { listLastBolts } from "../graph.ts";
import type { Outcome } from "../report.ts";
import { type ComponentNode, type RunRecord, type Scenario, stepKinds, type TaskEvent } from "../runner.ts";
import type { Values } from "./entries.ts";
import { splitRecords } from "./guesses.ts";

export type Snapshot = TaskEvent & { readonly kind: "snapshot" };

export interface PrintedLine {
  readonly task: number;
  readonly text: string;
  /** The tuple that the task was executing. Null means that a tick, a timer or `cleanup` has printed the line. */
  readonly values: Values | null;
  /** True if the line was printed during `cleanup`. */
  readonly isFinal: boolean;
}

export interface ComponentSummary {
  readonly emitted: Values[];
  /** The executed tuples. A tuple that an all grouping broadcasts counts once, as does its output. */
  readonly executed: Values[];
  /** The component's printed lines and writes between `prepare` and `cleanup`. */
  readonly printed: string[];
  readonly written: string[];
  /** The known keys or tables that the component modifies after `prepare`, by database or state. */
  readonly targets: Map<string, Set<string>>;
  /** The databases from which `prepare` removes something. */
  readonly clearedAtStart: Set<string>;
  /** The component's file opens and writes, which `written` excludes. `isFinal` marks those in `cleanup`. */
  readonly fileEvents: {
    readonly event: TaskEvent & { readonly kind: "open" | "print" | "write" };
    readonly isFinal: boolean;
  }[];
  /** True for a multilang component. */
  isSubprocess: boolean;
  /** The lines that the component's tasks print after their first tuple, and in `cleanup`. */
  readonly lines: PrintedLine[];
  readonly snapshots: Snapshot[];
  /** The last snapshot of each task. */
  readonly finals: Map<number, Snapshot>;
  /** The tasks that died after they had executed or emitted a tuple. */
  readonly died: Set<number>;
  steps: number;
}

export class RunSummary {
  readonly scenario: Scenario;
  readonly record: RunRecord;
  readonly nodes: readonly ComponentNode[];
  /** True if at least one fault was triggered. */
  hasFault = false;
  /** True for a Trident run. */
  hasBatches = false;
  readonly #components = new Map<string, ComponentSummary>();
  readonly #lastSnapshots = new Map<number, number>();
  readonly #tasks: ReadonlyMap<number, RunRecord["tasks"][number]>;
  /** The indexes of the emits that a `failures` fault suppressed. */
  readonly #forcedEmits = new Set<number>();

  /** `nodes`: the user's components. */
  constructor(nodes: readonly ComponentNode[], scenario: Scenario, record: RunRecord) {
    this.nodes = nodes;
    this.scenario = scenario;
    this.record = record;
    this.#tasks = new Map(record.tasks.map((task) => [task.id, task]));
    for (const [at, { task, kind }] of record.events.entries())
      if (kind === "snapshot") this.#lastSnapshots.set(task, at);
    const states = new Map<number, TaskState>();
    for (const [at, event] of record.events.entries()) {
      const state = states.get(event.task) ?? createTaskState();
      states.set(event.task, event.kind === "death" ? createTaskState() : state);
      this.hasBatches ||= event.batch !== undefined;
      if (event.kind === "open" || (event.kind === "write" && event.isFile === true))
        this.get(this.getComponent(event.task)).fileEvents.push({ event, isFinal: this.isInCleanup(at) });
      if (event.kind === "print" || event.kind === "write") this.#addOutput(at, event, state);
      else this.#add(at, event, state);
    }
  }

  get(component: string): ComponentSummary {
    let summary = this.#components.get(component);
    if (summary === undefined) {
      summary = {
        emitted: [],
        executed: [],
        printed: [],
        written: [],
        targets: new Map(),
        clearedAtStart: new Set(),
        fileEvents: [],
        isSubprocess: false,
        lines: [],
        snapshots: [],
        finals: new Map(),
        died: new Set(),
        steps: 0,
      };
      this.#components.set(component, summary);
    }
    return summary;
  }

  getComponent(task: number): string {
    return this.#tasks.get(task)?.component ?? "";
  }

  /** Returns true if the event at this index is output from `cleanup`. */
  isInCleanup(at: number): boolean {
    const event = this.record.events[at];
    if (event?.kind !== "print" && event?.kind !== "write" && event?.kind !== "open") return false;
    return at > (this.#lastSnapshots.get(event.task) ?? at);
  }

  /** Returns true if a `failures` fault suppressed the spout's emit at this index. */
  isForcedToFail(at: number): boolean {
    return this.#forcedEmits.has(at);
  }

  /** Returns true if the bolt mutated a state value without calling `put`. Recorded only in the reference run. */
  hasChangedValue(component: string): boolean {
    return this.get(component).snapshots.some(({ changedKey }) => changedKey !== undefined);
  }

  /** True if all faults of the scenario are kills while the topology is at rest (no tuples in flight). */
  get killsOnlyAtRest(): boolean {
    return this.scenario.faults.every(({ kind }) => kind === "kill-at-rest");
  }

  getWorker(task: number): number {
    return this.#tasks.get(task)?.worker ?? 0;
  }

  /**
   * Returns the outcome for a report. It includes the input tuples of `resultBolt`, even if that bolt is not terminal.
   */
  toOutcome(resultBolt?: string): Outcome {
    const lastBolts = listLastBolts(this.nodes).map(({ id }) => id);
    const toLists = (values: Snapshot["published"], prefix = "") =>
      Object.fromEntries(Object.entries(values).map(([name, value]) => [prefix + name, [value]]));
    const listPrinted = (id: string) =>
      this.record.events.flatMap((event) =>
        event.kind === "print" && this.getComponent(event.task) === id ? [event.text] : [],
      );
    const files = Object.entries(this.record.files ?? {}).flatMap(([name, text]) =>
      text === null ? [] : [[name, splitRecords(text)] as const],
    );
    const ids = this.nodes.map(({ id }) => id);
    const merge = (pick: (summary: ComponentSummary) => Snapshot[]) => ({
      published: mergeByName(ids.flatMap((id) => pick(this.get(id)).map(({ published }) => toLists(published)))),
      fields: mergeByName(lastBolts.flatMap((id) => pick(this.get(id)).map(({ fields }) => toLists(fields, `${id}.`)))),
    });
    return {
      ...merge(({ finals }) => [...finals.values()]),
      initial: merge(({ snapshots }) => snapshots.slice(0, 1)),
      tuples: Object.fromEntries(
        ids.filter((id) => id === resultBolt || lastBolts.includes(id)).map((id) => [id, this.get(id).executed]),
      ),
      printed: Object.fromEntries(ids.map((id) => [id, listPrinted(id)])),
      stored: { ...this.record.stored, ...Object.fromEntries(files) },
    };
  }

  #add(at: number, event: TaskEvent, state: TaskState): void {
    const { task, kind } = event;
    const summary = this.get(this.getComponent(task));
    if (stepKinds.has(kind)) summary.steps++;
    if (kind === "execute") {
      state.hasWorked = true;
      state.executing = event.values;
      state.hasCopy = this.#isCopy(event);
      if (!state.hasCopy) summary.executed.push(event.values);
    } else if (kind === "emit") {
      state.hasWorked = true;
      summary.emitted.push(event.values);
    } else if (kind === "snapshot") {
      summary.snapshots.push(event);
      summary.finals.set(task, event);
    } else if (kind === "return") state.executing = null;
    else if (kind === "subprocess") summary.isSubprocess = true;
    else if (kind === "start") state.hasStarted = true;
    else if (kind === "death") {
      summary.finals.delete(task);
      if (state.hasWorked) summary.died.add(task);
    } else if (kind === "spout-fail" && event.isForced === true) {
      const isEmit = (each: TaskEvent, before: number) =>
        before < at && each.kind === "emit" && each.task === task && each.messageId === event.messageId;
      this.#forcedEmits.add(this.record.events.findLastIndex(isEmit));
      this.hasFault = true;
    }
    if (kind === "death" || kind === "loss" || kind === "timeout" || kind === "commit-failure") this.hasFault = true;
  }

  #addOutput(
    at: number,
    { task, kind, text, isFile, target, isRemoval }: TaskEvent & { kind: "print" | "write" },
    state: TaskState,
  ): void {
    const summary = this.get(this.getComponent(task));
    const isFinal = this.isInCleanup(at);
    if (!isFinal) summary.steps++;
    if (!state.hasStarted && isRemoval === true) summary.clearedAtStart.add(text);
    if (!state.hasStarted || state.hasCopy || isFile === true) return;
    if (kind === "write") summary.targets.set(text, (summary.targets.get(text) ?? new Set<string>()).add(target ?? ""));
    if (!isFinal) summary[kind === "print" ? "printed" : "written"].push(text);
    if (kind === "print" && (state.hasWorked || isFinal))
      summary.lines.push({ task, text, values: isFinal ? null : state.executing, isFinal });
  }

  #isCopy({ task, source, stream }: TaskEvent & { kind: "execute" }): boolean {
    const { component, index } = this.#tasks.get(task) ?? { index: 0 };
    if (index === 0) return false;
    const { inputs = [] } = this.nodes.find(({ id }) => id === component) ?? {};
    const from = this.getComponent(source);
    return inputs.some(
      ({ componentId, streamId, grouping }) => grouping.type === "all" && componentId === from && streamId === stream,
    );
  }
}

/** What a task has done since its last start. */
interface TaskState {
  hasStarted: boolean;
  hasWorked: boolean;
  /** True if the task's last tuple is a broadcast copy from an all grouping. */
  hasCopy: boolean;
  executing: Values | null;
}

function createTaskState(): TaskState {
  return { hasStarted: false, hasWorked: false, hasCopy: false, executing: null };
}
