/** Defines a mistake that throws nothing, and the evidence of a component in which rules look for one. */
import type { TextValue } from "../../platform/i18n/index.ts";
import type { Cell, CodeMark, Site, StreamEvidence, TaskEvidence } from "../topology/task-evidence.ts";
import type { mistakeCauses } from "./texts/mistake-texts.ts";

export interface Mistake {
  readonly cause: keyof typeof mistakeCauses;
  readonly site: Site;
  /** The values for the cause's texts. */
  readonly values?: Readonly<Record<string, TextValue>>;
  /** True if a correct program can show the same evidence. It is then stated as a fact, and is no warning. */
  readonly isNote?: boolean;
}

export interface Source {
  readonly componentId: string;
  readonly streamId: string;
}

export interface ComponentEvidence {
  /** The evidence of one task, for what all tasks have in common. */
  readonly first: TaskEvidence;
  readonly tasks: readonly TaskEvidence[];
  /** The tasks of the whole topology. */
  readonly all: readonly TaskEvidence[];
  readonly received: number;
  /** True if a local run has come to its end, so that no more tuples will arrive. */
  readonly hasEnded: boolean;
  /** Returns true if the component has had tuples for this long, or if it has had any and the run has ended. */
  hasRunFor(seconds: number): boolean;
}

export function hasMark({ code }: TaskEvidence, mark: CodeMark): boolean {
  return code?.marks?.[mark] !== undefined;
}

export function addsUp(task: TaskEvidence): boolean {
  return hasMark(task, "total") || hasMark(task, "keyedTotal");
}

/** Returns the tasks of the bolts that subscribe to the component. */
export function listReaders({ first, all }: ComponentEvidence): TaskEvidence[] {
  return all.filter(({ componentId }) => first.streams.some(({ readers }) => readers.includes(componentId)));
}

export function countEmits(tasks: readonly TaskEvidence[]): number {
  return tasks.flatMap(({ streams }) => streams).reduce((sum, { emitted = 0 }) => sum + emitted, 0);
}

/** Returns the strings and numbers that a field has in the samples of these streams. */
export function readColumn(streams: readonly StreamEvidence[], field: string): Cell[] {
  return streams.flatMap(({ fields, sample = [] }) => sample.flatMap((row) => row[fields.indexOf(field)] ?? []));
}

/** Returns the evidence of one stream from each task of its component. */
export function listStreams(all: readonly TaskEvidence[], { componentId, streamId }: Source): StreamEvidence[] {
  return all.flatMap((task) =>
    task.componentId === componentId ? task.streams.filter(({ id }) => id === streamId) : [],
  );
}
