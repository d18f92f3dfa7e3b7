/** The messages for a local run that has no topology, no tuples, or a bolt without inputs. This code is pure. */

import { adviseNeed, appendSentence, type ClassFile, outlineProgram, type UnmetNeed } from "../../../java/index.ts";
import { defineError, exitCodes, prefixLocation } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { outlineBolts } from "./last-ticks.ts";
import type { TopologyCode } from "./run-status.ts";

/**
 * `warning` and `need` are the first warning and the first missing resource in the log, or null. `foreseen` describes
 * the resources that were found missing before the start.
 */
export const noTuplesError = defineError({
  code: "SL-JAR-NO-TUPLES",
  meaning: {
    en: `No spout emitted a tuple during a local Java run. The error shows the first missing server or file, or \
otherwise the first warning.`,
    zh: "Java topology 在本地模式下运行时，没有任何 spout 发出 tuple。错误信息会指出第一个无法连接的服务器或未找到的文件；如果没有，则显示日志中的第一条警告。",
  },
  hint: {
    en: "check that the spout's source, such as a file or Kafka, exists and has data, and that nextTuple calls emit",
    zh: "确认 spout 的数据源（例如文件或 Kafka）存在并且有数据，并确认 nextTuple 调用了 emit",
  },
  exitCode: exitCodes.refused,
  describe: (warning: string | null, need: UnmetNeed | null, foreseen: Text | null = null) => ({
    what: { en: "no spout emitted any tuples", zh: "没有任何 spout 发出过 tuple" },
    why: appendSentence(
      warning === null
        ? { en: "the log contains no warnings, so the source may be empty", zh: "日志里没有警告，数据源可能是空的" }
        : { en: `the first warning was: ${warning}`, zh: `第一条警告是：${warning}` },
      foreseen,
    ),
    ...(need === null ? {} : adviseNeed(need, "local")),
  }),
});

/** Says that no topology was submitted. That is not an error, because a `main` may only generate data. */
export function describeNoTopology(mainClass: string): Text {
  return {
    en: `${mainClass} did not submit a topology. It may need an argument, such as a name. To run a client program, use \`storm-lab run\``,
    zh: `${mainClass} 未提交任何 topology，可能是缺少参数（例如名称）。客户端程序请使用 \`storm-lab run\` 运行`,
  };
}

/** Returns a warning for each bolt that can never execute, because it has neither a grouping nor ticks. */
export function listUnconnectedBolts({ topology, conf }: TopologyCode, ownClasses: readonly ClassFile[]): Text[] {
  return outlineBolts(topology, conf)
    .filter(({ id, sources, hasTicks }) => sources.length === 0 && !hasTicks && !id.startsWith("__"))
    .map(({ id }) =>
      prefixLocation(outlineProgram(ownClasses).components.find((each) => each.id === id)?.site, {
        en: `bolt "${id}" has no grouping, so it receives no tuples. Add one after setBolt, such as .shuffleGrouping(…)`,
        zh: `bolt“${id}”没有 grouping，所以收不到任何 tuple。请在 setBolt 后面加上，例如 .shuffleGrouping(…)`,
      }),
    );
}
