/** What a local run says if nothing has happened. This code is pure. */
import { defineError, exitCodes } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";

/** `warning`: the first one in the log. Null means that there was none. */
export const noTuplesError = defineError({
  code: "SL-JAR-NO-TUPLES",
  meaning: {
    en: "A Java topology ran in local mode, but no spout emitted a tuple. The error shows the first warning of the log.",
    zh: "Java topology 在本地模式下运行了，但没有任何 spout 发出 tuple。错误里有日志中的第一条警告。",
  },
  hint: {
    en: "check that the spout's source, such as a file or Kafka, is there and has data, and that nextTuple calls emit",
    zh: "确认 spout 的数据源（例如文件或 Kafka）存在并且有数据，并确认 nextTuple 调用了 emit",
  },
  exitCode: exitCodes.refused,
  describe: (warning: string | null) => ({
    what: { en: "no spout has emitted a tuple", zh: "没有任何 spout 发出过 tuple" },
    why:
      warning === null
        ? { en: "the log has no warning, so the source may be empty", zh: "日志里没有警告，数据源可能是空的" }
        : { en: `the first warning was: ${warning}`, zh: `第一条警告是：${warning}` },
  }),
});

/** This is no error, since a project may also have a `main` that only makes data. */
export function describeNoTopology(mainClass: string): Text {
  return {
    en: `${mainClass} has submitted no topology. Name the class that calls submitTopology, and give it the arguments that it needs`,
    zh: `${mainClass} 没有提交任何 topology。请写出调用 submitTopology 的那个类，并给出它需要的参数`,
  };
}
