/** Builds the error for user code that calls `process.exit`. */
import { type StormLabError, workerDiedError } from "../../../platform/base/index.ts";
import { listUserFrames } from "./user-frames.ts";

/** Call it while `process.exit` runs, because its stack shows the caller. */
export function userCodeExitError(exitCode: number): StormLabError {
  const trace = listUserFrames(new Error("process.exit"));
  return workerDiedError({
    what: {
      en: `the run stopped because the topology code exited the process with code ${exitCode}`,
      zh: `topology 的代码以退出码 ${exitCode} 结束了进程，运行也随之结束`,
    },
    why:
      trace.length > 0
        ? { en: `process.exit was called ${trace[0]}`, zh: `process.exit 的调用位置：${trace[0]}` }
        : { en: "the code called process.exit", zh: "代码调用了 process.exit" },
    hint: {
      en: "throw an error instead; a spout that has no more data should call collector.exhausted()",
      zh: "改为抛出错误；spout 数据发完时应调用 collector.exhausted()",
    },
    trace,
  });
}
