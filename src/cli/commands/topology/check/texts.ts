/** The texts of `storm-lab check`. */
import type { Catalogue, Translator } from "../../../../platform/i18n/index.ts";

export type CheckTranslator = Translator<typeof checkMessages>;

export const checkMessages = {
  reference: { en: "running it without faults", zh: "正在无故障运行" },
  parallel: { en: "running it in parallel", zh: "正在并行运行" },
  faults: { en: "running it with faults: {done} of {total}", zh: "正在带故障运行：{done}/{total}" },
  firstFinding: { en: "Found so far: {sentence}", zh: "目前已发现：{sentence}" },
  firstDoubt: {
    en: "check can find mistakes here, but cannot confirm the guarantee: {sentence}",
    zh: "这里 check 只能查找错误：{sentence}",
  },
  simulator: {
    en: "{topology}: {runs|run} on the simulator, in {seconds} s",
    zh: "{topology}：在模拟器上运行了 {runs} 次，用时 {seconds} 秒",
  },
  processes: {
    en: "{topology}: {runs|run} on real workers, in {seconds} s",
    zh: "{topology}：在真实的 worker 上运行了 {runs} 次，用时 {seconds} 秒",
  },
  java: {
    en: "{topology}: {runs|run} on Java's workers, in {seconds} s",
    zh: "{topology}：在 Java 的 worker 上运行了 {runs} 次，用时 {seconds} 秒",
  },
  holds: { en: "held in {runs|run}", zh: "{runs} 次运行中都成立" },
  holdsForAll: { en: "held for all {faults} single faults", zh: "在全部 {faults} 个单个故障下都成立" },
  fails: { en: "does not hold", zh: "不成立" },
  unknown: { en: "cannot tell", zh: "无法判断" },
  notNeeded: { en: "; not required", zh: "；不要求" },
  site: { en: "where", zh: "位置" },
  advice: { en: "change", zh: "修改" },
  diagram: { en: "diagram", zh: "图片" },
  repeat: { en: "repeat", zh: "重现" },
  lab: { en: "learn it", zh: "学习" },
  compared: { en: "check has compared {results}.", zh: "check 比较了{results}。" },
  comparedNothing: { en: "check has compared no result.", zh: "check 没有比较任何结果。" },
  "compared-published": {
    en: 'the value "{name}" that "{component}" publishes',
    zh: ' "{component}" 发布的值 "{name}"',
  },
  "compared-stored": { en: 'what "{component}" stores ({name})', zh: ' "{component}" 保存的内容（{name}）' },
  "compared-file": { en: 'the file {name} that "{component}" writes', zh: ' "{component}" 写的文件 {name}' },
  "compared-fields": { en: 'the field "{name}" of "{component}"', zh: ' "{component}" 的字段 "{name}"' },
  "compared-tuples": { en: 'the tuples that reach "{component}"', zh: '到达 "{component}" 的 tuple' },
  "compared-printed": { en: 'what "{component}" prints', zh: ' "{component}" 打印的内容' },
  "compared-answers": { en: "the responses to the DRPC calls", zh: "各个调用得到的回答" },
  and: { en: ", and ", zh: "，以及" },
  "verdict-holds": {
    en: "No run has broken the expected guarantee, {expected}.",
    zh: "没有一次运行违反期望的保证 {expected}。",
  },
  "verdict-fails": {
    en: "Expected: {expected}. This topology does not have it.",
    zh: "期望的保证：{expected}。这个 topology 做不到。",
  },
  "verdict-unknown": {
    en: "Expected: {expected}. check cannot tell whether it holds.",
    zh: "期望的保证：{expected}。check 无法判断它是否成立。",
  },
  strongest: { en: "The strongest guarantee that has held: {guarantee}.", zh: "成立的最强保证：{guarantee}。" },
  outside: {
    en: "The code uses external systems: {outside}.\ncheck runs it about 25 times and kills it midway, so its writes are repeated.",
    zh: "代码会访问外部：{outside}。\ncheck 会运行它大约 25 次，还会中途杀掉它，所以它对外部的写入都会重复。",
  },
  confirmContinue: { en: "Continue?", zh: "继续吗？" },
} as const satisfies Catalogue;
