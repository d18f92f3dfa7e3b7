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
        en: `${locations.get(def)} no stream leads to ${def.id}; it is left out, as in Flux`,
        zh: `${locations.get(def)} 没有 stream 通向 ${def.id}；和 Flux 一样，它被略去了`,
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
    const what = { en: "the topology has no name", zh: "topology 没有名字" };
    const why = { en: "a cluster tells its topologies apart by their names", zh: "集群用名字来区分 topology" };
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
      { en: `a stream leads to ${to}, which is not a bolt`, zh: `stream 通向 ${to}，它不是 bolt` },
      {
        en: `the bolts are ${formatIds(bolts)}`,
        zh: `bolt 有 ${formatIds(bolts)}`,
      },
    );
  if (!has(parts, from) && from !== Constants.SYSTEM_COMPONENT_ID)
    refuse(
      "from",
      { en: `a stream comes from ${from}, which does not exist`, zh: `stream 来自 ${from}，它不存在` },
      {
        en: `there are ${formatIds(parts)}; a bolt without an input stream does not count`,
        zh: `有 ${formatIds(parts)}；没有 stream 通向的 bolt 不算`,
      },
    );
  if (grouping.type === "FIELDS" && grouping.args === undefined)
    refuse(
      "grouping",
      { en: "a FIELDS grouping has no args", zh: "FIELDS grouping 没有 args" },
      {
        en: "args lists the fields, such as args: [word]",
        zh: "args 写出字段名，例如 args: [word]",
      },
    );
  if (grouping.type === "CUSTOM" && grouping.customClass === undefined)
    refuse(
      "grouping",
      { en: "a CUSTOM grouping has no customClass", zh: "CUSTOM grouping 没有 customClass" },
      {
        en: "customClass is the class that chooses the tasks",
        zh: "customClass 指定由哪个类来选择 task",
      },
    );
}

/** Rejects worker hooks, because storm-lab's workers never call them. Storm's no-op BaseWorkerHook is allowed. */
function refuseHooks({ workerHooks = [] }: TopologyDef, locations: SourceLocations): void {
  const hook = workerHooks.find(({ className }) => className !== "org.apache.storm.hooks.BaseWorkerHook");
  if (hook === undefined) return;
  const what = { en: `the worker hook ${hook.id} would never be called`, zh: `worker hook ${hook.id} 不会被调用` };
  const why = { en: "workers of storm-lab have no hooks", zh: "storm-lab 的 worker 没有 hook" };
  throw fluxClassError(
    { location: locations.get(hook), what, why },
    {
      en: "move the hook's code into open or prepare of a component, and remove the hook",
      zh: "在组件的 open 或 prepare 里做这件事，并删去 hook",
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
    zh: "同时有 topologySource 和 spouts、bolts 或 streams",
  };
  const why = {
    en: "a topology is defined either by code or by this file",
    zh: "要么由代码生成 topology，要么由这个文件描述",
  };
  throw fluxFileError([{ location: locations.get(source), what, why }]);
}
