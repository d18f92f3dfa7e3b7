/**
 * The words of the timeline in English. Another language is another table of this type; no other file of the simulation has texts for
 * people.
 */

import { pluralize } from "../../platform/base/index.ts";
import type { Check, EventBody, FaultKind, SimulationEvent, SimulationReport, SlotAddress, Victim } from "./events.ts";

type Variant<T, K extends string, V extends string> = Extract<T, Readonly<Record<K, V>>>;

export interface TimelineMessages {
  readonly events: { readonly [E in EventBody["event"]]: (event: Variant<EventBody, "event", E>) => string };
  readonly checks: { readonly [C in Check["check"]]: (check: Variant<Check, "check", C>) => string };
  readonly actors: Readonly<Record<"cluster" | "nodes" | "nimbus" | "student", string>>;
  readonly verdict: (report: SimulationReport) => string;
  readonly seconds: (ms: number) => string;
}

/** When there are more places than these, the timeline counts them instead of naming them. */
const slotsMax = 6;

export const english: TimelineMessages = {
  events: {
    begun: ({ nodes, nimbuses, zooKeepers, seed }) =>
      `${zooKeepers} ZooKeeper servers, ${nimbuses} nimbuses, ${pluralize(nodes, "supervisor")}; seed ${seed}`,
    "ensemble-leader": () => "leads the ZooKeeper ensemble",
    "nimbus-leader": () => "gained leadership: it is the nimbus that places topologies now",
    "supervisors-joined": ({ count }) => `${pluralize(count, "supervisor")} registered in ZooKeeper`,
    "supervisor-joined": () => "supervisor is back in ZooKeeper",
    "supervisor-lost": () => "supervisor is gone from ZooKeeper: its session ended",
    submit: ({ name, workers }) => `storm-lab submit: ${name}, ${pluralize(workers, "worker")}`,
    "no-room": () => "submits nothing: another topology would not get all its slots",
    kill: ({ name, waitSecs }) => `storm-lab kill ${name} -w ${waitSecs}`,
    rebalance: ({ name, workers }) => `storm-lab rebalance ${name} -n ${workers}`,
    "asks-again": ({ why }) => `no answer yet, asks again: ${why}`,
    "topology-created": ({ id }) => `activates ${id}`,
    "topology-status": ({ id, status }) => `${id} is ${status}`,
    "topology-removed": ({ id }) => `killed ${id}: its slots are free again`,
    assigned: ({ id, places }) => `assigns ${id} to ${formatSlots(places)}`,
    reassigned: ({ id, given, taken, workers }) =>
      `reassigns ${id}: ${describeMove(given, taken)}; ${pluralize(workers, "worker")} now`,
    "workers-started": ({ id, places }) => describeWorkers(id, places, "start"),
    "workers-ended": ({ id, places }) => describeWorkers(id, places, "end"),
    "tuples-flow": ({ id }) => `a sentence of ${id} was acked: tuples flow`,
    fault: (event) => `! ${describeFault(event)}`,
    "fault-over": ({ fault, victim }) => `  ${recoveryMessages[fault](victimLabels[victim])}`,
    "faults-cease": () => "the faults end: all machines are on, connected, and have the right time",
    healed: ({ tookMs }) => `the cluster works again ${formatSeconds(tookMs)} after the last fault, and keeps working`,
    swept: ({ topologies }) =>
      `ZooKeeper has no data of ${pluralize(topologies, "killed topology", "killed topologies")} any more`,
    violation: ({ what }) => `WRONG: ${what}`,
  },
  checks: {
    converged: ({ tookMs, withinMs }) =>
      `the cluster works again within ${formatSeconds(withinMs)} after the last fault (it took ${formatSeconds(tookMs)})`,
    "one-owner-a-slot": ({ assignments }) =>
      `each slot has one owner in ${assignments === 1 ? "the only assignment" : `all ${assignments} assignments`}`,
    "killed-is-killed": ({ topologies }) =>
      `no worker runs a topology that was killed (${pluralize(topologies, "topology was", "topologies were")} killed)`,
    "nothing-left": () => "ZooKeeper has no data of killed topologies",
    "one-writer": ({ writes, leaders, transactions }) =>
      `only the nimbus that leads writes: ${writes} writes under ${pluralize(leaders, "leadership")}, of ${transactions} transactions`,
    "as-told": ({ answers }) => `nimbus gave only true answers: ${pluralize(answers, "answer")}`,
    tuples: ({ acked }) => `tuples flow again in every topology (${acked} sentences were acked in all)`,
  },
  actors: { cluster: "cluster", nodes: "workers", nimbus: "nimbus", student: "student" },
  verdict: ({ well, checks, faults, nodes, seed, virtualMs }) => {
    const count = Object.values(faults).reduce((sum, each) => sum + each, 0);
    const size = `${pluralize(count, "fault")} on ${pluralize(nodes, "node")}`;
    const what = `${size} in ${formatSeconds(virtualMs)} of virtual time (seed ${seed})`;
    const held = checks.filter(({ holds }) => holds).length;
    return well ? `All ${held} promises held: ${what}` : `${held} of ${checks.length} promises held: ${what}`;
  },
  seconds: formatSeconds,
};

const victimLabels: Readonly<Record<Victim, string>> = {
  nimbus: "nimbus",
  supervisor: "supervisor",
  worker: "worker",
  zookeeper: "ZooKeeper server",
  node: "whole machine",
};

const faultMessages: Readonly<Record<FaultKind, (victim: Victim) => string>> = {
  crash: (victim) => (victim === "node" ? "power fails" : `${victimLabels[victim]} is killed (kill -9)`),
  pause: (victim) => `${victimLabels[victim]} freezes (kill -STOP)`,
  partition: () => "is cut off from the network",
  "session-expiry": (victim) => `${victimLabels[victim]} is cut off from ZooKeeper until its session ends`,
  "clock-skew": () => "clock is wrong",
};

const recoveryMessages: Readonly<Record<FaultKind, (victim: string) => string>> = {
  crash: (victim) => `${victim} is started again`,
  pause: (victim) => `${victim} goes on`,
  partition: () => "reaches the network again",
  "session-expiry": () => "reaches ZooKeeper again",
  "clock-skew": () => "clock is right again",
};

function describeFault({ fault, victim, forMs, skewMs, port, peer }: Variant<EventBody, "event", "fault">): string {
  if (peer !== undefined) return `is cut off from ${peer}`;
  const by = skewMs === undefined ? "" : ` by ${skewMs > 0 ? "+" : "-"}${formatSeconds(Math.abs(skewMs))}`;
  const lasts = forMs === null || (victim === "worker" && fault === "crash") ? "" : `, for ${formatSeconds(forMs)}`;
  const which = port === undefined ? "" : ` on port ${port}`;
  return `${faultMessages[fault](victim)}${which}${by}${lasts}`;
}

function describeWorkers(id: string, slots: readonly SlotAddress[], verb: string): string {
  const [only] = slots;
  if (slots.length === 1 && only !== undefined) return `worker ${verb}s on port ${only.port}: ${id}`;
  return `${slots.length} workers ${verb} of ${id}: ${formatSlots(slots)}`;
}

function describeMove(given: readonly SlotAddress[], taken: readonly SlotAddress[]): string {
  if (given.length === 0 && taken.length === 0) return "the same slots, other executors";
  if (given.length === 0) return `without ${formatSlots(taken)}`;
  if (taken.length === 0) return `also on ${formatSlots(given)}`;
  return `from ${formatSlots(taken)} to ${formatSlots(given)}`;
}

function formatSlots(slots: readonly SlotAddress[]): string {
  if (slots.length === 0) return "no slot";
  const { named, more } = abbreviateSlots(slots);
  return `${named}${more > 0 ? ` and ${more} more` : ""}`;
}

export function abbreviateSlots(slots: readonly SlotAddress[]): { readonly named: string; readonly more: number } {
  const named = slots.slice(0, slotsMax).map(({ host, port }) => `${host}:${port}`);
  return { named: named.join(" "), more: slots.length - named.length };
}

function formatSeconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}

const timeWidth = 9;
const actorWidth = 9;

/** Returns one line of the timeline: when, who, what. */
export function formatEventLine(event: SimulationEvent, messages: TimelineMessages): string {
  const who = event.who in messages.actors ? messages.actors[event.who as keyof TimelineMessages["actors"]] : event.who;
  // The table has a function for each kind of event.
  const format = messages.events[event.event] as (event: EventBody) => string;
  return `${messages.seconds(event.atMs).padStart(timeWidth)}  ${who.padEnd(actorWidth)} ${format(event)}`.trimEnd();
}

/** Returns the result of a check, line by line. */
export function checkLine(check: Check, messages: TimelineMessages): string {
  const format = messages.checks[check.check] as (check: Check) => string;
  return format(check);
}
