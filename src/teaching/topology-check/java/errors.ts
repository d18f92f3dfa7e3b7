/** The check errors that are specific to Java programs. */
import { defineError, exitCodes, quoteTypedArg, type StormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { Overrun } from "../../../runtime/index.ts";
import { overrunError, unfinishedError } from "../errors.ts";
import type { LongCall } from "./messages.ts";

export function noTopologyError(mainClass: string): StormLabError {
  return createError(
    { en: `${mainClass} has submitted no topology`, zh: `${mainClass} 没有提交任何 topology` },
    {
      en: "check takes the first topology that main gives to a LocalCluster or to StormSubmitter",
      zh: "check 检查的是 main 交给 LocalCluster 或 StormSubmitter 的第一个 topology",
    },
    {
      en: "name the class that submits the topology, and give it the arguments that it needs",
      zh: "请写出提交 topology 的那个类，并给出它需要的参数",
    },
  );
}

export function mainLateError(mainClass: string): StormLabError {
  return unfinishedError({
    en: `${mainClass} has not submitted a topology in time`,
    zh: `${mainClass} 没有按时提交 topology`,
  });
}

export function workerLateError(): StormLabError {
  return unfinishedError({ en: "a Java worker has not started in time", zh: "Java worker 没有按时启动" });
}

export function longCallError(component: string, { frame, elapsedMs }: LongCall, overrun: Overrun): StormLabError {
  const secs = Math.floor(elapsedMs / 1000);
  const at = frame === "" ? "" : ` ${frame}`;
  const what = {
    en: `the call${at} of component "${component}" has not returned for ${secs} s`,
    zh: `组件“${component}”的调用${at} 已经 ${secs} 秒没有返回`,
  };
  return overrunError(what, overrun);
}

const createError = defineError({
  code: "SL-CHECK-JAVA",
  meaning: {
    en: "The Java program submits no topology.",
    zh: "Java 程序没有提交 topology。",
  },
  hint: {
    en: "Name the class that submits the topology. To run it without faults: storm-lab local APP.jar CLASS",
    zh: "请写出提交 topology 的那个类。要在没有故障的情况下运行它：storm-lab local APP.jar CLASS",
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
    en: "check cannot read the topic of a Kafka spout, so it has no input.",
    zh: "check 读不到 Kafka spout 的 topic，所以没有输入。",
  },
  hint: {
    en: "Add --topic NAME=FILE, with one record in each line. Or add --with kafka, if the cluster's own Kafka has the records.",
    zh: "加上 --topic 名字=文件，文件里每行是一条记录。如果记录在集群自己的 Kafka 里，就加上 --with kafka。",
  },
  exitCode: exitCodes.refused,
  describe: (topics: readonly string[], address: string, cause: string) => {
    const options = topics.map((topic) => `--topic ${quoteTypedArg(`${topic}=FILE`)}`).join(" ");
    return {
      what: {
        en: `check cannot read the topic ${topics.join(", ")} through ${address}: ${cause}`,
        zh: `check 无法通过 ${address} 读取 topic ${topics.join("、")}：${cause}`,
      },
      why: { en: "no Kafka runs there, or it cannot be reached", zh: "那里没有 Kafka 在运行，或者无法连接" },
      hint: {
        en: `add ${options}, with one record in each line; or add --with kafka, if the cluster's own Kafka has the records`,
        zh: `加上 ${options}，文件里每行是一条记录；如果记录在集群自己的 Kafka 里，就加上 --with kafka`,
      },
    };
  },
});
