/** Validates a join against its bolt's input streams. In Storm, a wrong name silently produces no rows or nulls. */
import { type GroupingSpec, groupingProperties, type TopologyContext, toSystemContext } from "../../topology/index.ts";
import { checkpointStreamId } from "../checkpoint-markers.ts";
import type { FieldSelector } from "./field-selector.ts";
import type { JoinInput } from "./hash-join.ts";
import { missingInputError, unjoinedInputError, unknownFieldError } from "./join-errors.ts";

/** Whether a join's inputs are identified by component id or by stream id. */
export type JoinSelector = "SOURCE" | "STREAM";

interface Subscription {
  readonly name: string;
  readonly fields: readonly string[];
  readonly grouping: GroupingSpec["type"];
}

/** Throws SL-JOIN and SL-JOIN-FIELD. */
export function checkJoin(
  context: TopologyContext,
  selector: JoinSelector,
  inputs: readonly JoinInput[],
  selected: readonly FieldSelector[],
): void {
  const subscriptions = listSubscriptions(context, selector);
  const subscribed = [...new Set(subscriptions.map(({ name }) => name))];
  const joined = inputs.map(({ name }) => name);
  const missing = joined.find((name) => !subscribed.includes(name));
  if (missing !== undefined) throw missingInputError(missing, selector === "STREAM", subscribed);
  const unjoined = subscribed.find((name) => !joined.includes(name));
  if (unjoined !== undefined) throw unjoinedInputError(unjoined, joined);
  for (const { name, input, field } of [...inputs.map(({ key }) => key), ...selected]) {
    const meant = subscriptions.filter((each) => input === null || each.name === input);
    if (meant.some(({ fields }) => fields.includes(field))) continue;
    const known = subscriptions.flatMap((each) => each.fields.map((other) => `${each.name}:${other}`));
    throw unknownFieldError(input === null ? name : `${input}:${field}`, known);
  }
  warnOfScattering(context, subscriptions);
}

function listSubscriptions(context: TopologyContext, selector: JoinSelector): readonly Subscription[] {
  return [...context.getSources(context.thisComponentId)].flatMap(([componentId, streams]) =>
    [...streams]
      .filter(([streamId]) => streamId !== checkpointStreamId)
      .map(([streamId, { type }]) => ({
        name: selector === "STREAM" ? streamId : componentId,
        fields: context.getComponentOutputFields(componentId, streamId).names,
        grouping: type,
      })),
  );
}

/**
 * Warns if a grouping sends equal keys to different tasks of the join. It is not an error, because Storm allows it.
 * There is no warning if all other inputs use `allGrouping`, because the join is then correct.
 */
function warnOfScattering(context: TopologyContext, subscriptions: readonly Subscription[]): void {
  const { thisComponentId } = context;
  if (context.thisTaskIndex !== 0 || context.getComponentTasks(thisComponentId).length === 1) return;
  const divided = subscriptions.filter(({ grouping }) => grouping !== "all");
  const scattered = divided.find(({ grouping }) => groupingProperties[grouping].routing === "scattered");
  if (scattered === undefined || divided.length === 1) return;
  toSystemContext(context).runtime.log.warn(
    `the join "${thisComponentId}" has several tasks, and the ${scattered.grouping} grouping of "${scattered.name}" ` +
      "sends equal keys to different ones. Rows will be missing. Use fieldsGrouping on the key of each input.",
  );
}
