/** The errors of the tuple codec: values that cannot be serialized, and invalid frames. */

import { defineError } from "../../base/index.ts";
import type { Text } from "../../i18n/index.ts";

/** The bytes are damaged or come from another program. No tuple after the fault is delivered. */
export const tupleFrameError = defineError({
  code: "SL-TUPLE-FRAME",
  meaning: {
    en: "A worker's port received data that is not in this version's tuple format.",
    zh: "worker 的端口收到的数据不是当前版本的 tuple 格式。",
  },
  hint: {
    en: "Run the same version of storm-lab on every node, and allow only workers to connect to the worker ports.",
    zh: "在每个节点上运行相同版本的 storm-lab，并且只让 worker 访问 worker 端口",
  },
  describe: (detail: string) => ({
    what: {
      en: `This worker rejected a message on its port: ${detail}.`,
      zh: `当前 worker 拒绝了其端口收到的一条消息：${detail}`,
    },
    why: {
      en: "Another program, or a worker of a different version, is sending data to this worker's port.",
      zh: "另一个程序或另一个版本的 worker 在向这个 worker 的端口发送数据",
    },
  }),
});

/** `where` is the path to the refused value, such as `value 1 at .items[3]`. */
export const tupleValueError = defineError({
  code: "SL-TUPLE-VALUE",
  meaning: {
    en: "A tuple for another worker contains a value that cannot be serialized, such as a function, a symbol or a class instance.",
    zh: "发给另一个 worker 的 tuple 里有无法传输的值：函数、symbol、类的实例。",
  },
  hint: {
    en: "Emit plain data: copy the fields that the next bolt needs into an object or into separate values.",
    zh: "发出纯数据：把下一个 bolt 需要的字段复制到一个对象里，或作为单独的值发出",
  },
  describe: (where: Text, kind: Text) => ({
    what: {
      en: `A tuple cannot be sent to another worker: ${where.en} is ${kind.en}.`,
      zh: `无法将 tuple 发送给其他 worker：${where.zh}是${kind.zh}`,
    },
    why: {
      en: `Tuples can contain strings, numbers, bigints, booleans, null, undefined, Uint8Array, Date, Map, Set, arrays and \
plain objects.`,
      zh: "tuple 里可以有字符串、数字、bigint、布尔值、null、undefined、Uint8Array、Date、Map、Set、数组和普通对象",
    },
  }),
});
