/** The messages of step-by-step simulations. */
import type { Catalogue, Translator } from "../../../../platform/i18n/index.ts";

export type SteppingKey = keyof typeof steppingMessages;
export type SteppingTranslator = Translator<typeof steppingMessages>;

export const steppingMessages = {
  election: { en: "Three ZooKeeper servers elect a leader", zh: "三个 ZooKeeper 服务器选举 leader" },
  ack: { en: "Acking the tuples of one sentence", zh: "一个句子的 tuple 如何被 ack" },
  place: { en: "seed {seed} · step {step}", zh: "种子 {seed} · 第 {step} 步" },
  onTheWay: { en: "In flight", zh: "传输中" },
  nothingOnTheWay: { en: "No messages are in flight.", zh: "没有传输中的消息。" },
  behind: { en: "and {count} more queued", zh: "另有 {count} 条排队" },

  // The English text of a step is identical to its command.
  "step.deliver": { en: "deliver {first} {second}", zh: "送达 {first} → {second}" },
  "step.drop": { en: "drop {first} {second}", zh: "丢弃 {first} → {second}" },
  "step.wait": { en: "wait", zh: "等待" },
  "step.kill": { en: "kill {first}", zh: "杀掉 {first}" },
  "step.start": { en: "start {first}", zh: "启动 {first}" },
  "step.partition": { en: "partition {first} {second}", zh: "断开 {first} 和 {second}" },
  "step.heal": { en: "heal {first} {second}", zh: "连通 {first} 和 {second}" },

  server: { en: "server", zh: "服务器" },
  state: { en: "state", zh: "状态" },
  votesFor: { en: "votes for", zh: "投给" },
  epoch: { en: "epoch", zh: "epoch" },
  zxid: { en: "last zxid", zh: "最后的 zxid" },
  round: { en: "round", zh: "轮次" },
  down: { en: "down", zh: "已停止" },
  decides: { en: "has a majority", zh: "已有过半数" },
  serving: { en: "serving clients", zh: "正在服务" },
  isCut: { en: "partitioned", zh: "网络已断开" },

  tuple: { en: "tuple", zh: "tuple" },
  way: { en: "from, to", zh: "来源、目标" },
  id: { en: "id", zh: "id" },
  emitted: { en: "emitted", zh: "已发出" },
  executed: { en: "executed", zh: "已执行" },
  acked: { en: "acked", zh: "已 ack" },
  failed: { en: "failed", zh: "已 fail" },
  ledger: { en: "acker's ledger", zh: "acker 的账本" },
  counted: { en: "counted so far", zh: "目前的计数" },
  ledgerEmpty: { en: "no entry for the tree", zh: "没有这棵树的记录" },
  init: { en: "new tree", zh: "新的树" },
  tellsAck: { en: "ack", zh: "ack" },
  tellsFail: { en: "fail", zh: "fail" },
  complete: { en: "the tree is complete", zh: "整棵树已完成" },
  oldTree: { en: "old tree", zh: "旧的树" },
  givenUp: { en: "belongs to a tree that timed out", zh: "属于已超时的树" },

  "changed.epoch": {
    en: "{server} now votes for {leader}, which has a newer epoch.",
    zh: "{server} 改投 {leader}：它的 epoch 更大。",
  },
  "changed.zxid": {
    en: "{server} now votes for {leader}, which has a newer transaction (higher zxid).",
    zh: "{server} 改投 {leader}：它有更新的事务（zxid 更大）。",
  },
  "changed.id": {
    en: "{server} now votes for {leader}, which has the same history and a higher id.",
    zh: "{server} 改投 {leader}：历史相同，但 id 更大。",
  },
  "changed.later-round": {
    en: "{server} joins the later round and votes for {leader}.",
    zh: "{server} 进入更新的一轮，投给 {leader}。",
  },
  "kept.epoch": {
    en: "{server} keeps its vote for {leader}, which has a newer epoch.",
    zh: "{server} 仍投 {leader}：它的 epoch 更大。",
  },
  "kept.zxid": {
    en: "{server} keeps its vote for {leader}, which has a higher zxid.",
    zh: "{server} 仍投 {leader}：它的 zxid 更大。",
  },
  "kept.id": {
    en: "{server} keeps its vote for {leader}: same history, higher id.",
    zh: "{server} 仍投 {leader}：历史相同，但 id 更大。",
  },
  "kept.same": {
    en: "{server} receives another vote for {leader}.",
    zh: "{server} 又收到一张投给 {leader} 的选票。",
  },
  "kept.earlier-round": {
    en: "{server} keeps its vote for {leader}: the other vote is from an earlier round.",
    zh: "{server} 仍投 {leader}：那一票属于更早的一轮。",
  },
  "kept.later-round": {
    en: "{server} joins the later round and votes for {leader}.",
    zh: "{server} 进入更新的一轮，投给 {leader}。",
  },
  decidesSoon: {
    en: "{server} sees a majority and decides in 0.2 s unless a better vote arrives.",
    zh: "{server} 已收到过半数的选票：如果 0.2 秒内没有更优的选票，就确定结果。",
  },
  leading: { en: "{server} is LEADING.", zh: "{server} 进入 LEADING 状态。" },
  following: { en: "{server} is FOLLOWING {leader}.", zh: "{server} 进入 FOLLOWING 状态，开始跟随 {leader}。" },
  serves: { en: "{server} is now serving clients.", zh: "{server} 开始为客户端服务。" },
  looking: { en: "{server} is LOOKING for a leader again.", zh: "{server} 回到 LOOKING 状态，重新寻找 leader。" },
  started: { en: "{server} has started.", zh: "{server} 已启动。" },
  ended: { en: "{server} was killed (kill -9).", zh: "{server} 被杀掉了（kill -9）。" },
  cut: { en: "The network between {from} and {to} is partitioned.", zh: "{from} 和 {to} 之间的网络断开了。" },
  healed: { en: "{from} and {to} can reach each other again.", zh: "{from} 和 {to} 之间的网络已恢复。" },
  lostVote: {
    en: "The vote is lost and the connection is closed. The servers will reconnect.",
    zh: "选票丢失，连接随之断开。两台服务器稍后会重新连接。",
  },
  votedAgain: { en: "No server responded, so the votes are sent again.", zh: "没有服务器响应，因此重新发送选票。" },
  nothing: { en: "Nothing happens for {seconds} s.", zh: "{seconds} 秒内什么都没有发生。" },

  executes: { en: '{by} executes "{text}" and acks it.', zh: "{by} 执行 “{text}”，并 ack 它。" },
  executesAndEmits: {
    en: '{by} executes "{text}", emits {emitted|tuple} and acks the input.',
    zh: "{by} 执行 “{text}”：发出 {emitted} 个 tuple，然后 ack 它。",
  },
  executesTwice: {
    en: '{by} executes "{text}" from the timed-out tree, so it is processed twice.',
    zh: "{by} 执行了已超时的树中的“{text}”，该 tuple 会被处理两次。",
  },
  toldAcker: {
    en: "The acker XORs the value from {by} into its ledger.",
    zh: "acker 把 {by} 发来的值异或进账本。",
  },
  zero: {
    en: "The result is 0, so every tuple is acked. The acker removes the entry and notifies the spout.",
    zh: "结果为 0：所有 tuple 都已 ack。acker 删掉这条记录，并通知 spout。",
  },
  toldTooLate: { en: "Too late: that tree has already timed out.", zh: "为时已晚：该 tuple 树已超时。" },
  spoutAcked: {
    en: "The spout's ack() is called: the sentence is fully processed.",
    zh: "spout 的 ack() 被调用：这个句子处理完了。",
  },
  spoutFailed: {
    en: "Timed out after {seconds} s: the spout's fail() is called.",
    zh: "{seconds} 秒后仍未完成：spout 的 fail() 被调用。",
  },
  emittedAgain: { en: "The spout emits the sentence again as a new tree.", zh: "spout 重发该句子，生成一棵新的树。" },
  lostMessage: { en: "The message from {from} to {to} is lost.", zh: "{from} 发给 {to} 的消息已丢失。" },

  keyNext: { en: "Enter next", zh: "回车 下一步" },
  keyDeliver: { en: "1-{count} deliver", zh: "1-{count} 送达" },
  keyWait: { en: "w wait", zh: "w 等待" },
  keyDrop: { en: "d drop", zh: "d 丢弃" },
  keyKill: { en: "k kill", zh: "k 杀掉" },
  keyStart: { en: "s start", zh: "s 启动" },
  keyPartition: { en: "p partition", zh: "p 断网" },
  keyHeal: { en: "h heal", zh: "h 恢复网络" },
  keyBack: { en: "b back", zh: "b 后退" },
  keyQuit: { en: "q quit", zh: "q 退出" },
  which: { en: "{what}: which one?  {choices}  Esc cancel", zh: "{what}：哪一个？  {choices}  Esc 取消" },
  stepsAreIn: {
    en: "Your steps are saved in {file}. Run the same command to resume.",
    zh: "你的步骤保存在 {file}，再次运行同一条命令会从那里继续。",
  },
  notKept: {
    en: "Your steps were not saved. Use --steps FILE to save them.",
    zh: "步骤没有保存。用 --steps FILE 可以保存。",
  },
} as const satisfies Catalogue;
