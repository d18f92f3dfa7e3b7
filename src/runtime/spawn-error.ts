/** Both sides of the Runtime report a process that cannot be started with this error. */

import { StormLabError } from "../platform/base/index.ts";

/** `SpawnOptions.program` names storm-lab itself by this word. */
export const selfProgram = "storm-lab";

export function spawnError(program: string, code: string, cause?: unknown): StormLabError {
  return new StormLabError({
    code: "SL-PROCESS-SPAWN",
    what: { en: `The process ${program} could not be started: ${code}.`, zh: `无法启动进程 ${program}：${code}` },
    why:
      code === "ENOENT"
        ? { en: "The program or the folder does not exist.", zh: "程序或文件夹不存在" }
        : { en: "The operating system refused it.", zh: "操作系统拒绝了" },
    hint: {
      en: "Check the program's path, its permissions, its working folder and its output files.",
      zh: "检查程序的路径、权限、工作目录和输出文件",
    },
    retriable: code === "EAGAIN",
    cause,
  });
}
