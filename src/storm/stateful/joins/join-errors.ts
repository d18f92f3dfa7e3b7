/** Defines the errors for invalid joins. */

import {
  defineError,
  type ErrorParts,
  exitCodes,
  padLatinStart,
  type StormLabError,
  verbatim,
} from "../../../platform/base/index.ts";

export function invalidFieldError(got: unknown): StormLabError {
  const shown = typeof got === "string" ? `"${got}"` : String(got);
  return createJoinError(
    { en: `a JoinBolt cannot use ${shown} as a field`, zh: `JoinBolt 不能把 ${shown} 当作字段` },
    {
      en: "a field must be a string: a name, or outer.inner for a nested value; only select accepts input:name",
      zh: "字段是一个字符串：字段名，或表示嵌套值的 outer.inner；只有 select 接受 输入:字段名",
    },
    verbatim('new JoinBolt("orders", "userId").join("users", "id", "orders").select("item, users:name")'),
  );
}

export function invalidSelectorError(got: unknown): StormLabError {
  return createJoinError(
    { en: `${String(got)} is not a valid JoinBolt selector`, zh: `${String(got)} 不是 JoinBolt 的 selector` },
    {
      en: "when there are three arguments, the first specifies whether inputs are identified by component or by stream",
      zh: "传入三个参数时，第一个参数指定按组件还是按 stream 标识输入",
    },
    verbatim('new JoinBolt(JoinBolt.Selector.STREAM, "orders", "userId")'),
  );
}

export function joinedTwiceError(name: string): StormLabError {
  return createJoinError(
    { en: `"${name}" is already part of the join`, zh: `“${name}”已在该 join 中` },
    {
      en: "each input can be joined only once; the first argument of join and leftJoin is the new input",
      zh: "每个输入只能 join 一次；join 和 leftJoin 的第一个参数是新的输入",
    },
    { en: "use join(newInput, itsField, earlierInput)", zh: "请使用 join(新输入, 新输入的字段, 已有输入)" },
  );
}

export function unknownPriorError(name: string, prior: unknown, joined: readonly string[]): StormLabError {
  return createJoinError(
    {
      en: `"${name}" is joined with "${String(prior)}", which is not part of the join yet`,
      zh: `“${name}”要与“${String(prior)}”进行 join，但后者尚未加入该 join`,
    },
    {
      en: "the third argument of join and leftJoin must be an earlier input, not a field",
      zh: "join 和 leftJoin 的第三个参数是之前的某个输入，不是字段",
    },
    { en: `specify one of: ${joined.join(", ")}`, zh: `请指定以下之一：${joined.join("、")}` },
  );
}

export function noSelectError(): StormLabError {
  return createJoinError(
    { en: "a JoinBolt has no output fields", zh: "JoinBolt 没有输出字段" },
    {
      en: "select takes the output fields as one comma-separated string",
      zh: "输出字段通过 select 指定，格式为逗号分隔的字符串",
    },
    verbatim('.select("item, users:name")'),
  );
}

export function missingInputError(name: string, isStream: boolean, subscribed: readonly string[]): StormLabError {
  const kind = isStream ? { en: "stream", zh: " stream" } : { en: "component", zh: "组件" };
  return createJoinError(
    {
      en: `the join refers to ${kind.en} "${name}", but the bolt does not subscribe to it`,
      zh: `join 引用了${padLatinStart(kind.zh)}“${name}”，但 bolt 未订阅该输入`,
    },
    { en: `the bolt subscribes to: ${subscribed.join(", ")}`, zh: `这个 bolt 订阅了：${subscribed.join("、")}` },
    {
      en: `correct the name, or add a grouping for that input. Inputs are component ids by default, or stream ids with \
JoinBolt.Selector.STREAM`,
      zh: "请更正名称，或为该输入添加 grouping。输入默认按组件标识，使用 JoinBolt.Selector.STREAM 时按 stream 标识",
    },
  );
}

export function unjoinedInputError(name: string, joined: readonly string[]): StormLabError {
  return createJoinError(
    {
      en: `a JoinBolt subscribes to "${name}", which is not part of its join`,
      zh: `JoinBolt 订阅了“${name}”，但 join 中不包含该输入`,
    },
    { en: `inputs of the join: ${joined.join(", ")}`, zh: `join 的输入：${joined.join("、")}` },
    {
      en: "add it with join or leftJoin, or remove its grouping",
      zh: "请用 join 或 leftJoin 添加该输入，或删除其 grouping",
    },
  );
}

const joinFieldError = defineError({
  code: "SL-JOIN-FIELD",
  meaning: {
    en: "A JoinBolt refers to a field that its inputs do not have, or to a nested key in a value that has no keys.",
    zh: "JoinBolt 用到了输入里没有的字段，或者在没有键的值里查找嵌套的键。",
  },
  hint: {
    en: "Correct the name. Use input:field for a field of a specific input, and outer.inner for a value inside an object or a Map.",
    zh: "改正名字。某个输入的字段写成 input:field，对象或 Map 里的值写成 outer.inner。",
  },
});

export function unknownFieldError(name: string, known: readonly string[]): StormLabError {
  return joinFieldError({
    what: { en: `field "${name}" does not exist in any input of the join`, zh: `join 的输入中不存在字段“${name}”` },
    why: { en: `available fields: ${known.join(", ")}`, zh: `可用字段：${known.join("、")}` },
    hint: {
      en: "correct the name, or declare the field in the component that emits it",
      zh: "请更正名称，或在发出该字段的组件中声明",
    },
    exitCode: exitCodes.usage,
  });
}

export function notNestedError(name: string, key: string, value: unknown): StormLabError {
  const type = Array.isArray(value) ? "list" : typeof value;
  return joinFieldError({
    what: {
      en: `"${name}" tries to look up key "${key}" in a ${type}`,
      zh: `“${name}”试图在 ${type} 类型的值中查找键“${key}”`,
    },
    why: {
      en: "a dot in a join field selects a key from an object or a Map",
      zh: "join 字段中的点号用于访问对象或 Map 的键",
    },
    hint: {
      en: "emit an object in that field, or use the field name without the dot",
      zh: "在这个字段里发出对象，或者只写字段名，不带点号",
    },
    exitCode: exitCodes.refused,
  });
}

const createJoinError = defineError({
  code: "SL-JOIN",
  meaning: {
    en: "A JoinBolt is incomplete, or the inputs of its join do not match its groupings.",
    zh: "JoinBolt 不完整，或者 join 里的输入与它的 grouping 不一致。",
  },
  hint: {
    en: 'Join and subscribe to each input: new JoinBolt("orders", "userId").join("users", "id", "orders").select("item, name").',
    zh: '请对每个输入进行 join 并订阅：new JoinBolt("orders", "userId").join("users", "id", "orders").select("item, name")。',
  },
  exitCode: exitCodes.usage,
  describe: (what: ErrorParts["what"], why: ErrorParts["why"], hint: ErrorParts["hint"]) => ({
    what,
    why,
    hint,
  }),
});
