/** Discovers the worker details that a subprocess component needs beyond the handshake (docs/design/multilang.md). */
import type { Handshake } from "../../platform/wire/multilang/index.ts";
import { LSWorkerHeartbeat } from "../../platform/wire/thrift/index.ts";
import { type Runtime, stretchTimeout } from "../../runtime/index.ts";
import { LocalState, localStateKeys, TransactionalZnodes } from "../cluster-state/index.ts";
import { getTransactionalSettings, StormConf } from "../conf/index.ts";
import type { WorkerIdentity } from "../executor/index.ts";
import {
  type Conf,
  type GenerationRecord,
  getGenerationsPath,
  getStateGeneration,
  getStateKind,
  parseGenerationRecord,
  savepointKeys,
  stateKeys,
  storesProgress,
  type TopologyDescription,
  type TransactionalState,
} from "../topology/index.ts";

export interface ComponentWorker extends AsyncDisposable {
  /** The handshake, whose conf has the generation of the state. */
  readonly handshake: Handshake;
  /** Fields that could not be determined are absent. */
  readonly identity: Partial<Pick<WorkerIdentity, "host" | "port" | "tasks" | "transactional" | "components">>;
}

/**
 * The ZooKeeper timeout of a subprocess. It is far above the classroom setting of three seconds, because all of a
 * worker's subprocesses start at once and slow the machine down, and a single timeout restarts them all.
 */
const zooKeeperTimeoutMs = 60_000;

/** `hostName` is the machine's name. Throws the errors of ZooKeeper if the topology has a state. */
export async function openComponentWorker(
  runtime: Runtime,
  handshake: Handshake,
  { components }: TopologyDescription,
  hostName: string,
): Promise<ComponentWorker> {
  const { conf, context, pidDir } = handshake;
  const slot = await readSlot(runtime, pidDir);
  // The handshake's conf includes the node's storm.yaml. A local run has no persistent ZooKeeper.
  if (conf["storm.cluster.mode"] !== "distributed" || conf["storm.local.dir"] === undefined)
    return { handshake, identity: { ...slot, components }, [Symbol.asyncDispose]: async () => {} };
  const settings = getTransactionalSettings(new StormConf(addLogin(conf)));
  const connectionTimeoutMs = Math.max(
    settings.connectionTimeoutMs,
    stretchTimeout(runtime.timers, zooKeeperTimeoutMs),
  );
  const transactional = new TransactionalZnodes(runtime, { ...settings, connectionTimeoutMs });
  const host = String(conf["storm.local.hostname"] ?? hostName);
  const hasState = components.some((each) => getStateKind({ ...conf, ...each.conf }) !== null);
  const isSavable = storesProgress(components);
  const hasOwnGeneration = components.some(
    ({ id, conf: own }) => id === context.componentid && stateKeys.generation in own,
  );
  try {
    const generation =
      hasState && !hasOwnGeneration ? await recordGeneration(transactional, conf) : getStateGeneration(conf);
    return {
      handshake: {
        ...handshake,
        conf: { ...conf, [stateKeys.generation]: generation, [savepointKeys.isEnabled]: isSavable },
      },
      identity: { ...slot, host, transactional, components },
      [Symbol.asyncDispose]: () => transactional.close(),
    };
  } catch (error) {
    await transactional.close();
    throw error;
  }
}

/** Storm's worker writes its first heartbeat before it starts a task. Source: Worker.loadWorker of Storm 2.8. */
async function readSlot(runtime: Runtime, pidDir: string): Promise<ComponentWorker["identity"]> {
  const state = new LocalState(runtime, `${pidDir}/../heartbeats`);
  const heartbeat = await state.get(localStateKeys.workerHeartbeat, LSWorkerHeartbeat);
  if (heartbeat === null) return {};
  const tasks = heartbeat.executors.flatMap(({ task_start: first, task_end: last }) =>
    Array.from({ length: last - first + 1 }, (_, index) => first + index),
  );
  // Skip the system task, whose id is −1.
  return { port: heartbeat.port, tasks: tasks.filter((task) => task > 0).sort((a, b) => a - b) };
}

/** Uses the node's ZooKeeper login, as storm-lab's workers do. Falls back to the topology's login, as Storm does. */
function addLogin(conf: Conf): Conf {
  if (typeof conf["storm.zookeeper.auth.payload"] === "string") return conf;
  return {
    ...conf,
    "storm.zookeeper.auth.scheme": conf["storm.zookeeper.topology.auth.scheme"] ?? null,
    "storm.zookeeper.auth.payload": conf["storm.zookeeper.topology.auth.payload"] ?? null,
  };
}

/**
 * Returns the generation of the topology's state. Apache's nimbus does not track generations, so the tasks of a fresh
 * submission record it for later ones, in the same znode as storm-lab's nimbus. A task of a replaced topology keeps its
 * own generation.
 */
async function recordGeneration(state: TransactionalState, conf: Conf): Promise<number> {
  const path = getGenerationsPath(String(conf["topology.name"]));
  const given = getStateGeneration(conf);
  const text = await state.get(path);
  const recorded = parseGenerationRecord(text)?.generation ?? 0;
  if (given > recorded)
    await state.replace(path, text, JSON.stringify({ generation: given, components: [] } satisfies GenerationRecord));
  // A topology id ends with the submission time in seconds.
  const submittedMs = Number(/\d+$/.exec(String(conf["storm.id"]))?.[0] ?? 0) * 1000;
  return recorded < submittedMs ? Math.max(given, recorded) : given;
}
