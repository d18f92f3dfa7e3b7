/** Compares the DRPC functions that topologies have with those that the servers offer. This code is pure. */
import { quoteTypedArg } from "../../platform/base/index.ts";
import { isServed } from "../client/index.ts";
import type { DaemonFacts, HealthFacts, TopologyFacts } from "./facts.ts";
import { createProblem, type NextStep, type Problem } from "./problem.ts";
import type { DescribedFunction } from "./report.ts";
import { isStarting, listOutdatedWorkers, listSilentSlots } from "./worker-rules.ts";

/**
 * A DRPC call is reported as a problem if no topology fetches it within this time. Fetching normally takes
 * milliseconds, or a few seconds while a worker is replaced.
 */
const callWaitSecsMax = 5;
/** The time that a spout has to connect, after its worker or the server has started. */
const connectSecsMax = 20;

/** Lists every function that a topology has or a server offers, by name. */
export function describeDrpcFunctions({ daemons, topologies }: HealthFacts): DescribedFunction[] {
  const alive = topologies.filter(({ summary }) => summary.status !== "KILLED");
  const names = new Set([...alive.flatMap(({ drpcFunctions = [] }) => drpcFunctions), ...daemons.flatMap(listServed)]);
  const isUnreported = daemons.some(({ drpc }) => drpc === null);
  return [...names].sort().map((name) => ({
    name,
    topologies: alive.filter(({ drpcFunctions }) => drpcFunctions?.includes(name)).map(({ summary }) => summary.name),
    servers: isUnreported ? null : daemons.filter((each) => listServed(each).includes(name)).map(({ node }) => node),
  }));
}

function listServed({ drpc }: DaemonFacts): string[] {
  return (drpc?.functions ?? []).filter(isServed).map(({ name }) => name);
}

export function findDrpcProblems(facts: HealthFacts): Problem[] {
  return [
    ...facts.topologies.flatMap((topology) => findUnservedFunctions(topology, facts)),
    ...findWaitingCalls(facts),
  ];
}

/** Finds the servers that a working topology has not asked for calls within the last minute. */
function findUnservedFunctions(topology: TopologyFacts, facts: HealthFacts): Problem[] {
  const { summary, info, drpcFunctions = [] } = topology;
  const isSettled =
    summary.status === "ACTIVE" &&
    summary.num_workers > 0 &&
    listSilentSlots(topology, facts).length === 0 &&
    info.executors.every(({ uptime_secs }) => uptime_secs >= connectSecsMax);
  // An outdated worker is reported as such, which also names the cause.
  const isOutdated = listOutdatedWorkers(topology, facts).some(({ outdatedKeys }) =>
    outdatedKeys?.includes("drpc.servers"),
  );
  if (!isSettled || isOutdated) return [];
  const subject = { topology: summary.name };
  return drpcFunctions.flatMap((name) => {
    const missing = facts.daemons.filter(({ drpc }) => {
      const known = drpc?.functions.find((each) => each.name === name);
      return drpc && drpc.uptime_secs >= connectSecsMax && known?.idle_ms === undefined && !known?.taken;
    });
    const values = { ...subject, name, servers: missing.map(({ node }) => node).join(", ") };
    return missing.length === 0 ? [] : [createProblem("warning", "SL-DOCTOR-DRPC-UNSERVED", subject, values)];
  });
}

function findWaitingCalls(facts: HealthFacts): Problem[] {
  const isChanging = facts.topologies.some((each) => each.summary.status === "REBALANCING" || isStarting(each, facts));
  if (isChanging) return [];
  return facts.daemons.flatMap(({ id, role, node, drpc }) =>
    (drpc?.functions ?? [])
      .map(({ name, queued_ms }) => ({ name, seconds: Math.round(queued_ms / 1000) }))
      .filter(({ seconds }) => seconds >= callWaitSecsMax)
      .map((call) => {
        const next = adviseOnOwner(call.name, facts);
        return createProblem("warning", "SL-DOCTOR-DRPC-FUNCTION", { role, daemon: id, node }, call, next);
      }),
  );
}

/** Returns undefined if no topology is known to have the function. */
function adviseOnOwner(name: string, { topologies }: HealthFacts): NextStep | string | undefined {
  const owners = topologies.filter(({ drpcFunctions }) => drpcFunctions?.includes(name));
  const owner = owners.map(({ summary }) => summary).find(({ status }) => status !== "KILLED");
  if (owner === undefined) return undefined;
  const topology = quoteTypedArg(owner.name);
  if (owner.status === "INACTIVE") return `activate ${topology}`;
  const text = {
    en: "a topology has this function, so check that its workers are running; `{0}` shows their logs",
    zh: "已有 topology 提供该函数，请检查其 worker 是否在运行；`{0}` 可显示它们的日志",
  };
  return { text, commands: [`logs ${topology}`] };
}
