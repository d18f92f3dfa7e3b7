/** The errors of reading and restoring a savepoint. */
import { defineError, exitCodes } from "../../platform/base/index.ts";

export const savepointFileError = defineError({
  code: "SL-SAVEPOINT-FILE",
  meaning: {
    en: "A savepoint file cannot be read or written. It may be truncated or damaged, or a file with that name already exists.",
    zh: "无法读取或写入 savepoint 文件。文件可能不完整或已损坏，或已存在同名文件。",
  },
  hint: {
    en: "Copy the file again. For a new savepoint, specify a new file in a writable folder.",
    zh: "重新复制文件。要写新的 savepoint，请在可写的文件夹里指定一个新文件。",
  },
  exitCode: exitCodes.refused,
});

export const savepointRestoreError = defineError({
  code: "SL-SAVEPOINT-RESTORE",
  meaning: {
    en: "A savepoint does not match the topology, or the tasks did not load it.",
    zh: "savepoint 与 topology 不匹配，或者 task 没有加载它。",
  },
  hint: {
    en: "Keep the component ids and state names unchanged. Fix the reported problem and submit again.",
    zh: "保持组件的 id 和状态的名字不变。排除错误里指出的原因，然后重新提交。",
  },
  exitCode: exitCodes.refused,
});
