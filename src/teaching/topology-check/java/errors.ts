/** The check errors that are specific to Java programs. */
import { defineError, exitCodes, quoteTypedArg, type StormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { Overrun } from "../../../runtime/index.ts";
import { overrunError, unfinishedError } from "../errors.ts";
import type { LongCall } from "./messages.ts";

export function noTopologyError(mainClass: string): StormLabError {
  return createError(
    { en: `${mainClass} did not submit a topology`, zh: `${mainClass} 没有提交任何 topology` },
    {
      en: "`check` uses the first topology that main passes to a LocalCluster or to StormSubmitter",
      zh: "check 检查的是 main 交给 LocalCluster 或 StormSubmitter 的第一个 topology",
    },
    {
      en: "specify the class that submits the topology, along with any arguments that it needs",
      zh: "请指定提交 topology 的类及其所需的参数",
    },
  );
}

export function mainLateError(mainClass: string): StormLabError {
  return unfinishedError({
    en: `${mainClass} did not submit a topology in time`,
    zh: `${mainClass} 没有按时提交 topology`,
  });
}

export function workerLateError(): StormLabError {
  return unfinishedError({ en: "a Java worker did not start in time", zh: "Java worker 没有按时启动" });
}

export function longCallError(component: string, { frame, elapsedMs }: LongCall, overrun: Overrun): StormLabError {
  const secs = Math.floor(elapsedMs / 1000);
  const at = frame === "" ? "" : ` ${frame}`;
  const what = {
    en: `the call${at} in component "${component}" has not returned for ${secs} s`,
    zh: `组件“${component}”的调用${at} 已经 ${secs} 秒没有返回`,
  };
  return overrunError(what, overrun);
}

const createError = defineError({
  code: "SL-CHECK-JAVA",
  meaning: {
    en: "The Java program did not submit a topology.",
    zh: "Java 程序没有提交 topology。",
  },
  hint: {
    en: "Specify the class that submits the topology. To run it without faults, use `storm-lab local APP.jar CLASS`.",
    zh: "请指定提交 topology 的类。如需在不注入故障的情况下运行，请使用 `storm-lab local APP.jar CLASS`。",
  },
  exitCode: exitCodes.refused,
  describe: (what: Text, why: Text, hint: Text) => ({
    what,
    why,
    hint,
  }),
});

export const topicUnreadError = defineError({
  code: "SL-CHECK-TOPIC",
  meaning: {
    en: "`check` cannot read a Kafka spout's topic, so it has no input.",
    zh: "`check` 无法读取 Kafka spout 的 topic，因此没有输入。",
  },
  hint: {
    en: "Add --topic NAME=FILE, with one record per line, or add --with kafka if the records are in the cluster's own Kafka.",
    zh: "加上 --topic 名字=文件，文件里每行是一条记录。如果记录在集群自己的 Kafka 里，就加上 --with kafka。",
  },
  exitCode: exitCodes.refused,
  describe: (topics: readonly string[], address: string, cause: string) => {
    const options = topics.map((topic) => `--topic ${quoteTypedArg(`${topic}=FILE`)}`).join(" ");
    return {
      what: {
        en: `\`check\` cannot read topic ${topics.join(", ")} from ${address}: ${cause}`,
        zh: `check 无法通过 ${address} 读取 topic ${topics.join("、")}：${cause}`,
      },
      why: { en: "Kafka is not running at that address or is unreachable", zh: "该地址上未运行 Kafka，或无法连接" },
      hint: {
        en: `add ${options}, with one record per line, or add --with kafka if the records are in the cluster's own Kafka`,
        zh: `加上 ${options}，文件里每行是一条记录；如果记录在集群自己的 Kafka 里，就加上 --with kafka`,
      },
    };
  },
});
