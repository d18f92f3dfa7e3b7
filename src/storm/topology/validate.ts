/** Checks a topology before anything runs. Source: Storm's topology validation and Concepts. */

import { componentUnknownError, exitCodes, requireSync, type StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { AnyComponent } from "./components.ts";
import { type Conf, Config, isComponentKey, mergeConf, toConf, validateConf } from "./config.ts";
import { findCycles } from "./cycles.ts";
import type { ComponentSpec, InputSpec, TopologyDescription } from "./description.ts";
import { listGroupingFields } from "./groupings.ts";
import { StreamCollector, type StreamSpec } from "./streams.ts";
import { subprocessKeys } from "./subprocess-streams.ts";
import { isSystemId } from "./topology-id.ts";
import {
  badStreamError,
  componentIdError,
  directMismatchError,
  duplicateIdError,
  fieldUnknownError,
  noInputError,
  noSpoutError,
  parallelismError,
  reservedIdError,
  streamUnknownError,
  topologyNameError,
  wrongKindError,
} from "./validation-errors.ts";

/**
 * The maximum number of executors or tasks of one component. It is far above any real need, and catches typos such as
 * 1e9.
 */
export const parallelismMax = 10_000;

/** A component as the builder has collected it, not checked yet. */
export interface DraftComponent {
  readonly call: "setSpout" | "setBolt";
  readonly id: string;
  readonly component: AnyComponent;
  readonly parallelismHint: number;
  readonly conf: Conf;
  readonly inputs: readonly InputSpec[];
  /** The streams whose grouping was replaced by a later one. */
  readonly replaced: ReadonlyMap<string, Text>;
  /** True if the bolt explicitly subscribes to ticks. */
  readonly namesTicks: boolean;
}

export function describeTopology(drafts: readonly DraftComponent[]): TopologyDescription {
  const components = drafts.map(describeComponent).sort((a, b) => (a.id < b.id ? -1 : 1));
  for (const [index, component] of components.entries()) {
    if (component.id === components[index + 1]?.id) throw duplicateIdError(component.id);
  }
  if (!components.some((component) => component.kind === "spout")) {
    throw noSpoutError();
  }
  const byId = new Map(components.map((component) => [component.id, component]));
  for (const { id, namesTicks } of drafts) validateInputs(byId.get(id) as ComponentSpec, byId, namesTicks);
  const warnings = drafts.flatMap(({ id, replaced }) => listWarnings(byId.get(id) as ComponentSpec, replaced));
  for (const cycle of findCycles(components))
    warnings.push({
      en: `the components ${cycle.join(" → ")} form a cycle`,
      zh: `组件 ${cycle.join(" → ")} 构成了一个环`,
    });
  return Object.freeze({ components: Object.freeze(components), warnings });
}

function listWarnings({ id, conf }: ComponentSpec, replaced: ReadonlyMap<string, Text>): Text[] {
  return [
    ...[...replaced.values()].map((stream) => ({
      en: `bolt "${id}" subscribes to ${stream.en} twice; only the last grouping is used`,
      zh: `bolt“${id}”两次订阅了${stream.zh}：以最后一个 grouping 为准`,
    })),
    ...Object.keys(conf)
      .filter((key) => !isComponentKey(key) && key !== "topology.tasks")
      .map((key) => ({
        en: `${key} has no effect in the configuration of component "${id}", because it is a topology-wide setting`,
        zh: `${key} 是 topology 级别的配置项，在组件“${id}”的配置中无效`,
      })),
  ];
}

/**
 * Matches a valid topology name. Storm rejects `/`, `.`, `:` and `\` in names. Most other punctuation fails too,
 * because the name becomes part of blob keys.
 */
const nameRule = /^(?=.*\S)[\p{L}\p{M}\p{N}_ \t-]+$/u;
/** The topology name becomes part of a file name, which is limited to 255 bytes including prefixes and suffixes. */
const nameBytesMax = 180;

/** Throws SL-TOPOLOGY-NAME. */
export function validateTopologyName(name: unknown): asserts name is string {
  if (typeof name === "string" && nameRule.test(name) && Buffer.byteLength(name) <= nameBytesMax) return;
  const what = {
    en: `invalid topology name ${JSON.stringify(name)}`,
    zh: `topology 名称 ${JSON.stringify(name)} 无效`,
  };
  throw topologyNameError(what, nameBytesMax);
}

function describeComponent(draft: DraftComponent): ComponentSpec {
  validateId(draft.id);
  validateKind(draft);
  const own = requireSync(draft.component.getComponentConfiguration?.(), "getComponentConfiguration");
  const conf = mergeConf(toConf(own), draft.conf);
  validateConf(conf, { en: `the configuration of component "${draft.id}"`, zh: `组件“${draft.id}”的配置` });
  validateParallelism(draft.id, { en: "parallelism", zh: "并行度" }, draft.parallelismHint);
  const tasks = conf["topology.tasks"];
  if (tasks !== undefined && tasks !== null)
    validateParallelism(draft.id, { en: "number of tasks", zh: " task 数量" }, tasks);
  const collector = new StreamCollector();
  requireSync(draft.component.declareOutputFields(collector), "declareOutputFields");
  const { shellCommand } = draft.component;
  const isStartedByUs = "shellCommand" in draft.component && shellCommand === undefined;
  return Object.freeze({
    id: draft.id,
    kind: draft.component.componentKind,
    parallelismHint: draft.parallelismHint,
    streams: collectStreams(draft.id, collector),
    inputs: Object.freeze([...draft.inputs]),
    conf: isStartedByUs ? Object.freeze({ ...conf, [subprocessKeys.isProgram]: true }) : conf,
    ...(shellCommand === undefined ? {} : { shell: shellCommand }),
  });
}

function validateId(id: unknown): void {
  if (typeof id !== "string" || id === "") {
    throw componentIdError(id);
  }
  if (isSystemId(id)) throw reservedIdError({ en: `component id "${id}"`, zh: `组件 id“${id}”` });
}

function validateKind(draft: DraftComponent): void {
  const kind: unknown = (draft.component as { componentKind?: unknown } | null | undefined)?.componentKind;
  const legal = draft.call === "setSpout" ? kind === "spout" : kind === "rich-bolt" || kind === "basic-bolt";
  if (legal) return;
  const got =
    kind === undefined
      ? { en: "a value that is neither a spout nor a bolt", zh: "既非 spout 也非 bolt 的值" }
      : { en: `a ${String(kind)}`, zh: `一个 ${String(kind)}` };
  const hint =
    draft.call === "setSpout"
      ? { en: "pass a spout, or call setBolt", zh: "传入一个 spout，或改用 setBolt" }
      : { en: "pass a bolt, or call setSpout", zh: "传入一个 bolt，或改用 setSpout" };
  throw wrongKindError(draft.call, draft.id, got, hint);
}

/** Returns SL-COMPONENT-KIND for a class that was passed instead of an object. */
export function classNotInstanceError(call: DraftComponent["call"], id: string, name: string): StormLabError {
  return wrongKindError(
    call,
    id,
    { en: `the class ${name}`, zh: `类 ${name}` },
    { en: `pass an instance: new ${name}(…)`, zh: `请传入实例：new ${name}(…)` },
  );
}

/** Returns SL-FIELD-UNKNOWN for a string that was passed instead of a list of fields. */
export function fieldsNotListError(id: string, type: "fields" | "partial-key", text = ""): StormLabError {
  const call = type === "fields" ? "fieldsGrouping" : "partialKeyGrouping";
  return fieldUnknownError({
    what: {
      en: `${call} of bolt "${id}" was given the string "${text}" instead of a list of fields`,
      zh: `bolt“${id}”的 ${call} 收到的是字符串“${text}”，而不是字段列表`,
    },
    why: {
      en: "fields must be passed as a list, even if there is only one",
      zh: "即使只有一个字段，也必须以列表形式传入",
    },
    hint: { en: `pass a list: ${call}(…, ["${text}"])`, zh: `请传入列表：${call}(…, ["${text}"])` },
  });
}

function validateParallelism(id: string, what: Text, value: unknown): void {
  if (Number.isInteger(value) && (value as number) >= 1 && (value as number) <= parallelismMax) return;
  throw parallelismError(what, id, value, parallelismMax);
}

function collectStreams(componentId: string, collector: StreamCollector): Readonly<Record<string, StreamSpec>> {
  const streams: Record<string, StreamSpec> = {};
  for (const { id, fields, direct } of collector.declared) {
    if (typeof id !== "string" || id === "") {
      throw badStreamError({
        en: `component "${componentId}" declares a stream whose id is ${JSON.stringify(id)}`,
        zh: `组件“${componentId}”声明了一个 id 为 ${JSON.stringify(id)} 的 stream`,
      });
    }
    const where = { en: `stream "${id}" of component "${componentId}"`, zh: `组件“${componentId}”的 stream“${id}”` };
    if (isSystemId(id)) throw reservedIdError(where);
    if (Object.hasOwn(streams, id))
      throw badStreamError({ en: `${where.en} is declared twice`, zh: `${where.zh}声明了两次` });
    if (!Array.isArray(fields)) {
      const hint =
        typeof fields === "string"
          ? { en: `pass a list: declare(["${fields}"])`, zh: `请传入列表：declare(["${fields}"])` }
          : undefined;
      throw badStreamError(
        {
          en: `${where.en} is declared with ${JSON.stringify(fields)}, which is not a list of field names`,
          zh: `${where.zh}是用 ${JSON.stringify(fields)} 声明的，这不是字段名的列表`,
        },
        hint,
      );
    }
    if (!fields.every((field) => typeof field === "string" && field !== ""))
      throw badStreamError({ en: `${where.en} has an unnamed field`, zh: `${where.zh}含有未命名的字段` });
    if (new Set(fields).size !== fields.length)
      throw badStreamError({
        en: `${where.en} has duplicate fields: ${fields.join(", ")}`,
        zh: `${where.zh}有重复的字段：${fields.join(", ")}`,
      });
    streams[id] = Object.freeze({ fields: Object.freeze([...fields]), direct });
  }
  return Object.freeze(streams);
}

function validateInputs(component: ComponentSpec, byId: ReadonlyMap<string, ComponentSpec>, namesTicks: boolean): void {
  const isTicking = namesTicks || typeof component.conf[Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS] === "number";
  if (component.kind !== "spout" && component.inputs.length === 0 && !isTicking) {
    throw noInputError(component.id);
  }
  for (const input of component.inputs) validateInput(component.id, input, byId);
}

function validateInput(id: string, input: InputSpec, byId: ReadonlyMap<string, ComponentSpec>): void {
  const source = byId.get(input.componentId);
  if (source === undefined) {
    const known = [...byId.keys()].join(", ");
    throw componentUnknownError({
      what: {
        en: `bolt "${id}" subscribes to "${input.componentId}", which does not exist`,
        zh: `bolt“${id}”订阅的组件“${input.componentId}”不存在`,
      },
      why: { en: `available components: ${known}`, zh: `现有组件：${known}` },
      hint: {
        en: "correct the id, or pass the value returned by setSpout or setBolt",
        zh: "改正 id，或传入 setSpout 或 setBolt 的返回值",
      },
      exitCode: exitCodes.usage,
    });
  }
  const stream = Object.hasOwn(source.streams, input.streamId) ? source.streams[input.streamId] : undefined;
  if (stream === undefined) {
    const known = Object.keys(source.streams).join(", ");
    throw streamUnknownError({ id, streamId: input.streamId, sourceId: source.id, known });
  }
  if ((input.grouping.type === "direct") !== stream.direct) throw directMismatchError(id, input, stream.direct);
  for (const field of listGroupingFields(input.grouping)) {
    if (stream.fields.includes(field)) continue;
    throw fieldUnknownError({
      what: {
        en: `bolt "${id}" groups by field "${field}", which stream "${input.streamId}" of "${source.id}" does not have`,
        zh: `bolt“${id}”按字段“${field}”分组，但“${source.id}”的 stream“${input.streamId}”没有这个字段`,
      },
      why: {
        en: `available fields: ${stream.fields.join(", ") || "none"}`,
        zh: `可用字段：${stream.fields.join(", ") || "无"}`,
      },
    });
  }
}
