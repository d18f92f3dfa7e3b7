/**
 * Storm's BlacklistScheduler. If a supervisor or its slots were missing in several recent rounds, it is avoided for a
 * while unless its slots are needed. As in Storm, time is counted in rounds of nimbus.monitor.freq.secs. Source:
 * BlacklistScheduler and DefaultBlacklistStrategy, 2.8.
 */
import type { Conf } from "../topology/index.ts";
import { buildCluster, type Cluster } from "./cluster.ts";
import type { ClusterSnapshot, Schedule, Scheduler } from "./snapshot.ts";

export type BlacklistRules = Readonly<ReturnType<typeof readBlacklistRules>>;

type Ports = ReadonlySet<number>;

export interface Blacklist {
  /** All supervisors that were seen, with their ports. */
  readonly known: ReadonlyMap<string, Ports>;
  /** For each of the last rounds, oldest first, the ports that supervisors lacked. */
  readonly window: readonly ReadonlyMap<string, Ports>[];
  /** For each blacklisted supervisor, the number of rounds until it is used again. */
  readonly avoided: ReadonlyMap<string, number>;
  readonly hosts: ReadonlySet<string>;
  /** Supervisors that would be blacklisted, but whose slots are needed in this round. */
  readonly greylisted: ReadonlySet<string>;
}

export const emptyBlacklist: Blacklist = {
  known: new Map(),
  window: [],
  avoided: new Map(),
  hosts: new Set(),
  greylisted: new Set(),
};

/** `conf` is the configuration of nimbus. */
export function readBlacklistRules(conf: Conf) {
  const readNumber = (key: string, missing: number): number => {
    const found = conf[key];
    return typeof found === "number" ? found : missing;
  };
  const roundSecs = readNumber("nimbus.monitor.freq.secs", 10);
  return {
    /** The number of past rounds in which failures are counted. */
    windowRounds: Math.max(1, Math.floor(readNumber("blacklist.scheduler.tolerance.time.secs", 300) / roundSecs)),
    /** The number of failed rounds in the window at which a supervisor is blacklisted. */
    toleranceCount: readNumber("blacklist.scheduler.tolerance.count", 3),
    resumeRounds: Math.floor(readNumber("blacklist.scheduler.resume.time.secs", 1800) / roundSecs),
    /** True if a missing slot counts as a failure of its supervisor. */
    badSlots: conf["blacklist.scheduler.assume.supervisor.bad.based.on.bad.slot"] !== false,
  };
}

/** Tracks missing supervisors across rounds. Each call of `schedule` is one round. */
export class BlacklistScheduler<Result = Schedule> implements Scheduler<Result> {
  readonly name: string;
  readonly #scheduler: Scheduler<Result>;
  readonly #rules: BlacklistRules;
  readonly #report: (message: string) => void;
  #blacklist = emptyBlacklist;

  /** `report` is called when supervisors are added to or removed from the blacklist. */
  constructor(scheduler: Scheduler<Result>, rules: BlacklistRules, report: (message: string) => void) {
    this.name = scheduler.name;
    this.#scheduler = scheduler;
    this.#rules = rules;
    this.#report = report;
  }

  schedule(snapshot: ClusterSnapshot): Result {
    const { avoided: before } = this.#blacklist;
    this.#blacklist = nextBlacklist(this.#rules, this.#blacklist, snapshot);
    const { avoided, hosts: blacklistedHosts, greylisted: greylistedSupervisors } = this.#blacklist;
    const { toleranceCount, windowRounds, resumeRounds } = this.#rules;
    for (const id of avoided.keys()) {
      if (before.has(id)) continue;
      const missed = `was missing, or missed slots, in ${toleranceCount} of the last ${windowRounds} rounds`;
      this.#report(`Supervisor ${id} ${missed}: its host is blacklisted for ${resumeRounds} rounds`);
    }
    for (const id of before.keys()) if (!avoided.has(id)) this.#report(`Supervisor ${id} is no longer blacklisted`);
    return this.#scheduler.schedule({ ...snapshot, blacklistedHosts, greylistedSupervisors });
  }

  isBlacklisted(supervisorId: string): boolean {
    return this.#blacklist.avoided.has(supervisorId);
  }
}

/** Returns the blacklist for the round of this snapshot. */
export function nextBlacklist(rules: BlacklistRules, before: Blacklist, snapshot: ClusterSnapshot): Blacklist {
  const cluster = buildCluster({ ...snapshot, blacklistedHosts: new Set() }, 0);
  const here = new Map<string, Ports>();
  const hostById = new Map<string, string>();
  for (const { id, supervisor, ports } of cluster.nodes) {
    if (supervisor === undefined) continue;
    here.set(id, new Set(ports));
    hostById.set(id, supervisor.host);
  }
  const known = new Map(before.known);
  const window = [...before.window, findMissing(rules, known, here)].slice(-rules.windowRounds);
  const avoided = new Map<string, number>();
  for (const [id, rounds] of before.avoided) if (rounds > 1) avoided.set(id, rounds - 1);
  for (const [id, count] of countFailures(window))
    if (count >= rules.toleranceCount && !avoided.has(id)) avoided.set(id, rules.resumeRounds);
  const greylisted = selectToRelease(cluster, [...avoided.keys()].sort(), hostById);
  for (const id of greylisted) avoided.delete(id);
  pruneMissing(rules, known, window);
  const hosts = new Set([...avoided.keys()].flatMap((id) => hostById.get(id) ?? []));
  return { known, window, avoided, hosts, greylisted };
}

/** Returns the missing supervisors and ports, and adds new ones to `known`. */
function findMissing(
  rules: BlacklistRules,
  known: Map<string, Ports>,
  here: ReadonlyMap<string, Ports>,
): Map<string, Ports> {
  const bad = new Map<string, Ports>();
  for (const [id, ports] of known) if (!here.has(id)) bad.set(id, ports);
  for (const [id, ports] of here) {
    const expected = known.get(id);
    if (expected !== undefined && rules.badSlots) {
      const missing = [...expected].filter((port) => !ports.has(port));
      if (missing.length > 0) bad.set(id, new Set(missing));
    }
    known.set(id, new Set([...(expected ?? []), ...ports]));
  }
  return bad;
}

function countFailures(window: Blacklist["window"]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const bad of window) for (const id of bad.keys()) counts.set(id, (counts.get(id) ?? 0) + 1);
  return counts;
}

/** Returns the avoided supervisors whose slots are needed, host by host, sorted by name. */
function selectToRelease(
  cluster: Cluster,
  avoided: readonly string[],
  hostById: ReadonlyMap<string, string>,
): Set<string> {
  const released = new Set<string>();
  let short = 0;
  for (const topology of cluster.topologies)
    if (cluster.needsScheduling(topology)) short += topology.details.numWorkers - cluster.getWorkers(topology).length;
  for (const node of cluster.nodes) if (!avoided.includes(node.id)) short -= node.free.length;
  const present = avoided.filter((id) => hostById.has(id));
  for (const topology of cluster.topologies) {
    // If a topology can run only on certain nodes, release those, because free slots elsewhere do not help it.
    if (topology.details.closedNodes === undefined || cluster.listUnassigned(topology).length === 0) continue;
    const usable = cluster.listUsableNodes(topology);
    if (cluster.countFreeSlots(usable.filter(({ id }) => !avoided.includes(id))) > 0) continue;
    for (const { id } of usable) if (present.includes(id)) released.add(id);
  }
  for (const host of [...new Set(present.map((id) => hostById.get(id) ?? ""))].sort()) {
    if (short <= 0) break;
    for (const id of present.filter((one) => hostById.get(one) === host)) {
      released.add(id);
      short -= cluster.getNode(id).free.length;
    }
  }
  return released;
}

/** Forgets supervisors and ports that were missing in every round of a full window. */
function pruneMissing(rules: BlacklistRules, known: Map<string, Ports>, window: Blacklist["window"]): void {
  if (window.length < rules.windowRounds) return;
  const [oldest, ...others] = window;
  for (const [id, ports] of oldest ?? []) {
    const expected = known.get(id);
    if (expected === undefined || !others.every((bad) => bad.has(id))) continue;
    const gone = new Set([...ports].filter((port) => others.every((bad) => bad.get(id)?.has(port))));
    const rest = [...expected].filter((port) => !gone.has(port));
    if (rest.length > 0) known.set(id, new Set(rest));
    else known.delete(id);
  }
}
