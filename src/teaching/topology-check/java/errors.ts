/** The errors of a check that only a Java program meets. */
import { defineError, exitCodes, quoteTypedArg, type StormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";

/** `limitMs`: the time for which `main` has run. Null means that it has returned. */
export function noTopologyError(mainClass: string, limitMs: number | null): StormLabError {
  const within =
    limitMs === null ? { en: "", zh: "" } : { en: ` within ${limitMs / 1000} s`, zh: `在 ${limitMs / 1000} 秒内` };
  return createError(
    { en: `${mainClass} has submitted no topology${within.en}`, zh: `${mainClass} ${within.zh}没有提交任何 topology` },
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

export function workerLateError(limitMs: number): StormLabError {
  return createError(
    {
      en: `a Java worker has not started within ${limitMs / 1000} s`,
      zh: `Java worker 在 ${limitMs / 1000} 秒内没有启动`,
    },
    { en: "this machine is too busy, or a worker hook does not return", zh: "本机太忙，或者某个 worker hook 没有返回" },
    { en: "close other programs, and run the same command again", zh: "关闭其他程序，再运行同一条命令" },
  );
}

const createError = defineError({
  code: "SL-CHECK-JAVA",
  meaning: {
    en: "The Java program submits no topology, or its workers do not start.",
    zh: "Java 程序没有提交 topology，或者它的 worker 没有启动。",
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
    en: "check cannot read the topic of a spout for Kafka, so it has no input.",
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
