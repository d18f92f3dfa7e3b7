/** Queries the ZooKeeper and nimbus servers listed in a storm.yaml, whether storm-lab's or Apache's. */

import { isStormLabError } from "../../../src/platform/base/index.ts";
import type { Text } from "../../../src/platform/i18n/index.ts";
import { type Runtime, withTimeout } from "../../../src/runtime/index.ts";
import {
  canRunJava,
  findUnreadableNodes,
  readSupervisorClocks,
  readSupervisorNodes,
  readZooKeeperTime,
  type SupervisorClock,
  type UnreadableNode,
} from "../../../src/storm/cluster-state/index.ts";
import {
  getConnectString,
  getZooKeeperSettings,
  listNimbusSeeds,
  resolveNimbus,
  type StormConf,
} from "../../../src/storm/conf/index.ts";
import { callNimbusAt } from "../../../src/storm/health/index.ts";
import { openZooKeeper, type ZooKeeperClient } from "../../../src/zookeeper/index.ts";
import { findConnectError } from "../connect-error.ts";
import { describeThrown } from "../finding.ts";

export interface ServiceFacts {
  readonly memory: ZooKeeperFacts;
  /** Znodes under Storm's root that are not valid Storm data. */
  readonly unreadable: readonly UnreadableNode[];
  /** Null means that no nimbus seed reports a leader. */
  readonly leader: LeaderFacts | null;
}

export interface ZooKeeperFacts {
  readonly servers: string;
  readonly root: string;
  /** `missing`: the root does not exist. `refused`: it cannot be read or written. */
  readonly state: "reached" | "unreachable" | "missing" | "refused" | "failed";
  /** Why the state is `failed`: a server has opened a session, but a later request has failed. */
  readonly problem?: string | Text;
  /** How far this machine's clock is ahead of the clock of ZooKeeper's leader. */
  readonly aheadMs: number;
  readonly clocks: readonly SupervisorClock[];
  /** The hosts whose supervisors report no Java that runs topologies. Default: none. */
  readonly hostsWithoutJava?: readonly string[];
}

export interface LeaderFacts {
  /** The name that the leader has registered. */
  readonly host: string;
  readonly port: number;
  /** The nimbus seed that reported the leader. */
  readonly seed: string;
  /** Why the leader is unreachable from this machine, or null if it is reachable. */
  readonly problem: string | null;
}

const responseTimeoutMs = 2000;
/** The total timeout for a few sequential ZooKeeper requests. */
const memoryMs = 4000;

export async function gatherServiceFacts(runtime: Runtime, conf: StormConf): Promise<ServiceFacts> {
  const [memory, unreadable, leader] = await Promise.all([
    gatherZooKeeperFacts(runtime, conf),
    gatherUnreadable(runtime, conf),
    gatherLeaderFacts(runtime, conf),
  ]);
  return { memory, unreadable, leader };
}

/** Queries ZooKeeper. It counts as unreachable only if no server opens a session, which a full disk also prevents. */
async function gatherZooKeeperFacts(runtime: Runtime, conf: StormConf): Promise<ZooKeeperFacts> {
  const root = conf.getString("storm.zookeeper.root");
  const nothing = { servers: getConnectString(conf), root, clocks: [], aheadMs: 0 };
  let hasSession = false;
  const fail = (problem: string | Text): ZooKeeperFacts =>
    hasSession ? { ...nothing, state: "failed", problem } : { ...nothing, state: "unreachable" };
  const query = async () => {
    await using client = openMemory(runtime, conf);
    await client.session();
    hasSession = true;
    return { ...nothing, ...(await queryZooKeeper(runtime, client, root)) };
  };
  const late = { en: `timed out after ${memoryMs} ms`, zh: `超时（${memoryMs} ms）` };
  return withTimeout(runtime.timers, memoryMs, query(), () => fail(late)).catch((error: unknown) =>
    isStormLabError(error, "SL-ZK-NO-AUTH") ? { ...nothing, state: "refused" } : fail(describeThrown(error)),
  );
}

/** Lists unreadable znodes. A connection failure is ignored here, because `gatherZooKeeperFacts` reports it. */
function gatherUnreadable(runtime: Runtime, conf: StormConf): Promise<readonly UnreadableNode[]> {
  const inspect = async () => {
    await using client = openMemory(runtime, conf);
    return await findUnreadableNodes(client, conf.getString("storm.zookeeper.root"));
  };
  return withTimeout(runtime.timers, memoryMs, inspect(), () => []).catch(() => []);
}

function openMemory(runtime: Runtime, conf: StormConf): ZooKeeperClient {
  return openZooKeeper(runtime, {
    ...getZooKeeperSettings(conf),
    sessionTimeoutMs: 4000,
    connectionTimeoutMs: responseTimeoutMs,
    skipsSlowServers: true,
  });
}

async function queryZooKeeper(
  { clock }: Runtime,
  client: ZooKeeperClient,
  root: string,
): Promise<Omit<ZooKeeperFacts, "servers" | "root">> {
  const before = clock.nowMs();
  const leaderMs = await readZooKeeperTime(client, root);
  if (leaderMs === null) return { state: "missing", aheadMs: 0, clocks: [] };
  // ZooKeeper read its clock at some point between the request and the response.
  const aheadMs = (before + clock.nowMs()) / 2 - leaderMs;
  const nodes = await readSupervisorNodes(client, root);
  const hostsWithoutJava = nodes.flatMap(({ info }) => (canRunJava(info) ? [] : [info.hostname]));
  return { state: "reached", aheadMs, clocks: await readSupervisorClocks(client, root), hostsWithoutJava };
}

async function gatherLeaderFacts(runtime: Runtime, conf: StormConf): Promise<LeaderFacts | null> {
  for (const seed of listNimbusSeeds(conf)) {
    const leader = await callNimbusAt(runtime, seed, (calls) => calls.getLeader({})).catch(() => null);
    if (leader === null) continue;
    const reachable = resolveNimbus(conf, leader);
    const problem = await findConnectError(runtime, reachable.host, reachable.port);
    return { host: leader.host, port: leader.port, seed: `${seed.host}:${seed.port}`, problem };
  }
  return null;
}
