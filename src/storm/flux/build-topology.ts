/**
 * Builds a topology from a definition. It is called for each task, and creates new objects each time. Source: Storm's
 * FluxBuilder, 2.8.
 */
import { isStormLabError, verbatim } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import {
  Constants,
  type StormTopology,
  type TopologyDefinition,
  toConf,
  validateTopologyName,
  withWarnings,
} from "../topology/index.ts";
import { assemble, findFailingPart, type Part } from "./assemble.ts";
import type { StreamDef, TopologyDef, TopologySourceDef } from "./definition.ts";
import { fluxClassError, fluxFileError, locateError } from "./flux-errors.ts";
import { type ModulesExports, ObjectFactory } from "./object-factory.ts";
import type { FluxTopology } from "./read-flux.ts";
import type { SourceLocations } from "./source-locations.ts";
import { loadFromSource, type SourceResult } from "./topology-source.ts";

type Built = TopologyDefinition | Promise<TopologyDefinition>;

/**
 * Throws SL-FLUX-FILE, SL-FLUX-CLASS, SL-TOPOLOGY-NAME and the errors of `createTopology`, each with a line number.
 * Errors from user code propagate.
 */
export function buildTopology({ definition, locations, warnings }: FluxTopology, modules: ModulesExports): Built {
  const maker = new ObjectFactory(modules, locations);
  refuseHooks(definition, locations);
  maker.makeComponents(definition.components ?? []);
  const { topologySource, config = {} } = definition;
  if (topologySource !== undefined) {
    refuseBoth(definition, topologySource, locations);
    const sourced = loadFromSource(topologySource, config, maker, locations);
    const withName = (made: SourceResult): TopologyDefinition => ({
      name: resolveName(definition, made.name, locations),
      conf: { ...toConf(made.conf), ...config },
      topology: withWarnings(made.topology, warnings),
    });
    return sourced instanceof Promise ? sourced.then(withName) : withName(sourced);
  }
  return {
    name: resolveName(definition, undefined, locations),
    conf: config,
    topology: withWarnings(assembleDefinition(definition, maker, locations), warnings),
  };
}

function assembleDefinition(definition: TopologyDef, maker: ObjectFactory, locations: SourceLocations): StormTopology {
  const { spouts = [], bolts = [], streams = [] } = definition;
  const parts = [...spouts, ...bolts].map(
    (def): Part => ({ def, isSpout: spouts.includes(def), made: maker.make(def) }),
  );
  const ends = new Set(streams.map(({ to }) => to));
  // Flux instantiates bolts that have no input stream, but omits them from the topology.
  const used = parts.filter(({ def, isSpout }) => isSpout || ends.has(def.id));
  const leftOut = parts.filter((part) => !used.includes(part));
  for (const stream of streams) checkEnds(stream, used, locations);
  const groupings = new Map(
    streams.flatMap((stream) => {
      const { customClass } = stream.grouping;
      return customClass === undefined ? [] : [[stream, maker.make(customClass)] as const];
    }),
  );
  try {
    const topology = assemble(used, streams, groupings);
    return withWarnings(
      topology,
      leftOut.map(({ def }) => ({
        en: `${locations.get(def)} "${def.id}" has no input stream, so it is ignored, as in Flux`,
        zh: `${locations.get(def)} “${def.id}”没有输入 stream；与 Flux 一样，已将其忽略`,
      })),
    );
  } catch (error) {
    if (!isStormLabError(error)) throw error;
    throw locateError(locations.get(findFailingPart(used, streams, groupings, error) ?? definition), error);
  }
}

/** Throws SL-FLUX-FILE and SL-TOPOLOGY-NAME. */
function resolveName(definition: TopologyDef, otherwise: string | undefined, locations: SourceLocations): string {
  const name = definition.name ?? otherwise;
  const location = locations.get(definition, "name");
  if (name === undefined) {
    const what = { en: "the topology has no name", zh: "未指定 topology 名称" };
    const why = { en: "a cluster identifies topologies by name", zh: "集群通过名称区分 topology" };
    throw fluxFileError([{ location, what, why }], verbatim("name: word-count"));
  }
  try {
    validateTopologyName(name);
  } catch (error) {
    throw isStormLabError(error) ? locateError(location, error) : error;
  }
  return name;
}

function checkEnds(stream: StreamDef, parts: readonly Part[], locations: SourceLocations): void {
  const { from, to, grouping } = stream;
  const bolts = parts.filter(({ isSpout }) => !isSpout);
  const has = (some: readonly Part[], id: string): boolean => some.some(({ def }) => def.id === id);
  const formatIds = (some: readonly Part[]): string => some.map(({ def }) => def.id).join(", ") || "–";
  const refuse = (key: string, what: Text, why: Text): never => {
    throw fluxFileError([{ location: locations.get(stream, key), what, why }]);
  };
  if (!has(bolts, to))
    refuse(
      "to",
      { en: `stream target ${to} is not a bolt`, zh: `stream 的目标 ${to} 不是 bolt` },
      {
        en: `available bolts: ${formatIds(bolts)}`,
        zh: `现有 bolt：${formatIds(bolts)}`,
      },
    );
  if (!has(parts, from) && from !== Constants.SYSTEM_COMPONENT_ID)
    refuse(
      "from",
      { en: `stream source ${from} does not exist`, zh: `stream 的来源 ${from} 不存在` },
      {
        en: `available components: ${formatIds(parts)} (bolts without an input stream are ignored)`,
        zh: `现有组件：${formatIds(parts)}（不含没有输入 stream 的 bolt）`,
      },
    );
  if (grouping.type === "FIELDS" && grouping.args === undefined)
    refuse(
      "grouping",
      { en: "a FIELDS grouping is missing args", zh: "FIELDS grouping 缺少 args" },
      {
        en: "args must list the fields to group by, such as args: [word]",
        zh: "args 用于列出分组字段，例如 args: [word]",
      },
    );
  if (grouping.type === "CUSTOM" && grouping.customClass === undefined)
    refuse(
      "grouping",
      { en: "a CUSTOM grouping is missing customClass", zh: "CUSTOM grouping 缺少 customClass" },
      {
        en: "customClass specifies the class that selects the target tasks",
        zh: "customClass 指定由哪个类来选择 task",
      },
    );
}

/** Rejects worker hooks, because storm-lab's workers never call them. Storm's no-op BaseWorkerHook is allowed. */
function refuseHooks({ workerHooks = [] }: TopologyDef, locations: SourceLocations): void {
  const hook = workerHooks.find(({ className }) => className !== "org.apache.storm.hooks.BaseWorkerHook");
  if (hook === undefined) return;
  const what = { en: `the worker hook ${hook.id} would never be called`, zh: `worker hook ${hook.id} 不会被调用` };
  const why = { en: "storm-lab does not support worker hooks", zh: "storm-lab 不支持 worker hook" };
  throw fluxClassError(
    { location: locations.get(hook), what, why },
    {
      en: "move the hook's code into a component's open or prepare method, and remove the hook",
      zh: "请将 hook 的代码移到组件的 open 或 prepare 中，并删除该 hook",
    },
  );
}

function refuseBoth(
  { spouts, bolts, streams }: TopologyDef,
  source: TopologySourceDef,
  locations: SourceLocations,
): void {
  if ([spouts, bolts, streams].every((list) => list === undefined || list.length === 0)) return;
  const what = {
    en: "the file has both a topologySource and spouts, bolts or streams",
    zh: "文件同时定义了 topologySource 和 spouts、bolts 或 streams",
  };
  const why = {
    en: "a topology can be defined in code or in this file, but not both",
    zh: "topology 只能由代码或此文件之一定义",
  };
  throw fluxFileError([{ location: locations.get(source), what, why }]);
}
