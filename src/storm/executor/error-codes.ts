/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const executorErrorCodes: ErrorCodes = {
  "SL-EMIT-VALUES": {
    meaning:
      "A component must emit a list with one value for each declared field. It emitted no list, too few or too many values, or undefined.",
    hint: "Emit one value for each field; null is a value, undefined is not.",
    zh: {
      meaning: "组件发出的值与声明的字段不匹配：不是列表、个数不对，或含有 undefined。",
      hint: "每个字段对应一个值；可以是 null，不能是 undefined。",
    },
  },
  "SL-EMIT-STREAM": {
    meaning: "A component emitted on a stream that it does not declare.",
    hint: "Declare it in declareOutputFields.",
    zh: { meaning: "组件向未声明的 stream 发出了 tuple。", hint: "在 declareOutputFields 里声明它。" },
  },
  "SL-EMIT-DIRECT": {
    meaning:
      "A direct stream got a plain emit, or emitDirect named a task that does not subscribe to the stream by direct grouping.",
    hint: "Declare the stream direct, subscribe with directGrouping, and call emitDirect with a task id from context.getComponentTasks.",
    zh: {
      meaning:
        "对 direct stream 调用了普通的 emit，或者 emitDirect 指定的 task 没有用 direct grouping 订阅这个 stream。",
      hint: "把 stream 声明为 direct，用 directGrouping 订阅，再调用 emitDirect；task id 从 context.getComponentTasks 得到。",
    },
  },
  "SL-EMIT-CLOSED": {
    meaning: "A component emitted after its cleanup or close: something it started outlived it.",
    hint: "Stop timers, streams and promises in cleanup (bolt) or close (spout).",
    zh: {
      meaning: "组件在 cleanup 或 close 之后仍在发出 tuple：它启动的异步任务没有停止。",
      hint: "在 cleanup（bolt）或 close（spout）里停止定时器、流和 promise。",
    },
  },
};
