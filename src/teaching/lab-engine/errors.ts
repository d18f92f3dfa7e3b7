/** The errors that several files of this folder throw. */
import { defineError, exitCodes } from "../../platform/base/index.ts";

export const labNeedsError = defineError({
  code: "SL-LAB-NEEDS",
  meaning: {
    en: "A lab lacks what it needs: supervisors, free slots, a UI that answers checks, a program, or another operating system.",
    zh: "缺少实验需要的东西：supervisor、空闲的 slot、能回答检查的 UI、某个程序，或合适的操作系统。",
  },
  hint: {
    en: "Free some slots with `storm-lab kill TOPOLOGY`, or start the lab with --cluster NAME on another cluster.",
    zh: "用 storm-lab kill TOPOLOGY 腾出 slot，或用 --cluster 名字 在另一个集群上开始实验。",
  },
  exitCode: exitCodes.preflight,
});
