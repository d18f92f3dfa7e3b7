/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const workerErrorCodes: ErrorCodes = {
  "SL-COMPONENT-FAILED": {
    meaning:
      "A spout or bolt threw, or its promise was rejected. On a cluster its worker dies; in local mode the run stops.",
    hint: "Correct the component. To fail only the tuple, throw FailedException in a basic bolt or call collector.fail.",
    zh: {
      meaning:
        "spout 或 bolt 抛出了错误，或它的 promise 被拒绝。在 Storm 里 worker 会因此退出；在本地模式下运行会停止。",
      hint: "修好这个组件；如果只想让 tuple 失败，在 basic bolt 里抛出 FailedException，或调用 collector.fail。",
    },
  },
  "SL-COMPONENT-REPORTED": {
    meaning: "A spout or bolt reported an error with reportError. The run goes on.",
    hint: "Look for the cause in the component's code.",
    zh: { meaning: "spout 或 bolt 用 reportError 报告了一个错误。运行会继续。", hint: "在组件的代码里查找原因。" },
  },
  "SL-EXECUTOR-HANGS": {
    meaning: "A call of a spout or bolt has lasted longer than storm-lab.executor.hang.secs allows. The worker ends.",
    hint: "Look for an endless loop at the line that is shown, or raise the limit in the topology's conf.",
    zh: {
      meaning: "spout 或 bolt 的一次调用超过了 storm-lab.executor.hang.secs 允许的时间。它的 worker 会退出。",
      hint: "在显示的那一行附近找死循环，或在 topology 的 conf 里调高这个上限。",
    },
  },
  "SL-MEMORY-LOW": {
    meaning:
      "A worker uses 80 % of its memory: of worker.heap.memory.mb, of V8's heap, or of the machine. The warning names its largest state.",
    hint: "Keep fewer keys, use more workers, or raise worker.heap.memory.mb.",
    zh: {
      meaning: "worker 已用了 80% 的内存：worker.heap.memory.mb、V8 的堆或机器的内存。警告里有它最大的状态。",
      hint: "少保存一些 key，使用更多 worker，或调高 worker.heap.memory.mb。",
    },
  },
  "SL-MEMORY-FULL": {
    meaning:
      "A worker ran out of memory, and ended. On a cluster it starts again, and its states in memory begin empty.",
    hint: "Keep fewer keys, use more workers, or raise worker.heap.memory.mb.",
    zh: {
      meaning: "worker 用完了内存，已经退出。在集群上它会重新启动，内存里的状态从空开始。",
      hint: "少保存一些 key，使用更多 worker，或调高 worker.heap.memory.mb。",
    },
  },
  "SL-MAP-FULL": {
    meaning: "A Map, a Set or the state of one task has reached V8's limit of 16,777,216 keys. The worker ends.",
    hint: "Spread the keys over more tasks with a fields grouping, or remove keys that are no longer needed.",
    zh: {
      meaning: "一个 task 的 Map、Set 或状态达到了 V8 的上限 16,777,216 个 key。worker 会退出。",
      hint: "用 fields grouping 把 key 分散到更多 task，或删除不再需要的 key。",
    },
  },
  "SL-THREAD-ENDED": {
    meaning: "A thread of a worker ended: its components ran out of memory, or called process.exit. The worker ends.",
    hint: "Keep less in memory, or raise storm-lab.worker.thread.memory.max.mb. Throw an error instead of calling process.exit.",
    zh: {
      meaning: "worker 的一个线程结束了：它的组件用完了内存，或调用了 process.exit。worker 会随之退出。",
      hint: "少在内存里保存数据，或调高 storm-lab.worker.thread.memory.max.mb。用抛出错误代替 process.exit。",
    },
  },
  "SL-THREAD-SILENT": {
    meaning:
      "A thread of a worker did not answer in time, because one of its calls has not returned. The run shows its earlier counts.",
    hint: "Split long computations, or await between their parts.",
    zh: {
      meaning: "worker 的一个线程没有及时应答，因为它的一次调用还没有返回。显示的是它之前的计数。",
      hint: "把耗时的计算拆开，或在各部分之间 await。",
    },
  },
  "SL-THREADS-UNUSED": {
    meaning:
      "A bolt is CPU-bound, but its executors stay in one thread, because more threads could change its results. The run goes on.",
    hint: "Remove the cause that the message names, or choose the number yourself with storm-lab.worker.threads.",
    zh: {
      meaning: "有一个计算密集的 bolt，但它的 executor 仍共用一个线程，因为多线程可能改变结果。运行会继续。",
      hint: "消除消息里指出的原因，或用 storm-lab.worker.threads 自己指定线程数。",
    },
  },
  "SL-THREADS-CALL": {
    meaning:
      "Code in a further thread has added a handler of a signal or of exit. Node calls those only in the first thread. The run goes on.",
    hint: "If the topology needs the handler, set storm-lab.worker.threads to 1.",
    zh: {
      meaning: "额外线程里的代码添加了信号或 exit 的处理函数，而 Node 只在第一个线程里调用它们。运行会继续。",
      hint: "如果 topology 需要这个处理函数，把 storm-lab.worker.threads 设为 1。",
    },
  },
  "SL-THREADS-VARIABLE": {
    meaning:
      "A module of the topology has a variable outside its classes. Each thread has its own copy of it. The run goes on.",
    hint: "Keep the value in the component, or set storm-lab.worker.threads to 1.",
    zh: {
      meaning: "topology 的某个模块定义了模块级变量，每个线程各有一份副本。运行会继续。",
      hint: "把这个值放进组件里，或把 storm-lab.worker.threads 设为 1。",
    },
  },
  "SL-FRAMES-LOST": {
    meaning:
      "Frames of tuples that another worker sent did not arrive: it died, or the network between the workers failed.",
    hint: "Nothing to do: tracked tuples among them time out and are replayed by their spout.",
    zh: {
      meaning: "另一个 worker 发来的一些 tuple 没有到达：它死了，或两个 worker 之间的网络断了。",
      hint: "不用处理：其中被跟踪的 tuple 会超时，由 spout 重发。",
    },
  },
  "SL-TUPLES-STRAY": {
    meaning: "Tuples came for tasks that this worker does not run: another worker has not yet read a new assignment.",
    hint: "Nothing to do: tracked tuples among them time out and are replayed by their spout.",
    zh: {
      meaning: "这个 worker 收到了发给其他 task 的 tuple：发送方 worker 还不知道新的分配。",
      hint: "不用处理：其中被跟踪的 tuple 会超时，由 spout 重发。",
    },
  },
  "SL-PEER-NUMBER": {
    meaning: "Two workers of a topology have the same number, which is a hash of their node and port.",
    hint: "Give one of the two supervisors another slot port, or rebalance the topology.",
    zh: {
      meaning: "topology 的两个 worker 编号相同；编号由节点和端口算出。",
      hint: "给其中一个 supervisor 换一个 slot 端口，或对 topology 做 rebalance。",
    },
  },
  "SL-WORKER-UNWANTED": {
    meaning: "A worker's folder under storm.local.dir is gone: its supervisor no longer wants this worker.",
    hint: "Nothing to do: the supervisor starts the workers that the assignment wants.",
    zh: {
      meaning: "worker 在 storm.local.dir 下的文件夹已被删除：supervisor 不再需要这个 worker。",
      hint: "不用处理：supervisor 会按分配启动需要的 worker。",
    },
  },
  "SL-WORKER-CODE": {
    meaning: "A worker cannot read the topology's files that its supervisor has downloaded.",
    hint: "End the supervisor, remove supervisor/stormdist below storm.local.dir, and start it again.",
    zh: {
      meaning: "worker 读不了 supervisor 下载的 topology 文件。",
      hint: "停止 supervisor，删除 storm.local.dir 下的 supervisor/stormdist，再启动它。",
    },
  },
  "SL-WORKER-PORT": {
    meaning: "A worker cannot listen on the port of its slot: another program has it.",
    hint: "End that program; the supervisor then starts the worker again.",
    zh: {
      meaning: "worker 无法在它的 slot 端口上监听：端口被别的程序占用了。",
      hint: "结束那个程序；supervisor 会重新启动这个 worker。",
    },
  },
};
