/**
 * Finds out what a component that runs as a subprocess must know about its worker,
 * beyond the handshake (docs/design/multilang.md).
 */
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
  type TopologyDescription,
  type TransactionalState,
} from "../topology/index.ts";

export interface ComponentWorker extends AsyncDisposable {
  /** The handshake, whose conf has the generation of the state. */
  readonly handshake: Handshake;
  /** What could not be found out is absent. */
  readonly identity: Partial<Pick<WorkerIdentity, "host" | "port" | "tasks" | "transactional" | "components">>;
}

/**
 * All subprocesses of a worker start at once, and keep the machine busy.
 * If one gives up, the worker starts all of them again. So the classroom's three seconds are too few here.
 */
const zooKeeperTimeoutMs = 60_000;

/** `hostName`: the machine's name. Throws the errors of ZooKeeper if the topology has a state. */
export async function openComponentWorker(
  runtime: Runtime,
  handshake: Handshake,
  { components }: TopologyDescription,
  hostName: string,
): Promise<ComponentWorker> {
  const { conf, context, pidDir } = handshake;
  const slot = await readSlot(runtime, pidDir);
  // Storm's worker passes on its node's storm.yaml, below the topology's conf.
  // A local run has no ZooKeeper that outlives it.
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
  const isSavable = components.some((each) => stateKeys.kind in each.conf);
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
  // The system's own task is −1.
  return { port: heartbeat.port, tasks: tasks.filter((task) => task > 0).sort((a, b) => a - b) };
}

/**
 * Our workers write with the node's login, so it must be the same here.
 * Without one, the topology's login counts, as in Storm.
 */
function addLogin(conf: Conf): Conf {
  if (typeof conf["storm.zookeeper.auth.payload"] === "string") return conf;
  return {
    ...conf,
    "storm.zookeeper.auth.scheme": conf["storm.zookeeper.topology.auth.scheme"] ?? null,
    "storm.zookeeper.auth.payload": conf["storm.zookeeper.topology.auth.payload"] ?? null,
  };
}

/**
 * Returns the generation of the topology's state. Apache's nimbus knows no generations.
 * So the tasks of a fresh submit record theirs where our nimbus does, and the tasks of later submits find it there.
 * A task of a replaced topology keeps to its own.
 */
async function recordGeneration(state: TransactionalState, conf: Conf): Promise<number> {
  const path = getGenerationsPath(String(conf["topology.name"]));
  const given = getStateGeneration(conf);
  const text = await state.get(path);
  const recorded = parseGenerationRecord(text)?.generation ?? 0;
  if (given > recorded)
    await state.replace(path, text, JSON.stringify({ generation: given, components: [] } satisfies GenerationRecord));
  // A topology's id ends with the second of its submit.
  const submittedMs = Number(/\d+$/.exec(String(conf["storm.id"]))?.[0] ?? 0) * 1000;
  return recorded < submittedMs ? Math.max(given, recorded) : given;
}
