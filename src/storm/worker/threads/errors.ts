/** The errors and warnings about a worker's threads. */
import { defineError, exitCodes, type StormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { ThreadEnd } from "../../../runtime/index.ts";

const threadsKey = "storm-lab.worker.threads";

export const threadEndedError = defineError({
  code: "SL-THREAD-ENDED",
  meaning: {
    en: "A thread of a worker ended: its components ran out of memory, or called process.exit. The worker exits.",
    zh: "worker 的一个线程结束了：它的组件用完了内存，或调用了 process.exit。worker 会随之退出。",
  },
  hint: {
    en: "Keep less in memory, or raise storm-lab.worker.thread.memory.max.mb. Throw an error instead of calling process.exit.",
    zh: "少在内存里保存数据，或调高 storm-lab.worker.thread.memory.max.mb。用抛出错误代替 process.exit。",
  },
  exitCode: exitCodes.refused,
  describe: (componentIds: readonly string[], end: ThreadEnd, heapMbMax: number) => {
    const who = formatIds(componentIds);
    if (end.isOutOfMemory)
      return {
        what: { en: `the thread that runs ${who} ran out of memory`, zh: `运行 ${who} 的线程用完了内存` },
        why: { en: `its objects needed more than ${heapMbMax} MB`, zh: `它的对象需要的内存超过了 ${heapMbMax} MB` },
        hint: {
          en: "look for a list or map that only grows, or raise storm-lab.worker.thread.memory.max.mb",
          zh: "找一找只增不减的列表或 map，或调高 storm-lab.worker.thread.memory.max.mb",
        },
      };
    return {
      what: { en: `the thread that runs ${who} ended: ${end.reason}`, zh: `运行 ${who} 的线程结束了：${end.reason}` },
      why: {
        en: "the topology's code has probably called process.exit",
        zh: "多半是 topology 的代码调用了 process.exit",
      },
      hint: { en: "throw an error instead", zh: "改为抛出错误" },
    };
  },
});

export const threadTimeoutError = defineError({
  code: "SL-THREAD-SILENT",
  meaning: {
    en: "A thread of a worker did not answer in time, because one of its calls has not returned. The run shows its earlier counts.",
    zh: "worker 的一个线程没有及时应答，因为它的一次调用还没有返回。显示的是它之前的计数。",
  },
  hint: { en: "split long computations, or await between their parts", zh: "把耗时的计算拆开，或在各部分之间 await" },
  describe: (componentIds: readonly string[], afterMs: number) => {
    const who = formatIds(componentIds);
    return {
      what: {
        en: `the thread that runs ${who} has not answered for ${afterMs / 1000} s`,
        zh: `运行 ${who} 的线程已经 ${afterMs / 1000} 秒没有应答`,
      },
      why: {
        en: "one of its calls has not returned, so its counts and results are out of date",
        zh: "它的一次调用还没有返回，所以计数和结果是之前的",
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
    en: "Remove the reported cause, or set the number of threads yourself with storm-lab.worker.threads.",
    zh: "消除消息里指出的原因，或用 storm-lab.worker.threads 自己指定线程数。",
  },
  describe: (componentIds: readonly string[], why: StormLabError["messages"]["why"]) => {
    const who = formatIds(componentIds);
    return {
      what: {
        en: `${who} needs much processor time, but its executors must share one thread`,
        zh: `${who} 是计算密集的，但它的 executor 只能共用一个线程`,
      },
      why,
      hint: {
        en: `change that in your code; or set ${threadsKey} in the topology's conf: 1 silences this warning`,
        zh: `在代码里改掉这一点，或在 topology 的 conf 里设置 ${threadsKey}：设为 1 就不再有这条警告`,
      },
    };
  },
});

export function describeCopiedVariable(variable: string): Text {
  return {
    en: `each thread gets its own copy of the variable ${variable}`,
    zh: `每个线程都会有自己的一份变量 ${variable}`,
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
    en: "Code in an additional thread added a signal or exit handler, which Node calls only in the main thread. The run continues.",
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
        zh: `它只在进程的主线程里有效${place.zh}`,
      },
      hint: {
        en: `if the topology needs it, set ${threadsKey} to 1 in the topology's conf`,
        zh: `如果 topology 需要它，在 topology 的 conf 里把 ${threadsKey} 设为 1`,
      },
    };
  },
});

export const moduleVariableError = defineError({
  code: "SL-THREADS-VARIABLE",
  meaning: {
    en: "A module of the topology has a variable outside its classes. Each thread has its own copy of it. The run continues.",
    zh: "topology 的某个模块定义了模块级变量，每个线程各有一份副本。运行会继续。",
  },
  hint: {
    en: "Keep the value in the component, or set storm-lab.worker.threads to 1.",
    zh: "把这个值放进组件里，或把 storm-lab.worker.threads 设为 1。",
  },
  describe: (variable: string) => ({
    what: describeCopiedVariable(variable),
    why: { en: "every thread loads the topology's modules for itself", zh: "每个线程各自加载 topology 的模块" },
    hint: {
      en: `if tasks must share its value, set ${threadsKey} to 1 in the topology's conf; else make it a member of the component`,
      zh: `如果各个 task 必须共用它的值，在 topology 的 conf 里把 ${threadsKey} 设为 1；否则把它改成组件的成员`,
    },
  }),
});

function formatIds(componentIds: readonly string[]): string {
  return [...new Set(componentIds)].map((id) => `"${id}"`).join(", ");
}
