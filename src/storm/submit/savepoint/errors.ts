/** The errors of the savepoint command, and of `submit --from`. */
import {
  defineError,
  exitCodes,
  quoteTypedArg,
  type StormLabError,
  suggestCommand,
} from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { savepointFileError, savepointRestoreError } from "../../savepoint/index.ts";

export const nothingToSaveError = defineError({
  code: "SL-SAVEPOINT-NOTHING",
  meaning: {
    en: "The topology keeps nothing that a savepoint can hold. It has no state and no position, or it is written in Java.",
    zh: "这个 topology 没有 savepoint 能保存的内容。它没有状态和位置，或者它是用 Java 写的。",
  },
  hint: { en: "submit it again without a savepoint", zh: "不用 savepoint，直接重新提交" },
  exitCode: exitCodes.refused,
  describe: (name: string, isJava: boolean) => {
    const java = {
      en: "a topology in Java keeps its states in Storm's own way",
      zh: "Java 写的 topology 用 Storm 自己的方式保存状态",
    };
    const other = {
      en: "it has no stateful bolt, no Trident stream, no FileSpout and no KafkaSpout",
      zh: "它没有有状态的 bolt、Trident stream、FileSpout 或 KafkaSpout",
    };
    return {
      what: { en: `${name} keeps nothing that a savepoint can hold`, zh: `${name} 没有 savepoint 能保存的内容` },
      why: isJava ? java : other,
    };
  },
});

export function unwritableFileError(path: string, why: Text): StormLabError {
  return savepointFileError({
    what: { en: `the savepoint cannot be written to ${path}`, zh: `无法把 savepoint 写到 ${path}` },
    why,
    hint: { en: "name a new file in a folder that you can write", zh: "请在可写的文件夹里指定一个新文件" },
  });
}

const savepointNoRestError = defineError({
  code: "SL-SAVEPOINT-NO-REST",
  meaning: {
    en: "The topology did not come to rest, so no savepoint was written. It keeps running.",
    zh: "topology 没有静止下来，所以没有写 savepoint。它照常继续运行。",
  },
  hint: {
    en: "Check the reported components. A count-based window holds its tuples until it is full. --timeout allows more time.",
    zh: "查看错误里提到的组件。按个数的窗口会一直持有 tuple，直到窗口装满。--timeout 可以给更多时间。",
  },
  exitCode: exitCodes.refused,
});

/** `silent`: the components with a task that has not responded. `busy`: the others that are not at rest. */
export function noRestError(
  name: string,
  seconds: number,
  silent: readonly string[],
  busy: readonly string[],
): StormLabError {
  const noAnswer = {
    en: `${silent.join(", ")} did not answer; a task answers only while it runs`,
    zh: `${silent.join("、")} 没有应答；task 只有在运行时才会应答`,
  };
  const noRest = {
    en: `${busy.join(", ")} still had work in progress; a bolt may hold tuples, or never ack them`,
    zh: `${busy.join("、")} 仍有未完成的工作；可能有 bolt 持有 tuple，或者从不 ack`,
  };
  return savepointNoRestError({
    what: {
      en: `${name} did not come to rest within ${seconds} s, and keeps running without a savepoint`,
      zh: `${name} 在 ${seconds} 秒内没有静止下来，没有写 savepoint，它会继续运行`,
    },
    why: silent.length > 0 ? noAnswer : noRest,
    hint: suggestCommand(`storm-lab get-errors ${quoteTypedArg(name)}`),
  });
}

/** For an inactive topology. `silent` lists the components with an unresponsive task. */
export function unopenedTasksError(name: string, silent: readonly string[]): StormLabError {
  return savepointNoRestError({
    what: { en: `no savepoint of ${name} was written`, zh: `没有写出 ${name} 的 savepoint` },
    why: {
      en: `${silent.join(", ")} did not answer; a worker that starts in an inactive topology does not open its tasks`,
      zh: `${silent.join("、")} 没有应答；在未激活的 topology 里启动的 worker 不会打开它的 task`,
    },
    hint: suggestCommand(`storm-lab activate ${quoteTypedArg(name)}`),
  });
}

export const savepointFailedError = defineError({
  code: "SL-SAVEPOINT-FAILED",
  meaning: {
    en: "A savepoint was aborted. A task could not save its state or has changed it meanwhile, or another savepoint is being taken.",
    zh: "savepoint 被放弃了。某个 task 无法保存状态或在此期间改变了状态，或者另一个 savepoint 正在进行。",
  },
  hint: { en: "the topology keeps running; try again", zh: "topology 照常继续运行；请再试一次" },
  exitCode: exitCodes.refused,
  describe: (name: string, why: Text) => ({
    what: { en: `no savepoint of ${name} was written`, zh: `没有写出 ${name} 的 savepoint` },
    why,
  }),
});

export function notRestoredError(name: string, why: Text): StormLabError {
  return savepointRestoreError({
    what: {
      en: `${name} has not loaded its savepoint, and was killed`,
      zh: `${name} 没有加载它的 savepoint，已被终止`,
    },
    why,
    hint: {
      en: "the file is unchanged; fix the cause, and submit with --from again",
      zh: "文件没有改变；请排除原因，再用 --from 提交一次",
    },
  });
}

export const interrupted: Text = { en: "the command was interrupted", zh: "命令被中断了" };
