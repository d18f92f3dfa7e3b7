/** The errors that several files of this folder throw. */
import { defineError, exitCodes, type StormLabError, suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

export const labNeedsError = defineError({
  code: "SL-LAB-NEEDS",
  meaning: {
    en: "A lab's requirement is missing: supervisors, free slots, a UI for its checks, a program, or another operating system.",
    zh: "缺少实验需要的东西：supervisor、空闲的 slot、能回答检查的 UI、某个程序，或合适的操作系统。",
  },
  hint: {
    en: "Free some slots with `storm-lab kill TOPOLOGY`, or start the lab with --cluster NAME on another cluster.",
    zh: "用 storm-lab kill TOPOLOGY 腾出 slot，或用 --cluster 名字 在另一个集群上开始实验。",
  },
  exitCode: exitCodes.preflight,
});

/** A check throws this when `what` has not ended in time. Its result is then "did not finish". */
export const labUnfinishedError: (what: Text) => StormLabError = defineError({
  code: "SL-LAB-UNFINISHED",
  meaning: {
    en: "A lab's check has reached a time limit. That says nothing about your work.",
    zh: "实验的检查达到了时间限制。这不代表你做错了。",
  },
  hint: suggest({ en: "{0}   tries again", zh: "{0}   会再试一次" }, "storm-lab lab check"),
  exitCode: exitCodes.deadline,
  retriable: true,
  describe: ({ en, zh }: Text) => ({
    what: { en: `${en} took too long`, zh: `${zh}用时太长` },
    why: { en: "this machine may be busy", zh: "本机可能太忙" },
  }),
});
