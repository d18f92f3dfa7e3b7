/** The errors and warnings about a worker's threads. */
import { defineError, exitCodes, type StormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { ThreadEnd } from "../../../runtime/index.ts";

const threadsKey = "storm-lab.worker.threads";

export const threadEndedError = defineError({
  code: "SL-THREAD-ENDED",
  meaning: {
    en: "A worker thread exited because its components ran out of memory or called process.exit. The worker exits too.",
    zh: "worker 的某个线程因组件耗尽内存或调用 process.exit 而退出。worker 会随之退出。",
  },
  hint: {
    en: "Keep less in memory, or raise storm-lab.worker.thread.memory.max.mb. Throw an error instead of calling process.exit.",
    zh: "请减少内存中保存的数据，或调高 storm-lab.worker.thread.memory.max.mb。请以抛出错误代替调用 process.exit。",
  },
  exitCode: exitCodes.refused,
  describe: (componentIds: readonly string[], end: ThreadEnd, heapMbMax: number) => {
    const who = formatIds(componentIds);
    if (end.isOutOfMemory)
      return {
        what: { en: `the thread running ${who} ran out of memory`, zh: `运行 ${who} 的线程内存耗尽` },
        why: { en: `its objects needed more than ${heapMbMax} MB`, zh: `该线程中的对象所需内存超过 ${heapMbMax} MB` },
        hint: {
          en: "look for a list or map that keeps growing, or raise storm-lab.worker.thread.memory.max.mb",
          zh: "请检查是否有只增不减的列表或 map，或调高 storm-lab.worker.thread.memory.max.mb",
        },
      };
    return {
      what: { en: `the thread running ${who} exited: ${end.reason}`, zh: `运行 ${who} 的线程已退出：${end.reason}` },
      why: {
        en: "the topology code probably called process.exit",
        zh: "可能是 topology 代码调用了 process.exit",
      },
      hint: { en: "throw an error instead", zh: "改为抛出错误" },
    };
  },
});

export const threadTimeoutError = defineError({
  code: "SL-THREAD-SILENT",
  meaning: {
    en: `A worker thread did not respond in time because one of its calls has not returned. The run shows the thread's \
last known counts.`,
    zh: "worker 的某个线程因调用未返回而未能及时响应。当前显示的是该线程之前的计数。",
  },
  hint: {
    en: "split long computations into steps, or await between the steps",
    zh: "把耗时的计算拆开，或在各部分之间 await",
  },
  describe: (componentIds: readonly string[], afterMs: number) => {
    const who = formatIds(componentIds);
    return {
      what: {
        en: `the thread running ${who} has not responded for ${afterMs / 1000} s`,
        zh: `运行 ${who} 的线程已有 ${afterMs / 1000} 秒无响应`,
      },
      why: {
        en: "one of its calls has not returned, so its counts and results are out of date",
        zh: "该线程的某次调用尚未返回，因此计数和结果不是最新的",
      },
    };
  },
});

export const threadsUnusedError = defineError({
  code: "SL-THREADS-UNUSED",
  meaning: {
    en: "A bolt is CPU-bound, but its executors stay in one thread, because more threads could change its results. The run continues.",
    zh: "有一个计算密集的 bolt，但它的 executor 仍共用一个线程，因为多线程可能改变结果。运行会继续。",
  },
  hint: {
    en: "Fix the reported cause, or set the number of threads explicitly with storm-lab.worker.threads.",
    zh: "消除消息里指出的原因，或用 storm-lab.worker.threads 自己指定线程数。",
  },
  describe: (componentIds: readonly string[], why: StormLabError["messages"]["why"]) => {
    const who = formatIds(componentIds);
    return {
      what: {
        en: `${who} is CPU-bound, but its executors must share one thread`,
        zh: `${who} 属于 CPU 密集型，但其 executor 只能共用一个线程`,
      },
      why,
      hint: {
        en: `change your code to avoid this, or set ${threadsKey} in the topology configuration (1 silences this warning)`,
        zh: `请修改代码以避免此问题，或在 topology 配置中设置 ${threadsKey}（设为 1 可关闭此警告）`,
      },
    };
  },
});

export function describeCopiedVariable(variable: string): Text {
  return {
    en: `each thread gets its own copy of the variable ${variable}`,
    zh: `每个线程都会持有变量 ${variable} 的独立副本`,
  };
}

export function describeMainThreadCall(call: string): Text {
  return {
    en: `the topology uses ${call}, which works only in the main thread of a process`,
    zh: `topology 使用了 ${call}，它只在进程的主线程里有效`,
  };
}

/** `frame` is the stack frame that made the call. */
export const lateMainThreadCallError = defineError({
  code: "SL-THREADS-CALL",
  meaning: {
    en: "Code in an additional thread registered a signal or exit handler, which Node calls only in the main thread. The run continues.",
    zh: "额外线程里的代码添加了信号或 exit 的处理函数，而 Node 只在主线程里调用它们。运行会继续。",
  },
  hint: {
    en: "If the topology needs the handler, set storm-lab.worker.threads to 1.",
    zh: "如果 topology 需要这个处理函数，把 storm-lab.worker.threads 设为 1。",
  },
  describe: (call: string, frame: string | undefined) => {
    const place =
      frame === undefined ? { en: "", zh: "" } : { en: `; it was called ${frame}`, zh: `；调用位置：${frame}` };
    return {
      what: { en: `${call} has no effect in an additional thread`, zh: `${call} 在额外的线程里不起作用` },
      why: {
        en: `it works only in the main thread of a process${place.en}`,
        zh: `该调用只在进程的主线程中有效${place.zh}`,
      },
      hint: {
        en: `if the topology needs this call, set ${threadsKey} to 1 in the topology configuration`,
        zh: `如果 topology 需要该调用，请在 topology 配置中将 ${threadsKey} 设为 1`,
      },
    };
  },
});

export const moduleVariableError = defineError({
  code: "SL-THREADS-VARIABLE",
  meaning: {
    en: "A topology module defines a module-level variable, and each thread has its own copy of it. The run continues.",
    zh: "topology 的某个模块定义了模块级变量，每个线程各有一份副本。运行会继续。",
  },
  hint: {
    en: "Keep the value in the component, or set storm-lab.worker.threads to 1.",
    zh: "把这个值放进组件里，或把 storm-lab.worker.threads 设为 1。",
  },
  describe: (variable: string) => ({
    what: describeCopiedVariable(variable),
    why: { en: "each thread loads the topology's modules separately", zh: "每个线程各自加载 topology 的模块" },
    hint: {
      en:
        `if tasks must share the value, set ${threadsKey} to 1 in the topology configuration; otherwise make the ` +
        "variable a member of the component",
      zh: `如果各 task 必须共享该值，请在 topology 配置中将 ${threadsKey} 设为 1；否则请将其改为组件的成员`,
    },
  }),
});

function formatIds(componentIds: readonly string[]): string {
  return [...new Set(componentIds)].map((id) => `"${id}"`).join(", ");
}
