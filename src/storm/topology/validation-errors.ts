/** The errors of a topology that is not valid. */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { Config } from "./config.ts";
import type { InputSpec } from "./topology.ts";

export const fieldUnknownError = defineError({
  code: "SL-FIELD-UNKNOWN",
  meaning: {
    en: "A fields grouping names a field that the stream does not have.",
    zh: "fields grouping 引用了这个 stream 没有的字段。",
  },
  hint: { en: "correct the field's name", zh: "改正字段名" },
  exitCode: exitCodes.usage,
});

export const wrongKindError = defineError({
  code: "SL-COMPONENT-KIND",
  meaning: {
    en: "setSpout got no spout, or setBolt got no bolt.",
    zh: "setSpout 的参数不是 spout，或 setBolt 的参数不是 bolt。",
  },
  hint: {
    en: "A spout extends BaseRichSpout; a bolt extends BaseRichBolt or BaseBasicBolt.",
    zh: "spout 要继承 BaseRichSpout；bolt 要继承 BaseRichBolt 或 BaseBasicBolt。",
  },
  exitCode: exitCodes.usage,
  describe: (call: string, id: string, got: Text, hint: Text) => ({
    what: { en: `${call}("${id}", …) got ${got.en}`, zh: `${call}("${id}", …) 收到的是${got.zh}` },
    why: {
      en: "a spout extends BaseRichSpout; a bolt extends BaseRichBolt or BaseBasicBolt",
      zh: "spout 继承 BaseRichSpout；bolt 继承 BaseRichBolt 或 BaseBasicBolt",
    },
    hint,
  }),
});

export const directMismatchError = defineError({
  code: "SL-GROUPING-DIRECT",
  meaning: {
    en: "A bolt subscribes to a direct stream without directGrouping, or uses directGrouping on a stream that is not direct.",
    zh: "direct stream 用了别的 grouping 订阅，或者反过来。",
  },
  hint: {
    en: "Use directGrouping on streams that are declared direct, and only there.",
    zh: "只对声明为 direct 的 stream 使用 directGrouping。",
  },
  exitCode: exitCodes.usage,
  describe: (id: string, input: InputSpec, direct: boolean) => {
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
    return {
      what,
      why: {
        en: "only emitDirect specifies a target task, so direct streams and direct groupings must be used together",
        zh: "只有 emitDirect 会指明 task，所以 direct stream 和 direct grouping 必须搭配使用",
      },
      hint: direct
        ? { en: "use directGrouping", zh: "改用 directGrouping" }
        : {
            en: "declare the stream direct, or choose another grouping",
            zh: "把 stream 声明为 direct，或换一种 grouping",
          },
    };
  },
});

export const duplicateIdError = defineError({
  code: "SL-COMPONENT-DUPLICATE",
  meaning: { en: "Two spouts or bolts have the same id.", zh: "有两个 spout 或 bolt 的 id 相同。" },
  hint: { en: "rename one of them", zh: "给其中一个改名" },
  exitCode: exitCodes.usage,
  describe: (id: string) => ({
    what: { en: `two components have the id "${id}"`, zh: `两个组件的 id 都是“${id}”` },
    why: { en: "ids must be unique across spouts and bolts", zh: "所有 spout 和 bolt 的 id 都不能重复" },
  }),
});

export const reservedIdError = defineError({
  code: "SL-ID-RESERVED",
  meaning: {
    en: "Ids of components and streams that begin with __ belong to the system.",
    zh: "以 __ 开头的组件和 stream 的 id 留给系统使用。",
  },
  hint: { en: "choose an id without the leading underscores", zh: "换一个不以下划线开头的 id" },
  exitCode: exitCodes.usage,
  describe: (what: Text) => ({
    what: { en: `${what.en} begins with __`, zh: `${what.zh}以 __ 开头` },
    why: {
      en: "such ids belong to the system (__acker, __system, __tick …)",
      zh: "这样的 id 属于系统（__acker、__system、__tick……）",
    },
  }),
});

export const badStreamError = defineError({
  code: "SL-STREAM-DECLARED",
  meaning: {
    en: "A stream is declared twice, or has a field twice, or has a field without a name.",
    zh: "stream 声明了两次，或有重复的字段，或有没有名字的字段。",
  },
  hint: { en: "Correct declareOutputFields.", zh: "改正 declareOutputFields。" },
  exitCode: exitCodes.usage,
  describe: (what: Text, hint: Text = { en: "correct declareOutputFields", zh: "改正 declareOutputFields" }) => ({
    what,
    why: { en: "a stream is declared once, with distinct field names", zh: "一个 stream 只声明一次，字段名互不相同" },
    hint,
  }),
});

export const topologyNameError = defineError({
  code: "SL-TOPOLOGY-NAME",
  meaning: {
    en:
      "The topology's name is empty or too long, or it has other characters than letters, digits, spaces, _ and -. It becomes part of " +
      "ids, paths and znodes.",
    zh: "topology 的名字为空、太长，或含有字母、数字、空格、_ 和 - 以外的字符。名字会成为 id、路径和 znode 的一部分。",
  },
  hint: { en: "give it a plain name, such as word-count", zh: "起一个简单的名字，比如 word-count" },
  exitCode: exitCodes.usage,
  describe: (what: Text, nameBytesMax: number) => ({
    what,
    why: {
      en: `a name has letters, digits, spaces, _ and -, and at most ${nameBytesMax} bytes`,
      zh: `名字由字母、数字、空格、_ 和 - 组成，最多 ${nameBytesMax} 字节`,
    },
  }),
});

export const noSpoutError = defineError({
  code: "SL-NO-SPOUT",
  meaning: {
    en: "A topology needs at least one spout: nothing else brings tuples in.",
    zh: "topology 至少需要一个 spout：没有它就没有 tuple。",
  },
  hint: { en: "add one with setSpout", zh: "用 setSpout 添加一个" },
  exitCode: exitCodes.usage,
  describe: () => ({
    what: { en: "the topology has no spout", zh: "topology 没有 spout" },
    why: { en: "nothing would ever be emitted", zh: "这样永远不会发出任何 tuple" },
  }),
});

export const noInputError = defineError({
  code: "SL-NO-INPUT",
  meaning: {
    en: "A bolt subscribes to no stream, so it would never receive a tuple.",
    zh: "这个 bolt 没有订阅任何 stream，永远收不到 tuple。",
  },
  hint: {
    en: "Add a grouping to it, such as .shuffleGrouping(source).",
    zh: "给它加一个 grouping，例如 .shuffleGrouping(source)。",
  },
  exitCode: exitCodes.usage,
  describe: (id: string) => ({
    what: { en: `bolt "${id}" subscribes to nothing`, zh: `bolt“${id}”没有订阅任何 stream` },
    why: { en: "it would never receive a tuple", zh: "它永远收不到 tuple" },
    hint: {
      en: `add a grouping, such as .shuffleGrouping(source), or ${Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS} to its conf`,
      zh: `添加一个 grouping，比如 .shuffleGrouping(source)，或在它的配置里加上 ${Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS}`,
    },
  }),
});

export const componentIdError = defineError({
  code: "SL-COMPONENT-ID",
  meaning: { en: "A component's id is not a string or is empty.", zh: "组件的 id 不是字符串，或为空。" },
  hint: { en: "name it after what it does, such as split", zh: "按它做的事起名，比如 split" },
  exitCode: exitCodes.usage,
  describe: (id: unknown) => ({
    what: { en: `a component's id is ${JSON.stringify(id)}`, zh: `一个组件的 id 是 ${JSON.stringify(id)}` },
    why: { en: "an id is a string with at least one character", zh: "id 是至少有一个字符的字符串" },
  }),
});

export const streamUnknownError = defineError({
  code: "SL-STREAM-UNKNOWN",
  meaning: {
    en: "A grouping names a stream that its source does not declare.",
    zh: "grouping 引用了上游组件没有声明的 stream。",
  },
  hint: {
    en: "declare it in declareOutputFields, or correct the stream's id",
    zh: "在 declareOutputFields 里声明它，或改正 stream 的 id",
  },
  exitCode: exitCodes.usage,
  describe: ({ id, streamId, sourceId, known }: { id: string; streamId: string; sourceId: string; known: string }) => ({
    what: {
      en: `bolt "${id}" subscribes to stream "${streamId}" of "${sourceId}", which it does not declare`,
      zh: `bolt“${id}”订阅了“${sourceId}”的 stream“${streamId}”，但后者没有声明它`,
    },
    why: {
      en: `"${sourceId}" declares: ${known || "no stream at all"}`,
      zh: `“${sourceId}”声明的 stream：${known || "无"}`,
    },
  }),
});

export const parallelismError = defineError({
  code: "SL-PARALLELISM",
  meaning: {
    en: "A parallelism or number of tasks is not a whole number from 1 to 10000.",
    zh: "并行度或 task 数不是 1 到 10000 的整数。",
  },
  hint: {
    en: "start with 1 and raise it when the component's capacity comes near 1.0",
    zh: "从 1 开始，等组件的 capacity 接近 1.0 时再调大",
  },
  exitCode: exitCodes.usage,
  describe: (what: Text, id: string, value: unknown, parallelismMax: number) => ({
    what: { en: `the ${what.en} of "${id}" is ${String(value)}`, zh: `“${id}”的${what.zh}是 ${String(value)}` },
    why: { en: `it must be a whole number from 1 to ${parallelismMax}`, zh: `它必须是 1 到 ${parallelismMax} 的整数` },
  }),
});

export function describeStream({ componentId, streamId }: Pick<InputSpec, "componentId" | "streamId">): Text {
  return { en: `stream "${streamId}" of "${componentId}"`, zh: `“${componentId}”的 stream“${streamId}”` };
}
