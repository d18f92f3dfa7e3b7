/** Makes the scenarios of a check: those with chosen moments for their faults, and those from a seed. This code is pure. */
import { SeededRandom } from "../../runtime/index.ts";
import type { RunSummary } from "./analysis/run-summary.ts";
import { getTrace, type Trace } from "./analysis/trace.ts";
import { listLastBolts } from "./graph.ts";
import { type ComponentNode, type Fault, type Scenario, stepKinds, type TopologyGraph } from "./runner.ts";

/** The seeds below this one are those of the runs without faults. */
export const firstFaultSeed = 10;
const workersMax = 4;
const faultsMax = 3;

/** `countTasks` and `chooseWorker` get the component, and the latter also the task's index. */
export function placeTasks(
  graph: TopologyGraph,
  countTasks: (node: ComponentNode) => number,
  chooseWorker: (node: ComponentNode, index: number) => number = () => 0,
): Scenario["placement"] {
  const workers = graph.components.map((node) =>
    Array.from({ length: countTasks(node) }, (_, index) => chooseWorker(node, index)),
  );
  // The workers are numbered without gaps.
  const used = [...new Set([0, ...workers.flat()])].sort((a, b) => a - b);
  return Object.fromEntries(
    graph.components.map(({ id }, at) => [id, (workers[at] ?? []).map((worker) => used.indexOf(worker))]),
  );
}

/**
 * Returns scenarios with one fault each, those that tell most first. They have one task for each component, as the reference has, so its
 * steps show the moments. The component that is struck has a worker of its own.
 */
export function listChosenScenarios(graph: TopologyGraph, reference: RunSummary): Scenario[] {
  const { nodes, record, scenario } = reference;
  const bolts = nodes.filter(({ id }) => reference.get(id).executed.length > 0).map(({ id }) => id);
  const lastBolts = listLastBolts(nodes)
    .map(({ id }) => id)
    .filter((id) => bolts.includes(id));
  const others = bolts.filter((id) => !lastBolts.includes(id));
  const spouts = nodes
    .filter(({ id, kind }) => kind === "spout" && !record.limitedSpouts.includes(id))
    .map(({ id }) => id);
  const trace = getTrace(reference);
  const strikeMiddle =
    (kind: "loss" | "timeout") =>
    (component: string): Fault => {
      return {
        kind,
        component,
        taskIndex: 0,
        tuple: Math.floor((reference.get(component).executed.length - 1) / 2),
      };
    };
  const kill =
    (kind: "kill" | "rebalance") =>
    (component: string): Fault => {
      return { kind, component, taskIndex: 0, step: chooseStep(reference, trace, component) };
    };
  const faults = [
    ...lastBolts.flatMap((id) => listLastLosses(trace, id)),
    ...[...lastBolts, ...others.toReversed(), ...spouts].map(kill("kill")),
    ...others.flatMap((id) => listLastLosses(trace, id)),
    ...lastBolts.map(strikeMiddle("loss")),
    ...lastBolts.map(strikeMiddle("timeout")),
    ...(record.limitedSpouts.length > 0 ? [] : lastBolts.slice(0, 1).map(kill("rebalance"))),
  ];
  return faults.map((fault, at) => ({
    ...scenario,
    seed: firstFaultSeed + at,
    placement: placeTasks(
      graph,
      () => 1,
      ({ id }) => (id === fault.component && "step" in fault ? 1 : 0),
    ),
    faults: [fault],
  }));
}

/** Loses the last tuple of each kind, so that a rare stream or a rare emit without an anchor is struck, too. */
function listLastLosses(trace: Trace, component: string): Fault[] {
  const own = trace.executions.filter((execution) => execution.component === component);
  const lastByKind = new Map(
    own.map(({ event }) => [`${event.source} ${event.stream} ${event.isTracked}`, event.input]),
  );
  return [...lastByKind.values()].map((tuple) => ({ kind: "loss", component, taskIndex: 0, tuple }));
}

/** Prefers work that comes after its ack. Otherwise returns an ack after the middle: its work is done, and will be done again. */
function chooseStep(reference: RunSummary, trace: Trace, component: string): number {
  const { events } = reference.record;
  const steps = [...events.keys()].filter((at) => {
    const event = events[at];
    return (
      event !== undefined &&
      !reference.isInCleanup(at) &&
      stepKinds.has(event.kind) &&
      reference.getComponent(event.task) === component
    );
  });
  const executions = trace.executions.filter((execution) => execution.component === component);
  const during = new Set(executions.flatMap(({ steps: own, ackedAt }) => own.filter((at) => at <= (ackedAt ?? at))));
  const late = steps.filter(
    (at) => at > (executions[0]?.at ?? Number.POSITIVE_INFINITY) && !during.has(at) && isWork(at),
  );
  const acks = steps.filter((at) => events[at]?.kind === "ack");
  const candidates = [late, acks, steps].find((list) => list.length > 0) ?? [];
  return Math.max(0, steps.indexOf(candidates[Math.floor(candidates.length * 0.6)] ?? 0));

  function isWork(at: number): boolean {
    return ["emit", "print", "write"].includes(events[at]?.kind ?? "");
  }
}

/** `countTasks` gives the tasks with which the topology is right without faults. The worker of a limited spout never dies. */
export function createSeededScenario(
  graph: TopologyGraph,
  reference: RunSummary,
  countTasks: (node: ComponentNode) => number,
  seed: number,
): Scenario {
  const random = new SeededRandom(seed, "scenario");
  const { limitedSpouts } = reference.record;
  const workers = 2 + random.below(workersMax - 1);
  const placement = placeTasks(graph, countTasks, ({ id }) => (limitedSpouts.includes(id) ? 0 : random.below(workers)));
  const active = reference.nodes.filter(({ id }) => reference.get(id).steps > 0);
  const faults = Array.from({ length: 1 + random.below(faultsMax) }, (): Fault[] => {
    const { id: component = "", kind } = active[random.below(active.length)] ?? {};
    const tasks = placement[component] ?? [0];
    const taskIndex = random.below(tasks.length);
    const { steps, executed } = reference.get(component);
    const mayDie = limitedSpouts.length === 0 || tasks[taskIndex] !== 0;
    if (mayDie && (kind === "spout" || random.chance(0.6))) {
      const isRebalance = limitedSpouts.length === 0 && random.chance(0.1);
      return [
        {
          kind: isRebalance ? "rebalance" : "kill",
          component,
          taskIndex,
          step: random.below(Math.ceil(steps / tasks.length)),
        },
      ];
    }
    const tuple = random.below(Math.ceil(executed.length / tasks.length));
    return kind === "spout" ? [] : [{ kind: random.chance(0.7) ? "loss" : "timeout", component, taskIndex, tuple }];
  });
  return { ...reference.scenario, seed, placement, faults: faults.flat() };
}
