/** The errors that several files of this folder throw. */
import { defineError, exitCodes } from "../../platform/base/index.ts";

export const tridentPartitionsError = defineError({
  code: "SL-TRIDENT-PARTITIONS",
  meaning: {
    en:
      "A state cannot be redistributed across a different number of tasks. Either it is transactional and was " +
      "interrupted in the middle of a commit, or it is a changelog whose stream was not partitioned by its keys.",
    zh: "无法将状态重新分配给不同数量的 task。该状态是提交中途被中断的事务型状态，或是 stream 未按 key 分区的 changelog。",
  },
  hint: { en: "Start the topology with the same number of tasks as before.", zh: "用原来的 task 数启动 topology。" },
  exitCode: exitCodes.refused,
});
