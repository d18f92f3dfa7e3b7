/** Checks a topology before anything runs. Source: Storm's topology validation and Concepts. */

import { type ErrorCode, exitCodes, StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { AnyComponent } from "./components.ts";
import { type Conf, Config, isComponentKey, mergeConf, toConf, validateConf } from "./config.ts";
import { findCycles } from "./cycles.ts";
import { listGroupingFields } from "./groupings.ts";
import { StreamCollector, type StreamSpec } from "./streams.ts";
import { subprocessKeys } from "./subprocess-streams.ts";
import type { ComponentSpec, InputSpec, TopologyDescription } from "./topology.ts";
import { isSystemId } from "./topology-id.ts";

/**
 * The maximum number of executors or tasks of one component. No storm-lab cluster needs so many, and a typing error such as 1e9 is found.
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
  /** These streams got another grouping, which replaced the first one. */
  readonly replaced: ReadonlyMap<string, Text>;
  /** The bolt subscribes to ticks. */
  readonly namesTicks: boolean;
}

export function describeTopology(drafts: readonly DraftComponent[]): TopologyDescription {
  const components = drafts.map(describeComponent).sort((a, b) => (a.id < b.id ? -1 : 1));
  for (const [index, component] of components.entries()) {
    if (component.id === components[index + 1]?.id) throw duplicateIdError(component.id);
  }
  if (!components.some((component) => component.kind === "spout")) {
    throw usageError(
      "SL-NO-SPOUT",
      { en: "the topology has no spout", zh: "topology 没有 spout" },
      { en: "nothing would ever be emitted", zh: "这样永远不会发出任何 tuple" },
      { en: "add one with setSpout", zh: "用 setSpout 添加一个" },
    );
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
      en: `bolt "${id}" subscribes twice to ${stream.en}: the last grouping counts`,
      zh: `bolt“${id}”两次订阅了${stream.zh}：以最后一个 grouping 为准`,
    })),
    ...Object.keys(conf)
      .filter((key) => !isComponentKey(key) && key !== "topology.tasks")
      .map((key) => ({
        en: `${key} has no effect in the conf of component "${id}": it counts for the whole topology`,
        zh: `${key} 写在组件“${id}”的配置里没有作用：它对整个 topology 生效`,
      })),
  ];
}

/** Storm refuses / . : and \ in a name. It refuses most other signs in the key of a blob, which contains the name. */
const nameRule = /^(?=.*\S)[\p{L}\p{M}\p{N}_ \t-]+$/u;
/** The name is part of a file's name, which holds 255 bytes and needs some for the rest. */
const nameBytesMax = 180;

/** Throws SL-TOPOLOGY-NAME. */
export function validateTopologyName(name: unknown): asserts name is string {
  if (typeof name === "string" && nameRule.test(name) && Buffer.byteLength(name) <= nameBytesMax) return;
  const what = {
    en: `the topology's name is ${JSON.stringify(name)}`,
    zh: `topology 的名字是 ${JSON.stringify(name)}`,
  };
  throw usageError(
    "SL-TOPOLOGY-NAME",
    what,
    {
      en: `a name has letters, digits, spaces, _ and -, and at most ${nameBytesMax} bytes`,
      zh: `名字由字母、数字、空格、_ 和 - 组成，最多 ${nameBytesMax} 字节`,
    },
    { en: "give it a plain name, such as word-count", zh: "起一个简单的名字，比如 word-count" },
  );
}

function describeComponent(draft: DraftComponent): ComponentSpec {
  validateId(draft.id);
  validateKind(draft);
  const conf = mergeConf(toConf(draft.component.getComponentConfiguration?.()), draft.conf);
  validateConf(conf, { en: `the conf of component "${draft.id}"`, zh: `组件“${draft.id}”的配置` });
  validateParallelism(draft.id, { en: "parallelism", zh: "并行度" }, draft.parallelismHint);
  const tasks = conf["topology.tasks"];
  if (tasks !== undefined && tasks !== null)
    validateParallelism(draft.id, { en: "number of tasks", zh: " task 数量" }, tasks);
  const collector = new StreamCollector();
  draft.component.declareOutputFields(collector);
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
    throw usageError(
      "SL-COMPONENT-ID",
      { en: `a component's id is ${JSON.stringify(id)}`, zh: `一个组件的 id 是 ${JSON.stringify(id)}` },
      { en: "an id is a string with at least one character", zh: "id 是至少有一个字符的字符串" },
      { en: "name it after what it does, such as split", zh: "按它做的事起名，比如 split" },
    );
  }
  if (isSystemId(id)) throw reservedIdError({ en: `component id "${id}"`, zh: `组件 id“${id}”` });
}

function validateKind(draft: DraftComponent): void {
  const kind: unknown = (draft.component as { componentKind?: unknown } | null | undefined)?.componentKind;
  const legal = draft.call === "setSpout" ? kind === "spout" : kind === "rich-bolt" || kind === "basic-bolt";
  if (legal) return;
  const got =
    kind === undefined
      ? { en: "something that is neither a spout nor a bolt", zh: "既不是 spout 也不是 bolt 的东西" }
      : { en: `a ${String(kind)}`, zh: `一个 ${String(kind)}` };
  const hint =
    draft.call === "setSpout"
      ? { en: "pass a spout, or call setBolt", zh: "传入一个 spout，或改用 setBolt" }
      : { en: "pass a bolt, or call setSpout", zh: "传入一个 bolt，或改用 setSpout" };
  throw wrongKindError(draft.call, draft.id, got, hint);
}

/** Makes SL-COMPONENT-KIND for a class that was passed instead of an object. */
export function classNotInstanceError(call: DraftComponent["call"], id: string, name: string): StormLabError {
  return wrongKindError(
    call,
    id,
    { en: `the class ${name}`, zh: `类 ${name}` },
    { en: `pass an object: new ${name}(…)`, zh: `传入一个对象：new ${name}(…)` },
  );
}

/** Returns SL-FIELD-UNKNOWN for a text where a list of fields belongs. */
export function fieldsNotListError(id: string, type: "fields" | "partial-key", text = ""): StormLabError {
  const call = type === "fields" ? "fieldsGrouping" : "partialKeyGrouping";
  return usageError(
    "SL-FIELD-UNKNOWN",
    {
      en: `${call} of bolt "${id}" was given the text "${text}" instead of a list of fields`,
      zh: `bolt“${id}”的 ${call} 收到的是文本“${text}”，而不是字段列表`,
    },
    { en: "fields are a list, also when there is only one", zh: "字段要写成列表，只有一个时也是" },
    { en: `write the list: ${call}(…, ["${text}"])`, zh: `写成列表：${call}(…, ["${text}"])` },
  );
}

function wrongKindError(call: DraftComponent["call"], id: string, got: Text, hint: Text): StormLabError {
  return usageError(
    "SL-COMPONENT-KIND",
    { en: `${call}("${id}", …) got ${got.en}`, zh: `${call}("${id}", …) 收到的是${got.zh}` },
    {
      en: "a spout extends BaseRichSpout; a bolt extends BaseRichBolt or BaseBasicBolt",
      zh: "spout 继承 BaseRichSpout；bolt 继承 BaseRichBolt 或 BaseBasicBolt",
    },
    hint,
  );
}

function validateParallelism(id: string, what: Text, value: unknown): void {
  if (Number.isInteger(value) && (value as number) >= 1 && (value as number) <= parallelismMax) return;
  throw usageError(
    "SL-PARALLELISM",
    { en: `the ${what.en} of "${id}" is ${String(value)}`, zh: `“${id}”的${what.zh}是 ${String(value)}` },
    { en: `it must be a whole number from 1 to ${parallelismMax}`, zh: `它必须是 1 到 ${parallelismMax} 的整数` },
    {
      en: "start with 1 and raise it when the component's capacity comes near 1.0",
      zh: "从 1 开始，等组件的 capacity 接近 1.0 时再调大",
    },
  );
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
          ? { en: `write a list: declare(["${fields}"])`, zh: `写成列表：declare(["${fields}"])` }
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
      throw badStreamError({ en: `${where.en} has a field without a name`, zh: `${where.zh}有一个没有名字的字段` });
    if (new Set(fields).size !== fields.length)
      throw badStreamError({
        en: `${where.en} names a field twice: ${fields.join(", ")}`,
        zh: `${where.zh}有重复的字段：${fields.join(", ")}`,
      });
    streams[id] = Object.freeze({ fields: Object.freeze([...fields]), direct });
  }
  return Object.freeze(streams);
}

function validateInputs(component: ComponentSpec, byId: ReadonlyMap<string, ComponentSpec>, namesTicks: boolean): void {
  const isTicking = namesTicks || typeof component.conf[Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS] === "number";
  if (component.kind !== "spout" && component.inputs.length === 0 && !isTicking) {
    throw usageError(
      "SL-NO-INPUT",
      { en: `bolt "${component.id}" subscribes to nothing`, zh: `bolt“${component.id}”没有订阅任何 stream` },
      { en: "it would never receive a tuple", zh: "它永远收不到 tuple" },
      {
        en: `add a grouping, such as .shuffleGrouping(source), or ${Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS} to its conf`,
        zh: `添加一个 grouping，比如 .shuffleGrouping(source)，或在它的配置里加上 ${Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS}`,
      },
    );
  }
  for (const input of component.inputs) validateInput(component.id, input, byId);
}

function validateInput(id: string, input: InputSpec, byId: ReadonlyMap<string, ComponentSpec>): void {
  const source = byId.get(input.componentId);
  if (source === undefined) {
    const known = [...byId.keys()].join(", ");
    throw usageError(
      "SL-COMPONENT-UNKNOWN",
      {
        en: `bolt "${id}" subscribes to "${input.componentId}", which does not exist`,
        zh: `bolt“${id}”订阅了“${input.componentId}”，但它不存在`,
      },
      { en: `the topology has: ${known}`, zh: `这个 topology 的组件：${known}` },
      {
        en: "correct the id, or pass what setSpout or setBolt returned",
        zh: "改正 id，或传入 setSpout 或 setBolt 的返回值",
      },
    );
  }
  const stream = Object.hasOwn(source.streams, input.streamId) ? source.streams[input.streamId] : undefined;
  if (stream === undefined) {
    const known = Object.keys(source.streams).join(", ");
    throw usageError(
      "SL-STREAM-UNKNOWN",
      {
        en: `bolt "${id}" subscribes to stream "${input.streamId}" of "${source.id}", which it does not declare`,
        zh: `bolt“${id}”订阅了“${source.id}”的 stream“${input.streamId}”，但后者没有声明它`,
      },
      {
        en: `"${source.id}" declares: ${known || "no stream at all"}`,
        zh: `“${source.id}”声明的 stream：${known || "无"}`,
      },
      {
        en: "declare it in declareOutputFields, or correct the stream's id",
        zh: "在 declareOutputFields 里声明它，或改正 stream 的 id",
      },
    );
  }
  if ((input.grouping.type === "direct") !== stream.direct) throw directMismatchError(id, input, stream.direct);
  for (const field of listGroupingFields(input.grouping)) {
    if (stream.fields.includes(field)) continue;
    throw usageError(
      "SL-FIELD-UNKNOWN",
      {
        en: `bolt "${id}" groups by field "${field}", which stream "${input.streamId}" of "${source.id}" does not have`,
        zh: `bolt“${id}”按字段“${field}”分组，但“${source.id}”的 stream“${input.streamId}”没有这个字段`,
      },
      {
        en: `its fields are: ${stream.fields.join(", ") || "none"}`,
        zh: `它的字段：${stream.fields.join(", ") || "无"}`,
      },
      { en: "correct the field's name", zh: "改正字段名" },
    );
  }
}

export function describeStream({ componentId, streamId }: Pick<InputSpec, "componentId" | "streamId">): Text {
  return { en: `stream "${streamId}" of "${componentId}"`, zh: `“${componentId}”的 stream“${streamId}”` };
}

function directMismatchError(id: string, input: InputSpec, direct: boolean): StormLabError {
  const stream = describeStream(input);
  const what = direct
    ? {
        en: `bolt "${id}" subscribes to the direct ${stream.en} by ${input.grouping.type} grouping`,
        zh: `bolt“${id}”用 ${input.grouping.type} grouping 订阅了${stream.zh}，但它是 direct stream`,
      }
    : {
        en: `bolt "${id}" subscribes to ${stream.en} by direct grouping, but it is not direct`,
        zh: `bolt“${id}”用 direct grouping 订阅了${stream.zh}，但它不是 direct stream`,
      };
  return usageError(
    "SL-GROUPING-DIRECT",
    what,
    {
      en: "only emitDirect names its task, so a direct stream and a direct grouping need each other",
      zh: "只有 emitDirect 会指明 task，所以 direct stream 和 direct grouping 必须搭配使用",
    },
    direct
      ? { en: "use directGrouping", zh: "改用 directGrouping" }
      : {
          en: "declare the stream direct, or choose another grouping",
          zh: "把 stream 声明为 direct，或换一种 grouping",
        },
  );
}

function duplicateIdError(id: string): StormLabError {
  return usageError(
    "SL-COMPONENT-DUPLICATE",
    { en: `two components have the id "${id}"`, zh: `两个组件的 id 都是“${id}”` },
    { en: "ids are unique over spouts and bolts", zh: "所有 spout 和 bolt 的 id 都不能重复" },
    { en: "rename one of them", zh: "给其中一个改名" },
  );
}

function reservedIdError(what: Text): StormLabError {
  return usageError(
    "SL-ID-RESERVED",
    { en: `${what.en} begins with __`, zh: `${what.zh}以 __ 开头` },
    {
      en: "such ids belong to the system (__acker, __system, __tick …)",
      zh: "这样的 id 属于系统（__acker、__system、__tick……）",
    },
    { en: "choose an id without the leading underscores", zh: "换一个不以下划线开头的 id" },
  );
}

function badStreamError(
  what: Text,
  hint: Text = { en: "correct declareOutputFields", zh: "改正 declareOutputFields" },
): StormLabError {
  return usageError(
    "SL-STREAM-DECLARED",
    what,
    { en: "a stream is declared once, with distinct field names", zh: "一个 stream 只声明一次，字段名互不相同" },
    hint,
  );
}

function usageError(code: ErrorCode, what: Text, why: Text, hint: Text): StormLabError {
  return new StormLabError({ code, what, why, hint, exitCode: exitCodes.usage });
}
