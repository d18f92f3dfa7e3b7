/** The errors and warnings about a worker's threads. */
import { exitCodes, StormLabError } from "../../../platform/base/index.ts";
import type { ThreadEnd } from "../../../runtime/index.ts";

const threadsKey = "storm-lab.worker.threads";

export function threadEndedError(componentIds: readonly string[], end: ThreadEnd, heapMbMax: number): StormLabError {
  const who = formatIds(componentIds);
  const common = { code: "SL-THREAD-ENDED", exitCode: exitCodes.refused } as const;
  if (end.isOutOfMemory)
    return new StormLabError({
      ...common,
      what: { en: `the thread that runs ${who} ran out of memory`, zh: `运行 ${who} 的线程用完了内存` },
      why: { en: `its objects needed more than ${heapMbMax} MB`, zh: `它的对象需要的内存超过了 ${heapMbMax} MB` },
      hint: {
        en: "look for a list or map that only grows, or raise storm-lab.worker.thread.memory.max.mb",
        zh: "找一找只增不减的列表或 map，或调高 storm-lab.worker.thread.memory.max.mb",
      },
    });
  return new StormLabError({
    ...common,
    what: { en: `the thread that runs ${who} ended: ${end.reason}`, zh: `运行 ${who} 的线程结束了：${end.reason}` },
    why: {
      en: "the topology's code has probably called process.exit",
      zh: "多半是 topology 的代码调用了 process.exit",
    },
    hint: { en: "throw an error instead", zh: "改为抛出错误" },
  });
}

export function threadTimeoutError(componentIds: readonly string[], afterMs: number): StormLabError {
  const who = formatIds(componentIds);
  return new StormLabError({
    code: "SL-THREAD-SILENT",
    what: {
      en: `the thread that runs ${who} has not answered for ${afterMs / 1000} s`,
      zh: `运行 ${who} 的线程已经 ${afterMs / 1000} 秒没有应答`,
    },
    why: {
      en: "one of its calls has not returned, so its counts and results are out of date",
      zh: "它的一次调用还没有返回，所以计数和结果是之前的",
    },
    hint: { en: "split long computations, or await between their parts", zh: "把耗时的计算拆开，或在各部分之间 await" },
  });
}

export function threadsUnusedError(
  componentIds: readonly string[],
  why: StormLabError["messages"]["why"],
): StormLabError {
  const who = formatIds(componentIds);
  return new StormLabError({
    code: "SL-THREADS-UNUSED",
    what: {
      en: `${who} needs much processor time, but its executors must share one thread`,
      zh: `${who} 是计算密集的，但它的 executor 只能共用一个线程`,
    },
    why,
    hint: {
      en: `change that in your code; or set ${threadsKey} in the topology's conf: 1 ends this warning`,
      zh: `在代码里改掉这一点，或在 topology 的 conf 里设置 ${threadsKey}：设为 1 就不再有这条警告`,
    },
  });
}

export function describeCopiedVariable(variable: string): { en: string; zh: string } {
  return {
    en: `each thread gets its own copy of the variable ${variable}`,
    zh: `每个线程都会有自己的一份变量 ${variable}`,
  };
}

export function describeMainThreadCall(call: string): { en: string; zh: string } {
  return {
    en: `the topology uses ${call}, which works only in the first thread of a process`,
    zh: `topology 使用了 ${call}，它只在进程的第一个线程里有效`,
  };
}

/** `frame`: the line of the stack that has made the call. */
export function lateMainThreadCallError(call: string, frame: string | undefined): StormLabError {
  const place =
    frame === undefined ? { en: "", zh: "" } : { en: `; it was called ${frame}`, zh: `；调用位置：${frame}` };
  return new StormLabError({
    code: "SL-THREADS-CALL",
    what: { en: `${call} has no effect in a further thread`, zh: `${call} 在额外的线程里不起作用` },
    why: {
      en: `it works only in the first thread of a process${place.en}`,
      zh: `它只在进程的第一个线程里有效${place.zh}`,
    },
    hint: {
      en: `if the topology needs it, set ${threadsKey} to 1 in the topology's conf`,
      zh: `如果 topology 需要它，在 topology 的 conf 里把 ${threadsKey} 设为 1`,
    },
  });
}

export function moduleVariableError(variable: string): StormLabError {
  return new StormLabError({
    code: "SL-THREADS-VARIABLE",
    what: describeCopiedVariable(variable),
    why: { en: "every thread loads the topology's modules for itself", zh: "每个线程各自加载 topology 的模块" },
    hint: {
      en: `if tasks must share its value, set ${threadsKey} to 1 in the topology's conf; else make it a member of the component`,
      zh: `如果各个 task 必须共用它的值，在 topology 的 conf 里把 ${threadsKey} 设为 1；否则把它改成组件的成员`,
    },
  });
}

function formatIds(componentIds: readonly string[]): string {
  return [...new Set(componentIds)].map((id) => `"${id}"`).join(", ");
}
