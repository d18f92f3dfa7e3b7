/** Assembles a Flux topology with the topology builder, and identifies the component or stream that causes an error. */
import { isStormLabError } from "../../platform/base/index.ts";
import {
  type BoltComponent,
  type BoltDeclarer,
  type CustomStreamGrouping,
  type SpoutComponent,
  type SpoutDeclarer,
  type StormTopology,
  type StreamFields,
  TopologyBuilder,
} from "../topology/index.ts";
import { PartialKeyGrouping } from "./classes/partial-key-grouping.ts";
import { TestWordSpout } from "./classes/test-components.ts";
import type { StreamDef, VertexDef } from "./definition.ts";

/** A spout or a bolt. */
export interface Part {
  readonly def: VertexDef;
  readonly isSpout: boolean;
  readonly made: unknown;
}

/** The grouping objects of CUSTOM streams. */
export type CustomGroupings = ReadonlyMap<StreamDef, unknown>;

/** Each stream's target must be one of the given bolts. Throws the errors of `createTopology`. */
export function assemble(
  parts: readonly Part[],
  streams: readonly StreamDef[],
  groupings: CustomGroupings,
): StormTopology {
  const builder = new TopologyBuilder();
  const bolts = new Map<string, BoltDeclarer<StreamFields>>();
  for (const part of parts) {
    if (part.isSpout) addSpout(builder, part);
    else bolts.set(part.def.id, addBolt(builder, part));
  }
  for (const stream of streams) {
    const bolt = bolts.get(stream.to);
    const custom = groupings.get(stream);
    const { type, streamId = "default" } = stream.grouping;
    if (type === "CUSTOM" && custom instanceof PartialKeyGrouping)
      bolt?.partialKeyGrouping(
        stream.from,
        streamId,
        custom.fields ?? listFields(parts, stream.from, streamId).slice(0, 1),
      );
    else if (bolt !== undefined) subscribe(bolt, stream, custom);
  }
  return builder.createTopology();
}

/**
 * Finds the component or stream that causes `fullError`, by building a minimal topology from each one in turn. Returns
 * null if none of them reproduces the error alone.
 */
export function findFailingPart(
  parts: readonly Part[],
  streams: readonly StreamDef[],
  groupings: CustomGroupings,
  fullError: Error,
): VertexDef | StreamDef | null {
  const isRefused = (some: readonly Part[], between: readonly StreamDef[]): boolean => {
    try {
      assembleAlone(some, between, groupings);
      return false;
    } catch (error) {
      return isStormLabError(error) && error.message === fullError.message;
    }
  };
  const part = parts.find((each) => isRefused([each], []));
  if (part !== undefined) return part.def;
  const findEndpoints = ({ from, to }: StreamDef): Part[] =>
    parts.filter(({ def }) => def.id === from || def.id === to);
  return streams.find((stream) => isRefused(findEndpoints(stream), [stream])) ?? null;
}

/** Assembles some parts of a topology. An extra spout gives each bolt the input that it must have. */
function assembleAlone(
  parts: readonly Part[],
  streams: readonly StreamDef[],
  groupings: CustomGroupings,
): StormTopology {
  const spout: Part = { def: { id: " ", className: "" }, isSpout: true, made: new TestWordSpout() };
  const createInput = ({ def }: Part): StreamDef => ({ from: " ", to: def.id, grouping: { type: "NONE" } });
  return assemble(
    [spout, ...parts],
    [...streams, ...parts.filter(({ isSpout }) => !isSpout).map(createInput)],
    groupings,
  );
}

/** Returns the fields that a component declares for a stream, or none if it has no such stream. */
function listFields(parts: readonly Part[], componentId: string, streamId: string): readonly string[] {
  const source = parts.filter(({ def }) => def.id === componentId);
  const { components } = assembleAlone(source, [], new Map()).description;
  return components.find(({ id }) => id === componentId)?.streams[streamId]?.fields ?? [];
}

function addSpout(builder: TopologyBuilder, { def, made }: Part): void {
  setUp(builder.setSpout(def.id, made as SpoutComponent, def.parallelism), def);
}

function addBolt(builder: TopologyBuilder, { def, made }: Part): BoltDeclarer<StreamFields> {
  const declarer = builder.setBolt(def.id, made as BoltComponent, def.parallelism);
  setUp(declarer, def);
  return declarer;
}

function setUp(
  declarer: SpoutDeclarer<StreamFields> | BoltDeclarer<StreamFields>,
  { onHeapMemoryLoad = -1, offHeapMemoryLoad = -1, cpuLoad = -1, numTasks = -1, config = {} }: VertexDef,
): void {
  if (onHeapMemoryLoad > -1 && offHeapMemoryLoad > -1) declarer.setMemoryLoad(onHeapMemoryLoad, offHeapMemoryLoad);
  else if (onHeapMemoryLoad > -1)
    declarer.addConfiguration("topology.component.resources.onheap.memory.mb", onHeapMemoryLoad);
  if (cpuLoad > -1) declarer.setCPULoad(cpuLoad);
  if (numTasks > -1) declarer.setNumTasks(numTasks);
  declarer.addConfigurations(config);
}

function subscribe(bolt: BoltDeclarer<StreamFields>, { from, grouping }: StreamDef, custom: unknown): void {
  const { type, streamId = "default", args = [] } = grouping;
  switch (type) {
    case "SHUFFLE":
      bolt.shuffleGrouping(from, streamId);
      return;
    case "FIELDS":
      bolt.fieldsGrouping(from, streamId, args);
      return;
    case "ALL":
      bolt.allGrouping(from, streamId);
      return;
    case "DIRECT":
      bolt.directGrouping(from, streamId);
      return;
    case "GLOBAL":
      bolt.globalGrouping(from, streamId);
      return;
    case "LOCAL_OR_SHUFFLE":
      bolt.localOrShuffleGrouping(from, streamId);
      return;
    case "NONE":
      bolt.noneGrouping(from, streamId);
      return;
    case "CUSTOM":
      bolt.customGrouping(from, custom as CustomStreamGrouping, streamId);
  }
}
