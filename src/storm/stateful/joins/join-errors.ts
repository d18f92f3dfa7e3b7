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
      en: "a field is a string: a name, or outer.inner for a nested value; only select takes input:name",
      zh: "字段是一个字符串：字段名，或表示嵌套值的 outer.inner；只有 select 接受 输入:字段名",
    },
    verbatim('new JoinBolt("orders", "userId").join("users", "id", "orders").select("item, users:name")'),
  );
}

export function invalidSelectorError(got: unknown): StormLabError {
  return createJoinError(
    { en: `${String(got)} is not a selector of JoinBolt`, zh: `${String(got)} 不是 JoinBolt 的 selector` },
    {
      en: "the first of three arguments says whether the inputs are named by their components or by their streams",
      zh: "三个参数中的第一个说明输入是按组件命名，还是按 stream 命名",
    },
    verbatim('new JoinBolt(JoinBolt.Selector.STREAM, "orders", "userId")'),
  );
}

export function joinedTwiceError(name: string): StormLabError {
  return createJoinError(
    { en: `"${name}" is already part of the join`, zh: `"${name}" 已经在这个 join 里了` },
    {
      en: "each input is joined once; the first argument of join and leftJoin names the new input",
      zh: "每个输入只能 join 一次；join 和 leftJoin 的第一个参数是新的输入",
    },
    { en: "write join(newInput, itsField, earlierInput)", zh: "写成 join(新的输入, 它的字段, 之前的输入)" },
  );
}

export function unknownPriorError(name: string, prior: unknown, joined: readonly string[]): StormLabError {
  return createJoinError(
    {
      en: `"${name}" is joined with "${String(prior)}", which is not part of the join yet`,
      zh: `"${name}" 要和 "${String(prior)}" 做 join，但后者还不在这个 join 里`,
    },
    {
      en: "the third argument of join and leftJoin names an earlier input, not a field",
      zh: "join 和 leftJoin 的第三个参数是之前的某个输入，不是字段",
    },
    { en: `name one of these: ${joined.join(", ")}`, zh: `请写其中之一：${joined.join("、")}` },
  );
}

export function noSelectError(): StormLabError {
  return createJoinError(
    { en: "a JoinBolt has no output fields", zh: "JoinBolt 没有输出字段" },
    {
      en: "select takes the output fields as one comma-separated string",
      zh: "输出字段由 select 给出：写在一个字符串里，用逗号分隔",
    },
    verbatim('.select("item, users:name")'),
  );
}

export function missingInputError(name: string, isStream: boolean, subscribed: readonly string[]): StormLabError {
  const kind = isStream ? { en: "stream", zh: " stream" } : { en: "component", zh: "组件" };
  return createJoinError(
    {
      en: `the join names the ${kind.en} "${name}", but its bolt does not subscribe to it`,
      zh: `join 里写了${padLatinStart(kind.zh)} "${name}"，但它的 bolt 没有订阅它`,
    },
    { en: `the bolt subscribes to: ${subscribed.join(", ")}`, zh: `这个 bolt 订阅了：${subscribed.join("、")}` },
    {
      en: "correct the name, or add a grouping for it. JoinBolt.Selector.STREAM names streams; the default is components",
      zh: "改正名字，或为它加上 grouping。JoinBolt.Selector.STREAM 表示按 stream 命名；默认按组件命名",
    },
  );
}

export function unjoinedInputError(name: string, joined: readonly string[]): StormLabError {
  return createJoinError(
    {
      en: `a JoinBolt subscribes to "${name}", which is not part of its join`,
      zh: `JoinBolt 订阅了 "${name}"，但它不在这个 join 里`,
    },
    { en: `the join has: ${joined.join(", ")}`, zh: `这个 join 里有：${joined.join("、")}` },
    {
      en: "add it with join or leftJoin, or remove its grouping",
      zh: "用 join 或 leftJoin 加上它，或去掉它的 grouping",
    },
  );
}

const joinFieldError = defineError({
  code: "SL-JOIN-FIELD",
  meaning: {
    en: "A JoinBolt names a field that its inputs do not have, or a nested key in a value that has no keys.",
    zh: "JoinBolt 用到了输入里没有的字段，或者在没有键的值里查找嵌套的键。",
  },
  hint: {
    en: "Correct the name. Write input:field for the field of one input, and outer.inner for a value in an object or a Map.",
    zh: "改正名字。某个输入的字段写成 input:field，对象或 Map 里的值写成 outer.inner。",
  },
});

export function unknownFieldError(name: string, known: readonly string[]): StormLabError {
  return joinFieldError({
    what: { en: `the inputs of the join have no field "${name}"`, zh: `join 的输入里没有字段 "${name}"` },
    why: { en: `their fields are: ${known.join(", ")}`, zh: `它们的字段是：${known.join("、")}` },
    hint: {
      en: "correct the name, or declare the field in the component that emits it",
      zh: "改正名字，或在发出它的组件里声明这个字段",
    },
    exitCode: exitCodes.usage,
  });
}

export function notNestedError(name: string, key: string, value: unknown): StormLabError {
  const type = Array.isArray(value) ? "list" : typeof value;
  return joinFieldError({
    what: { en: `"${name}" looks for "${key}" in a ${type}`, zh: `"${name}" 要在一个 ${type} 里查找 "${key}"` },
    why: {
      en: "a dot in a join's field selects a key of an object or a Map",
      zh: "join 的字段里，点号表示进入一个对象或 Map",
    },
    hint: {
      en: "emit an object in that field, or name the field without the dot",
      zh: "在这个字段里发出对象，或者只写字段名，不带点号",
    },
    exitCode: exitCodes.refused,
  });
}

const createJoinError = defineError({
  code: "SL-JOIN",
  meaning: {
    en: "A JoinBolt is incomplete, or its join names other inputs than its groupings.",
    zh: "JoinBolt 不完整，或者 join 里的输入与它的 grouping 不一致。",
  },
  hint: {
    en: 'Join and subscribe to each input: new JoinBolt("orders", "userId").join("users", "id", "orders").select("item, name").',
    zh: '每个输入写一次，并订阅每个输入：new JoinBolt("orders", "userId").join("users", "id", "orders").select("item, name")。',
  },
  exitCode: exitCodes.usage,
  describe: (what: ErrorParts["what"], why: ErrorParts["why"], hint: ErrorParts["hint"]) => ({
    what,
    why,
    hint,
  }),
});
