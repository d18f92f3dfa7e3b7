/** The codes of this language's errors. */
import type { ErrorCodes } from "../../base/index.ts";

export const tupleErrorCodes: ErrorCodes = {
  "SL-TUPLE-VALUE": {
    meaning:
      "A tuple for another worker has a value that cannot be serialized: a function, a symbol, an instance of a class.",
    hint: "Emit plain data: copy the fields that the next bolt needs into an object or into separate values.",
    zh: {
      meaning: "发给另一个 worker 的 tuple 里有无法传输的值：函数、symbol、类的实例。",
      hint: "发送普通数据：把下一个 bolt 需要的字段复制到普通对象或单独的值里。",
    },
  },
  "SL-TUPLE-FRAME": {
    meaning: "A worker's port received bytes that are not tuples in the format of this version.",
    hint: "Run the same version on every node, and keep worker ports closed to anything else.",
    zh: {
      meaning: "worker 的端口收到的数据不是当前版本的 tuple 格式。",
      hint: "每个节点都使用同一个版本，不要让别的程序连到 worker 的端口。",
    },
  },
};
