/** Asks the daemons that a storm.yaml names, storm-lab's or Apache Storm's: ZooKeeper, nimbus and DRPC. */
import { isStormLabError, type NetError, type Runtime, within } from "../../base/index.ts";
import { exchangeHttp } from "../../client/index.ts";
import { memoryPlace, type StormConf, zooKeeperServers } from "../../conf/index.ts";
import { type Calls, connectThrift } from "../../rpc/index.ts";
import {
  type SupervisorClock,
  supervisorClocks,
  timeOfMemory,
  type UnreadableNode,
  unreadableNodes,
} from "../../state/index.ts";
import { Nimbus } from "../../wire/thrift/index.ts";
import { openZooKeeper, type ZooKeeperClient } from "../../zookeeper/index.ts";
import { type TopologyFacts, topologyFacts } from "./topology-facts.ts";

export interface ServiceFacts {
  readonly memory: MemoryFacts;
  /** Znodes among Storm's that are not Storm's. */
  readonly unreadable: readonly UnreadableNode[];
  /** Null: no seed knows a leader. */
  readonly leader: LeaderFacts | null;
  readonly seeds: string;
  /** Null: the leader does not answer. */
  readonly supervisors:
    | readonly {
        readonly host: string;
        readonly slots: number;
        readonly usedSlots: number;
        readonly problem?: string | undefined;
      }[]
    | null;
  readonly topologies: readonly TopologyFacts[];
  /** Ports of DRPC servers on which nobody listens. */
  readonly silent: readonly { readonly place: string; readonly key: string }[];
  /** Calls that no topology fetches. */
  readonly unfetched: readonly { readonly name: string; readonly seconds: number; readonly place: string }[];
}

export interface MemoryFacts {
  readonly servers: string;
  readonly root: string;
  /** `missing`: the root does not exist. `refused`: it cannot be read or written. */
  readonly state: "reached" | "away" | "missing" | "refused";
  /** How far this machine's clock is ahead of the clock of ZooKeeper's leader. */
  readonly aheadMs: number;
  readonly clocks: readonly SupervisorClock[];
}

export interface LeaderFacts {
  /** The name that the leader has registered. */
  readonly host: string;
  readonly port: number;
  /** The seed that has named the leader. */
  readonly seed: string;
  /** Why the leader cannot be reached from here. Null: it can. */
  readonly problem: string | null;
}

const answerMs = 2000;
/** The limit for a few questions, one after the other. */
const memoryMs = 4000;

export async function serviceFacts(runtime: Runtime, conf: StormConf): Promise<ServiceFacts> {
  const [memory, unreadable, told, silent, unfetched] = await Promise.all([
    memoryFacts(runtime, conf),
    unreadableFacts(runtime, conf),
    nimbusFacts(runtime, conf),
    silentPorts(runtime, conf),
    unfetchedCalls(runtime, conf),
  ]);
  return { memory, unreadable, ...told, seeds: conf.texts("nimbus.seeds").join(", "), silent, unfetched };
}

/** A server that accepts a connection but never answers also counts as away. Perhaps its disk is full. */
async function memoryFacts(runtime: Runtime, conf: StormConf): Promise<MemoryFacts> {
  const servers = zooKeeperServers(conf);
  const root = conf.text("storm.zookeeper.root");
  const away = { servers, root, clocks: [], state: "away", aheadMs: 0 } as const;
  return within(runtime.timers, memoryMs, askMemory(runtime, conf, root), () => away).catch(() => away);
}

/** If ZooKeeper cannot be asked, the other facts about it say so. */
function unreadableFacts(runtime: Runtime, conf: StormConf): Promise<readonly UnreadableNode[]> {
  const look = async () => {
    await using client = openMemory(runtime, conf);
    return await unreadableNodes(client, conf.text("storm.zookeeper.root"));
  };
  return within(runtime.timers, memoryMs, look(), () => []).catch(() => []);
}

function openMemory(runtime: Runtime, conf: StormConf): ZooKeeperClient {
  return openZooKeeper(runtime, { ...memoryPlace(conf), sessionTimeoutMs: 4000, patienceMs: answerMs });
}

async function askMemory(runtime: Runtime, conf: StormConf, root: string): Promise<MemoryFacts> {
  await using client = openMemory(runtime, conf);
  const asked = await stateOfMemory(runtime, client, root);
  const clocks = asked.state === "reached" ? await supervisorClocks(client, root) : [];
  return { servers: zooKeeperServers(conf), root, clocks, ...asked };
}

async function stateOfMemory(
  { clock }: Runtime,
  client: ZooKeeperClient,
  root: string,
): Promise<Pick<MemoryFacts, "state" | "aheadMs">> {
  try {
    await client.session();
    const before = clock.nowMs();
    const leaderMs = await timeOfMemory(client, root);
    if (leaderMs === null) return { state: "missing", aheadMs: 0 };
    // ZooKeeper has read its clock at some time between the question and the answer.
    return { state: "reached", aheadMs: (before + clock.nowMs()) / 2 - leaderMs };
  } catch (error) {
    return { state: isStormLabError(error, "SL-ZK-NO-AUTH") ? "refused" : "away", aheadMs: 0 };
  }
}

type NimbusFacts = Pick<ServiceFacts, "leader" | "supervisors" | "topologies">;

async function nimbusFacts(runtime: Runtime, conf: StormConf): Promise<NimbusFacts> {
  const port = conf.number("nimbus.thrift.port");
  for (const seed of conf.texts("nimbus.seeds")) {
    const leading = await askNimbus(runtime, seed, port, (calls) => calls.getLeader({}));
    if (leading === null) continue;
    const { host, port: leaderPort } = leading;
    const known = conf.get("storm-lab.client.hosts") as Readonly<Record<string, unknown>>;
    const place = String(known[host] ?? host);
    const problem = await problemAt(runtime, place, leaderPort);
    // If the leader's name does not resolve here, the seed itself may be the leader.
    const asked = problem === null ? ([place, leaderPort] as const) : ([seed, port] as const);
    const told = await askNimbus(runtime, ...asked, (calls) => clusterOf(runtime, calls));
    const leader = { host, port: leaderPort, seed: `${seed}:${port}`, problem };
    return { leader, supervisors: told?.supervisors ?? null, topologies: told?.topologies ?? [] };
  }
  return { leader: null, supervisors: null, topologies: [] };
}

/** Null: nimbus does not answer, or knows no leader. */
async function askNimbus<T>(
  runtime: Runtime,
  host: string,
  port: number,
  ask: (calls: Calls<typeof Nimbus.methods>) => Promise<T>,
): Promise<T | null> {
  const limits = { connectTimeoutMs: answerMs, timeoutMs: answerMs };
  try {
    await using nimbus = await connectThrift({ runtime, host, port, service: Nimbus, ...limits });
    return await ask(nimbus.calls);
  } catch {
    return null;
  }
}

async function clusterOf(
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
    topologies: await Promise.all(topologies.map((one) => topologyFacts(runtime, calls, one))),
  };
}

async function problemAt(runtime: Runtime, host: string, port: number): Promise<string | null> {
  try {
    (await runtime.net.connect({ host, port, timeoutMs: answerMs })).destroy();
    return null;
  } catch (error) {
    return (error as NetError).code;
  }
}

async function silentPorts(runtime: Runtime, conf: StormConf): Promise<ServiceFacts["silent"]> {
  const places = drpcHosts(conf).flatMap((host) =>
    ["drpc.port", "drpc.invocations.port"].map((key) => ({ host, key, port: conf.number(key) })),
  );
  const found = await Promise.all(
    places.map(async ({ host, port, key }) =>
      (await problemAt(runtime, host, port)) === null ? [] : [{ place: `${host}:${port}`, key }],
    ),
  );
  return found.flat();
}

function drpcHosts(conf: StormConf): string[] {
  return [conf.get("drpc.servers") ?? []].flat().map(String);
}

/** storm-lab's DRPC servers report it with their metrics. Apache Storm's do not. */
async function unfetchedCalls(runtime: Runtime, conf: StormConf): Promise<ServiceFacts["unfetched"]> {
  const port = conf.number("drpc.http.port");
  const pages = await Promise.all(
    drpcHosts(conf).map(async (host) => ({ place: `${host}:${port}`, text: await metricsOf(runtime, host, port) })),
  );
  return pages.flatMap(({ place, text }) =>
    [...text.matchAll(/^storm_drpc_unfetched_seconds(?:\{function="(.*)"\})? ([\d.e+-]+)$/gm)].map(
      ([, name = "?", seconds]) => ({ name, seconds: Math.round(Number(seconds)), place }),
    ),
  );
}

async function metricsOf(runtime: Runtime, host: string, port: number): Promise<string> {
  const pieces: Uint8Array[] = [];
  const exchange = {
    host,
    port,
    method: "GET",
    target: "/metrics",
    headers: {},
    connectTimeoutMs: answerMs,
    silenceMs: answerMs,
    onHead: () => {},
    onBody: (piece: Uint8Array) => void pieces.push(piece),
  } as const;
  await exchangeHttp(runtime, exchange).catch(() => {});
  return Buffer.concat(pieces).toString("utf8");
}
