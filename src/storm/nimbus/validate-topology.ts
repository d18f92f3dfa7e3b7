/**
 * Validates a submitted topology. Users see the InvalidTopologyException messages unchanged, so each explains the fix.
 * Source: StormCommon.validateBasic and validateStructure, Utils.validateTopologyName of Storm 2.8.
 */
import { getErrorMessage, isStormLabError, parseJsonObject, truncateText } from "../../platform/base/index.ts";
import {
  type ComponentCommon,
  getComponentConf,
  InvalidTopologyException,
  isJavaTopology,
  listDependencyKeys,
  type StormTopology,
} from "../../platform/wire/thrift/index.ts";
import { checkConf, checkForOwnEngine, listMappedBlobs, type StormConf } from "../conf/index.ts";
import { isSystemId, parallelismMax, validateTopologyName } from "../topology/index.ts";
import { topologyFromThrift } from "../user-code/index.ts";
import { isBlobKey } from "./blobs/blob-keys.ts";
import { type ConfObject, getConfNumber } from "./conf-values.ts";
import {
  createMetricsConsumers,
  createSystemBolt,
  getAllComponents,
  getParallelismHint,
  systemId,
} from "./system-topology.ts";

/** The properties of a cluster that decide whether it accepts a submission. */
export interface TargetCluster {
  /** Apache's nimbus accepts some topologies that storm-lab's workers cannot run. */
  readonly isApache: boolean;
  readonly conf: StormConf;
  readonly blobs: StoredBlobs;
  /** The Storm version of storm-lab's Java workers. */
  readonly stormVersion: string;
  /** Each node's Java version if no node can run Java topologies, and otherwise null. */
  readonly whyNoJava: string | null;
}

type StoredBlobs = Pick<ReadonlySet<string>, "has">;

/** The maximum number of tasks per topology. A classroom needs far fewer, and nimbus can handle far more. */
const tasksMax = 100_000;
/** These names are reserved, because the supervisor uses them in the code and worker folders. */
const reservedNames = [
  ...["stormjar.jar", "stormcode.ser", "stormconf.ser", "resources", "dependencies"],
  ...["pids", "heartbeats", "tmp", "port", "topology", "storm.yaml", "artifacts"],
];

/**
 * Runs every check of a submission except those of its name, and returns the parsed conf. A client runs the same checks
 * before it kills the topology that is being replaced. Throws InvalidTopologyException.
 */
export function validateSubmission(topology: StormTopology, jsonConf: string, cluster: TargetCluster): ConfObject {
  const { isApache, blobs, whyNoJava } = cluster;
  const isJava = isJavaTopology(topology);
  const conf = validateConfText(jsonConf, isJava, isApache);
  validateTopology(topology, { ...cluster.conf.values, ...conf }, cluster.conf, isApache);
  validateBlobs(conf, blobs, isApache);
  const library = listDependencyKeys(topology).find((key) => !blobs.has(key));
  if (library !== undefined)
    throw invalidTopologyError(`The library jar "${library}" is not in the blob store: submit the program again`);
  if (isApache || !isJava) return conf;
  validateStormVersion(topology, cluster.stormVersion);
  if (whyNoJava !== null)
    throw invalidTopologyError(
      `Java topologies require a node with Java 17 or later, but none is available (${whyNoJava})`,
    );
  return conf;
}

/** Throws InvalidTopologyException. */
export function validateName(name: string): void {
  try {
    validateTopologyName(name);
  } catch (error) {
    const why = isStormLabError(error) ? `${error.why}; ${error.hint}` : getErrorMessage(error);
    throw invalidTopologyError(`Topology name '${formatName(name)}' is not legal: ${why}`);
  }
}

/** Parses the conf's JSON and checks every value. Throws InvalidTopologyException. */
function validateConfText(jsonConf: string, isJava: boolean, isApache: boolean): ConfObject {
  let conf: ConfObject;
  try {
    conf = parseJsonObject(jsonConf === "" ? "{}" : jsonConf);
  } catch (error) {
    throw invalidTopologyError(`The topology configuration is not a JSON object: ${getErrorMessage(error)}`);
  }
  try {
    const checked = checkConf(conf, () => "in the topology configuration,");
    if (!isApache) checkForOwnEngine(checked, { isJava });
  } catch (error) {
    throw isStormLabError(error) ? invalidTopologyError(`${error.message}: ${error.why}; ${error.hint}`) : error;
  }
  return conf;
}

/** Throws InvalidTopologyException. `conf` is the cluster's conf, overridden by the topology's. */
export function validateTopology(
  topology: StormTopology,
  conf: ConfObject,
  cluster: StormConf,
  isApache = false,
): void {
  validateIds(topology);
  if (topology.spouts.size === 0) {
    throw invalidTopologyError("The topology has no spout, so it would never emit a tuple: add one with setSpout");
  }
  for (const [id, { common }] of topology.spouts) {
    if (common.inputs.length > 0)
      throw invalidTopologyError(`May not declare inputs for a spout: "${id}" subscribes to a stream`);
  }
  if (!isApache && !isJavaTopology(topology)) refuseForeign(topology);
  for (const [id, { common }] of topology.bolts) validateInputs(id, common, topology, isApache);
  validateSize(topology, conf, cluster);
}

/** Checks `topology.blobstore.map`. Throws InvalidTopologyException. */
function validateBlobs(conf: ConfObject, stored: StoredBlobs, isApache: boolean): void {
  const taken = new Set(reservedNames);
  for (const { key, name } of listMappedBlobs(conf)) {
    const blob = `The blob "${formatName(key)}" of topology.blobstore.map`;
    if (!stored.has(key))
      throw invalidTopologyError(
        `${blob} does not exist: create it first with \`storm-lab blobstore create KEY -f FILE\``,
      );
    if (isApache) continue;
    if (!isBlobKey(name))
      throw invalidTopologyError(
        `${blob} cannot be named "${formatName(name)}": a localname may contain only letters, digits, spaces, ".", "_" and "-"`,
      );
    if (taken.has(name)) throw invalidTopologyError(`${blob} needs a different localname: "${name}" is already in use`);
    taken.add(name);
  }
}

function validateIds(topology: StormTopology): void {
  for (const [id, { common }] of getAllComponents(topology)) {
    if (isSystemId(id) || id === "") {
      throw invalidTopologyError(`"${id}" is not a valid component id: it must not be empty or start with __`);
    }
    if (topology.spouts.has(id) && topology.bolts.has(id)) {
      throw invalidTopologyError(`Duplicate component ids: [${id}] is both a spout and a bolt; rename one of them`);
    }
    for (const streamId of common.streams.keys()) {
      if (isSystemId(streamId)) {
        throw invalidTopologyError(
          `"${streamId}" of "${id}" is not a valid stream id: names that begin with __ are reserved`,
        );
      }
    }
  }
  if (topology.state_spouts.size > 0)
    throw invalidTopologyError("State spouts are not supported in any version of Storm");
}

/** Rejects custom groupings written in Java, which only Apache Storm's worker can run. */
function refuseForeign(topology: StormTopology): void {
  try {
    topologyFromThrift(topology);
  } catch (error) {
    throw isStormLabError(error) ? invalidTopologyError(`${error.message}: ${error.why}; ${error.hint}`) : error;
  }
}

function validateInputs(id: string, { inputs }: ComponentCommon, topology: StormTopology, isApache: boolean): void {
  const components = getAllComponents(topology);
  for (const [{ componentId, streamId }, grouping] of inputs) {
    // Apache's nimbus adds its system components and streams before it checks the subscriptions.
    if (isApache && (isSystemId(componentId) || isSystemId(streamId))) continue;
    const source = componentId === systemId ? createSystemBolt() : components.get(componentId);
    if (source === undefined) {
      const known = [...components.keys()].join(", ");
      throw invalidTopologyError(
        `Component: [${id}] subscribes from non-existent component [${componentId}]; the topology has: ${known}`,
      );
    }
    const stream = source.common.streams.get(streamId);
    if (stream === undefined) {
      const known = [...source.common.streams.keys()].join(", ") || "none";
      throw invalidTopologyError(
        `Component: [${id}] subscribes from non-existent stream: [${streamId}] of component [${componentId}]; it declares: ${known}`,
      );
    }
    const missing = (grouping.fields ?? []).filter((field) => !stream.output_fields.includes(field));
    if (missing.length > 0) {
      throw invalidTopologyError(
        `Component: [${id}] subscribes from stream: [${streamId}] of component [${componentId}] with non-existent fields: ` +
          `[${missing.join(", ")}]; its fields are: ${stream.output_fields.join(", ") || "none"}`,
      );
    }
    if (!isApache && (grouping.direct !== undefined) !== stream.direct) {
      throw invalidTopologyError(
        `Component: [${id}] and stream [${streamId}] of component [${componentId}]: a direct stream requires a direct ` +
          "grouping, and vice versa",
      );
    }
  }
}

function validateSize(topology: StormTopology, conf: ConfObject, cluster: StormConf): void {
  let tasks = 0;
  let executors = 0;
  for (const [id, component] of [...getAllComponents(topology), ...createMetricsConsumers(conf, [])]) {
    const hint = getParallelismHint(component);
    const own = getConfNumber(getComponentConf(component), "topology.tasks", hint);
    if (!Number.isInteger(hint) || hint < 1 || hint > parallelismMax || !Number.isInteger(own) || own < 1) {
      throw invalidTopologyError(
        `Component: [${id}] has ${hint} executors and ${own} tasks: both must be integers from 1 to ${parallelismMax}`,
      );
    }
    tasks += own;
    executors += hint;
  }
  if (tasks > tasksMax)
    throw invalidTopologyError(`The topology has ${tasks} tasks; nimbus accepts at most ${tasksMax}`);
  const workers = getConfNumber(conf, "topology.workers", 1);
  if (workers < 1 || workers > parallelismMax)
    throw invalidTopologyError(`topology.workers is ${workers}: take 1 to ${parallelismMax}`);
  const workersMax = cluster.get("nimbus.slots.perTopology");
  if (typeof workersMax === "number" && workers > workersMax) {
    throw invalidTopologyError(`Failed to submit topology. Topology requests more than ${workersMax} workers.`);
  }
  const executorsMax = cluster.get("nimbus.executors.perTopology");
  if (typeof executorsMax === "number" && executors > executorsMax) {
    throw invalidTopologyError(`Failed to submit topology. Topology requests more than ${executorsMax} executors.`);
  }
}

export function invalidTopologyError(msg: string): Error {
  return InvalidTopologyException.error({ msg });
}

function formatName(name: string): string {
  return truncateText(name, 60);
}

/**
 * Throws InvalidTopologyException if a client of another major version has serialized the Java topology, because the
 * workers could not read it. A topology without a version is accepted. Source: Nimbus.submitTopologyWithOpts of Storm
 * 2.8.
 */
function validateStormVersion({ storm_version: submitted }: StormTopology, ofWorkers: string): void {
  const [major, workersMajor] = [submitted ?? ofWorkers, ofWorkers].map((version) => Number.parseInt(version, 10));
  if (Number.isNaN(major) || Number.isNaN(workersMajor) || major === workersMajor) return;
  throw invalidTopologyError(
    `Topology submitted with storm version ${submitted}, but the workers run Storm ${workersMajor}; ` +
      "submit the jar with storm-lab submit, which uses the right client",
  );
}
