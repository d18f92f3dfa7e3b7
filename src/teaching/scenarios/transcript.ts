/** Collects the lines of a scenario in the reader's language. */
import { type Catalogue, createTranslator, type Language, padEnd, type Translator } from "../../platform/i18n/index.ts";

const messages = {
  client: { en: "client", zh: "客户端" },
  state: { en: "state", zh: "状态" },
  emits: { en: "emits {values}", zh: "发出 {values}" },
  acked: { en: "receives ack for {values}", zh: "收到 ack：{values}" },
  failed: { en: "receives fail for {values}", zh: "收到 fail：{values}" },
  executes: { en: "executes {values}", zh: "处理 {values}" },
  counts: { en: "counts {word}: {count}", zh: "计数 {word}：{count}" },
  fails: { en: "fails {word} once", zh: "让 {word} 失败一次" },
  groupings: {
    en: "A spout emits {values}. Each bolt has 3 tasks.",
    zh: "spout 发出 {values}。每个 bolt 有 3 个 task。",
  },
  plainBolts: { en: "Plain bolts, with a fields grouping:", zh: "普通的 bolt，使用 fields grouping：" },
  trident: { en: "Trident, with the same failure:", zh: "Trident，同样的故障：" },
  batch: { en: "emits txid {txid}, attempt {attempt}", zh: "发出 txid {txid}，尝试编号 {attempt}" },
  calls: { en: "calls {name}({args})", zh: "调用 {name}({args})" },
  finishes: { en: "finishes with {values} and emits {result}", zh: "收齐了 {values}，发出 {result}" },
  result: { en: "receives {result}", zh: "得到 {result}" },
  leads: {
    en: "{leader} is the leader. A client of {server} creates /kept.",
    zh: "{leader} 是 leader。{server} 的客户端创建 /kept。",
  },
  cutOff: { en: "The link between {leader} and {server} is cut.", zh: "{leader} 和 {server} 之间的链路断开。" },
  created: { en: "The client is told that /kept was created.", zh: "客户端得知 /kept 已创建。" },
  alone: {
    en: "{leader} is cut off from both servers. A client of {leader} creates /lost.",
    zh: "{leader} 与另外两台服务器都已断开。连接它的客户端创建 /lost。",
  },
  logged: { en: "{leader} logs {zxid} and is then killed.", zh: "{leader} 把 {zxid} 写进了日志，然后被杀掉。" },
  elected: { en: "The other two servers elect {leader}.", zh: "另外两台选出了 {leader}。" },
  returns: { en: "The network is restored and {server} restarts.", zh: "网络恢复，{server} 重新启动。" },
  has: { en: "{server} has: {nodes}", zh: "{server} 有：{nodes}" },
} as const satisfies Catalogue;

/** The width of the column with the actor's name. */
const actorColumns = 12;

export class Transcript {
  readonly lines: string[] = [];
  readonly t: Translator<typeof messages>;

  constructor(language: Language) {
    this.t = createTranslator(messages, language);
  }

  add(line: string): void {
    this.lines.push(line);
  }

  addAction(actor: string, action: string): void {
    this.add(`  ${padEnd(actor, actorColumns)} ${action}`);
  }
}
