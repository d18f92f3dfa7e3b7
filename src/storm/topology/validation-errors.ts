/** The errors of a topology that is not valid. */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { Config } from "./config.ts";
import type { InputSpec } from "./description.ts";

export const fieldUnknownError = defineError({
  code: "SL-FIELD-UNKNOWN",
  meaning: {
    en: "A fields grouping refers to a field that the stream does not have.",
    zh: "fields grouping 引用了这个 stream 没有的字段。",
  },
  hint: { en: "correct the field name", zh: "请更正字段名" },
  exitCode: exitCodes.usage,
});

export const wrongKindError = defineError({
  code: "SL-COMPONENT-KIND",
  meaning: {
    en: "The argument of setSpout is not a spout, or the argument of setBolt is not a bolt.",
    zh: "setSpout 的参数不是 spout，或 setBolt 的参数不是 bolt。",
  },
  hint: {
    en: "A spout must extend BaseRichSpout, and a bolt must extend BaseRichBolt or BaseBasicBolt.",
    zh: "spout 要继承 BaseRichSpout；bolt 要继承 BaseRichBolt 或 BaseBasicBolt。",
  },
  exitCode: exitCodes.usage,
  describe: (call: string, id: string, got: Text, hint: Text) => ({
    what: { en: `${call}("${id}", …) was called with ${got.en}`, zh: `${call}("${id}", …) 收到的是${got.zh}` },
    why: {
      en: "a spout must extend BaseRichSpout, and a bolt must extend BaseRichBolt or BaseBasicBolt",
      zh: "spout 必须继承 BaseRichSpout；bolt 必须继承 BaseRichBolt 或 BaseBasicBolt",
    },
    hint,
  }),
});

export const directMismatchError = defineError({
  code: "SL-GROUPING-DIRECT",
  meaning: {
    en: "A bolt subscribes to a direct stream without directGrouping, or uses directGrouping on a stream that is not direct.",
    zh: "bolt 订阅 direct stream 时未使用 directGrouping，或对非 direct 的 stream 使用了 directGrouping。",
  },
  hint: {
    en: "Use directGrouping for streams that are declared as direct, and only for those streams.",
    zh: "只对声明为 direct 的 stream 使用 directGrouping。",
  },
  exitCode: exitCodes.usage,
  describe: (id: string, input: InputSpec, direct: boolean) => {
    const stream = describeStream(input);
    const what = direct
      ? {
          en: `bolt "${id}" subscribes to direct ${stream.en} with ${input.grouping.type} grouping`,
          zh: `bolt“${id}”用 ${input.grouping.type} grouping 订阅了${stream.zh}，但它是 direct stream`,
        }
      : {
          en: `bolt "${id}" uses a direct grouping on ${stream.en}, which is not a direct stream`,
          zh: `bolt“${id}”用 direct grouping 订阅了${stream.zh}，但它不是 direct stream`,
        };
    return {
      what,
      why: {
        en: "only emitDirect specifies a target task, so direct streams and direct groupings must be used together",
        zh: "只有 emitDirect 会指明 task，所以 direct stream 和 direct grouping 必须搭配使用",
      },
      hint: direct
        ? { en: "use directGrouping", zh: "改用 directGrouping" }
        : {
            en: "declare the stream as direct, or choose another grouping",
            zh: "把 stream 声明为 direct，或换一种 grouping",
          },
    };
  },
});

export const duplicateIdError = defineError({
  code: "SL-COMPONENT-DUPLICATE",
  meaning: { en: "Two spouts or bolts have the same id.", zh: "有两个 spout 或 bolt 的 id 相同。" },
  hint: { en: "rename one of them", zh: "请重命名其中一个" },
  exitCode: exitCodes.usage,
  describe: (id: string) => ({
    what: { en: `two components have the id "${id}"`, zh: `两个组件的 id 都是“${id}”` },
    why: { en: "ids must be unique across spouts and bolts", zh: "所有 spout 和 bolt 的 id 都不能重复" },
  }),
});

export const reservedIdError = defineError({
  code: "SL-ID-RESERVED",
  meaning: {
    en: "Component and stream ids that start with __ are reserved for the system.",
    zh: "以 __ 开头的组件和 stream 的 id 留给系统使用。",
  },
  hint: { en: "choose an id without the leading underscores", zh: "换一个不以下划线开头的 id" },
  exitCode: exitCodes.usage,
  describe: (what: Text) => ({
    what: { en: `${what.en} starts with __`, zh: `${what.zh}以 __ 开头` },
    why: {
      en: "these ids are reserved for the system (__acker, __system, __tick …)",
      zh: "此类 id 由系统保留（__acker、__system、__tick 等）",
    },
  }),
});

export const badStreamError = defineError({
  code: "SL-STREAM-DECLARED",
  meaning: {
    en: "A stream is declared twice, or has a duplicate or unnamed field.",
    zh: "stream 被重复声明，或含有重复或未命名的字段。",
  },
  hint: { en: "Correct declareOutputFields.", zh: "改正 declareOutputFields。" },
  exitCode: exitCodes.usage,
  describe: (what: Text, hint: Text = { en: "correct declareOutputFields", zh: "改正 declareOutputFields" }) => ({
    what,
    why: {
      en: "each stream must be declared once, with unique field names",
      zh: "每个 stream 只能声明一次，且字段名不能重复",
    },
    hint,
  }),
});

export const topologyNameError = defineError({
  code: "SL-TOPOLOGY-NAME",
  meaning: {
    en:
      "The topology name is empty, is too long, or contains characters other than letters, digits, spaces, _ and -. " +
      "The name is used in ids, paths and znodes.",
    zh: "topology 的名字为空、太长，或含有字母、数字、空格、_ 和 - 以外的字符。名字会成为 id、路径和 znode 的一部分。",
  },
  hint: { en: "use a simple name, such as word-count", zh: "请使用简单的名称，例如 word-count" },
  exitCode: exitCodes.usage,
  describe: (what: Text, nameBytesMax: number) => ({
    what,
    why: {
      en: `a name can contain only letters, digits, spaces, _ and -, and can be at most ${nameBytesMax} bytes long`,
      zh: `名称只能包含字母、数字、空格、_ 和 -，且不超过 ${nameBytesMax} 字节`,
    },
  }),
});

export const noSpoutError = defineError({
  code: "SL-NO-SPOUT",
  meaning: {
    en: "A topology needs at least one spout, because spouts are the only source of tuples.",
    zh: "topology 至少需要一个 spout，因为 spout 是 tuple 的唯一来源。",
  },
  hint: { en: "add one with setSpout", zh: "请用 setSpout 添加 spout" },
  exitCode: exitCodes.usage,
  describe: () => ({
    what: { en: "the topology has no spout", zh: "topology 没有 spout" },
    why: { en: "nothing would ever be emitted", zh: "这样永远不会发出任何 tuple" },
  }),
});

export const noInputError = defineError({
  code: "SL-NO-INPUT",
  meaning: {
    en: "A bolt does not subscribe to any stream, so it would never receive a tuple.",
    zh: "这个 bolt 没有订阅任何 stream，永远收不到 tuple。",
  },
  hint: {
    en: "Add a grouping to it, such as .shuffleGrouping(source).",
    zh: "请为其添加 grouping，例如 .shuffleGrouping(source)。",
  },
  exitCode: exitCodes.usage,
  describe: (id: string) => ({
    what: { en: `bolt "${id}" does not subscribe to any stream`, zh: `bolt“${id}”没有订阅任何 stream` },
    why: { en: "it would never receive a tuple", zh: "该 bolt 将永远收不到 tuple" },
    hint: {
      en: `add a grouping, such as .shuffleGrouping(source), or set ${Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS} in the bolt's configuration`,
      zh: `添加一个 grouping，比如 .shuffleGrouping(source)，或在它的配置里加上 ${Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS}`,
    },
  }),
});

export const componentIdError = defineError({
  code: "SL-COMPONENT-ID",
  meaning: { en: "A component id is empty or is not a string.", zh: "组件的 id 不是字符串，或为空。" },
  hint: { en: 'name the component after what it does, such as "split"', zh: "请按组件的功能命名，例如 split" },
  exitCode: exitCodes.usage,
  describe: (id: unknown) => ({
    what: { en: `invalid component id ${JSON.stringify(id)}`, zh: `组件 id ${JSON.stringify(id)} 无效` },
    why: { en: "an id must be a non-empty string", zh: "id 必须是非空字符串" },
  }),
});

export const streamUnknownError = defineError({
  code: "SL-STREAM-UNKNOWN",
  meaning: {
    en: "A grouping refers to a stream that the source component does not declare.",
    zh: "grouping 引用了上游组件没有声明的 stream。",
  },
  hint: {
    en: "declare the stream in declareOutputFields, or correct the stream id",
    zh: "请在 declareOutputFields 中声明该 stream，或更正 stream id",
  },
  exitCode: exitCodes.usage,
  describe: ({ id, streamId, sourceId, known }: { id: string; streamId: string; sourceId: string; known: string }) => ({
    what: {
      en: `bolt "${id}" subscribes to stream "${streamId}", which "${sourceId}" does not declare`,
      zh: `bolt“${id}”订阅了 stream“${streamId}”，但“${sourceId}”未声明该 stream`,
    },
    why: {
      en: `streams declared by "${sourceId}": ${known || "none"}`,
      zh: `“${sourceId}”声明的 stream：${known || "无"}`,
    },
  }),
});

export const parallelismError = defineError({
  code: "SL-PARALLELISM",
  meaning: {
    en: "The parallelism or number of tasks is not an integer from 1 to 10000.",
    zh: "并行度或 task 数不是 1 到 10000 的整数。",
  },
  hint: {
    en: "start with 1 and increase it when the component's capacity approaches 1.0",
    zh: "从 1 开始，等组件的 capacity 接近 1.0 时再调大",
  },
  exitCode: exitCodes.usage,
  describe: (what: Text, id: string, value: unknown, parallelismMax: number) => ({
    what: { en: `the ${what.en} of "${id}" is ${String(value)}`, zh: `“${id}”的${what.zh}是 ${String(value)}` },
    why: {
      en: `the value must be an integer from 1 to ${parallelismMax}`,
      zh: `该值必须是 1 到 ${parallelismMax} 之间的整数`,
    },
  }),
});

export function describeStream({ componentId, streamId }: Pick<InputSpec, "componentId" | "streamId">): Text {
  return { en: `stream "${streamId}" of "${componentId}"`, zh: `“${componentId}”的 stream“${streamId}”` };
}
