/** The texts of the class commands. */

import type { Catalogue, Language, Translator } from "../../../../platform/i18n/index.ts";
import { createAdviceTranslator } from "../../../advice.ts";

export type ClassTranslator = Translator<typeof classMessages>;

export const classMessages = {
  open: {
    en: 'Class "{name}" is open, with {count|student}.\nStudents can press J in the dashboard, or run',
    zh: "课堂“{name}”已开放，共 {count} 名学生。学生可在仪表盘中按 J，或运行",
  },
  roster: { en: "The roster has {students}.", zh: "名单里有 {students}。" },
  others: { en: "Join codes for this computer's other networks", zh: "本机其他网络的口令" },
  otherClasses: {
    en: "Your other classes: {names}. To open one instead, run: storm-lab class serve NAME",
    zh: "你的其他课堂：{names}。要改为开放其中一个：storm-lab class serve NAME",
  },
  moved: {
    en: "This computer's address has changed. No work will arrive until students rejoin with the new code.",
    zh: "本机地址已变更。学生用新口令重新加入后，才能继续接收他们的实验。",
  },
  alone: {
    en: "This machine is not on a network, so this join code only works locally. A new code will appear when you connect.",
    zh: "本机没有连接网络，所以这个口令只能在本机使用。请连接网络，新的口令会显示在这里。",
  },
  askForget: {
    en: "Delete these classes, including all students' files and marks? This cannot be undone.",
    zh: "删除这些课堂，以及其中全部学生的文件和成绩？此操作无法撤销。",
  },
  nothingKept: { en: "This computer has no classes.", zh: "本机没有保存任何课堂。" },
  allForgotten: {
    en: "Deleted {count|class|classes}. Exported tables were kept.",
    zh: "已删除 {count} 个课堂。已导出的表格不受影响。",
  },
  needsClaimCodes: {
    en: "Students need their claim code to join for the first time.",
    zh: "学生首次加入时需要认领码。",
  },
  followProgress: {
    en: "To follow the students' progress, run: storm-lab class board",
    zh: "查看学生的进度：storm-lab class board",
  },
  joined: { en: "{time} {who} joined", zh: "{time} {who} 已加入" },
  closed: {
    en: "The class is closed and saved. Run `storm-lab class serve` to reopen it, or `storm-lab class export` to export its table.",
    zh: "课堂已关闭，内容已保存。运行 `storm-lab class serve` 可重新开放，运行 `storm-lab class export` 可导出表格。",
  },
  askCode: { en: "Join code on the teacher's screen", zh: "老师屏幕上的口令" },
  askNumber: { en: "Student number", zh: "学号" },
  askName: { en: "Your name", zh: "姓名" },
  youAre: { en: "Class {class}: {who}", zh: "课堂 {class}：{who}" },
  joinNotice: {
    en: `Your teacher will receive and store:
  - your student number, your name and this computer's address
  - your steps, checks, hints, predictions and times, and cluster errors
  - the code, libraries and data in your lab folders on each save, and run results
This is how you hand in your work.`,
    zh: `老师会收到并为你保存：
  - 你的学号、姓名和这台电脑的地址
  - 你的步骤、检查、提示、预测、用时，以及集群的错误
  - 实验文件夹里的代码、库和数据（每次保存后），以及运行结果
作业也是这样提交的。`,
  },
  askConsent: { en: "Is this your student number, and do you agree?", zh: "这是你的学号，并且同意吗？" },
  askClaimCode: { en: "Claim code from your teacher", zh: "老师给你的认领码" },
  notYou: {
    en: "If this is not your name, run `storm-lab class leave --forget` to release the number.",
    zh: "如果这不是你的姓名，请运行 `storm-lab class leave --forget` 释放这个学号。",
  },
  askResetCode: { en: "Reset code from your teacher", zh: "老师给你的重置码" },
  unknownServer: {
    en: `This computer has not yet accepted files for you from server {server}.
They will run as your code. Accept them only if your teacher's screen shows this join code.`,
    zh: "这台电脑还没有为你接收过服务器 {server} 的文件。\n这些文件会作为你的代码运行。只有老师的屏幕上显示同样的口令时才接收。",
  },
  askServer: { en: "Restore your files from this server?", zh: "从这个服务器恢复你的文件吗？" },
  earlierVersions: {
    en: "To see your earlier versions, run: storm-lab class data --versions",
    zh: "查看之前的版本：storm-lab class data --versions",
  },
  howToRestore: {
    en: "To restore a version: storm-lab class data --restore {code}",
    zh: "恢复某个版本：storm-lab class data --restore {code}",
  },
  askPin: { en: "PIN (hidden):", zh: "PIN（不显示）：" },
  askNewPin: {
    en: "Choose a PIN that you use nowhere else ({length}+ characters, hidden):",
    zh: "设置一个别处没用过的 PIN（至少 {length} 位，不显示）：",
  },
  askPinAgain: { en: "Repeat the PIN:", zh: "再输入一次：" },
  pinTooShort: { en: "The PIN must be at least {length} characters long.", zh: "PIN 至少要有 {length} 位。" },
  pinsDiffer: { en: "The PINs do not match.", zh: "两次输入的 PIN 不一致。" },
  pinVariable: { en: "STORM_LAB_PIN (at least {length} characters)", zh: "环境变量 STORM_LAB_PIN（至少 {length} 位）" },
  askFaults: {
    en: "Allow your teacher to inject faults into your cluster as an exercise?",
    zh: "是否允许老师在你的集群上制造故障用于练习？",
  },
  askOwnComputer: {
    en: "Is this your own computer, which no other student uses?",
    zh: "这是你自己的电脑，没有其他同学使用吗？",
  },
  foundWork: {
    en: "These labs on this computer do not belong to anyone in the class:",
    zh: "本机的以下实验不属于课堂中的任何人：",
  },
  askOwnWork: {
    en: "Are they your own work, to be handed in under your number?",
    zh: "这些实验是否由你本人完成，并以你的学号提交？",
  },
  askUnsent: {
    en: "Your labs on this computer have changes that were never sent ({labs}).\nDid you make these changes?",
    zh: "你在这台电脑上的实验有从未提交的改动（{labs}）。是你自己改的吗？",
  },
  workLeft: {
    en: "They will not be sent. If they are yours, run: storm-lab class join --bring-work",
    zh: "这些实验不会被发送。如果是你完成的，请运行：storm-lab class join --bring-work",
  },
  welcome: { en: "You are signed in as {who}.\nYour folder is {folder}", zh: "已加入：{who}。你的文件夹是 {folder}" },
  restored: { en: "Restored {folder}", zh: "已恢复 {folder}" },
  backup: { en: "  The replaced files were moved to {backup}", zh: "  被替换的文件已移到 {backup}" },
  conflict: {
    en: "  A file was changed on two computers. The newer version is in use; the other is {path}",
    zh: "  有文件在两台电脑上均被修改。当前使用较新的版本，另一版本位于 {path}",
  },
  leaveByKey: { en: "Before you leave this computer, press L to sign out.", zh: "离开这台电脑之前，请按 L 退出课堂。" },
  leaveByCommand: {
    en: "Before you leave this computer, sign out: storm-lab class leave",
    zh: "离开这台电脑之前，请退出课堂：storm-lab class leave",
  },
  labFiles: {
    en: 'Students get only these files of "{title}": {paths}',
    zh: "学生只会收到“{title}”的这些文件：{paths}",
  },
  handsOut: {
    en: 'Handing out lab "{title}". Fingerprint: {fingerprint}',
    zh: "正在分发实验“{title}”，指纹为 {fingerprint}",
  },
  hasAllLabs: { en: "You already have all the labs for this class.", zh: "你已拥有本课堂的全部实验。" },
  offer: {
    en: `The class is handing out lab "{title}". It contains code that will run on your computer.
Accept it only if your teacher's screen shows the same fingerprint: {fingerprint}`,
    zh: "课堂在分发实验“{title}”。其中的代码会在你的电脑上运行。\n只有老师的屏幕上显示同样的指纹时才接收：{fingerprint}",
  },
  askLab: { en: "Accept this lab?", zh: "接收这个实验吗？" },
  notFetched: {
    en: "To accept it later: storm-lab class fetch",
    zh: "尚未接收该实验。如需接收，请运行：storm-lab class fetch",
  },
  fetched: {
    en: "Lab received. To start it: storm-lab lab start {id}",
    zh: "已收到实验。开始：storm-lab lab start {id}",
  },
  left: {
    en: "You are signed out. You can keep working: new work is sent when you next join.",
    zh: "你已退出课堂。可以继续做实验，下次加入时会补交。",
  },
  leftShared: {
    en: `You are signed out. Other users of this computer can still open {folder}
You may delete that folder: your code and data are restored when you next join.
First copy any other files that you need, such as documents and pictures.`,
    zh: `你已退出课堂。这台电脑的其他用户仍能打开 {folder}
你可以删除这个文件夹：下次加入时会恢复你的代码和数据。
文档、图片等其他文件不会恢复，请先自己备份。`,
  },
  leftUnsent: {
    en: "You are signed out. Join again on this computer to send the rest, or take a copy of {folder}",
    zh: "你已退出课堂。请在这台电脑上重新加入以补交其余内容，或者自己备份 {folder}",
  },
  forgetNotice: {
    en: "This withdraws all steps and files for {who} from the class. Enter your PIN to confirm.",
    zh: "这会从课堂撤回 {who} 的全部步骤和文件。输入 PIN 即表示确认。",
  },
  forgotten: {
    en: "You were removed from the class. Your teacher can undo this and keeps a copy until the class is deleted.",
    zh: "你已被移出课堂。老师可以撤销这次移除；课堂删除之前，老师那里仍有一份副本。",
  },
  marksStored: {
    en: "The marks were saved to the class table. To export it, run: storm-lab class export --class {name} --to term.csv",
    zh: "成绩已记入课堂的总表：storm-lab class export --class {name} --to term.csv",
  },
  markKept: {
    en: "In the class table, {number} keeps the earlier mark of {mark}.",
    zh: "在课堂的总表里，{number} 保留之前的成绩 {mark}。",
  },
  mixedScales: {
    en: "This lab's marks have different maximums ({scales}). Regrade or re-enter the older marks to use a single scale.",
    zh: "这个实验的成绩有不同的满分（{scales}）。重新批改或录入较早的成绩，即可统一。",
  },
  enterMark: {
    en: "To enter a mark manually, run: storm-lab grade LAB --mark NUMBER=POINTS",
    zh: "手工录入成绩：storm-lab grade LAB --mark NUMBER=POINTS",
  },
  exportFailed: {
    en: "The export of {lab} for {who} is incomplete: {reason}",
    zh: "{who} 的 {lab} 没有完整导出：{reason}",
  },
  lateAnswer: {
    en: "{who} handed in a late answer for {lab} ({time}), which is not included in the mark.",
    zh: "{who} 迟交了 {lab} 的答案（{time}），成绩里没有计入。",
  },
  broadcastSent: { en: "Sent to {count|student}.", zh: "已发送给 {count} 名学生。" },
  broadcastQueued: {
    en: "Saved for {count|student}. It will be delivered once `storm-lab class serve` is running.",
    zh: "已为 {count} 名学生保存，将在 `storm-lab class serve` 运行后送达。",
  },
  wrote: { en: 'wrote {file} for class "{class}"', zh: "已写入 {file}（课堂 {class}）" },
} as const satisfies Catalogue;

export function getClassTranslator(language: Language): ClassTranslator {
  return createAdviceTranslator(classMessages, language);
}
