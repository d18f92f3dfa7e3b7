/** The errors that several files of this folder throw. */
import { defineError, exitCodes } from "../../platform/base/index.ts";

export const tridentPartitionsError = defineError({
  code: "SL-TRIDENT-PARTITIONS",
  meaning: {
    en:
      "A state cannot be divided among another number of tasks. Either it is transactional and was left in the middle of a commit, or " +
      "it is a changelog whose stream was not partitioned by its keys.",
    zh: "状态不能分给另一个数量的 task。它要么是停在提交中途的 transactional state，要么是 stream 没有按 key 分区的 changelog。",
  },
  hint: { en: "Start the topology with as many tasks as before.", zh: "用原来的 task 数启动 topology。" },
  exitCode: exitCodes.refused,
});
