/** The texts of `storm-lab check`. */
import type { Catalogue, Translator } from "../../../../platform/i18n/index.ts";

export type CheckTranslator = Translator<typeof checkMessages>;

export const checkMessages = {
  reference: { en: "running without faults", zh: "正在无故障运行" },
  parallel: { en: "running in parallel", zh: "正在并行运行" },
  faults: { en: "running with faults: {done} of {total}", zh: "正在带故障运行：{done}/{total}" },
  firstFinding: { en: "Found so far: {sentence}", zh: "目前已发现：{sentence}" },
  firstDoubt: {
    en: "check can find bugs here, but cannot confirm the guarantee: {sentence}",
    zh: "check 在此只能查找错误，无法确认保证成立：{sentence}",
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
    en: "{topology}: {runs|run} on Java workers, in {seconds} s",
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
  compared: { en: "Compared {results}.", zh: "已比较{results}。" },
  comparedNothing: { en: "No results were compared.", zh: "未比较任何结果。" },
  "compared-published": {
    en: 'the value "{name}" published by "{component}"',
    zh: ' "{component}" 发布的值 "{name}"',
  },
  "compared-stored": { en: 'the data stored by "{component}" ({name})', zh: ' "{component}" 保存的内容（{name}）' },
  "compared-file": { en: 'the file {name} written by "{component}"', zh: ' "{component}" 写的文件 {name}' },
  "compared-fields": { en: 'the field "{name}" of "{component}"', zh: ' "{component}" 的字段 "{name}"' },
  "compared-tuples": { en: 'the tuples that reach "{component}"', zh: '到达 "{component}" 的 tuple' },
  "compared-printed": { en: 'the output of "{component}"', zh: ' "{component}" 打印的内容' },
  "compared-answers": { en: "the responses to the DRPC calls", zh: "各 DRPC 调用的响应" },
  and: { en: ", and ", zh: "，以及" },
  "verdict-holds": {
    en: "No run violated the expected guarantee, {expected}.",
    zh: "所有运行均未违反期望的保证 {expected}。",
  },
  "verdict-fails": {
    en: "Expected: {expected}. This topology does not provide that guarantee.",
    zh: "期望的保证：{expected}。此 topology 未能满足。",
  },
  "verdict-unknown": {
    en: "Expected: {expected}. Could not determine whether it holds.",
    zh: "期望的保证：{expected}。无法判断是否成立。",
  },
  strongest: { en: "Strongest guarantee that held: {guarantee}.", zh: "成立的最强保证：{guarantee}。" },
  outside: {
    en: "The code uses external systems: {outside}.\nIt will be run about 25 times and killed midway, so its writes will be repeated.",
    zh: "代码会访问外部系统：{outside}。\ncheck 会将其运行约 25 次并在中途杀掉，因此对外部的写入会重复执行。",
  },
  confirmContinue: { en: "Continue?", zh: "是否继续？" },
} as const satisfies Catalogue;
