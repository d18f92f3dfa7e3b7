/** The error of a local run in which nothing has happened. This code is pure. */
import { exitCodes, StormLabError } from "../../../platform/base/index.ts";

/** `warning`: the first one in the log. Null: there was none. */
export function noTuplesError(warning: string | null): StormLabError {
  return new StormLabError({
    code: "SL-JAR-NO-TUPLES",
    what: { en: "no spout has emitted a tuple", zh: "没有任何 spout 发出过 tuple" },
    why:
      warning === null
        ? { en: "the log has no warning, so the source may be empty", zh: "日志里没有警告，数据源可能是空的" }
        : { en: `the first warning was: ${warning}`, zh: `第一条警告是：${warning}` },
    hint: {
      en: "check that the spout's source, such as a file or Kafka, is there and has data, and that nextTuple calls emit",
      zh: "确认 spout 的数据源（例如文件或 Kafka）存在并且有数据，并确认 nextTuple 调用了 emit",
    },
    exitCode: exitCodes.refused,
  });
}
