/**
 * Adds the system's components and streams to the user's topology. The result determines the task ids and executor
 * ranges, which are the same in nimbus, in workers and in Storm's own tools. Source: StormCommon of Storm 2.8.
 */
import { writeJson } from "../../platform/base/index.ts";
import {
  type Bolt,
  type ComponentCommon,
  type GlobalStreamId,
  type Grouping,
  getComponentConf,
  type SpoutSpec,
  type StormTopology,
  type StreamInfo,
} from "../../platform/wire/thrift/index.ts";
import { partitionFixed } from "../topology/index.ts";
import { type ConfObject, getConfNumber } from "./conf-values.ts";

const ackerId = "__acker";
export const eventLoggerId = "__eventlogger";
export const systemId = "__system";

/** `[first task, last task]`. */
export type Executor = readonly [first: number, last: number];

type Component = SpoutSpec | Bolt;
interface WithCommon {
  readonly common: ComponentCommon;
}

/** Spouts and bolts by id. */
export function getAllComponents(topology: StormTopology): Map<string, Component> {
  return new Map<string, Component>([...topology.bolts, ...topology.spouts]);
}

/** Returns how many executors the component starts with. */
export function getParallelismHint({ common }: WithCommon): number {
  return common.parallelism_hint ?? 1;
}

/** `topologyConf` is the cluster's conf, overridden by the topology's. */
export function buildSystemTopology(topologyConf: ConfObject, topology: StormTopology): StormTopology {
  const timeoutSecs = getConfNumber(topologyConf, "topology.message.timeout.secs", 30);
  const eventLoggers = getConfNumber(topologyConf, "topology.eventlogger.executors", 0);
  const addEventLogging = <C extends Component>(component: C): C =>
    eventLoggers > 0 ? withEventStream(component) : component;
  const spouts = [...topology.spouts].map(
    ([id, spout]) => [id, addEventLogging(addSpoutAckStreams(spout, timeoutSecs))] as const,
  );
  const bolts = [...topology.bolts].map(([id, bolt]) => [id, addEventLogging(addBoltAckStreams(bolt))] as const);
  const added: [string, Bolt][] = [
    [ackerId, createAcker(topologyConf, topology, timeoutSecs)],
    ...(eventLoggers > 0 ? [[eventLoggerId, createEventLogger(eventLoggers, topology)] as [string, Bolt]] : []),
    [systemId, createSystemBolt()],
  ];
  const consumers = createMetricsConsumers(
    topologyConf,
    [...spouts, ...bolts, ...added].map(([id]) => id),
  );
  return {
    ...topology,
    spouts: withSystemStreams(new Map(spouts)),
    bolts: withSystemStreams(new Map<string, Bolt>([...bolts, ...added, ...consumers])),
  };
}

/** Returns the component of each task. Tasks are numbered from 1, in the order of the components' ids. */
export function mapTasksToComponents(topologyConf: ConfObject, topology: StormTopology): Map<number, string> {
  const components = [...getAllComponents(buildSystemTopology(topologyConf, topology))].sort(([a], [b]) =>
    a < b ? -1 : 1,
  );
  const tasks = new Map<number, string>();
  for (const [id, component] of components) {
    const count = getConfNumber(getComponentConf(component), "topology.tasks", 0);
    for (let each = 0; each < count; each++) tasks.set(tasks.size + 1, id);
  }
  return tasks;
}

/** Returns the executors, sorted by task id. `counts` is the number of executors of each component. */
export function computeExecutors(
  counts: ReadonlyMap<string, number>,
  components: ReadonlyMap<number, string>,
): Executor[] {
  const tasksByComponent = new Map<string, number[]>();
  for (const [task, id] of components) {
    const tasks = tasksByComponent.get(id);
    if (tasks === undefined) tasksByComponent.set(id, [task]);
    else tasks.push(task);
  }
  return [...tasksByComponent].flatMap(([id, tasks]) =>
    partitionFixed(tasks, counts.get(id) ?? 0).map((part): Executor => [part[0] ?? 0, part.at(-1) ?? 0]),
  );
}

/** Returns how many executors each component starts with, including system components. */
export function startExecutors(topologyConf: ConfObject, topology: StormTopology): Map<string, number> {
  const components = getAllComponents(buildSystemTopology(topologyConf, topology));
  return new Map([...components].map(([id, component]) => [id, getParallelismHint(component)]));
}

function addSpoutAckStreams(spout: SpoutSpec, timeoutSecs: number): SpoutSpec {
  const conf = { ...getComponentConf(spout), "topology.tick.tuple.freq.secs": timeoutSecs };
  const fromAcker = ["__ack_ack", "__ack_fail", "__ack_reset_timeout"].map(
    (streamId) => [{ componentId: ackerId, streamId }, { direct: {} }] as const,
  );
  const common: ComponentCommon = {
    ...spout.common,
    inputs: [...spout.common.inputs, ...fromAcker],
    streams: new Map([...spout.common.streams, ["__ack_init", stream("id", "init-val", "spout-task")]]),
    json_conf: writeJson(conf),
  };
  return { ...spout, common };
}

function addBoltAckStreams(bolt: Bolt): Bolt {
  const failed = stream("id");
  return withStreams(bolt, { __ack_ack: stream("id", "ack-val"), __ack_fail: failed, __ack_reset_timeout: failed });
}

function withStreams<C extends Component>(component: C, more: Readonly<Record<string, StreamInfo>>): C {
  const streams = new Map([...component.common.streams, ...Object.entries(more)]);
  return { ...component, common: { ...component.common, streams } };
}

function createAcker(topologyConf: ConfObject, topology: StormTopology, timeoutSecs: number): Bolt {
  const workers = getConfNumber(topologyConf, "topology.workers", 1);
  const count = getConfNumber(topologyConf, "topology.acker.executors", workers);
  const byId = { fields: ["id"] };
  const inputs: (readonly [GlobalStreamId, Grouping])[] = [];
  for (const componentId of topology.spouts.keys()) inputs.push([{ componentId, streamId: "__ack_init" }, byId]);
  for (const componentId of topology.bolts.keys()) {
    for (const streamId of ["__ack_ack", "__ack_fail", "__ack_reset_timeout"]) {
      inputs.push([{ componentId, streamId }, byId]);
    }
  }
  const response = { ...stream("id", "time-delta-ms"), direct: true };
  return createBuiltInBolt("org.apache.storm.daemon.Acker", {
    inputs,
    streams: new Map([
      ["__ack_ack", response],
      ["__ack_fail", response],
      ["__ack_reset_timeout", response],
    ]),
    parallelism_hint: count,
    json_conf: JSON.stringify({ "topology.tasks": count, "topology.tick.tuple.freq.secs": timeoutSecs }),
  });
}

function createEventLogger(count: number, topology: StormTopology): Bolt {
  return createBuiltInBolt("org.apache.storm.metric.EventLoggerBolt", {
    inputs: [...getAllComponents(topology).keys()].map((componentId) => [
      { componentId, streamId: "__eventlog" },
      { fields: ["component-id"] },
    ]),
    streams: new Map(),
    parallelism_hint: count,
    json_conf: JSON.stringify({ "topology.tasks": count }),
  });
}

/** Returns a bolt for each metrics consumer, by id. The second bolt of one class gets the suffix `#2`. */
export function createMetricsConsumers(topologyConf: ConfObject, sources: readonly string[]): [string, Bolt][] {
  const consumers = (topologyConf["topology.metrics.consumer.register"] ?? []) as readonly ConfObject[];
  const inputs = sources.map((componentId) => [{ componentId, streamId: "__metrics" }, { shuffle: {} }] as const);
  return [...Map.groupBy(consumers, (consumer) => `__metrics_${consumer.class}`)].flatMap(([id, same]) =>
    same.map((consumer, index): [string, Bolt] => {
      const count = getConfNumber(consumer, "parallelism.hint", 1);
      const json_conf = JSON.stringify({ "topology.tasks": count });
      const common = { inputs, streams: new Map(), parallelism_hint: count, json_conf };
      return [
        index === 0 ? id : `${id}#${index + 1}`,
        createBuiltInBolt("org.apache.storm.metric.MetricsConsumerBolt", common),
      ];
    }),
  );
}

function withEventStream<C extends Component>(component: C): C {
  return withStreams(component, { __eventlog: stream("component-id", "message-id", "ts", "values") });
}

/** The system component has the task −1 in every worker, so it has no numbered task. */
export function createSystemBolt(): Bolt {
  return createBuiltInBolt("org.apache.storm.metric.SystemBolt", {
    inputs: [],
    streams: new Map([
      ["__tick", stream("rate_secs")],
      ["__flush", stream()],
      ["__metrics_tick", stream("interval")],
    ]),
    parallelism_hint: 0,
    json_conf: JSON.stringify({ "topology.tasks": 0 }),
  });
}

function createBuiltInBolt(className: string, common: ComponentCommon): Bolt {
  return { bolt_object: { java_object: { full_class_name: className, args_list: [] } }, common };
}

function withSystemStreams<C extends Component>(components: ReadonlyMap<string, C>): Map<string, C> {
  const streams = { __metrics: stream("task-info", "data-points"), __system: stream("event") };
  return new Map([...components].map(([id, component]) => [id, withStreams(component, streams)]));
}

/** Returns a copy of the topology with each component's `common` replaced. */
export function withCommon(
  topology: StormTopology,
  common: (component: Component, id: string) => ComponentCommon,
): StormTopology {
  const mapComponents = <C extends Component>(components: ReadonlyMap<string, C>): Map<string, C> =>
    new Map([...components].map(([id, component]) => [id, { ...component, common: common(component, id) }]));
  return { ...topology, spouts: mapComponents(topology.spouts), bolts: mapComponents(topology.bolts) };
}

function stream(...fields: readonly string[]): StreamInfo {
  return { output_fields: fields, direct: false };
}
