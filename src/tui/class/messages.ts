/** All texts of the board. */
import { type Catalogue, createTranslator, type Language, type Translator } from "../../platform/i18n/index.ts";

const boardMessages = {
  class: { en: "class", zh: "课堂" },
  here: { en: "{count|student}", zh: "{count} 名学生" },
  stuck: { en: "{count} stuck", zh: "{count} 人卡住" },
  finished: { en: "{count} finished", zh: "{count} 人完成" },
  notServed: { en: "class serve does not run", zh: "class serve 没有运行" },
  name: { en: "student", zh: "学生" },
  number: { en: "student {number}", zh: "学生 {number}" },
  atIt: { en: "for", zh: "已用" },
  minutes: { en: "{minutes} min", zh: "{minutes} 分" },
  seen: { en: "last check saw", zh: "最近一次检查看到" },
  students: { en: "students at it", zh: "正在做的人数" },
  median: { en: "median minutes", zh: "用时中位数（分）" },
  isFinished: { en: "finished", zh: "已完成" },
  silent: { en: "[no contact {time}]", zh: "[失去联系 {time}]" },
  "not-begun": { en: "[joined {time} ago, has not begun]", zh: "[加入 {time}，还没有开始]" },
  breaks: { en: "[breaks: {promise}]", zh: "[违反：{promise}]" },
  idle: { en: "[idle]", zh: "[停滞]" },
  hasLeft: { en: "left the class", zh: "已离开" },
  nobody: { en: "Nobody has joined yet: storm-lab class join {word}", zh: "还没有人加入：storm-lab class join {word}" },
  noClass: {
    en: "There is no class yet. Teachers type storm-lab class serve, students storm-lab class join CODE",
    zh: "还没有课堂。教师输入 storm-lab class serve，学生输入 storm-lab class join 口令",
  },
  step: { en: "step", zh: "步骤" },
  took: { en: "took", zh: "用时" },
  hints: { en: "hints", zh: "提示" },
  predicted: { en: "predicted", zh: "预测" },
  came: { en: "came true", zh: "实际" },
  notBegun: { en: "has not begun this lab", zh: "还没有开始这个实验" },
  say: { en: "say", zh: "广播" },
  fault: { en: "fault", zh: "故障" },
  order: { en: "order", zh: "排序" },
  names: { en: "names", zh: "姓名" },
  lab: { en: "lab", zh: "实验" },
  table: { en: "table", zh: "导出" },
  remove: { en: "remove", zh: "移除" },
  look: { en: "look", zh: "查看" },
  back: { en: "back", zh: "返回" },
  quit: { en: "quit", zh: "退出" },
  send: { en: "send", zh: "发送" },
  choose: { en: "choose", zh: "选择" },
  cancel: { en: "cancel", zh: "取消" },
  toEveryone: { en: "To everyone", zh: "对全班" },
  writeNote: { en: "write a note", zh: "写一条消息" },
  unlock: { en: "let everyone go on from step {step}, {title}", zh: "让全班可以跳过第 {step} 步：{title}" },
  faultFor: {
    en: "For the clusters of the {count|student} who agreed to it",
    zh: "作用于同意参加的 {count} 名学生的集群",
  },
  note: { en: "note: ", zh: "消息：" },
  sent: { en: "Sent to everyone. They see it beside their labs.", zh: "已发送给全班，会显示在他们的实验里。" },
  sentFault: { en: "All students who agreed to it get the fault now.", zh: "正在向同意参加的学生的集群注入故障。" },
  confirmRemove: {
    en: "Remove {names} and all their records? y/n",
    zh: "移除 {names} 并删除其全部记录？y/n",
  },
  ofAddress: { en: "all {count} students from {address}", zh: "来自 {address} 的全部 {count} 名学生" },
  removed: { en: "Removed: {names}.", zh: "已移除：{names}。" },
  wrote: { en: "wrote {file}", zh: "已写入 {file}" },
  byStuck: { en: "longest at a step first", zh: "在一步上停留最久的在前" },
  byName: { en: "by name", zh: "按姓名" },
  bySteps: { en: "fewest steps first", zh: "完成步骤最少的在前" },
} as const satisfies Catalogue;

export type BoardTranslator = Translator<typeof boardMessages>;

export function getBoardTranslator(language: Language): BoardTranslator {
  return createTranslator(boardMessages, language);
}
