/** Parses and validates one Flux file. */

import type { StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { listRepeatedKeyWarnings, parseYaml, suggestKey } from "../conf/index.ts";
import { type Conf, validateConf } from "../topology/index.ts";
import {
  type BeanDef,
  type ConfigMethodDef,
  type GroupingDef,
  groupingTypes,
  type IncludeDef,
  type ObjectDef,
  type PropertyDef,
  type StreamDef,
  type TopologyDef,
  type TopologySourceDef,
  type VertexDef,
} from "./definition.ts";
import { fluxFileError, type Problem } from "./flux-errors.ts";
import { anything, boolean, className, integer, listOf, map, oneOf, record, type Shape, string } from "./shapes.ts";
import type { Locate, SourceLocations } from "./source-locations.ts";
import { checkUnresolvedVariables, unresolvedVariableError } from "./unresolved-variables.ts";
import { fillVariables, listVariables, type VariableSources } from "./variables.ts";

export interface DefinitionText {
  /** The file name to show in error messages. */
  readonly file: string;
  readonly text: string;
  /** Null if `submit` generated the text, which then has no variables, and whose line numbers are not the user's. */
  readonly variables: VariableSources | null;
  /** Rewrites a class's module path so that it is relative to the topology's file. */
  readonly classNameHere: (className: string) => string;
}

export interface ReadDefinition {
  readonly definition: TopologyDef;
  readonly warnings: readonly Text[];
}

/** Throws SL-FLUX-FILE and SL-FLUX-VARIABLE with the line. */
export function readDefinition(
  { file, text: source, variables, classNameHere }: DefinitionText,
  locations: SourceLocations,
): ReadDefinition {
  const filled = variables === null ? null : fillVariables(source, variables);
  // Storm reads YAML 1.1, in which `yes` is true.
  const yaml = parseYaml(filled?.text ?? source, "1.1", file);
  const toSourceLine = (line: number): number => filled?.lines[line - 1] ?? line;
  const locate: Locate = (path) => (variables === null ? file : `${file}:${toSourceLine(yaml.locate(path).line)}`);
  const [fault] = yaml.faults;
  if (fault !== undefined) {
    const line = toSourceLine(fault.line);
    // `[${fields}]` is not valid YAML until the variable is replaced.
    const left = listVariables(source.split("\n")[line - 1] ?? "").find((name) => filled?.left.has(name));
    throw left === undefined
      ? invalidYamlError(`${file}:${line}:${fault.column}`, fault.message)
      : unresolvedVariableError(`${file}:${line}`, left);
  }
  const left =
    variables === null || filled === null ? [] : checkUnresolvedVariables(yaml.value, filled.left, locate, variables);
  const warnings = [...listRepeatedKeyWarnings(yaml, file, toSourceLine), ...left];
  const faults: Problem[] = [];
  const definition = topology(yaml.value ?? {}, {
    path: [],
    locate,
    getRawText: yaml.getRawText,
    locations,
    faults,
    classNameHere,
  });
  const [first, ...others] = faults;
  if (first !== undefined) throw fluxFileError([first, ...others]);
  return { definition, warnings: [...warnings, ...listConfWarnings(definition, locations)] };
}

function invalidYamlError(location: string, message: string): StormLabError {
  const what = { en: `invalid YAML: ${message}`, zh: `不是合法的 YAML：${message}` };
  const why = {
    en: "this line or the previous one is invalid: check for tabs, wrong indentation, or a missing space after a colon or dash",
    zh: "本行或上一行有语法错误：请检查是否使用了制表符、缩进是否正确、冒号或短横线后是否缺少空格",
  };
  return fluxFileError([{ location, what, why }]);
}

const object = {
  className,
  constructorArgs: listOf(anything),
  factory: string,
  factoryArgs: listOf(anything),
  properties: listOf(
    record<PropertyDef>({ en: "a property", zh: "property" }, { name: string, value: anything, ref: string }, ["name"]),
  ),
  configMethods: listOf(
    record<ConfigMethodDef>({ en: "a config method", zh: "config method" }, { name: string, args: listOf(anything) }, [
      "name",
    ]),
  ),
};

const bean = { id: string, ...object };

const vertex = {
  ...bean,
  parallelism: integer,
  numTasks: integer,
  onHeapMemoryLoad: integer,
  offHeapMemoryLoad: integer,
  cpuLoad: integer,
  config: map,
};

const beanNeeds = ["id", "className"] as const;

const stream = record<StreamDef>(
  { en: "a stream", zh: "stream" },
  {
    name: string,
    from: string,
    to: string,
    grouping: record<GroupingDef>(
      { en: "a grouping", zh: "grouping" },
      {
        type: oneOf(groupingTypes),
        streamId: string,
        args: listOf(string),
        customClass: record<ObjectDef>({ en: "a custom class", zh: "customClass" }, object, ["className"]),
      },
      ["type"],
    ),
  },
  ["from", "to", "grouping"],
);

const topology = record<TopologyDef>(
  { en: "a Flux file", zh: "Flux 文件" },
  {
    name: string,
    config: map,
    includes: listOf(
      record<IncludeDef>({ en: "an include", zh: "include" }, { file: string, resource: boolean, override: boolean }, [
        "file",
      ]),
    ),
    components: withIds(record<BeanDef>({ en: "a component", zh: "component" }, bean, beanNeeds)),
    spouts: withIds(record<VertexDef>({ en: "a spout", zh: "spout" }, vertex, beanNeeds)),
    bolts: withIds(record<VertexDef>({ en: "a bolt", zh: "bolt" }, vertex, beanNeeds)),
    streams: listOf(stream),
    topologySource: record<TopologySourceDef>(
      { en: "a topology source", zh: "topologySource" },
      { ...object, methodName: string },
      ["className"],
    ),
    workerHooks: withIds(record<BeanDef>({ en: "a worker hook", zh: "worker hook" }, bean, beanNeeds)),
  },
  [],
);

/** Rejects duplicate ids, whereas Flux silently uses the last definition. */
function withIds<T extends BeanDef>(element: Shape<T>): Shape<readonly T[]> {
  const list = listOf(element);
  return (value, context) => {
    const made = list(value, context);
    const ids = new Set<string>();
    for (const each of made ?? []) {
      const id = each?.id;
      if (id !== undefined && ids.has(id))
        context.faults.push(describeDuplicateId(context.locations.get(each, "id"), id));
      ids.add(id);
    }
    return made;
  };
}

function describeDuplicateId(location: string, id: string): Problem {
  return {
    location,
    what: { en: `duplicate id ${id}`, zh: `id ${id} 重复` },
    why: {
      en: "ids must be unique, because streams and references use them",
      zh: "stream 和引用都通过 id 查找对象，因此 id 必须唯一",
    },
  };
}

/**
 * Returns one warning for each key that is probably misspelt.
 * Throws SL-CONF-VALUE if a key has a value that is not permitted.
 */
function listConfWarnings({ config = {}, spouts = [], bolts = [] }: TopologyDef, locations: SourceLocations): Text[] {
  const confs: Conf[] = [config, ...[...spouts, ...bolts].map((vertex) => vertex.config ?? {})];
  return confs.flatMap((conf) =>
    Object.entries(conf).flatMap(([key, value]) => {
      const location = locations.get(conf, key);
      validateConf({ [key]: value }, { en: location, zh: `${location} ` });
      const guess = suggestKey(key);
      return guess === null
        ? []
        : [
            {
              en: `${location} ${key} is not a Storm configuration key; did you mean ${guess}?`,
              zh: `${location} ${key} 不是 Storm 配置项；是否应为 ${guess}？`,
            },
          ];
    }),
  );
}
