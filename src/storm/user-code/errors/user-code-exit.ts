/** Builds the error for user code that calls `process.exit`. */
import { type StormLabError, workerDiedError } from "../../../platform/base/index.ts";
import { listUserFrames } from "./user-frames.ts";

/** Call it while `process.exit` runs, because its stack shows the caller. */
export function userCodeExitError(exitCode: number): StormLabError {
  const trace = listUserFrames(new Error("process.exit"));
  return workerDiedError({
    what: {
      en: `the topology's code ended the process with exit code ${exitCode}, so the run is over`,
      zh: `topology 的代码以退出码 ${exitCode} 结束了进程，运行也随之结束`,
    },
    why:
      trace.length > 0
        ? { en: `process.exit was called ${trace[0]}`, zh: `process.exit 被调用：${trace[0]}` }
        : { en: "it called process.exit", zh: "它调用了 process.exit" },
    hint: {
      en: "throw an error instead; a spout that has nothing left calls collector.exhausted()",
      zh: "改为抛出错误；spout 数据发完时应调用 collector.exhausted()",
    },
    trace,
  });
}
