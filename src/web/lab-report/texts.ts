/** The texts of a lab report. The Chinese headings follow the usual form of a Chinese lab report (实验报告). */
import { type Catalogue, createTranslator, type Translator } from "../../platform/i18n/index.ts";
import { reportPaths } from "../../teaching/lab-engine/index.ts";
import type { LabReport } from "./collect.ts";

export const texts = {
  report: { en: "Lab report", zh: "实验报告" },
  lab: { en: "Lab {number} · {title}", zh: "实验 {number} · {title}" },
  name: { en: "Name", zh: "姓名" },
  number: { en: "Student number", zh: "学号" },
  className: { en: "Class", zh: "班级" },
  environment: { en: "Software", zh: "实验环境" },
  started: { en: "Started", zh: "开始时间" },
  finished: { en: "Finished", zh: "完成时间" },
  stepsDone: { en: "Steps done", zh: "完成步骤" },
  mark: { en: "Mark", zh: "成绩" },
  goals: { en: "1. Objectives", zh: "一、实验目的" },
  graphs: { en: "2. Topology", zh: "二、Topology 结构" },
  steps: { en: "3. Steps and results", zh: "三、实验步骤与结果" },
  changes: { en: "4. Code changes", zh: "四、代码修改" },
  summary: { en: "5. Conclusions", zh: "五、实验总结" },
  figure: { en: "Figure {number}", zh: "图 {number}" },
  inSteps: { en: "step {steps}", zh: "步骤 {steps}" },
  tasks: { en: "{count|task}", zh: "{count} 个 task" },
  executors: { en: "{count|executor}", zh: "{count} 个 executor" },
  noGraph: { en: "No topology graph was recorded in this lab.", zh: "本实验没有记录到 topology 结构图。" },
  notDone: { en: "not done", zh: "未完成" },
  seconds: { en: "done in {seconds} s", zh: "已完成，用时 {seconds} 秒" },
  minutes: { en: "done in {minutes} min {seconds} s", zh: "已完成，用时 {minutes} 分 {seconds} 秒" },
  hints: { en: "{count|hint}", zh: "看过 {count} 条提示" },
  solutionShown: { en: "solution viewed", zh: "看过答案" },
  prediction: { en: "Prediction: {answer}", zh: "预测：{answer}" },
  actual: { en: "Actual outcome: {answer}", zh: "实际结果：{answer}" },
  seen: { en: "Observed: {seen}", zh: "检查结果：{seen}" },
  sameOutput: { en: "same output as in step {step}", zh: "输出与步骤 {step} 相同" },
  legend: {
    en: "The current source files compared with the starter code: + marks an added line and - a removed line.",
    zh: "当前源文件与起始代码的对比：+ 表示新增的行，- 表示删除的行。",
  },
  noChanges: { en: "No source files differ from the starter code.", zh: "源文件与起始代码相同，没有修改。" },
  added: { en: "new file", zh: "新文件" },
  changed: { en: "modified", zh: "已修改" },
  deleted: { en: "deleted", zh: "已删除" },
  skipped: { en: "not compared", zh: "未对比" },
  unprintable: {
    en: "Not shown: the file is too large, is not plain text, or has a name that Windows does not allow.",
    zh: "未显示：文件太大、不是普通文本，或者文件名在 Windows 上无效。",
  },
  noFolder: {
    en: "Code changes are not shown because the lab folder was moved or is not on this computer.",
    zh: "缺少代码修改：实验文件夹已被移动，或者不在这台电脑上。",
  },
  noRecords: {
    en: "The saved results in {folder} are missing or damaged for these steps: {steps}. Only their latest check is shown.",
    zh: "步骤 {steps} 保存在 {folder} 里的结果已丢失或损坏，因此只显示最近一次检查的结果。",
  },
  otherVersion: {
    en: "This work was done with a different version of the lab, so some code changes may come from differences in the starter code.",
    zh: "做实验时用的是另一个版本，所以部分代码差异可能来自起始代码的不同。",
  },
  origin: {
    en: "The results were recorded on the student's computer when each step was checked. Long output is shortened.",
    zh: "以上结果是检查各个步骤时在学生的电脑上记录的。过长的输出有删节。",
  },
} as const satisfies Catalogue;

export type Translate = Translator<typeof texts>;

/** Returns one sentence for each thing that the report lacks. */
export function listGaps({ steps, changes, isOtherVersion, language }: LabReport): string[] {
  const t = createTranslator(texts, language);
  const missing = steps.flatMap(({ isRecordMissing }, index) => (isRecordMissing ? index + 1 : []));
  return [
    ...(changes === null ? [t("noFolder")] : []),
    ...(missing.length > 0 ? [t("noRecords", { steps: missing.join(", "), folder: reportPaths.steps })] : []),
    ...(isOtherVersion && changes !== null && changes.length > 0 ? [t("otherVersion")] : []),
  ];
}
