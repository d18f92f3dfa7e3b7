/** Finds the line of the user's code that has a mistake. This code is pure. */
import { isKeyedGrouping } from "../../../storm/topology/index.ts";
import type { TaskEvent } from "../runner.ts";
import type { Diagnosis } from "./diagnosis.ts";
import { formatValue } from "./entries.ts";
import type { RunSummary } from "./run-summary.ts";
import { getTrace } from "./trace.ts";

/** Returns the `file:line` of the emit, ack or grouping, or else of the component's declaration. Null if unknown. */
export function findSite(diagnosis: Diagnosis, reference: RunSummary): string | null {
  const { cause, component, run } = diagnosis;
  const { site, operationSite, inputs = [] } = run.nodes.find(({ id }) => id === component) ?? {};
  if (cause === "key-split" || cause === "order-changed")
    return (inputs.find(({ grouping }) => !isKeyedGrouping(grouping)) ?? inputs[0])?.site ?? site ?? null;
  if (cause === "replay-ignored" && operationSite !== undefined) return operationSite;
  return diagnosis.site ?? findCall(diagnosis, reference) ?? site ?? null;
}

function findCall({ cause, component, emit }: Diagnosis, reference: RunSummary): string | undefined {
  const { events } = reference.record;
  const findFirst = (kind: TaskEvent["kind"]) =>
    events.find(
      (event) => event.kind === kind && event.site !== undefined && reference.getComponent(event.task) === component,
    )?.site;
  // Use the most similar emit of the reference run, because other runs may not record source lines.
  const similar = getTrace(reference).emits.filter(
    ({ component: id, event }) =>
      id === component &&
      event.stream === emit?.event.stream &&
      event.anchors.length > 0 === emit.event.anchors.length > 0,
  );
  const same =
    similar.find(({ event }) => formatValue(event.values) === formatValue(emit?.event.values ?? [])) ?? similar[0];
  if (cause === "early-ack") return events[same?.parents[0]?.ackedAt ?? -1]?.site ?? findFirst("ack");
  if (cause === "missing-ack") return findFirst("ack") ?? findFirst("emit");
  if (cause === "no-replay" || cause === "replay-ignored") return findFirst("emit");
  return emit?.event.site ?? same?.event.site;
}
