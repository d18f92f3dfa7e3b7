/** Queries the ZooKeeper, nimbus and DRPC servers listed in a storm.yaml, whether storm-lab's or Apache's. */

import { isStormLabError } from "../../../src/platform/base/index.ts";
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

export interface ServiceFacts {
  readonly memory: ZooKeeperFacts;
  /** Znodes under Storm's root that are not valid Storm data. */
  readonly unreadable: readonly UnreadableNode[];
  /** Null means that no nimbus seed reports a leader. */
  readonly leader: LeaderFacts | null;
  /** DRPC ports that do not accept connections. */
  readonly silent: readonly { readonly place: string; readonly key: string }[];
}

export interface ZooKeeperFacts {
  readonly servers: string;
  readonly root: string;
  /** `missing`: the root does not exist. `refused`: it cannot be read or written. */
  readonly state: "reached" | "unreachable" | "missing" | "refused";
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
  const [memory, unreadable, leader, silent] = await Promise.all([
    gatherZooKeeperFacts(runtime, conf),
    gatherUnreadable(runtime, conf),
    gatherLeaderFacts(runtime, conf),
    findSilentPorts(runtime, conf),
  ]);
  return { memory, unreadable, leader, silent };
}

/** Queries ZooKeeper. A server that accepts connections but never responds (as with a full disk) counts as `away`. */
async function gatherZooKeeperFacts(runtime: Runtime, conf: StormConf): Promise<ZooKeeperFacts> {
  const servers = getConnectString(conf);
  const root = conf.getString("storm.zookeeper.root");
  const away = { servers, root, clocks: [], state: "unreachable", aheadMs: 0 } as const;
  return withTimeout(runtime.timers, memoryMs, queryZooKeeper(runtime, conf, root), () => away).catch(() => away);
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
  });
}

async function queryZooKeeper(runtime: Runtime, conf: StormConf, root: string): Promise<ZooKeeperFacts> {
  await using client = openMemory(runtime, conf);
  const result = await probeZooKeeper(runtime, client, root);
  const clocks = result.state === "reached" ? await readSupervisorClocks(client, root) : [];
  const nodes = result.state === "reached" ? await readSupervisorNodes(client, root) : [];
  const hostsWithoutJava = nodes.flatMap(({ info }) => (canRunJava(info) ? [] : [info.hostname]));
  return { servers: getConnectString(conf), root, clocks, hostsWithoutJava, ...result };
}

async function probeZooKeeper(
  { clock }: Runtime,
  client: ZooKeeperClient,
  root: string,
): Promise<Pick<ZooKeeperFacts, "state" | "aheadMs">> {
  try {
    await client.session();
    const before = clock.nowMs();
    const leaderMs = await readZooKeeperTime(client, root);
    if (leaderMs === null) return { state: "missing", aheadMs: 0 };
    // ZooKeeper read its clock at some point between the request and the response.
    return { state: "reached", aheadMs: (before + clock.nowMs()) / 2 - leaderMs };
  } catch (error) {
    return { state: isStormLabError(error, "SL-ZK-NO-AUTH") ? "refused" : "unreachable", aheadMs: 0 };
  }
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

async function findSilentPorts(runtime: Runtime, conf: StormConf): Promise<ServiceFacts["silent"]> {
  const addresses = listDrpcHosts(conf).flatMap((host) =>
    ["drpc.port", "drpc.invocations.port"].map((key) => ({ host, key, port: conf.getNumber(key) })),
  );
  const found = await Promise.all(
    addresses.map(async ({ host, port, key }) =>
      (await findConnectError(runtime, host, port)) === null ? [] : [{ place: `${host}:${port}`, key }],
    ),
  );
  return found.flat();
}

function listDrpcHosts(conf: StormConf): string[] {
  return [conf.get("drpc.servers") ?? []].flat().map(String);
}
