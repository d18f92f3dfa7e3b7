/**
 * Turns a loaded topology into the graph that a check sees, and into the tasks and workers of one scenario.
 * This code is pure.
 */
import { ackerId, planTopology, type TopologyPlan } from "../../../storm/executor/index.ts";
import {
  type Conf,
  type Declaration,
  isWindowed,
  mergeConf,
  readComponentLabel,
} from "../../../storm/topology/index.ts";
import type { LoadedTopology } from "../../../storm/user-code/index.ts";
import type { TasksByWorker } from "../../../storm/worker/index.ts";
import { isInternalId } from "../graph.ts";
import type { RunRecord, Scenario, TopologyGraph } from "../runner.ts";
import type { DrpcRoles } from "./drpc-calls.ts";

/** A loaded topology without its code. */
export interface PlannableTopology extends Pick<LoadedTopology, "name" | "conf"> {
  readonly topology: Pick<LoadedTopology["topology"], "description">;
  readonly drpcRoles?: DrpcRoles;
  readonly declarations?: ReadonlyMap<string, Declaration>;
}

export interface ScenarioPlan {
  readonly plan: TopologyPlan;
  readonly assignment: TasksByWorker;
  readonly tasks: RunRecord["tasks"];
  /** The topology's configured message timeout. The plan uses a longer one if the scenario pauses. */
  readonly timeoutMs: number;
}

const timeoutKey = "topology.message.timeout.secs";
/** The extra message timeout for a slow input, which pauses for 13 s before messages 1, 2, 4, 8 and so on. */
const slowInputSecs = 300;

export function describeTopology(
  { name, conf, topology, drpcRoles, declarations }: PlannableTopology,
  outside: readonly string[],
): TopologyGraph {
  const planned = planTopology(topology.description, conf).components;
  const components = topology.description.components.map(({ id, kind, inputs, conf: ownConf }) => ({
    id,
    kind: kind === "spout" ? kind : ("bolt" as const),
    tasks: planned.get(id)?.tasks.length ?? 1,
    isWindowed: isWindowed(planned.get(id)?.conf ?? {}),
    drpcRole: drpcRoles?.[id],
    label: readComponentLabel(ownConf),
    site: declarations?.get(id)?.site,
    operationSite: declarations?.get(id)?.operationSite,
    inputs: inputs.map((input) => ({ ...input, site: declarations?.get(id)?.groupingSites?.[input.componentId] })),
  }));
  const isTransactional = components.some(({ inputs }) =>
    inputs.some(({ streamId }) => /^\$(batch|coord)-/.test(streamId)),
  );
  return { name, components, isTransactional, outside };
}

/** Plans a scenario's tasks, each in its own executor. `overrides` changes the topology's conf. */
export function planScenario(
  { conf, topology }: PlannableTopology,
  { placement, input, pauses }: Scenario,
  overrides: Conf,
): ScenarioPlan {
  const components = topology.description.components.map((component) => {
    const count = placement[component.id]?.length ?? 1;
    return { ...component, parallelismHint: count, conf: { ...component.conf, "topology.tasks": count } };
  });
  const forCheck = {
    "topology.acker.executors": conf["topology.acker.executors"] === 0 ? 0 : 1,
    "topology.eventlogger.executors": 0,
    "topology.debug": false,
    // Otherwise a shuffle grouping would prefer the tasks in its own worker.
    "topology.disable.loadaware.messaging": true,
  };
  const planWith = (changes: Conf) =>
    planTopology({ ...topology.description, components }, mergeConf(conf, { ...forCheck, ...overrides, ...changes }));
  const timeoutSecs = planWith({}).conf[timeoutKey] as number;
  // A run comes to rest twice in each pause: before its kill, and after it.
  const plan = planWith({
    [timeoutKey]: timeoutSecs * (1 + 2 * pauses.length) + (input === "slow" ? slowInputSecs : 0),
  });
  const placed = [...plan.components.values()].flatMap(({ id: component, tasks }) =>
    tasks.map((id, index) => ({ id, component, index, worker: placement[component]?.[index] ?? 0 })),
  );
  const byWorker = [...Map.groupBy(placed, ({ worker }) => worker)];
  const assignment = new Map(byWorker.map(([worker, tasks]) => [worker, tasks.map(({ id }) => id)]));
  const tasks = placed.filter(({ component }) => component !== ackerId);
  return { plan, assignment, tasks, timeoutMs: timeoutSecs * 1000 };
}

/** Returns the seconds in which tick tuples can move a tuple through all bolts. */
export function sumTickSecs(plan: TopologyPlan): number {
  const bolts = [...plan.components.values()].filter(({ id, kind }) => kind !== "spout" && !isInternalId(id));
  return bolts.reduce((sum, { conf }) => sum + Number(conf["topology.tick.tuple.freq.secs"] ?? 0), 0);
}
