/** The error that the real and the simulated Runtime throw when a process cannot be started. */

import { defineError } from "../platform/base/index.ts";

/** The value of `SpawnOptions.program` that refers to storm-lab itself. */
export const selfProgram = "storm-lab";

export const spawnError = defineError({
  code: "SL-PROCESS-SPAWN",
  meaning: {
    en: "A child process could not be started: the program does not exist, permission was denied, or the process limit was reached.",
    zh: "无法启动子进程：没有这个程序、没有权限，或进程数已达上限。",
  },
  hint: {
    en: "Check the program's path, its permissions, its working folder and its output files.",
    zh: "检查程序的路径、权限、工作目录和输出文件",
  },
  describe: (program: string, code: string, cause?: unknown) => ({
    what: { en: `Could not start process ${program}: ${code}.`, zh: `无法启动进程 ${program}：${code}` },
    why:
      code === "ENOENT"
        ? { en: "The program or the folder does not exist.", zh: "程序或文件夹不存在" }
        : { en: "The operating system refused to start the process.", zh: "操作系统拒绝启动该进程" },
    retriable: code === "EAGAIN",
    cause,
  }),
});
