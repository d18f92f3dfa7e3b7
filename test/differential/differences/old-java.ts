/** The values that Java programs for Storm 0.x and 1.x get. test/interop/client/old-values.test.ts checks them. */
import type { DifferenceGroup } from "./difference.ts";

const asInStorm1 = (source: string) => ({
  en: `This matches Storm 1.1.1; compare \`${source}\` in both versions. Storm 2.6 changed its JSON library.`,
  zh: `与 Storm 1.1.1 的行为一致，可对比两个版本的 \`${source}\`。Storm 2.6 更换了 JSON 库。`,
});
const mixedTypes = {
  en: "A small integer is an `Integer`, and a fraction of more than 18 characters is a `BigDecimal`.",
  zh: "较小的整数是 `Integer`，超过 18 个字符的小数是 `BigDecimal`。",
};
const oldTypes = {
  en: "Every integer is a `Long` and every fraction a `Double`, at any depth.",
  zh: "无论嵌套多深，整数都是 `Long`，小数都是 `Double`。",
};
const fromTupleImpl = {
  en: "This matches Storm 1.1.1; compare `TupleImpl` in both versions.",
  zh: "与 Storm 1.1.1 的行为一致，可对比两个版本的 `TupleImpl`。",
};

export const oldJavaDifferences: DifferenceGroup = {
  title: { en: "Java programs for Storm 1", zh: "为 Storm 1 编写的 Java 程序" },
  rows: [
    {
      id: "old-conf-numbers",
      when: { en: "A component reads a number from the configuration.", zh: "组件从配置里读取数字。" },
      storm: mixedTypes,
      stormLab: oldTypes,
      reason: asInStorm1("Utils.fromCompressedJsonConf"),
    },
    {
      id: "old-subprocess-numbers",
      when: { en: "A subprocess emits a number.", zh: "子进程发出数字。" },
      storm: mixedTypes,
      stormLab: oldTypes,
      reason: asInStorm1("JsonSerializer"),
    },
    {
      id: "old-stored-numbers",
      when: {
        en: "Trident reads a state or a spout's metadata from JSON.",
        zh: "Trident 从 JSON 读取状态或 spout 的元数据。",
      },
      storm: mixedTypes,
      stormLab: oldTypes,
      reason: asInStorm1("TransactionalState"),
    },
    {
      id: "old-direct-subprocess-emit",
      when: { en: "A subprocess emits directly to a task.", zh: "子进程直接向某个 task 发出 tuple。" },
      storm: { en: "The worker fails with a ClassCastException.", zh: "worker 因 ClassCastException 而出错。" },
      stormLab: { en: "The task receives the tuple.", zh: "该 task 收到这个 tuple。" },
      reason: asInStorm1("JsonSerializer"),
    },
    {
      id: "old-drpc-answer",
      when: {
        en: "A Trident DRPC result contains a char or an instance of a custom class.",
        zh: "Trident 的 DRPC 结果里有 char 或自定义类的对象。",
      },
      storm: {
        en: "It writes the values of the object's getters, or `{}` if there are none.",
        zh: "写出对象各个 getter 的值；没有 getter 时写出 `{}`。",
      },
      stormLab: { en: "It writes `toString()`, without quotes.", zh: "写出 `toString()` 的结果，不加引号。" },
      reason: asInStorm1("ReturnResultsReducer"),
      isTrap: true,
    },
    {
      id: "old-values-cast",
      when: { en: "A bolt casts `getValues()` to `Values`.", zh: "bolt 把 `getValues()` 强制转换成 `Values`。" },
      storm: { en: "The cast fails in local mode.", zh: "在本地模式下转换会失败。" },
      stormLab: { en: "It works for a tuple from the same worker.", zh: "对来自同一个 worker 的 tuple，转换会成功。" },
      reason: fromTupleImpl,
    },
    {
      id: "old-tuple-text",
      when: { en: "A bolt prints a tuple.", zh: "bolt 打印一个 tuple。" },
      storm: { en: "Two timestamps follow the values.", zh: "值的后面还有两个时间戳。" },
      stormLab: { en: "The text ends with the values.", zh: "文本以值结尾。" },
      reason: fromTupleImpl,
    },
  ],
};
