/** The notes on a board's panels. */
import type { Catalogue } from "../../../platform/i18n/index.ts";

export const texts = {
  noResult: { en: 'No data in "{name}".', zh: "“{name}”暂无数据。" },
  otherResults: {
    en: 'No data in "{name}". Results with data: {names}',
    zh: "“{name}”暂无数据。有数据的结果：{names}",
  },
  noKey: { en: 'No data for the entry "{name}".', zh: "条目“{name}”暂无数据。" },
  unreadKey: { en: '"{name}" is not in the first {count} rows.', zh: "前 {count} 行中没有“{name}”。" },
  noColumn: { en: 'No column named "{name}".', zh: "没有名为“{name}”的列。" },
  whichColumn: {
    en: 'Set "column" in board.yaml to one of: {names}',
    zh: "请在 board.yaml 中将 column 设为以下之一：{names}",
  },
  noNumbers: { en: "This chart needs numbers.", zh: "此图表需要数值。" },
  repeatedKeys: { en: "This chart needs one value per key.", zh: "此图表要求每个 key 只有一个值。" },
  negative: { en: "A pie chart can't show negative values.", zh: "饼图无法显示负数。" },
  allZero: { en: "A pie chart needs a value above 0.", zh: "饼图需要至少一个大于 0 的值。" },
  skippedOne: { en: "1 entry left out (not a number)", zh: "已略去 1 项（不是数值）" },
  skipped: { en: "{count} entries left out (not numbers)", zh: "已略去 {count} 项（不是数值）" },
  tooManyRows: { en: "Too many rows for this chart: {count}.", zh: "行数过多，无法绘制此图表：{count} 行。" },
  onePoint: { en: "The chart appears with the second point.", zh: "有第二个数据点后显示曲线。" },
  sum: { en: "sum of {count}", zh: "{count} 项之和" },
  count: { en: "count", zh: "条目数" },
  top: { en: "top {shown} of {count}", zh: "{count} 项中的前 {shown} 项" },
  morePanels: {
    en: "{count} more results don't fit. Choose the panels in board.yaml.",
    zh: "还有 {count} 个结果未显示。可在 board.yaml 中选择面板。",
  },
} as const satisfies Catalogue;
