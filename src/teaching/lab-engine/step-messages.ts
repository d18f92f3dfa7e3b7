/** Messages about lab steps, shared by several views. */
import type { Catalogue } from "../../platform/i18n/index.ts";

export const stepMessages = {
  expected: { en: "expected", zh: "期望" },
  seen: { en: "seen", zh: "实际" },
  look: { en: "look", zh: "查看" },
  unfinished: { en: "the check did not finish", zh: "本次检查没有完成" },
  whyItMatters: { en: "Why it matters", zh: "为什么重要" },
  hintOf: { en: "Hint {hint} of {hints}", zh: "提示 {hint}/{hints}" },
  predicted: {
    en: "Your prediction: {answer}. The cluster will show whether it is right.",
    zh: "你的预测：{answer}。已记下，答案由集群给出。",
  },
  compared: {
    en: "You predicted {answer}. The right answer is {actual}.",
    zh: "你预测的是 {answer}，实际发生的是 {actual}。",
  },
} as const satisfies Catalogue;
