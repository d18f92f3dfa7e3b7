/** The texts of the board, in English and Chinese. */
import type { Catalogue, Translator } from "../../../platform/i18n/index.ts";

export const texts = {
  board: { en: "Board", zh: "看板" },
  live: { en: "Live", zh: "实时" },
  inactive: { en: "Not active", zh: "未激活" },
  lacksWorkers: { en: "Data from workers is missing", zh: "缺少 worker 的数据" },
  stale: { en: "Last updated {time}", zh: "最后更新于 {time}" },
  staleNote: { en: "As of {time}: {note}", zh: "截至 {time}：{note}" },
  failed: { en: "Can't update the board: {why}", zh: "无法更新看板：{why}" },
  notRunning: {
    en: 'Topology "{name}" is not running, or has been killed.',
    zh: "topology“{name}”未在运行，或已被终止。",
  },
  noTopologies: { en: "No topologies are running.", zh: "没有正在运行的 topology。" },
  choose: { en: "Choose a topology:", zh: "请选择 topology：" },
  loading: { en: "Loading…", zh: "正在加载…" },
  someEntries: { en: "top {shown} of {count}", zh: "{count} 项中的前 {shown} 项" },
  someRows: { en: "{shown} of {count} rows", zh: "{count} 行中的 {shown} 行" },
  others: { en: "Others", zh: "其他" },
  fullScreen: { en: "Full screen", zh: "全屏" },
  dark: { en: "Dark", zh: "深色" },
  light: { en: "Light", zh: "浅色" },
  language: { en: "中文", zh: "English" },
} as const satisfies Catalogue;

export type Translate = Translator<typeof texts>;
