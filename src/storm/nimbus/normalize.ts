/**
 * Normalizes a submission before it is stored, so that every worker sees the same values, whatever its own defaults
 * are. Source: Nimbus.normalizeConf and normalizeTopology, ServerUtils.getComponentParallelism of Storm 2.8.
 */
import { rewriteJson } from "../../platform/base/index.ts";
import { getComponentConf, type StormTopology } from "../../platform/wire/thrift/index.ts";
import { blockingWaitStrategies, debuggerConf, hasDebugger, knownKeys, type StormConf } from "../conf/index.ts";
import { countTasks, omitDefaultEmitInterval } from "../topology/index.ts";
import { type ConfObject, getConfNumber } from "./conf-values.ts";
import { getAllComponents, getParallelismHint, mapTasksToComponents, withCommon } from "./system-topology.ts";

export interface Submission {
  readonly id: string;
  readonly name: string;
  /** The user that the topology belongs to. */
  readonly owner: string;
  readonly conf: ConfObject;
  readonly topology: StormTopology;
}

/**
 * Storm's client sends these keys so that workers can authenticate to ZooKeeper. Here a worker gets its login from
 * its supervisor: the supervisor's own, or for Java the result of `deriveTopologyLogin`.
 */
export const workerAuthKeys = [
  "storm.zookeeper.superACL",
  "storm.zookeeper.topology.auth.scheme",
  "storm.zookeeper.topology.auth.payload",
];

/** Keys that belong to the submitting machine, or that only nimbus sets. */
const nonTopologyKeys = [
  "storm.local.hostname",
  "storm.workers.artifacts.dir",
  "topology.classpath.beginning",
  ...workerAuthKeys,
];

/**
 * Returns the conf to store: the cluster's values, overridden by the topology's. Storm's client sends the merged conf,
 * and all readers expect it, including Apache's nimbus.
 */
export function normalizeConf(cluster: StormConf, { id, name, owner, conf, topology }: Submission): ConfObject {
  const merged: ConfObject = { ...cluster.values, ...conf };
  const workers = getConfNumber(merged, "topology.workers", 1);
  const users = Array.isArray(conf["topology.users"]) ? conf["topology.users"] : [];
  // Omit keys without a value, because Storm's workers test only the presence of some keys.
  const ofEveryTopology = Object.entries(omitDefaultEmitInterval(cluster.values)).filter(
    ([key, value]) => key.startsWith("topology.") && value !== null && !isLeftToNode(key, value),
  );
  const confs = [...[...getAllComponents(topology).values()].map(getComponentConf), merged];
  const normalized: Record<string, unknown> = {
    ...Object.fromEntries(ofEveryTopology),
    ...conf,
    "storm.id": id,
    "topology.name": name,
    "topology.workers": workers,
    "topology.acker.executors": getConfNumber(merged, "topology.acker.executors", workers),
    "topology.eventlogger.executors": getConfNumber(merged, "topology.eventlogger.executors", workers),
    "topology.max.task.parallelism": merged["topology.max.task.parallelism"] ?? null,
    "topology.kryo.register": Object.assign({}, ...confs.map(normalizeKryoRegister)),
    "topology.kryo.decorators": [...new Set(confs.flatMap((each) => each["topology.kryo.decorators"] ?? []))],
    "topology.submitter.principal": "",
    "topology.submitter.user": owner,
    "topology.users": [...new Set([...users, owner])],
  };
  const timeoutSecs = getConfNumber(merged, "topology.worker.timeout.secs", 0);
  const timeoutMaxSecs = getConfNumber(merged, "worker.max.timeout.secs", timeoutSecs);
  if (timeoutSecs > timeoutMaxSecs) normalized["topology.worker.timeout.secs"] = timeoutMaxSecs;
  for (const key of nonTopologyKeys) delete normalized[key];
  return hasDebugger(normalized) ? { ...normalized, ...debuggerConf } : normalized;
}

/**
 * Returns true for a wait strategy that has its default value. Such a key is not stored with the topology, because it
 * would override the tuned strategy in the worker's storm.yaml.
 */
function isLeftToNode(key: string, value: unknown): boolean {
  return key in blockingWaitStrategies && value === knownKeys[key]?.default;
}

/**
 * Maps each class to its serializer, or to null for Kryo's default. A list entry is a class or a class-serializer pair.
 */
function normalizeKryoRegister(conf: ConfObject): object {
  const classes = conf["topology.kryo.register"] ?? {};
  if (!Array.isArray(classes)) return classes;
  return Object.assign({}, ...classes.map((each) => (typeof each === "string" ? { [each]: null } : each)));
}

/**
 * Writes the number of tasks into each component's conf. `conf` is the cluster's conf, overridden by the topology's.
 */
export function normalizeTopology(conf: ConfObject, topology: StormTopology, version: string): StormTopology {
  const counted = withCommon(topology, (component) => {
    const own = getComponentConf(component);
    const tasks = countTasks(getParallelismHint(component), { ...conf, ...own });
    const json_conf = rewriteJson({ ...own, "topology.tasks": tasks }, component.common.json_conf);
    return { ...component.common, json_conf };
  });
  return { ...counted, storm_version: topology.storm_version ?? version };
}

/** Returns the component of each task that a submitted topology will have. `conf` is as for `normalizeTopology`. */
export function mapSubmittedTasks(conf: ConfObject, topology: StormTopology): Map<number, string> {
  const loggers = getConfNumber(conf, "topology.eventlogger.executors", getConfNumber(conf, "topology.workers", 1));
  return mapTasksToComponents(
    { ...conf, "topology.eventlogger.executors": loggers },
    normalizeTopology(conf, topology, ""),
  );
}

/** Sets the components' resources for a rebalance. Source: ResourceUtils.updateStormTopologyResources. */
export function overrideResources(
  topology: StormTopology,
  overrides: ReadonlyMap<string, ReadonlyMap<string, number>>,
): StormTopology {
  return withCommon(topology, (component, id) => {
    const updates = overrides.get(id);
    if (updates === undefined) return component.common;
    const conf: Record<string, unknown> = { ...getComponentConf(component) };
    const before = conf[resourcesMap];
    const resources: Record<string, unknown> = typeof before === "object" ? { ...before } : {};
    for (const [name, amount] of updates) {
      const normal = normalNames[name] ?? name;
      for (const [legacy, each] of Object.entries(normalNames)) {
        if (each !== normal) continue;
        delete conf[legacy];
        delete resources[legacy];
      }
      resources[normal] = amount;
    }
    const json_conf = rewriteJson({ ...conf, [resourcesMap]: resources }, component.common.json_conf);
    return { ...component.common, json_conf };
  });
}

const resourcesMap = "topology.component.resources.map";
const normalNames: Readonly<Record<string, string>> = {
  "topology.component.resources.onheap.memory.mb": "onheap.memory.mb",
  "topology.component.resources.offheap.memory.mb": "offheap.memory.mb",
  "topology.component.cpu.pcore.percent": "cpu.pcore.percent",
};
