/** Converts between a window's tuples and their record, which another task or a changed topology may read. */
import { must, readTaggedJson } from "../../../platform/base/index.ts";
import {
  chooseFieldsTask,
  formatGroupings,
  type ReplayedTuple,
  type SystemContext,
  type Tuple,
} from "../../topology/index.ts";
import { serializeValue } from "../state-serializer.ts";
import {
  findStream,
  listWindowSources,
  type RecordHeader,
  type SavedStream,
  type SavedTuple,
  type WindowRecord,
} from "./window-records.ts";

export interface WindowSnapshot extends Pick<RecordHeader, "seen" | "expired" | "endMs" | "shape"> {
  readonly tuples: readonly Tuple[];
}

/** What the bolt knew about the tuples that an earlier worker has saved. */
export interface Resumed {
  readonly seen: WeakSet<Tuple>;
  readonly expired: WeakSet<Tuple>;
  readonly endMs: number | null;
}

export function toResumed({ tuples, seen, expired = 0, endMs }: WindowSnapshot): Resumed {
  return { seen: new WeakSet(tuples.slice(0, seen)), expired: new WeakSet(tuples.slice(0, expired)), endMs };
}

export function listInputs(context: SystemContext): SavedStream[] {
  return [...context.getSources(context.thisComponentId)].flatMap(([componentId, streams]) =>
    [...streams.keys()].map((streamId) => {
      return { componentId, streamId, fields: context.getComponentOutputFields(componentId, streamId).names };
    }),
  );
}

/** Throws SL-STATEFUL-VALUE if a tuple holds an instance of a class, which would come back without its methods. */
export function toRecord(context: SystemContext, { tuples, ...progress }: WindowSnapshot): WindowRecord {
  const inputs = listInputs(context);
  const streams: SavedStream[] = [];
  const saved = tuples.map((tuple): SavedTuple => {
    const componentId = tuple.getSourceComponent();
    const stream = must(findStream(inputs, { componentId, streamId: tuple.getSourceStreamId() }), "an input stream");
    if (!streams.includes(stream)) streams.push(stream);
    const sourceIndex = context.getComponentTasks(componentId).indexOf(tuple.getSourceTask());
    return [streams.indexOf(stream), sourceIndex, tuple.getValues()];
  });
  const tasks = context.getComponentTasks(context.thisComponentId).length;
  const sources = listWindowSources(context.components, context.thisComponentId);
  const groupings = context.components.filter(({ id }) => id === context.thisComponentId).flatMap(formatGroupings);
  return {
    header: { taskIndex: context.thisTaskIndex, tasks, groupings, streams, sources, ...progress },
    text: serializeValue(saved),
  };
}

/** Addresses each tuple to the task that its grouping chooses now. The record must fit the bolt's inputs. */
export function toReplayed(context: SystemContext, { header, text }: WindowRecord): ReplayedTuple[] {
  const inputs = listInputs(context);
  const sources = context.getSources(context.thisComponentId);
  const tasks = context.getComponentTasks(context.thisComponentId);
  const converters = header.streams.map((saved) => {
    const { componentId, streamId, fields } = must(findStream(inputs, saved), "the input of a saved stream");
    const grouping = sources.get(componentId)?.get(streamId);
    const sourceTasks = context.getComponentTasks(componentId);
    const indexes = fields.map((field) => saved.fields.indexOf(field));
    const keys = grouping?.type === "fields" ? grouping.fields.map((field) => fields.indexOf(field)) : null;
    return ([, sourceIndex, savedValues]: SavedTuple): ReplayedTuple => {
      const values = indexes.map((index) => savedValues[index]);
      const ownIndex = grouping?.type === "global" ? 0 : context.thisTaskIndex;
      const targetTask = tasks[keys === null ? ownIndex : chooseFieldsTask(values, keys, tasks.length)] as number;
      const sourceTask = sourceTasks[sourceIndex % sourceTasks.length] as number;
      return { componentId, streamId, sourceTask, targetTask, values };
    };
  });
  return (readTaggedJson(text) as SavedTuple[]).map((saved) => must(converters[saved[0]], "a saved stream")(saved));
}
