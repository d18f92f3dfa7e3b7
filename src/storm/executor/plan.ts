/**
 * Plans the tasks, the executors and the numbered streams of a topology, with the system components, from its
 * description and conf. This code is pure and deterministic: every worker computes the same plan, so workers can send
 * numbers instead of names. Source of the numbering: Storm's StormCommon (components in sorted order, tasks from 1, a
 * contiguous range for each executor).
 */
import { assert, must } from "../../platform/base/index.ts";
import {
  type ComponentKind,
  type ComponentSpec,
  type Conf,
  Constants,
  countTasks,
  Fields,
  type InputSpec,
  isComponentKey,
  isSystemId,
  isWindowed,
  markEmitInterval,
  mergeConf,
  partitionFixed,
  type TopologyDescription,
  topologyDefaults,
} from "../topology/index.ts";
import { type EventTimePaths, findEventTimePaths } from "./event-time/paths.ts";

export const ackerId = "__acker";
export const eventLoggerId = "__eventlogger";
export const systemTask = -1;

/** The names of Storm's system streams. */
export const ackInit = "__ack_init";
export const ackAck = "__ack_ack";
export const ackFail = "__ack_fail";
export const ackResetTimeout = "__ack_reset_timeout";
/** The stream of queue-probes.ts, which Storm does not have. */
export const ackProbe = "__ack_probe";
export const tickStream = Constants.SYSTEM_TICK_STREAM_ID;
/** The stream to the event logger. */
export const eventLogStream = "__eventlog";

/** One stream of one component. `index` is its number in this topology. */
export class StreamInfo {
  readonly index: number;
  readonly componentId: string;
  readonly streamId: string;
  readonly fields: Fields;
  readonly direct: boolean;
  /** True if the stream carries acks, ticks or debug samples. Such streams are excluded from the user's metrics. */
  readonly system: boolean;
  /** True if the stream carries acks. All its values are integers, and the two halves of the root come first. */
  readonly acks: boolean;
  /** True if the stream leads to an event-time window. */
  hasOrigins = false;

  constructor(index: number, componentId: string, streamId: string, fields: readonly string[], direct: boolean) {
    this.index = index;
    this.componentId = componentId;
    this.streamId = streamId;
    this.fields = new Fields(...fields);
    this.direct = direct;
    this.system = isSystemId(streamId);
    this.acks = streamId.startsWith("__ack");
  }
}

export interface PlannedComponent {
  readonly id: string;
  readonly kind: ComponentKind | "acker" | "event-logger";
  readonly conf: Conf;
  readonly inputs: readonly InputSpec[];
  /** The task ids, in ascending order. */
  readonly tasks: readonly number[];
  readonly streams: readonly StreamInfo[];
}

export interface ExecutorPlan {
  readonly componentId: string;
  /** A contiguous range in ascending order. */
  readonly tasks: readonly number[];
}

export interface TopologyPlan {
  readonly conf: Conf;
  readonly components: ReadonlyMap<string, PlannedComponent>;
  /** The component id of each task, indexed by task id − 1. */
  readonly componentOfTask: readonly string[];
  readonly streams: readonly StreamInfo[];
  /** Ordered by task id. */
  readonly executors: readonly ExecutorPlan[];
  readonly ackerTasks: readonly number[];
  readonly tick: StreamInfo;
  /** Absent if the topology has no event-time window, and in a subprocess. */
  readonly eventTime?: EventTimePlan;
}

export interface EventTimePlan extends EventTimePaths {
  /** The stream of event-time/messages.ts, which Storm does not have. */
  readonly stream: StreamInfo;
}

/** The first and the last task of an executor. */
export type ExecutorRange = readonly [first: number, last: number];

/**
 * `conf` overrides the defaults, and a component's own settings override `conf`. `ranges` gives the executors after a
 * rebalance; by default they follow from the parallelism hints. The tasks are the same either way.
 */
export function planTopology(
  description: TopologyDescription,
  topologyConf: Conf,
  ranges?: readonly ExecutorRange[],
): TopologyPlan {
  const conf = mergeConf(topologyDefaults, markEmitInterval(topologyConf));
  const ackers = (conf["topology.acker.executors"] ?? conf["topology.workers"]) as number;
  const eventLoggers = countEventLoggers(conf);
  const streams = new StreamNumbers();
  const components = new Map<string, PlannedComponent>();
  const executors: ExecutorPlan[] = [];
  const componentOfTask: string[] = [];
  const drafts: Draft[] = [...description.components];
  if (ackers > 0) drafts.push(createAckerDraft(ackers, description, conf));
  if (eventLoggers > 0) drafts.push(createEventLoggerDraft(eventLoggers, description));
  for (const draft of drafts.sort((a, b) => (a.id < b.id ? -1 : 1))) {
    const count = computeParallelism(draft.parallelismHint, mergeConf(conf, draft.conf), isSystemKind(draft.kind));
    const tasks = Array.from({ length: count.tasks }, () => componentOfTask.push(draft.id));
    for (const range of partitionFixed(tasks, count.executors)) executors.push({ componentId: draft.id, tasks: range });
    components.set(draft.id, {
      id: draft.id,
      kind: draft.kind,
      conf: mergeConf(conf, Object.fromEntries(Object.entries(draft.conf).filter(([key]) => isComponentKey(key)))),
      inputs: draft.inputs,
      tasks,
      streams: streams.add(draft.id, draft.streams, [
        ...(ackers > 0 ? listAckStreams(draft, conf) : []),
        ...(eventLoggers > 0 && !isSystemKind(draft.kind) ? [eventStream] : []),
      ]),
    });
  }
  const tick = streams.next(Constants.SYSTEM_COMPONENT_ID, tickStream, ["rate_secs"], false);
  streams.next(Constants.SYSTEM_COMPONENT_ID, ackProbe, ["probe_id", "unused"], true);
  const ackerTasks = components.get(ackerId)?.tasks ?? [];
  return {
    conf,
    components,
    componentOfTask,
    streams: streams.all,
    executors: ranges === undefined ? executors : ranges.map((range) => planExecutor(range, componentOfTask)),
    ackerTasks,
    tick,
    ...planEventTime([...components.values()], streams),
  };
}

function planEventTime(
  components: readonly PlannedComponent[],
  streams: StreamNumbers,
): Pick<TopologyPlan, "eventTime"> {
  const paths = findEventTimePaths(components);
  if (paths === null) return {};
  for (const stream of streams.all)
    stream.hasOrigins = paths.edges.some(
      ({ from, streamId }) => from === stream.componentId && streamId === stream.streamId,
    );
  const stream = streams.next(Constants.SYSTEM_COMPONENT_ID, "__event_time", ["message"], true);
  return { eventTime: { ...paths, stream } };
}

function planExecutor([first, last]: ExecutorRange, componentOfTask: readonly string[]): ExecutorPlan {
  const componentId = must(componentOfTask[first - 1], `task ${first}`);
  assert(
    first <= last && componentOfTask[last - 1] === componentId,
    `tasks ${first} to ${last} belong to one component`,
  );
  return { componentId, tasks: Array.from({ length: last - first + 1 }, (_, index) => first + index) };
}

/** Returns the stream of queue-probes.ts. The plan of a subprocess has none. */
export function getProbeStream({ streams }: TopologyPlan): StreamInfo {
  return must(
    streams.findLast(({ streamId }) => streamId === ackProbe),
    "the stream of the probes",
  );
}

export function getComponent(plan: TopologyPlan, taskId: number): PlannedComponent {
  return must(
    plan.components.get(must(plan.componentOfTask[taskId - 1], `task ${taskId}`)),
    `component of task ${taskId}`,
  );
}

/**
 * Returns each component's depth: the length of the longest path from a spout, capped at the number of components.
 * Executors run in order of depth, so that a tuple can cross the whole topology in one turn, and its tree can complete
 * without an acker.
 */
export function computeDepths(plan: TopologyPlan): Map<string, number> {
  // Ackers and event loggers read from every component, so they are scheduled separately.
  const components = [...plan.components.values()].filter(({ kind }) => !isSystemKind(kind));
  const found = new Map(components.map(({ id }) => [id, 0]));
  let deepened = true;
  for (let round = 1; deepened && round < components.length; round++) {
    deepened = false;
    for (const { id, inputs } of components) {
      for (const { componentId } of inputs) {
        const depth = Math.min(round, (found.get(componentId) ?? 0) + 1);
        if (depth <= (found.get(id) ?? 0)) continue;
        found.set(id, depth);
        deepened = true;
      }
    }
  }
  return found;
}

/** Returns true for a component of the system, not of the user's topology. */
export function isSystemKind(kind: PlannedComponent["kind"]): kind is "acker" | "event-logger" {
  return kind === "acker" || kind === "event-logger";
}

/** As in Storm, a null setting means one event logger per worker. */
function countEventLoggers(conf: Conf): number {
  const count = conf["topology.eventlogger.executors"];
  return (count === null ? conf["topology.workers"] : (count ?? 0)) as number;
}

function computeParallelism(hint: number, conf: Conf, ofSystem: boolean): { tasks: number; executors: number } {
  const tasks = ofSystem ? hint : countTasks(hint, conf);
  return { tasks, executors: Math.min(hint, tasks) };
}

type Draft = Omit<ComponentSpec, "kind"> & { readonly kind: PlannedComponent["kind"] };

function createAckerDraft(parallelismHint: number, description: TopologyDescription, conf: Conf): Draft {
  const inputs: InputSpec[] = description.components.flatMap((component) =>
    listAckStreams(component, conf).map(([streamId]) => ({
      componentId: component.id,
      streamId,
      grouping: { type: "fields" as const, fields: ["root_hi", "root_lo"] },
    })),
  );
  return { id: ackerId, kind: "acker" as const, parallelismHint, inputs, conf: {}, streams: {} };
}

/** Returns true for a windowed bolt, which starts tuple trees as a spout does: see `SharedAnchors`. */
export function sharesAnchors({ kind, conf }: Pick<PlannedComponent, "kind" | "conf">): boolean {
  return kind === "rich-bolt" && isWindowed(conf);
}

function listAckStreams({ kind, conf }: Draft, topologyConf: Conf): readonly SystemStream[] {
  const startsTrees = sharesAnchors({ kind, conf: { ...topologyConf, ...conf } });
  return startsTrees ? [...boltStreams, initStream] : ackStreams[kind];
}

/** Source: StormCommon.addEventLogger of Storm 2.8. */
function createEventLoggerDraft(parallelismHint: number, description: TopologyDescription): Draft {
  const inputs = description.components.map(({ id }): InputSpec => {
    return { componentId: id, streamId: eventLogStream, grouping: { type: "fields", fields: ["component-id"] } };
  });
  return { id: eventLoggerId, kind: "event-logger" as const, parallelismHint, inputs, conf: {}, streams: {} };
}

/** Numbers the streams in the order in which components are added. */
class StreamNumbers {
  readonly all: StreamInfo[] = [];

  next(componentId: string, streamId: string, fields: readonly string[], direct: boolean): StreamInfo {
    const stream = new StreamInfo(this.all.length, componentId, streamId, fields, direct);
    this.all.push(stream);
    return stream;
  }

  add(
    id: string,
    declared: Readonly<Record<string, { fields: readonly string[]; direct: boolean }>>,
    ofSystem: readonly SystemStream[],
  ): StreamInfo[] {
    const streams = Object.entries(declared).map(([streamId, spec]) =>
      this.next(id, streamId, spec.fields, spec.direct),
    );
    for (const [streamId, fields, direct] of ofSystem) streams.push(this.next(id, streamId, fields, direct));
    return streams;
  }
}

const root = ["root_hi", "root_lo"] as const;
type SystemStream = readonly [streamId: string, fields: readonly string[], direct: boolean];
const eventStream: SystemStream = [eventLogStream, ["component-id", "message-id", "ts", "values"], false];
const initStream: SystemStream = [ackInit, [...root, "xor_hi", "xor_lo", "spout_task"], false];
const resetStream: SystemStream = [ackResetTimeout, root, false];
const boltStreams: readonly SystemStream[] = [
  [ackAck, [...root, "xor_hi", "xor_lo"], false],
  [ackFail, root, false],
  resetStream,
];
const ackStreams: Readonly<Record<PlannedComponent["kind"], readonly SystemStream[]>> = {
  spout: [initStream, resetStream],
  "rich-bolt": boltStreams,
  "basic-bolt": boltStreams,
  "event-logger": [],
  acker: [
    [ackAck, [...root, "elapsed_ms"], true],
    [ackFail, [...root, "elapsed_ms"], true],
    [ackResetTimeout, [...root, "elapsed_ms"], true],
  ],
};
