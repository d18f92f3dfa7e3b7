/** The texts of the lab commands. The labs have texts of their own. */

import type { Catalogue, Translator } from "../../../../platform/i18n/index.ts";
import { stepMessages } from "../../../../teaching/lab-engine/index.ts";

export type LabTranslator = Translator<typeof labMessages>;

export const labMessages = {
  ...stepMessages,
  lab: { en: "Lab {number}: {title}", zh: "实验 {number}：{title}" },
  position: { en: "step {step} of {steps}, {kind}", zh: "第 {step} 步，共 {steps} 步，{kind}" },
  read: { en: "read", zh: "阅读" },
  do: { en: "do", zh: "动手" },
  predict: { en: "predict", zh: "预测" },
  break: { en: "break", zh: "破坏" },
  observe: { en: "observe", zh: "观察" },
  exercise: { en: "on your own", zh: "独立练习" },
  minutes: { en: "{minutes|minute}", zh: "{minutes} 分钟" },
  folder: { en: "folder   {folder}", zh: "文件夹   {folder}" },
  cluster: { en: "cluster  {cluster}", zh: "集群     {cluster}" },
  terminal: {
    en: "First, run this in the terminal you will use for the lab:",
    zh: "请先在用于实验的终端中运行：",
  },
  ports: {
    en: "ports    {moved} instead of {port}, and so on, because the usual ports are in use or reserved",
    zh: "端口     {port} 等端口在这台机器上已被占用或预留，本实验改用 {moved} 等",
  },
  usesCluster: {
    en: 'This lab uses the storm-lab cluster "{name}".',
    zh: "这个实验使用 storm-lab 集群“{name}”。",
  },
  createsCluster: {
    en: 'This lab uses a new storm-lab cluster, "{name}", on this machine.',
    zh: "这个实验将在本机新建并使用 storm-lab 集群“{name}”。",
  },
  startsCluster: {
    en: "In this lab, you start a storm-lab cluster yourself.",
    zh: "在这个实验里，你将自己启动一个 storm-lab 集群。",
  },
  notHandBuilt: {
    en: "The lab does not use the cluster described in {file}.",
    zh: "实验不会使用 {file} 所指的集群。",
  },
  resumed: { en: "Continuing where you left off.", zh: "从上次的进度继续。" },
  labChanged: {
    en: "This lab has changed since you started it. Your own changes were kept.",
    zh: "这个实验在你开始之后有过更新。你自己的修改都已保留。",
  },
  filesAdded: { en: "New files: {paths}", zh: "新增的文件：{paths}" },
  filesUpdated: { en: "Updated, because you had not changed them: {paths}", zh: "已更新（你没有修改过）：{paths}" },
  filesRemoved: { en: "No longer used, and moved to: {paths}", zh: "不再使用，已移到：{paths}" },
  filesKept: {
    en: "Kept as they are, with the lab's new version beside each in NAME{suffix}: {paths}",
    zh: "保持原样，实验的新版本在旁边的 NAME{suffix} 文件中：{paths}",
  },
  takeNewFiles: {
    en: "To switch to the new versions, run `storm-lab lab reset step`. It moves your versions to before-reset.",
    zh: "如需改用新版本，请运行 `storm-lab lab reset step`，你的版本会移到 before-reset。",
  },
  checking: { en: "checking …", zh: "正在检查……" },
  languages: {
    en: `You can write the lab programs in either of two languages. Later labs use the same choice; change it with \`lab \
start --in\`.
  1  Java         Storm's own API; needs JDK 17 or later, but not Maven
  2  TypeScript   nothing else to install, and starts faster`,
    zh: `实验里的程序可以用两种语言来写。后面的实验会沿用你的选择；用 lab start --in 可以更改。
  1  Java         使用 Storm 自己的 API；需要 JDK 17 或更高版本，不需要 Maven
  2  TypeScript   不需要别的软件，启动更快`,
  },
  whichLanguage: { en: "Which language?", zh: "用哪种语言？" },
  language: { en: "the language", zh: "语言" },
  alsoInJava: {
    en: "This lab starts in TypeScript. To use Java in this and later labs, run: storm-lab lab start {number} --in java",
    zh: "此实验默认使用 TypeScript。如需在本实验及后续实验中使用 Java，请运行：storm-lab lab start {number} --in java",
  },
  sources: {
    en: "sources  src/main/java/org/example   (in IntelliJ IDEA, open the folder above, with JDK 17)",
    zh: "源文件   src/main/java/org/example   （在 IntelliJ IDEA 里打开上面的文件夹，并选择 JDK 17）",
  },
  noCode: { en: "no code", zh: "不写代码" },
  keysFailure: {
    en: "{step} of {steps}   Enter: next   b: back   e: end   q: quit",
    zh: "第 {step} 步，共 {steps} 步   回车：下一步   b：后退   e：末尾   q：退出",
  },
  finished: { en: "Lab {number} is complete.", zh: "实验 {number} 已完成。" },
  reading: {
    en: "read     storm-lab docs book/{chapter}\nsource   storm-lab docs {source}   (storm-lab's own implementation)",
    zh: "阅读     storm-lab docs book/{chapter}\n源码     storm-lab docs {source}   （storm-lab 自己的实现）",
  },
  another: {
    en: "next     storm-lab lab start {number}   or   storm-lab lab report",
    zh: "接下来   storm-lab lab start {number}   或   storm-lab lab report",
  },
  last: {
    en: "next     storm-lab lab report   storm-lab lab list",
    zh: "接下来   storm-lab lab report   storm-lab lab list",
  },
  nextStepHint: { en: "next     storm-lab lab next", zh: "接下来   storm-lab lab next" },
  doIt: {
    en: "then     storm-lab lab check   (stuck? storm-lab lab hint)",
    zh: "然后     storm-lab lab check   （卡住了？storm-lab lab hint）",
  },
  answer: { en: "then     storm-lab lab predict {choices}", zh: "然后     storm-lab lab predict {choices}" },
  keysDone: { en: "Enter next · q quit", zh: "回车 下一步 · q 退出" },
  keysWait: { en: "h hint · q quit · checked automatically", zh: "h 提示 · q 退出 · 自动检查" },
  keySkip: { en: "s skip", zh: "s 跳过" },
  skipByCommand: { en: "skip     storm-lab lab next --skip", zh: "跳过     storm-lab lab next --skip" },
  onlyExercises: { en: "Only exercises can be skipped.", zh: "只有独立练习可以跳过。" },
  returnLater: {
    en: "later    storm-lab lab start {number}   returns to the skipped exercise",
    zh: "稍后     storm-lab lab start {number}   回到跳过的练习",
  },
  keyReplace: { en: "u submit and check", zh: "u 提交并检查" },
  replaceByCommand: {
    en: "submit   storm-lab {args}   (same as pressing u)",
    zh: "提交     storm-lab {args}   （相当于按 u）",
  },
  keysPredict: { en: "{choices} your prediction · h hint · q quit", zh: "{choices} 你的预测 · h 提示 · q 退出" },
  left: {
    en: "Your progress is saved; run `storm-lab lab start` to resume. Nothing was stopped.",
    zh: "进度已保存，运行 `storm-lab lab start` 可继续。未停止任何进程。",
  },
  kept: { en: "your own files were kept: {files}", zh: "你自己的文件已保留：{files}" },
  resetStep: { en: "The step was reset.", zh: "已重置当前步骤。" },
  resetLab: { en: "The lab was reset.", zh: "已重置实验。" },
  killedTopology: { en: 'killed topology "{name}"', zh: "已终止 topology“{name}”" },
  schedulerRemoved: { en: "nimbus is using Storm's scheduler again", zh: "nimbus 已换回 Storm 的调度器" },
  healed: { en: "healed: {what}", zh: "已修复：{what}" },
  nothingToHeal: { en: "nothing to heal", zh: "没有需要修复的故障" },
  solutionLaid: { en: "The solution is in {folder}", zh: "答案位于 {folder}" },
  solutionActs: { en: "and then", zh: "然后" },
  goesOn: { en: "(keeps running in terminal “{name}”)", zh: "（一直运行：终端“{name}”）" },
  stops: { en: "Ctrl-C in terminal “{name}”", zh: "在终端“{name}”里按 Ctrl-C" },
  writes: { en: "the file {file}:", zh: "文件 {file}：" },
  edits: { en: "in {file}:", zh: "在 {file} 里：" },
  byHand: { en: "by hand: {what}", zh: "动手：{what}" },
  wrote: { en: "wrote {file}", zh: "已写入 {file}" },
  exported: {
    en: "wrote {file}, which contains only: {paths}\nStudents should run: {command}",
    zh: "已生成 {file}，仅包含：{paths}\n请学生运行：{command}",
  },
  verified: { en: "{count} stages produced the expected result", zh: "{count} 个阶段的结果都符合预期" },
  undecidedSolution: {
    en: `\`check\` cannot determine whether your solution is correct, so no student could finish this step, and \
\`grade\` will reject the lab. Change the solution or the task to fix the cause above, or remove this check \
from lab.yaml.`,
    zh: "`check` 无法判断你的答案是否正确，因此学生无法完成这一步，`grade` 也会拒绝此实验。请修改答案或题目以消除上述原因，或从 lab.yaml 中删除这项检查。",
  },
  undecidedAnswer: {
    en: '`check` cannot determine that this answer is wrong. `grade` would give it the status "review" and leave the decision to you.',
    zh: "`check` 无法判定这份答案有误。`grade` 会将其标为 review，由你决定。",
  },
  unverified: {
    en: "skipped {lab}: it requires {needs}, so it is only verified when specified explicitly",
    zh: "已跳过 {lab}：该实验需要 {needs}，仅在明确指定时才会验证",
  },
  teacherNow: { en: "Your teacher: {text}", zh: "老师：{text}" },
  teacherAgo: { en: "Your teacher, {minutes} min ago: {text}", zh: "老师（{minutes} 分钟前）：{text}" },
  unlocked: {
    en: "you may skip step {step} ({title}): press Enter or run `storm-lab lab next`",
    zh: "第 {step} 步“{title}”可以直接跳过：按回车，或输入 storm-lab lab next",
  },
  faultBrought: {
    en: "`{command}` was just run on your cluster. What do you see? Run `storm-lab lab undo` to heal it.",
    zh: "刚刚在你的集群上执行了 `{command}`。你观察到了什么？运行 `storm-lab lab undo` 可以恢复。",
  },
  faultFailed: {
    en: "`{command}` could not be run on your cluster: {reason}",
    zh: "未能在你的集群上执行 `{command}`：{reason}",
  },
  faultNowhere: {
    en: "`{command}` was sent to the whole class, but you have no cluster at the moment.",
    zh: "`{command}` 已发给全班，但你当前没有集群。",
  },
  course: { en: "The course", zh: "课程" },
  electives: { en: "Electives and other labs", zh: "选做及其他实验" },
  stateNew: { en: "not started", zh: "未开始" },
  stateWorking: { en: "step {step} of {steps}", zh: "第 {step}/{steps} 步" },
  stateDone: { en: "finished", zh: "已完成" },
  start: { en: "start    storm-lab lab start 1", zh: "开始     storm-lab lab start 1" },
} as const satisfies Catalogue;
