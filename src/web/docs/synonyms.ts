/**
 * The usual Chinese words for Storm's concepts, many of which the Chinese pages keep in English, and the everyday words
 * for the manual's terms. This code is pure.
 */
import { toStem } from "./questions.ts";

export interface Concept {
  /** The term as the pages write it. */
  readonly term: string;
  /** The number of the book chapter that explains the concept, if any. */
  readonly chapter?: number;
  readonly synonyms: readonly string[];
}

const concepts: readonly Concept[] = [
  { term: "topology", chapter: 1, synonyms: ["拓扑", "拓扑结构"] },
  { term: "tuple", chapter: 1, synonyms: ["元组"] },
  { term: "stream", chapter: 1, synonyms: ["数据流", "消息流", "流计算", "流处理", "流式计算"] },
  { term: "spout", chapter: 1, synonyms: ["数据源", "消息源", "喷口"] },
  { term: "bolt", chapter: 1, synonyms: ["处理单元", "消息处理者", "螺栓"] },
  { term: "nimbus", chapter: 1, synonyms: ["主节点", "主控节点"] },
  { term: "supervisor", chapter: 1, synonyms: ["工作节点", "从节点"] },
  { term: "背压", chapter: 1, synonyms: ["反压"] },
  { term: "grouping", chapter: 2, synonyms: ["分组", "流分组", "数据流分组", "分组策略"] },
  { term: "fields grouping", chapter: 2, synonyms: ["字段分组", "按字段分组", "域分组"] },
  { term: "shuffle", chapter: 2, synonyms: ["随机分组"] },
  { term: "global", chapter: 2, synonyms: ["全局分组"] },
  { term: "all grouping", chapter: 2, synonyms: ["广播分组", "全部分组"] },
  { term: "direct", chapter: 2, synonyms: ["直接分组"] },
  { term: "并行度", chapter: 2, synonyms: ["并行度", "并发度"] },
  { term: "worker", chapter: 2, synonyms: ["工作进程"] },
  { term: "executor", chapter: 2, synonyms: ["执行器"] },
  { term: "task", chapter: 2, synonyms: ["任务"] },
  { term: "ack", chapter: 3, synonyms: ["确认", "确认机制", "消息确认", "应答机制", "可靠性"] },
  { term: "tuple 树", chapter: 3, synonyms: ["元组树"] },
  { term: "checkpoint", chapter: 4, synonyms: ["检查点"] },
  { term: "恰好一次", chapter: 4, synonyms: ["精确一次"] },
  { term: "drpc", chapter: 5, synonyms: ["远程过程调用", "远程调用"] },
  { term: "slot", chapter: 6, synonyms: ["槽位", "插槽"] },
  { term: "调度", chapter: 6, synonyms: ["任务调度", "任务分配"] },
  { term: "崩溃", chapter: 7, synonyms: ["容错", "容错机制", "故障恢复", "宕机", "死掉"] },
  { term: "心跳", chapter: 7, synonyms: ["心跳"] },
  { term: "znode", chapter: 8, synonyms: ["数据节点"] },
  { term: "临时节点", chapter: 8, synonyms: ["临时节点"] },
  { term: "分布式锁", chapter: 8, synonyms: ["分布式锁"] },
  { term: "顺序 znode", chapter: 8, synonyms: ["顺序节点"] },
  { term: "watch", chapter: 8, synonyms: ["监听器", "监听机制"] },
  { term: "leader", chapter: 9, synonyms: ["领导者"] },
  { term: "follower", chapter: 9, synonyms: ["跟随者"] },
  { term: "observer", chapter: 9, synonyms: ["观察者"] },
  { term: "quorum", chapter: 9, synonyms: ["法定人数", "过半机制"] },
  { term: "选举", chapter: 9, synonyms: ["选主"] },
  { term: "zab", chapter: 10, synonyms: ["原子广播"] },
  { term: "机器", synonyms: ["电脑", "计算机", "服务器"] },
  { term: "电脑", synonyms: ["笔记本"] },
  { term: "安装", synonyms: ["部署", "搭建"] },
  { term: "启动", synonyms: ["开启"] },
  { term: "停止", synonyms: ["关闭", "关掉", "停掉", "关了", "关机"] },
  { term: "终止", synonyms: ["结束", "杀掉", "杀死"] },
  { term: "删除", synonyms: ["清空", "清除", "清掉", "删掉", "卸载"] },
  { term: "错误", synonyms: ["报错", "出错", "异常"] },
  { term: "故障", synonyms: ["挂了", "挂掉", "坏了"] },
  { term: "演示", synonyms: ["展示", "模拟"] },
  { term: "升级", synonyms: ["更新", "新版本"] },
  { term: "修改", synonyms: ["调整", "更改", "改变"] },
  { term: "增加", synonyms: ["添加", "扩容", "调大"] },
  { term: "运行", synonyms: ["跑"] },
  { term: "输出", synonyms: ["打印"] },
  { term: "不对", synonyms: ["不正确", "不准", "不一致", "算错"] },
  { term: "没有", synonyms: ["看不到", "收不到", "没反应"] },
  { term: "占用", synonyms: ["冲突"] },
  { term: "很卡", synonyms: ["卡顿", "卡死", "死机", "带不动", "跑不动"] },
  { term: "离线", synonyms: ["没有网", "没网", "断网", "不能上网", "无法上网", "不能联网", "外网"] },
  { term: "网页", synonyms: ["浏览器", "界面"] },
  { term: "发送", synonyms: ["写入", "生产"] },
  { term: "批改", synonyms: ["评分", "打分", "判分"] },
  { term: "成绩", synonyms: ["分数", "得分"] },
  { term: "抄袭", synonyms: ["抄作业", "雷同", "查重"] },
  { term: "重置", synonyms: ["重来", "重做", "重新开始", "还原"] },
  { term: "提交作业", synonyms: ["交作业", "上交"] },
  { term: "启动失败", synonyms: ["起不来", "启动不了", "无法启动"] },
  { term: "pin", synonyms: ["密码", "password"] },
  { term: "machine", synonyms: ["computer", "laptop", "pc"] },
  { term: "laptop", synonyms: ["notebook"] },
  { term: "install", synonyms: ["set up", "setup", "deploy"] },
  { term: "need", synonyms: ["require", "prerequisite", "requirement"] },
  { term: "upgrade", synonyms: ["update", "new version"] },
  { term: "offline", synonyms: ["no internet", "without internet", "no network"] },
  { term: "stop", synonyms: ["shut down", "shutdown", "turn off", "quit", "exit"] },
  { term: "kill", synonyms: ["get rid of", "terminate", "cancel"] },
  { term: "delete", synonyms: ["remove", "wipe", "erase"] },
  { term: "change", synonyms: ["increase", "decrease", "adjust", "modify"] },
  { term: "reset", synonyms: ["start over", "undo", "redo"] },
  { term: "output", synonyms: ["print", "println", "stdout", "console"] },
  { term: "emit", synonyms: ["produce"] },
  { term: "slow", synonyms: ["freeze", "sluggish", "laggy"] },
  { term: "memory", synonyms: ["ram"] },
  { term: "wrong", synonyms: ["incorrect", "too high", "too low", "inaccurate"] },
  { term: "port", synonyms: ["address already in use", "eaddrinuse"] },
  { term: "failure", synonyms: ["goes down", "go down", "outage"] },
  { term: "demonstrate", synonyms: ["demo"] },
  { term: "hand", synonyms: ["turn in"] },
  { term: "roster", synonyms: ["list of students", "student list", "class list"] },
  { term: "marks", synonyms: ["score", "gradebook"] },
  { term: "copying", synonyms: ["plagiarism", "cheat", "cheating"] },
];

const conceptsByStem = new Map(concepts.flatMap((concept) => concept.synonyms.map((word) => [toStem(word), concept])));
const longestFirst = concepts.flatMap(({ synonyms }) => synonyms).sort((one, other) => other.length - one.length);
const wholeWords = longestFirst.map((word) => (/^[a-z]/.test(word) ? `\\b${word}(?:s|e?d|ing)?\\b` : word));
const synonymPattern = new RegExp(`(${wholeWords.join("|")})`, "i");

export interface QueryPart {
  readonly text: string;
  /** The concept that the text is a synonym of, if any. */
  readonly concept: Concept | undefined;
}

/** Splits a query before and after each synonym. An English one may have a regular ending, such as -s or -ed. */
export function splitAtSynonyms(query: string): QueryPart[] {
  return query.split(synonymPattern).map((text) => ({ text, concept: conceptsByStem.get(toStem(text)) }));
}

/** Returns the chapters about a query that names only concepts, in either language. For any other it returns none. */
export function listChapters(parts: readonly QueryPart[]): number[] {
  const findChapter = (word: string) => concepts.find(({ term }) => toStem(term) === toStem(word))?.chapter;
  const chapters = parts.flatMap(({ text, concept }) =>
    concept === undefined ? (text.match(/[\p{L}\d]+/gu) ?? []).map(findChapter) : [concept.chapter],
  );
  return chapters.every((chapter) => chapter !== undefined) ? chapters : [];
}
