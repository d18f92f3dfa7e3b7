/** Sorts the events of a run by component. This code is pure. */
import { mergeByName, type ResultValue } from "../../../storm/results/values.ts";
import { listLastBolts } from "../graph.ts";
import type { Outcome } from "../report.ts";
import { type ComponentNode, type RunRecord, type Scenario, stepKinds, type TaskEvent } from "../runner.ts";

export type Values = readonly ResultValue[];
export type Snapshot = TaskEvent & { readonly kind: "snapshot" };

export interface ComponentSummary {
  readonly emitted: Values[];
  /** A tuple of an all grouping counts once, and so does what is printed or written for it. */
  readonly executed: Values[];
  /** What its tasks print and write between `prepare` and `cleanup`. */
  readonly printed: string[];
  readonly written: string[];
  readonly snapshots: Snapshot[];
  /** The last snapshot of each task. */
  readonly finals: Map<number, Snapshot>;
  /** The tasks that died after they had executed a tuple. */
  readonly died: Set<number>;
  steps: number;
}

export class RunSummary {
  readonly scenario: Scenario;
  readonly record: RunRecord;
  readonly nodes: readonly ComponentNode[];
  /** True: at least one fault has struck. */
  hasFault = false;
  readonly #components = new Map<string, ComponentSummary>();
  readonly #lastSnapshots: ReadonlyMap<number, number>;
  readonly #tasks: ReadonlyMap<number, RunRecord["tasks"][number]>;

  /** `nodes`: the user's components. */
  constructor(nodes: readonly ComponentNode[], scenario: Scenario, record: RunRecord) {
    this.nodes = nodes;
    this.scenario = scenario;
    this.record = record;
    this.#tasks = new Map(record.tasks.map((task) => [task.id, task]));
    const [started, busy, copying] = [new Set<number>(), new Set<number>(), new Set<number>()];
    const lastSnapshots = new Map<number, number>();
    for (const [at, { task, kind }] of record.events.entries()) if (kind === "snapshot") lastSnapshots.set(task, at);
    this.#lastSnapshots = lastSnapshots;
    for (const [at, event] of record.events.entries()) {
      const { task, kind } = event;
      if (this.isInCleanup(at)) continue;
      const summary = this.get(this.getComponent(task));
      if (stepKinds.has(kind)) summary.steps++;
      if (kind === "execute") {
        busy.add(task);
        if (this.#isCopy(event)) copying.add(task);
        else {
          copying.delete(task);
          summary.executed.push(event.values);
        }
      } else if (kind === "emit") summary.emitted.push(event.values);
      else if ((kind === "print" || kind === "write") && started.has(task) && !copying.has(task))
        summary[kind === "print" ? "printed" : "written"].push(event.text);
      else if (kind === "snapshot") {
        summary.snapshots.push(event);
        summary.finals.set(task, event);
      } else if (kind === "start") started.add(task);
      else if (kind === "death") {
        started.delete(task);
        summary.finals.delete(task);
        if (busy.has(task)) summary.died.add(task);
      }
      if (kind === "death" || kind === "loss" || kind === "timeout") this.hasFault = true;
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

  /** True: `cleanup` has printed or written this, after the run had ended. */
  isInCleanup(at: number): boolean {
    const event = this.record.events[at];
    if (event?.kind !== "print" && event?.kind !== "write") return false;
    return at > (this.#lastSnapshots.get(event.task) ?? at);
  }

  getWorker(task: number): number {
    return this.#tasks.get(task)?.worker ?? 0;
  }

  /** The outcome for a report. */
  toOutcome(): Outcome {
    const lastBolts = listLastBolts(this.nodes).map(({ id }) => id);
    const finals = (ids: readonly string[]) =>
      ids.flatMap((id) => [...this.get(id).finals.values()].map((final) => ({ id, final })));
    const toLists = (values: Snapshot["published"], prefix = "") =>
      Object.fromEntries(Object.entries(values).map(([name, value]) => [prefix + name, [value]]));
    const listPrinted = (id: string) =>
      this.record.events.flatMap((event) =>
        event.kind === "print" && this.getComponent(event.task) === id ? [event.text] : [],
      );
    const ids = this.nodes.map(({ id }) => id);
    return {
      published: mergeByName(finals(ids).map(({ final }) => toLists(final.published))),
      tuples: Object.fromEntries(lastBolts.map((id) => [id, this.get(id).executed])),
      fields: mergeByName(finals(lastBolts).map(({ id, final }) => toLists(final.fields, `${id}.`))),
      printed: Object.fromEntries(ids.map((id) => [id, listPrinted(id)])),
      stored: this.record.stored,
    };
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
