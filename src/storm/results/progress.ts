/** Aggregates the progress that the tasks of a topology report. This code is pure. */
import type { TopologyInfo } from "../../platform/wire/thrift/index.ts";
import type { UiPipeline } from "../client/index.ts";
import { attributeLateTuples, mergeWatermarks } from "../client/ui-snapshot.ts";
import type { PublishedValues } from "./values.ts";

export type TopologyProgress = Partial<Pick<UiPipeline, "watermarks" | "records">>;

/** Omits empty lists. `isComplete` is true if all the topology's workers are running and included in `workers`. */
export function mergeProgress(
  workers: readonly PublishedValues[],
  isComplete: boolean,
  losses: TopologyInfo["losses"] = [],
): TopologyProgress {
  const all = workers.flatMap(({ progress = [] }) => progress);
  const components = [...Map.groupBy(all, ({ componentId }) => componentId)];
  const findLate = (component: string | undefined) =>
    losses.find((loss) => loss.kind === "late-tuples" && loss.component === component)?.count;
  const watermarks = components.flatMap(([component, tasks]) => {
    // Prefer nimbus's count, which includes earlier workers. Apache Storm's nimbus does not keep one.
    const counted = findLate(component) ?? tasks.reduce((sum, task) => sum + task.late, 0);
    const late = counted || attributeLateTuples(findLate(undefined) ?? 0, isComplete && components.length === 1);
    return mergeWatermarks(tasks).map((status) => ({ component, ...status, late }));
  });
  const records = components.flatMap(([component, tasks]) =>
    Object.keys(tasks[0]?.recordsByStream ?? {}).map((stream) => {
      const count = tasks.reduce((sum, { recordsByStream }) => sum + (recordsByStream?.[stream] ?? 0), 0);
      return { component, stream, count };
    }),
  );
  return { ...(watermarks.length > 0 && { watermarks }), ...(records.length > 0 && { records }) };
}
