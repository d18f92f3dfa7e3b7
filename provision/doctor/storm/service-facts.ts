/** Asks the daemons that a storm.yaml names, storm-lab's or Apache Storm's: ZooKeeper, nimbus and DRPC. */

import { type Calls, connectThrift } from "../../../src/network/rpc/index.ts";
import { isStormLabError } from "../../../src/platform/base/index.ts";
import { Nimbus } from "../../../src/platform/wire/thrift/index.ts";
import { type NetError, type Runtime, withTimeout } from "../../../src/runtime/index.ts";
import { exchangeHttp } from "../../../src/storm/client/index.ts";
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
import { listAllSqliteFiles, type SqliteFileRecord } from "../../../src/storm/topology/states.ts";
import { openZooKeeper, type ZooKeeperClient } from "../../../src/zookeeper/index.ts";
import { queryTransactional } from "../../index.ts";
import { gatherTopologyFacts, type TopologyFacts } from "./topology-facts.ts";

export interface ServiceFacts {
  readonly memory: ZooKeeperFacts;
  /** Znodes among Storm's that are not Storm's. */
  readonly unreadable: readonly UnreadableNode[];
  /** Null means that no seed knows a leader. */
  readonly leader: LeaderFacts | null;
  readonly seeds: string;
  /** Null means that the leader does not answer. */
  readonly supervisors:
    | readonly {
        readonly host: string;
        readonly slots: number;
        readonly usedSlots: number;
        readonly problem?: string | undefined;
      }[]
    | null;
  readonly topologies: readonly TopologyFacts[];
  /** The files of states. They are read only if a topology waits for its host. Default: none. */
  readonly sqliteFiles?: readonly SqliteFileRecord[];
  /** Ports of DRPC servers on which nobody listens. */
  readonly silent: readonly { readonly place: string; readonly key: string }[];
  /** Calls that no topology fetches. */
  readonly unfetched: readonly { readonly name: string; readonly seconds: number; readonly place: string }[];
}

export interface ZooKeeperFacts {
  readonly servers: string;
  readonly root: string;
  /** `missing`: the root does not exist. `refused`: it cannot be read or written. */
  readonly state: "reached" | "away" | "missing" | "refused";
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
  /** The seed that has named the leader. */
  readonly seed: string;
  /** Why the leader cannot be reached from here. Null means that it can. */
  readonly problem: string | null;
}

const responseTimeoutMs = 2000;
/** The limit for a few questions, one after the other. */
const memoryMs = 4000;

export async function gatherServiceFacts(runtime: Runtime, conf: StormConf): Promise<ServiceFacts> {
  const [memory, unreadable, nimbus, silent, unfetched] = await Promise.all([
    gatherZooKeeperFacts(runtime, conf),
    gatherUnreadable(runtime, conf),
    gatherNimbusFacts(runtime, conf),
    findSilentPorts(runtime, conf),
    findUnfetchedCalls(runtime, conf),
  ]);
  const isWaiting = nimbus.topologies.some(({ host, workers }) => host !== undefined && workers === 0);
  const sqliteFiles = isWaiting ? await queryTransactional(runtime, conf, listAllSqliteFiles) : null;
  const seeds = conf.getStrings("nimbus.seeds").join(", ");
  return { memory, unreadable, ...nimbus, seeds, silent, unfetched, sqliteFiles: sqliteFiles ?? [] };
}

/** A server that accepts a connection but never answers also counts as away. Perhaps its disk is full. */
async function gatherZooKeeperFacts(runtime: Runtime, conf: StormConf): Promise<ZooKeeperFacts> {
  const servers = getConnectString(conf);
  const root = conf.getString("storm.zookeeper.root");
  const away = { servers, root, clocks: [], state: "away", aheadMs: 0 } as const;
  return withTimeout(runtime.timers, memoryMs, queryZooKeeper(runtime, conf, root), () => away).catch(() => away);
}

/** If ZooKeeper cannot be asked, the other facts about it say so. */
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
    // ZooKeeper has read its clock at some time between the question and the answer.
    return { state: "reached", aheadMs: (before + clock.nowMs()) / 2 - leaderMs };
  } catch (error) {
    return { state: isStormLabError(error, "SL-ZK-NO-AUTH") ? "refused" : "away", aheadMs: 0 };
  }
}

type NimbusFacts = Pick<ServiceFacts, "leader" | "supervisors" | "topologies">;

async function gatherNimbusFacts(runtime: Runtime, conf: StormConf): Promise<NimbusFacts> {
  for (const { host: seed, port } of listNimbusSeeds(conf)) {
    const leading = await queryNimbus(runtime, seed, port, (calls) => calls.getLeader({}));
    if (leading === null) continue;
    const { host, port: leaderPort } = leading;
    const reachable = resolveNimbus(conf, leading);
    const problem = await probePort(runtime, reachable.host, reachable.port);
    // If the leader's name does not resolve here, the seed itself may be the leader.
    const queried = problem === null ? ([reachable.host, reachable.port] as const) : ([seed, port] as const);
    const response = await queryNimbus(runtime, ...queried, (calls) => fetchCluster(runtime, calls));
    const leader = { host, port: leaderPort, seed: `${seed}:${port}`, problem };
    return { leader, supervisors: response?.supervisors ?? null, topologies: response?.topologies ?? [] };
  }
  return { leader: null, supervisors: null, topologies: [] };
}

/** Null means that nimbus does not answer, or knows no leader. */
async function queryNimbus<T>(
  runtime: Runtime,
  host: string,
  port: number,
  ask: (calls: Calls<typeof Nimbus.methods>) => Promise<T>,
): Promise<T | null> {
  const limits = { connectTimeoutMs: responseTimeoutMs, timeoutMs: responseTimeoutMs };
  try {
    await using nimbus = await connectThrift({ runtime, host, port, service: Nimbus, ...limits });
    return await ask(nimbus.calls);
  } catch {
    return null;
  }
}

async function fetchCluster(
  runtime: Runtime,
  calls: Calls<typeof Nimbus.methods>,
): Promise<Pick<NimbusFacts, "supervisors" | "topologies">> {
  const { supervisors, topologies } = await calls.getClusterInfo();
  return {
    supervisors: supervisors.map(({ host, num_workers: slots, num_used_workers: usedSlots, problem }) => ({
      host,
      slots,
      usedSlots,
      problem,
    })),
    topologies: await Promise.all(topologies.map((one) => gatherTopologyFacts(runtime, calls, one))),
  };
}

/** Returns the code of the error. Null means that the port answers. */
export async function probePort(runtime: Runtime, host: string, port: number): Promise<string | null> {
  try {
    (await runtime.net.connect({ host, port, timeoutMs: responseTimeoutMs })).destroy();
    return null;
  } catch (error) {
    return (error as NetError).code;
  }
}

async function findSilentPorts(runtime: Runtime, conf: StormConf): Promise<ServiceFacts["silent"]> {
  const addresses = listDrpcHosts(conf).flatMap((host) =>
    ["drpc.port", "drpc.invocations.port"].map((key) => ({ host, key, port: conf.getNumber(key) })),
  );
  const found = await Promise.all(
    addresses.map(async ({ host, port, key }) =>
      (await probePort(runtime, host, port)) === null ? [] : [{ place: `${host}:${port}`, key }],
    ),
  );
  return found.flat();
}

function listDrpcHosts(conf: StormConf): string[] {
  return [conf.get("drpc.servers") ?? []].flat().map(String);
}

/** storm-lab's DRPC servers report it with their metrics. Apache Storm's do not. */
async function findUnfetchedCalls(runtime: Runtime, conf: StormConf): Promise<ServiceFacts["unfetched"]> {
  const port = conf.getNumber("drpc.http.port");
  const pages = await Promise.all(
    listDrpcHosts(conf).map(async (host) => ({
      place: `${host}:${port}`,
      text: await fetchMetrics(runtime, host, port),
    })),
  );
  return pages.flatMap(({ place, text }) =>
    [...text.matchAll(/^storm_drpc_unfetched_seconds(?:\{function="(.*)"\})? ([\d.e+-]+)$/gm)].map(
      ([, name = "?", seconds]) => ({ name, seconds: Math.round(Number(seconds)), place }),
    ),
  );
}

async function fetchMetrics(runtime: Runtime, host: string, port: number): Promise<string> {
  const pieces: Uint8Array[] = [];
  const exchange = {
    host,
    port,
    method: "GET",
    target: "/metrics",
    headers: {},
    connectTimeoutMs: responseTimeoutMs,
    silenceMs: responseTimeoutMs,
    onHead: () => {},
    onBody: (piece: Uint8Array) => void pieces.push(piece),
  } as const;
  await exchangeHttp(runtime, exchange).catch(() => {});
  return Buffer.concat(pieces).toString("utf8");
}
