/** Where ticks, keys and the values of other languages differ from Apache Storm's. */
import type { DifferenceGroup } from "./difference.ts";

export const tickAndValueDifferences: DifferenceGroup = {
  title: { en: "Ticks and values", zh: "tick 与值" },
  rows: [
    {
      id: "tick-in-window",
      when: { en: "A windowed bolt receives tick tuples.", zh: "窗口 bolt 收到 tick。" },
      storm: { en: "It treats a tick like any other tuple in the window.", zh: "把 tick 当作窗口里普通的 tuple。" },
      stormLab: { en: "It excludes ticks from the window.", zh: "不把 tick 放进窗口。" },
      reason: {
        en: "A tick has none of the window's fields and would change its counts.",
        zh: "tick 没有窗口需要的字段，还会改变窗口的计数。",
      },
      isTrap: true,
    },
    {
      id: "last-tick",
      when: {
        en: "`storm-lab local` finishes, and a bolt has requested ticks.",
        zh: "`storm-lab local` 结束，而某个 bolt 需要 tick。",
      },
      storm: {
        en: "A topology never finishes, so there is no final tick.",
        zh: "topology 没有终点，也没有最后一个 tick。",
      },
      stormLab: { en: "The bolt receives one final tick.", zh: "这个 bolt 会再收到一个 tick。" },
      reason: {
        en: "A bolt that emits its results on each tick would otherwise show nothing in a short run.",
        zh: "只在 tick 时给出结果的 bolt，在很短的运行里什么也不会显示。",
      },
    },
    {
      id: "tick-interval-zero",
      when: { en: "The tick interval is 0.", zh: "tick 的间隔是 0。" },
      storm: { en: "It floods the bolt with ticks.", zh: "向 bolt 不停地发送大量 tick。" },
      stormLab: { en: "It rejects the setting with SL-CONF-VALUE.", zh: "以 SL-CONF-VALUE 拒绝这个设置。" },
      reason: { en: "A flood of ticks is never intended.", zh: "大量发送 tick 不可能是用户的本意。" },
      isTrap: true,
    },
    {
      id: "bytes-as-key",
      when: {
        en: "A state, group or join key is a byte array.",
        zh: "状态、分组或 join 的 key 是字节数组。",
      },
      storm: { en: "In memory, two arrays are never the same key.", zh: "在内存里，两个数组永远不是同一个 key。" },
      stormLab: { en: "Arrays with the same content are the same key.", zh: "内容相同的数组是同一个 key。" },
      reason: {
        en: "Storm's fields grouping also compares the content.",
        zh: "Storm 的 fields grouping 也是按内容来分的。",
      },
    },
    {
      id: "python-infinity",
      when: { en: "A Python component emits an infinity.", zh: "Python 组件发出无穷大。" },
      storm: { en: 'The next bolt receives the string `"Infinity"`.', zh: '下一个 bolt 收到字符串 `"Infinity"`。' },
      stormLab: { en: "The next bolt receives the number.", zh: "下一个 bolt 收到这个数。" },
      reason: { en: "A value should arrive as it was emitted.", zh: "值到达时应该和发出时一样。" },
    },
    {
      id: "python-whole-float",
      when: {
        en: "A Python component emits a float with an integer value, such as `2.0`.",
        zh: "Python 组件发出整数值的 float，例如 `2.0`。",
      },
      storm: { en: "The next Python bolt receives the float `2.0`.", zh: "下一个 Python bolt 收到 float `2.0`。" },
      stormLab: { en: "It receives the int `2`.", zh: "它收到 int `2`。" },
      reason: { en: "JavaScript has one type for both.", zh: "JavaScript 里两者是同一种类型。" },
    },
    {
      id: "negative-zero",
      when: { en: "A Python component emits `-0.0`.", zh: "Python 组件发出 `-0.0`。" },
      storm: { en: "The next Python bolt receives `-0.0`.", zh: "下一个 Python bolt 收到 `-0.0`。" },
      stormLab: { en: "It receives `0`.", zh: "它收到 `0`。" },
      reason: {
        en: "This is also a float with an integer value, and the two are equal.",
        zh: "它也是整数值的浮点数，而且两者相等。",
      },
    },
  ],
};
