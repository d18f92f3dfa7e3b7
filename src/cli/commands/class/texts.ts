/** The texts of the class commands. */
import { type Catalogue, createTranslator, type Language, type Translator } from "../../../platform/i18n/index.ts";

export type ClassTranslator = Translator<typeof classMessages>;

const classMessages = {
  open: { en: "The class is open. Students type", zh: "课堂已开放。学生输入" },
  others: { en: "in other networks of this machine", zh: "本机的其他网络" },
  moved: {
    en: "This machine's address has changed: students join again with the new join code and keep their rows.",
    zh: "本机地址变了：学生用新的口令重新加入，原来的进度保留。",
  },
  alone: {
    en: "This machine is in no network, so this join code works only on this machine. Join a network: a new code will appear here.",
    zh: "本机没有连接网络，所以这个口令只能在本机使用。请连接网络，新的口令会显示在这里。",
  },
  askForget: { en: "Delete these folders with all their students' data?", zh: "删除这些文件夹以及其中全部学生数据？" },
  nothingKept: { en: "This machine keeps no class.", zh: "本机没有保存任何课堂。" },
  allForgotten: {
    en: "This machine keeps no class any more. Tables that you have exported stay where they are.",
    zh: "本机不再保存任何课堂。你导出的表格还在原处。",
  },
  plain: {
    en: "What students do in the labs comes here as plain text. See them: storm-lab class board",
    zh: "学生的实验进度以明文传到这里。查看：storm-lab class board",
  },
  joined: { en: "{time} {name} joined, {count} now", zh: "{time} {name} 加入，现有 {count} 人" },
  closed: {
    en: "The class is closed and kept. storm-lab class serve goes on with it; storm-lab class export makes a table.",
    zh: "课堂已关闭，内容已保存。storm-lab class serve 继续；storm-lab class export 导出表格。",
  },
  joinNotice: {
    en: "Your teacher will see how the labs go: your steps, checks, hints, predictions and times, sent as plain text; nothing else.",
    zh: "老师会看到你的实验进度：步骤、检查、提示、预测和用时。以明文发送，不发送其他内容。",
  },
  askName: { en: "Name on the board", zh: "在看板上显示的名字" },
  askFaults: {
    en: "May your teacher break things on your own cluster, as an exercise for everyone?",
    zh: "老师可以在你自己的集群上制造故障，作为全班练习吗？",
  },
  welcome: {
    en: "You are in, as {name}. storm-lab lab start goes on as always.",
    zh: "已加入，名字是 {name}。照常使用 storm-lab lab start。",
  },
  handsOut: {
    en: 'Students who agree get the lab "{title}". The fingerprint is {fingerprint}\nThey get only: {paths}',
    zh: "同意的学生会收到实验“{title}”。它的指纹是 {fingerprint}\n他们只会收到：{paths}",
  },
  offer: {
    en: `The class hands out the lab "{title}". It has code that will run on your computer.
Take it only if your teacher's screen shows the same fingerprint: {fingerprint}`,
    zh: "课堂在分发实验“{title}”。其中的代码会在你的电脑上运行。\n只有老师的屏幕上显示同样的指纹时才接收：{fingerprint}",
  },
  askLab: { en: "Take this lab?", zh: "接收这个实验吗？" },
  notFetched: {
    en: "You have not taken it. To get it: storm-lab class fetch",
    zh: "你还没有接收它。要接收：storm-lab class fetch",
  },
  fetched: {
    en: "You have the lab. Begin with: storm-lab lab start {id}",
    zh: "已收到实验。开始：storm-lab lab start {id}",
  },
  left: { en: "You have left the class. It gets nothing more.", zh: "你已离开课堂，不再发送任何内容。" },
  forgotten: {
    en: "You have left the class, and it has deleted your data.",
    zh: "你已离开课堂，课堂也删除了你的全部数据。",
  },
  broadcastSent: {
    en: "Sent to {count|student}; it shows with their labs.",
    zh: "已发送给 {count} 名学生，会显示在他们的实验里。",
  },
  broadcastQueued: {
    en: "Kept for {count|student}: they get it once storm-lab class serve runs.",
    zh: "已为 {count} 名学生保存：storm-lab class serve 运行后他们就会看到。",
  },
  student: { en: "student {number}", zh: "学生 {number}" },
  wrote: { en: "wrote {file}", zh: "已写入 {file}" },
  names: {
    en: "otter heron lynx badger falcon beaver gecko puffin marten ibex toucan seal",
    zh: "水獭 苍鹭 猞猁 白鹭 猎隼 河狸 壁虎 海雀 貂 羚羊 巨嘴鸟 海豹",
  },
} as const satisfies Catalogue;

export function getClassTranslator(language: Language): ClassTranslator {
  return createTranslator(classMessages, language);
}
