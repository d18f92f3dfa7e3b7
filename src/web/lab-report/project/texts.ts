/** The texts of a project's report. */
import type { Catalogue, Translator } from "../../../platform/i18n/index.ts";

export const projectTexts = {
  report: { en: "Experimental results", zh: "性能与准确性测试报告" },
  date: { en: "Date", zh: "日期" },
  machine: { en: "Machine", zh: "测试机器" },
  machineFacts: {
    en: "{processor}, {cores|core}, {memoryGb} GB, {system}",
    zh: "{processor}，{cores} 核，{memoryGb} GB，{system}",
  },
  topology: { en: "1. Topology", zh: "一、Topology 结构" },
  accuracy: { en: "2. Accuracy", zh: "二、准确性" },
  throughput: { en: "3. Maximum load", zh: "三、最大负载" },
  latency: { en: "4. End-to-end latency", zh: "四、端到端延迟" },
  notMeasured: { en: "Not measured: {reason}", zh: "未测量：{reason}" },
  withDegrees: { en: "(parallelism {degrees}) {reason}", zh: "（并行度 {degrees}）{reason}" },
  underlined: {
    en: "Below, the figures that differ from the run without a fault are underlined.",
    zh: "下面各表中，与无故障运行不同的数字带有下划线。",
  },
  accuracyMethod: {
    en: `Method: the topology processed the same {tuples|tuple} with one task for each component: once without a fault, \
and then once for each component, whose worker was killed after about 60% of its work (a bolt's just before an \
ack) and restarted.`,
    zh: "方法：每个组件使用一个 task，处理同样的 {tuples} 个 tuple。先无故障运行一次，再对每个组件各运行一次：在它完成约 60% 的工作时（bolt 则恰好在一次 ack 之前）杀掉它的 worker，然后重启。",
  },
  simulator: {
    en: "These runs used storm-lab's worker code with simulated time.",
    zh: "这些运行使用 storm-lab 的 worker 代码和模拟时间。",
  },
  errorMethod: {
    en: `For numbers, the error rate is the sum of the absolute differences, divided by the sum without a fault. For \
rows, it's the share that is missing, extra or changed. A kill repeats the tuples in flight, including those that a window \
holds or that Kafka's spout hasn't committed. If the topology has a stateful bolt, the rollback of a lost checkpoint can \
repeat them once more. The sample arrives all at once, so most of it can be in flight, and \
the same kill in a long run would give a far lower rate.`,
    zh: `对数值，误差率是各项差值的绝对值之和除以无故障时的总和；对行，是缺失、多出或被改变的行所占的比例。\
故障会重发正在处理的 tuple，包括留在窗口里的和 Kafka spout 尚未提交的。如果 topology 中有带状态的 bolt，丢失的检查点回滚时，它们还可能再重发一次。\
样本是一次性到达的，正在处理的 tuple 可能占大半；在长时间运行中，同样的故障造成的误差率会低得多。`,
  },
  "result-published": { en: '"{name}", published by "{component}"', zh: '"{component}" 发布的 "{name}"' },
  "result-stored": { en: '{name}, written by "{component}"', zh: '"{component}" 写入的 {name}' },
  "result-file": { en: 'the file {name}, written by "{component}"', zh: '"{component}" 写入的文件 {name}' },
  "result-fields": { en: 'the field "{name}" of "{component}"', zh: '"{component}" 的字段 "{name}"' },
  "result-tuples": { en: 'the tuples that reach "{component}"', zh: '到达 "{component}" 的 tuple' },
  "result-printed": { en: 'the output of "{component}"', zh: '"{component}" 打印的内容' },
  "result-answers": { en: "the responses to the DRPC calls", zh: "DRPC 调用的响应" },
  numbers: { en: "Value", zh: "数值" },
  rows: { en: "Copies of the row", zh: "行（份数）" },
  noFault: { en: "No fault", zh: "无故障" },
  killed: { en: "{component} killed", zh: "杀掉 {component}" },
  errorsOfTotal: { en: "Error in all entries, of a total of {total}", zh: "全部条目的误差（总量 {total}）" },
  errorRates: { en: "Error rate, by the component whose worker was killed", zh: "杀掉各组件的 worker 后的误差率" },
  result: { en: "Result", zh: "结果" },
  someEntries: { en: "{shown} of {count} entries", zh: "共 {count} 项，显示其中 {shown} 项" },
  omitsTimed: {
    en: "Results that change with timing even without a fault, such as the totals of a window, aren't compared.",
    zh: "即使没有故障也会随时间变化的结果（例如窗口内的合计）不参与比较。",
  },
  unfinished: { en: "didn't finish", zh: "未能结束" },
  throughputMethod: {
    en: `Method: the input rate was raised until the lag, which is the input that hasn't passed all bolts, grew for \
{overloadSecs} s. The maximum is the rate that the slowest task sustained meanwhile, and was confirmed by \
{confirmSecs} s at {percent}% of it. Each spout had one task, and each bolt as many as the parallelism says, \
unless its grouping is global. Capacity is the share of the time that a component's busiest task spent in its \
code.`,
    zh: `方法：逐步提高输入速率，直到积压（尚未通过所有 bolt 的输入）持续增长 {overloadSecs} 秒。\
最大速率是这段时间里最慢的 task 维持的速率，随后以其 {percent}% 运行 {confirmSecs} 秒加以确认。\
每个 spout 有一个 task；每个 bolt 的 task 数等于并行度（global grouping 除外）。\
负载是组件中最忙的 task 执行其代码的时间占比。`,
  },
  pendingMethod: {
    en: `topology.max.spout.pending is the number of tuples that may wait for their acks. Where it was the limit, the \
spouts paused until acks arrived, and the maximum is instead their average rate between two such pauses.`,
    zh: "topology.max.spout.pending 是允许同时等待 ack 的 tuple 数。它成为瓶颈时，spout 会停下来等待 ack，此时最大速率改取两次停顿之间的平均速率。",
  },
  inputMethod: {
    en: "A Kafka spout got the sample's records again and again from memory, so the broker isn't part of the figures.",
    zh: "Kafka spout 从内存中循环读取样本记录，因此测量结果不包含 broker 的开销。",
  },
  javaMethod: {
    en: "The topology ran in one Apache Storm worker, with private Redis and MySQL servers if it uses them.",
    zh: "topology 运行在一个 Apache Storm worker 中；如果用到 Redis 和 MySQL，则使用私有实例。",
  },
  nodeMethod: {
    en: "The tasks were spread over up to one worker per core. storm-lab's connectors wrote to private databases through another process.",
    zh: "各 task 分布在多个 worker 中，每个核最多一个。storm-lab 的连接器经由另一个进程写入私有的数据库。",
  },
  windowMethod: {
    en: "Event-time windows used each tuple's time of arrival as its timestamp.",
    zh: "事件时间窗口以 tuple 的到达时间作为时间戳。",
  },
  parallelism: { en: "Parallelism", zh: "并行度" },
  withParallelism: { en: "parallelism {parallelism}", zh: "并行度 {parallelism}" },
  maxRate: { en: "Maximum rate (tuples/s)", zh: "最大速率（tuple/秒）" },
  limit: { en: "Limited by", zh: "瓶颈" },
  noLimit: { en: "no single component", zh: "无单一瓶颈" },
  failed: { en: "Failed tuples", zh: "失败的 tuple" },
  capacity: { en: "Capacity", zh: "负载" },
  offeredChart: { en: "Input rate (tuples/s)", zh: "输入速率（tuple/秒）" },
  lagChart: { en: "Lag (tuples)", zh: "积压（tuple）" },
  seconds: { en: "{seconds} s", zh: "{seconds} 秒" },
  latencyMethod: {
    en: `Method: in the same runs, input arrived at a steady rate of at most half the maximum. For {steadySecs} s, each \
tuple was timed from the moment at which it was due until its spout got the ack for the whole tuple tree.`,
    zh: "方法：在上述运行中，以不超过最大速率一半的恒定速率输入，对 {steadySecs} 秒内的每个 tuple 计时：从它应当到达的时刻起，到 spout 收到整棵 tuple 树的 ack 为止。",
  },
  windowLatency: {
    en: "This includes the time that a tuple spends in a window.",
    zh: "其中包含 tuple 在窗口中停留的时间。",
  },
  untracked: {
    en: "It leaves out the work of {bolts} on tuples that aren't anchored.",
    zh: "其中不包含 {bolts} 处理未锚定 tuple 的时间。",
  },
  steadyRate: { en: "Rate (tuples/s)", zh: "速率（tuple/秒）" },
  timed: { en: "Tuples", zh: "tuple 数" },
  percentile: { en: "p{percent} (ms)", zh: "p{percent}（ms）" },
  maximum: { en: "Maximum (ms)", zh: "最大值（ms）" },
  latencyChart: { en: "Latency (ms) by percentile", zh: "各百分位的延迟（ms）" },
  typeHere: {
    en: "You can type in the box before you print the page. The text isn't saved in this file.",
    zh: "打印之前可以直接在框内输入文字。输入的内容不会保存到本文件中。",
  },
  accuracyLine: {
    en: "Accuracy: error rate of up to {percent} after a killed worker",
    zh: "准确性：杀掉 worker 后的误差率最高为 {percent}",
  },
  accuracyGap: { en: "Accuracy: not measured. {reason}", zh: "准确性：未测量。{reason}" },
  throughputLine: {
    en: "Maximum rate with parallelism {parallelism}: {rate} tuples/s, limited by {limit}",
    zh: "并行度 {parallelism} 的最大速率：{rate} tuple/秒，瓶颈：{limit}",
  },
  throughputGap: { en: "Maximum rate: not measured. {reason}", zh: "最大速率：未测量。{reason}" },
  latencyLine: {
    en: "Latency with parallelism {parallelism} at {rate} tuples/s: p50 {median} ms, p99 {tail} ms",
    zh: "并行度 {parallelism}、{rate} tuple/秒时的延迟：p50 {median} ms，p99 {tail} ms",
  },
  latencyGap: { en: "Latency: not measured. {reason}", zh: "延迟：未测量。{reason}" },
} as const satisfies Catalogue;

export type ProjectTranslator = Translator<typeof projectTexts>;
