/** Calls a student's scheduler while a small cluster changes, and judges each answer. */
import { inspect } from "node:util";
import {
  findScheduleProblem,
  type Observation,
  type RunEvent,
  type SchedulerInput,
  type SchedulerOutput,
  type Violation,
  violation,
} from "storm-lab/lab";

export type Schedule = (
  supervisors: SchedulerInput["supervisors"],
  topologies: SchedulerInput["topologies"],
) => unknown;

/**
 * A cluster change. `number` is a new topology's worker count, or selects a topology or node. `power` and `supervisor`
 * are toggles.
 */
export type Change = readonly [kind: "submit" | "kill" | "power" | "supervisor", number: number];

export interface Scenario {
  /** How many slots each node has. */
  readonly nodes: readonly number[];
  /** Batches of changes. The scheduler is called after each batch. */
  readonly rounds: readonly (readonly Change[])[];
}

interface Topology {
  readonly id: string;
  readonly numWorkers: number;
  slots: readonly string[];
}

type RunListener = (event: RunEvent) => void;

export const getNodeName = (index: number): string => `node${index + 1}`;
const getNode = (slot: string): string => slot.split(":")[0] ?? "";

export function runRounds(schedule: Schedule, { nodes, rounds }: Scenario, onEvent: RunListener): Violation | null {
  const all = nodes.map((count, index) => {
    const id = getNodeName(index);
    onEvent({
      kind: "note",
      at: id,
      text: { en: `has ${count} slot${count === 1 ? "" : "s"}`, zh: `有 ${count} 个 slot` },
    });
    return { id, host: id, slots: Array.from({ length: count }, (_, port) => `${id}:${6700 + port}`) };
  });
  const cluster: Cluster = { nodes: all.map(({ id }) => id), down: new Map(), topologies: [], submitted: 0 };
  for (const changes of rounds) {
    for (const each of changes) change(cluster, each, onEvent);
    const question = {
      supervisors: all.filter(({ id }) => !cluster.down.has(id)),
      topologies: cluster.topologies.map((topology) => ({ ...topology, name: topology.id })),
    };
    const copy = <T extends { readonly slots: readonly string[] }>(each: T) => ({ ...each, slots: [...each.slots] });
    const returned = schedule(question.supervisors.map(copy), question.topologies.map(copy));
    const impossible = findScheduleProblem(question, returned);
    if (impossible !== null) {
      const shown = inspect(returned, { breakLength: Number.POSITIVE_INFINITY, depth: 1 }).slice(0, 200);
      onEvent({ kind: "note", at: "nimbus", text: { en: `your scheduler returns ${shown}`, zh: `你返回 ${shown}` } });
      return violation("possible", "nimbus", {
        reason: impossible.reason,
        en: `Nimbus cannot apply this assignment: ${impossible.en}.`,
        zh: `nimbus 做不到：${impossible.zh}。`,
      });
    }
    const answer = returned as SchedulerOutput;
    for (const topology of cluster.topologies) applyAssignment(topology, answer[topology.id] ?? [], onEvent);
    const unwise =
      checkNoMoves(question, answer) ?? checkEnoughSlots(question, answer) ?? checkBalance(question, answer);
    if (unwise !== null) return unwise;
  }
  return null;
}

interface Cluster {
  readonly nodes: readonly string[];
  readonly down: Map<string, Change[0]>;
  readonly topologies: Topology[];
  submitted: number;
}

function change(cluster: Cluster, [kind, number]: Change, onEvent: RunListener): void {
  const { nodes, down, topologies } = cluster;
  const at = nodes[number % nodes.length] ?? "";
  if (kind === "submit") {
    const id = `t${++cluster.submitted}`;
    topologies.push({ id, numWorkers: number, slots: [] });
    onEvent({
      kind: "note",
      at: "nimbus",
      text: { en: `${id} is submitted (numWorkers: ${number})`, zh: `提交 ${id}，numWorkers ${number}` },
    });
  } else if (kind === "kill") {
    for (const { id } of topologies.splice(number % Math.max(1, topologies.length), 1))
      onEvent({ kind: "note", at: "nimbus", text: { en: `${id} is killed`, zh: `${id} 被 kill` } });
  } else if (down.delete(at)) {
    onEvent({ kind: "start", at, text: { en: "comes back up", zh: "回来了" } });
  } else if (kind === "power") {
    down.set(at, kind);
    for (const topology of topologies) topology.slots = topology.slots.filter((slot) => getNode(slot) !== at);
    onEvent({ kind: "death", at, text: { en: "goes down with its workers", zh: "连同 worker 一起崩溃了" } });
  } else {
    down.set(at, kind);
    onEvent({
      kind: "note",
      at,
      text: { en: "supervisor dies, workers keep running", zh: "supervisor 崩溃了，worker 还活着" },
    });
  }
}

function applyAssignment(topology: Topology, slots: readonly string[], onEvent: RunListener): void {
  const sendCommand = (slot: string, { en, zh }: Observation) => {
    const [to = "", port] = slot.split(":");
    const text = { en: `${en} ${topology.id} on ${port}`, zh: `在 ${port} ${zh} ${topology.id}` };
    onEvent({ kind: "message", from: "nimbus", to, text });
  };
  for (const slot of topology.slots) if (!slots.includes(slot)) sendCommand(slot, { en: "stop", zh: "停止" });
  for (const slot of slots) if (!topology.slots.includes(slot)) sendCommand(slot, { en: "start", zh: "启动" });
  topology.slots = [...slots];
}

function checkNoMoves({ supervisors, topologies }: SchedulerInput, answer: SchedulerOutput): Violation | null {
  for (const { id, slots } of topologies) {
    const slot = slots.find((each) => !answer[id]?.includes(each));
    if (slot === undefined) continue;
    const { reason, en, zh }: Observation = supervisors.some((supervisor) => supervisor.slots.includes(slot))
      ? { en: "it could have kept running", zh: "它本来可以留在原处" }
      : { reason: "supervisor-down", en: "only its supervisor is down", zh: "崩溃的只是它的 supervisor" };
    return violation("stays", getNode(slot), {
      reason: reason,
      en: `Your scheduler stops the worker of ${id} on ${slot}, although ${en}.`,
      zh: `你停掉了 ${id} 在 ${slot} 的 worker，可是${zh}。`,
    });
  }
  return null;
}

function checkEnoughSlots({ supervisors, topologies }: SchedulerInput, answer: SchedulerOutput): Violation | null {
  const countSlots = (id: string) => answer[id]?.length ?? 0;
  const taken = topologies.flatMap(({ id }) => answer[id] ?? []);
  const free = supervisors.flatMap(({ slots }) => slots).find((slot) => !taken.includes(slot));
  const greedy = topologies.find(({ id, slots }) => countSlots(id) > Math.max(1, slots.length));
  for (const { id, numWorkers } of topologies) {
    if (countSlots(id) < numWorkers && free !== undefined)
      return violation("enough", getNode(free), {
        en: `Topology ${id} gets only ${countSlots(id)} of the ${numWorkers} slots it requested, although ${free} is free.`,
        zh: `${id} 想要 ${numWorkers} 个 slot，只得到 ${countSlots(id)} 个，而 ${free} 还空着。`,
      });
    if (countSlots(id) === 0 && greedy !== undefined)
      return violation("everyone", "nimbus", {
        en: `Topology ${id} gets no slots and cannot run, while ${greedy.id} gets ${countSlots(greedy.id)} and could run with one.`,
        zh: `${id} 没有 slot，无法运行；${greedy.id} 却得到了 ${countSlots(greedy.id)} 个，其实一个就能运行。`,
      });
  }
  return null;
}

/** Checks that workers are spread evenly. Only new workers are judged, because existing ones must not move. */
function checkBalance({ supervisors, topologies }: SchedulerInput, answer: SchedulerOutput): Violation | null {
  const taken = topologies.flatMap(({ id }) => answer[id] ?? []);
  const before = topologies.flatMap(({ slots }) => slots);
  const loads = supervisors.map(({ id, slots }) => {
    const used = slots.filter((slot) => taken.includes(slot));
    return {
      id,
      load: used.length,
      hasNew: used.some((slot) => !before.includes(slot)),
      isFull: used.length === slots.length,
    };
  });
  for (const busy of loads) {
    const idle = loads.find(({ load, isFull }) => !isFull && load + 1 < busy.load);
    if (busy.hasNew && idle !== undefined)
      return violation("even", busy.id, {
        en: `Your scheduler puts ${busy.load} workers on ${busy.id}, although ${idle.id} has a free slot and runs only ${idle.load}.`,
        zh: `你让 ${busy.id} 有了 ${busy.load} 个 worker，而 ${idle.id} 只有 ${idle.load} 个，还有空闲的 slot。`,
      });
  }
  return null;
}
