/** The codes of the errors of savepoints. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const savepointErrorCodes: ErrorCodes = {
  "SL-SAVEPOINT-FILE": {
    meaning:
      "The file of a savepoint cannot be read or written. It may be cut off or damaged, or a file of that name exists already.",
    hint: "Copy the file again. For a new savepoint, name a new file in a folder that you can write.",
    zh: {
      meaning: "无法读取或写入 savepoint 的文件。它可能不完整或已损坏，或者已经有同名的文件。",
      hint: "重新复制文件。要写新的 savepoint，请在可写的文件夹里指定一个新文件。",
    },
  },
  "SL-SAVEPOINT-NOTHING": {
    meaning:
      "The topology keeps nothing that a savepoint can hold. It has no state and no position, or it is written in Java.",
    hint: "Submit it again without a savepoint.",
    zh: {
      meaning: "这个 topology 没有 savepoint 能保存的内容。它没有状态和位置，或者它是用 Java 写的。",
      hint: "不用 savepoint，直接重新提交。",
    },
  },
  "SL-SAVEPOINT-NO-REST": {
    meaning: "The topology did not come to rest, so no savepoint was written. It goes on as before.",
    hint: "Look at the components that the error names. A window by count holds its tuples until it is full. --timeout gives more time.",
    zh: {
      meaning: "topology 没有静止下来，所以没有写 savepoint。它照常继续运行。",
      hint: "查看错误里提到的组件。按个数的窗口会一直持有 tuple，直到窗口装满。--timeout 可以给更多时间。",
    },
  },
  "SL-SAVEPOINT-FAILED": {
    meaning:
      "A savepoint was given up. A task could not save its state or has changed it meanwhile, or another savepoint is being taken.",
    hint: "The topology goes on as before. Try again.",
    zh: {
      meaning: "savepoint 被放弃了。某个 task 无法保存状态或在此期间改变了状态，或者另一个 savepoint 正在进行。",
      hint: "topology 照常继续运行。请再试一次。",
    },
  },
  "SL-SAVEPOINT-RESTORE": {
    meaning: "A savepoint does not fit the topology, or its tasks have not loaded it.",
    hint: "Keep the ids of the components and the names of the states. Mend the cause that the error names, and submit again.",
    zh: {
      meaning: "savepoint 与 topology 不匹配，或者 task 没有加载它。",
      hint: "保持组件的 id 和状态的名字不变。排除错误里指出的原因，然后重新提交。",
    },
  },
};
