/** Where joins differ from Apache Storm's, and the traps of its Streams API. */
import type { DifferenceGroup } from "./difference.ts";

export const joinDifferences: DifferenceGroup = {
  title: { en: "Joins and the Streams API", zh: "Join 与 Streams API" },
  rows: [
    {
      id: "left-join-null-key",
      when: {
        en: `A row has a null key in \`JoinBolt\`'s \`leftJoin\`. In a second left join, this applies to every row whose \
prior input had no match.`,
        zh: "在 `JoinBolt` 的 `leftJoin` 里，某一行的 key 是 null。对第二个 left join 来说，之前的输入没有匹配的每一行都是这样。",
      },
      storm: { en: "It drops the row.", zh: "丢弃这一行。" },
      stormLab: { en: "It keeps the row, with nulls.", zh: "保留这一行，缺少的值为 null。" },
      reason: { en: "A left join keeps every row, as in SQL.", zh: "和 SQL 一样，left join 保留每一行。" },
      isTrap: true,
    },
    {
      id: "join-wrong-name",
      when: {
        en: "A `JoinBolt` refers to a field or input that the bolt does not receive.",
        zh: "`JoinBolt` 用到了这个 bolt 收不到的字段或输入。",
      },
      storm: { en: "It emits nulls or no rows at all.", zh: "发出 null，或者不发出任何行。" },
      stormLab: {
        en: "It throws SL-JOIN or SL-JOIN-FIELD when the task starts.",
        zh: "在 task 启动时抛出 SL-JOIN 或 SL-JOIN-FIELD。",
      },
      reason: { en: "A misspelt name should not produce a wrong result.", zh: "写错名字不应该得到错误的结果。" },
    },
    {
      id: "join-select-blank",
      when: {
        en: "`select` has a space next to the field in `input:field`, such as before a comma.",
        zh: "在 `select` 的 `input:field` 里，字段名旁边有空格，例如在逗号之前。",
      },
      storm: { en: "The value is always null.", zh: "这个值总是 null。" },
      stormLab: { en: "It ignores the space.", zh: "忽略这个空格。" },
      reason: { en: "Storm ignores spaces around all other names.", zh: "对其他所有名字，Storm 都会忽略两边的空格。" },
      isTrap: true,
    },
    {
      id: "join-nested-null",
      when: {
        en: "A `JoinBolt` reads `outer.inner`, and the field `outer` is null.",
        zh: "`JoinBolt` 读取 `outer.inner`，而字段 `outer` 是 null。",
      },
      storm: { en: "It throws a NullPointerException.", zh: "抛出 NullPointerException。" },
      stormLab: { en: "The value is null.", zh: "这个值是 null。" },
      reason: {
        en: "Storm also returns null if a more deeply nested value is null.",
        zh: "更深层的值是 null 时，Storm 给出的也是 null。",
      },
    },
    {
      id: "streams-join-repeated-key",
      when: {
        en: "A Streams API join has a window, and a key is repeated on the side with more rows.",
        zh: "Streams API 的 join 带窗口，而行数较多的一侧有重复的 key。",
      },
      storm: { en: "Only the first row with that key is joined.", zh: "只有这个 key 的第一行能得到匹配。" },
      stormLab: {
        en: "It has no Streams API. `JoinBolt` and Trident joins produce every pair.",
        zh: "没有 Streams API。`JoinBolt` 和 Trident 的 join 会给出每一对。",
      },
      reason: { en: "Data should never be lost silently.", zh: "数据不应静默丢失。" },
      isTrap: true,
    },
    {
      id: "streams-branch-order",
      when: {
        en: "A value matches several predicates of `branch` in the Streams API.",
        zh: "一个值满足 Streams API 里 `branch` 的多个条件。",
      },
      storm: { en: "It picks an arbitrary match rather than the first.", zh: "任选其中一个，而不是第一个。" },
      stormLab: {
        en: "It has no Streams API. A bolt chooses the stream for each emit.",
        zh: "没有 Streams API。每次 emit 的 stream 由 bolt 自己选择。",
      },
      reason: { en: "Storm's result is unpredictable.", zh: "Storm 的结果不可预测。" },
      isTrap: true,
    },
  ],
};
