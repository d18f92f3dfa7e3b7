/**
 * Checks a topology before nimbus takes it. The texts of the InvalidTopologyException reach the student unchanged, so they say what to
 * change. Source: StormCommon.validateBasic and validateStructure, Utils.validateTopologyName of Storm 2.8.
 */
import { isStormLabError, messageOf, shortened } from "../base/index.ts";
import { topologyFromThrift } from "../code/index.ts";
import { checkConf, forOwnEngine, mappedBlobs, type StormConf } from "../conf/index.ts";
import { isSystemId, parallelismMax, validateTopologyName } from "../topology/index.ts";
import {
  type ComponentCommon,
  InvalidTopologyException,
  isJavaTopology,
  type StormTopology,
} from "../wire/thrift/index.ts";
import { isBlobKey } from "./blobs/blob-keys.ts";
import { type ConfObject, jsonObject, numberOf } from "./conf-values.ts";
import {
  allComponents,
  componentConf,
  metricsConsumers,
  parallelismHint,
  system,
  systemId,
} from "./system-topology.ts";

/** The most tasks of a topology. A classroom needs far fewer, and nimbus can handle far more. */
const tasksMax = 100_000;
/** A supervisor uses these names in the folders of a topology's code and of its workers. */
const namesOfNodes = [
  ...["stormjar.jar", "stormcode.ser", "stormconf.ser", "resources", "dependencies"],
  ...["pids", "heartbeats", "tmp", "port", "topology", "storm.yaml", "artifacts"],
];

/** Throws InvalidTopologyException. */
export function validateName(name: string): void {
  try {
    validateTopologyName(name);
  } catch (error) {
    const why = isStormLabError(error) ? `${error.why}; ${error.hint}` : messageOf(error);
    throw invalid(`Topology name '${shown(name)}' is not legal: ${why}`);
  }
}

/** Parses the conf's JSON and checks every value. Throws InvalidTopologyException. */
export function validateConfText(jsonConf: string, isJava = false): ConfObject {
  let conf: ConfObject;
  try {
    conf = jsonObject(jsonConf === "" ? "{}" : jsonConf);
  } catch (error) {
    throw invalid(`The topology's conf is no JSON object: ${messageOf(error)}`);
  }
  try {
    forOwnEngine(
      checkConf(conf, () => "in the topology's conf,"),
      isJava,
    );
  } catch (error) {
    throw isStormLabError(error) ? invalid(`${error.message}: ${error.why}; ${error.hint}`) : error;
  }
  return conf;
}

/** Throws InvalidTopologyException. `conf`: the cluster's, overridden by the topology's. */
export function validateTopology(topology: StormTopology, conf: ConfObject, cluster: StormConf): void {
  validateIds(topology);
  if (topology.spouts.size === 0) {
    throw invalid("The topology has no spout, so it would never emit a tuple: add one with setSpout");
  }
  for (const [id, { common }] of topology.spouts) {
    if (common.inputs.length > 0) throw invalid(`May not declare inputs for a spout: "${id}" subscribes to something`);
  }
  if (!isJavaTopology(topology)) refuseForeign(topology);
  for (const [id, { common }] of topology.bolts) validateInputs(id, common, topology);
  validateSize(topology, conf, cluster);
}

/** Checks `topology.blobstore.map`. Throws InvalidTopologyException. */
export function validateBlobs(conf: ConfObject, stored: { has(key: string): boolean }): void {
  const taken = new Set(namesOfNodes);
  for (const { key, name } of mappedBlobs(conf)) {
    const blob = `The blob "${shown(key)}" of topology.blobstore.map`;
    if (!stored.has(key)) throw invalid(`${blob} does not exist: store it before the submit`);
    if (!isBlobKey(name))
      throw invalid(`${blob} cannot be named "${shown(name)}": a localname has letters, digits, blanks, . _ and -`);
    if (taken.has(name)) throw invalid(`${blob} needs another localname: "${name}" is taken`);
    taken.add(name);
  }
}

function validateIds(topology: StormTopology): void {
  for (const [id, { common }] of allComponents(topology)) {
    if (isSystemId(id) || id === "") {
      throw invalid(`"${id}" is not a valid component id: it must not be empty, and must not begin with __`);
    }
    if (topology.spouts.has(id) && topology.bolts.has(id)) {
      throw invalid(`Duplicate component ids: [${id}] is a spout and a bolt; rename one of them`);
    }
    for (const streamId of common.streams.keys()) {
      if (isSystemId(streamId)) {
        throw invalid(`"${streamId}" of "${id}" is not a valid stream id: names that begin with __ are reserved`);
      }
    }
  }
  if (topology.state_spouts.size > 0) throw invalid("State spouts are not supported, in no version of Storm");
}

/** Refuses groupings in Java, which only Apache Storm's worker has. */
function refuseForeign(topology: StormTopology): void {
  try {
    topologyFromThrift(topology);
  } catch (error) {
    throw isStormLabError(error) ? invalid(`${error.message}: ${error.why}; ${error.hint}`) : error;
  }
}

function validateInputs(id: string, { inputs }: ComponentCommon, topology: StormTopology): void {
  const components = allComponents(topology);
  for (const [{ componentId, streamId }, grouping] of inputs) {
    const source = componentId === systemId ? system() : components.get(componentId);
    if (source === undefined) {
      const known = [...components.keys()].join(", ");
      throw invalid(
        `Component: [${id}] subscribes from non-existent component [${componentId}]; the topology has: ${known}`,
      );
    }
    const stream = source.common.streams.get(streamId);
    if (stream === undefined) {
      const known = [...source.common.streams.keys()].join(", ") || "none";
      throw invalid(
        `Component: [${id}] subscribes from non-existent stream: [${streamId}] of component [${componentId}]; it declares: ${known}`,
      );
    }
    const missing = (grouping.fields ?? []).filter((field) => !stream.output_fields.includes(field));
    if (missing.length > 0) {
      throw invalid(
        `Component: [${id}] subscribes from stream: [${streamId}] of component [${componentId}] with non-existent fields: ` +
          `[${missing.join(", ")}]; its fields are: ${stream.output_fields.join(", ") || "none"}`,
      );
    }
    if ((grouping.direct !== undefined) !== stream.direct) {
      throw invalid(
        `Component: [${id}] and stream [${streamId}] of component [${componentId}]: a direct stream and a direct grouping need each other`,
      );
    }
  }
}

function validateSize(topology: StormTopology, conf: ConfObject, cluster: StormConf): void {
  let tasks = 0;
  let executors = 0;
  for (const [id, component] of [...allComponents(topology), ...metricsConsumers(conf, [])]) {
    const hint = parallelismHint(component);
    const own = numberOf(componentConf(component), "topology.tasks", hint);
    if (!Number.isInteger(hint) || hint < 1 || hint > parallelismMax || !Number.isInteger(own) || own < 1) {
      throw invalid(
        `Component: [${id}] has ${hint} executors and ${own} tasks: both must be whole numbers from 1 to ${parallelismMax}`,
      );
    }
    tasks += own;
    executors += hint;
  }
  if (tasks > tasksMax) throw invalid(`The topology has ${tasks} tasks; nimbus takes at most ${tasksMax}`);
  const workers = numberOf(conf, "topology.workers", 1);
  if (workers < 1 || workers > parallelismMax)
    throw invalid(`topology.workers is ${workers}: take 1 to ${parallelismMax}`);
  const workersMax = cluster.get("nimbus.slots.perTopology");
  if (typeof workersMax === "number" && workers > workersMax) {
    throw invalid(`Failed to submit topology. Topology requests more than ${workersMax} workers.`);
  }
  const executorsMax = cluster.get("nimbus.executors.perTopology");
  if (typeof executorsMax === "number" && executors > executorsMax) {
    throw invalid(`Failed to submit topology. Topology requests more than ${executorsMax} executors.`);
  }
}

export function invalid(msg: string): Error {
  return InvalidTopologyException.error({ msg });
}

function shown(name: string): string {
  return shortened(name, 60);
}

/**
 * Throws InvalidTopologyException if a client of another major version has serialized the Java topology, since the workers could not read
 * it. A topology that names no version is accepted. Source: Nimbus.submitTopologyWithOpts of Storm 2.8.
 */
export function validateStormVersion({ storm_version: submitted }: StormTopology, ofWorkers: string): void {
  const [major, workersMajor] = [submitted ?? ofWorkers, ofWorkers].map((version) => Number.parseInt(version, 10));
  if (Number.isNaN(major) || Number.isNaN(workersMajor) || major === workersMajor) return;
  throw invalid(
    `Topology submitted with storm version ${submitted}, but the workers run Storm ${workersMajor}; ` +
      "submit the jar with storm-lab submit, which uses the right client",
  );
}
