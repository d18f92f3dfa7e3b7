/** The texts of `storm-lab check`. */
import type { Catalogue, Translator } from "../../../platform/i18n/index.ts";

export type CheckTranslator = Translator<keyof typeof checkMessages>;

export const checkMessages = {
  reference: { en: "running it without faults", zh: "正在无故障运行" },
  parallel: { en: "running it in parallel", zh: "正在并行运行" },
  faults: { en: "running it with faults: {done} of {total}", zh: "正在带故障运行：{done}/{total}" },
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
  fails: { en: "does not hold", zh: "不成立" },
  unknown: { en: "cannot tell", zh: "无法判断" },
  notNeeded: { en: "; not expected", zh: "；不要求" },
  picture: { en: "picture", zh: "图片" },
  repeat: { en: "repeat", zh: "重现" },
  lab: { en: "learn it", zh: "学习" },
  "verdict-holds": {
    en: "Expected: {expected}. No run has broken it.",
    zh: "期望的保证：{expected}。没有一次运行违反它。",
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
    en: "The code reaches outside: {outside}.\ncheck runs it about 15 times, kills it halfway, and so repeats all that it writes there.",
    zh: "代码会访问外部：{outside}。\ncheck 会运行它大约 15 次，还会中途杀掉它，所以它对外部的写入都会重复。",
  },
  goOn: { en: "Go on?", zh: "继续吗？" },
} as const satisfies Catalogue<string>;
