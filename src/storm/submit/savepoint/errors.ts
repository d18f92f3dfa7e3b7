/** The errors of the savepoint command, and of `submit --from`. */
import { defineError, exitCodes, type StormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { savepointFileError, savepointRestoreError } from "../../savepoint/index.ts";

export const nothingToSaveError = defineError({
  code: "SL-SAVEPOINT-NOTHING",
  meaning: {
    en: "The topology has nothing to save in a savepoint, because it has no state or source position, or is written in Java.",
    zh: "该 topology 没有可保存到 savepoint 的内容：它没有状态和读取位置，或是用 Java 编写的。",
  },
  hint: { en: "resubmit it without a savepoint", zh: "请直接重新提交，无需 savepoint" },
  exitCode: exitCodes.refused,
  describe: (name: string, isJava: boolean) => {
    const java = {
      en: "Java topologies store their state using Storm's own mechanisms",
      zh: "Java topology 使用 Storm 自带的机制保存状态",
    };
    const other = {
      en: "it has no stateful bolts, Trident streams, FileSpout or KafkaSpout",
      zh: "该 topology 不包含有状态的 bolt、Trident stream、FileSpout 或 KafkaSpout",
    };
    return {
      what: {
        en: `topology "${name}" has nothing to save in a savepoint`,
        zh: `topology“${name}”没有可保存到 savepoint 的内容`,
      },
      why: isJava ? java : other,
    };
  },
});

export function unwritableFileError(path: string, why: Text): StormLabError {
  return savepointFileError({
    what: { en: `cannot write the savepoint to ${path}`, zh: `无法将 savepoint 写入 ${path}` },
    why,
    hint: { en: "specify a new file in a writable folder", zh: "请在可写的文件夹里指定一个新文件" },
  });
}

export function notRestoredError(name: string, why: Text): StormLabError {
  return savepointRestoreError({
    what: {
      en: `topology "${name}" failed to load its savepoint and was killed`,
      zh: `topology“${name}”未能加载 savepoint，已被终止`,
    },
    why,
    hint: {
      en: "the file is unchanged; fix the cause and submit with --from again",
      zh: "文件未被修改；请解决问题后用 --from 重新提交",
    },
  });
}
