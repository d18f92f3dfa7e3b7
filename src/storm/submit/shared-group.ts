/** Refuses a Kafka spout whose consumer group is in use, because a group holds only one offset for each partition. */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import {
  AuthorizationException,
  getComponentConf,
  NotAliveException,
  type StormTopology,
} from "../../platform/wire/thrift/index.ts";
import type { NimbusCalls } from "../client/index.ts";
import { kafkaGroupKey, kafkaTopicsKey, stateKeys } from "../topology/index.ts";

/** A spout, in any language, that reads one topic. */
interface Reader {
  readonly topology: string;
  readonly spout: string;
  readonly group: string;
  readonly topic: string;
  /** False for Apache's spouts, which before Storm 1.2 divide a group's partitions among themselves. */
  readonly isBuiltIn: boolean;
}

/** Throws SL-KAFKA-SHARED-GROUP. A running topology of the same name does not count, because it would be replaced. */
export async function requireOwnGroups(
  calls: Pick<NimbusCalls, "getTopologySummaries" | "getUserTopology">,
  name: string,
  topology: Pick<StormTopology, "spouts">,
): Promise<void> {
  const own = listReaders(name, topology);
  if (own.length === 0) return;
  const rivals = own.filter(({ isBuiltIn }) => isBuiltIn);
  for (const { id, name: other, status } of await calls.getTopologySummaries()) {
    if (other === name || status === "KILLED") continue;
    try {
      rivals.push(...listReaders(other, await calls.getUserTopology({ id })));
    } catch (error) {
      // Skip a topology that has ended in the meantime or belongs to another user.
      if (!NotAliveException.is(error) && !AuthorizationException.is(error)) throw error;
    }
  }
  for (const reader of own) {
    const rival = rivals.find((each) => each !== reader && each.group === reader.group && each.topic === reader.topic);
    if (rival !== undefined) throw sharedGroupError(reader, rival);
  }
}

function listReaders(topology: string, { spouts }: Pick<StormTopology, "spouts">): Reader[] {
  return [...spouts].flatMap(([spout, component]) => {
    const { [kafkaGroupKey]: group, [kafkaTopicsKey]: topics, [stateKeys.kind]: kind } = getComponentConf(component);
    if (typeof group !== "string" || typeof topics !== "string") return [];
    return [...new Set(topics.split(","))].map((topic) => ({
      topology,
      spout,
      group,
      topic,
      isBuiltIn: kind === "kafka",
    }));
  });
}

const sharedGroupError = defineError({
  code: "SL-KAFKA-SHARED-GROUP",
  meaning: {
    en: "Two spouts would read the same topic with the same consumer group.",
    zh: "两个 spout 将使用同一个消费者组读取同一个 topic。",
  },
  hint: {
    en: "give the spout a group id of its own, or first kill the other topology",
    zh: "请为这个 spout 指定单独的 group id，或者先终止另一个 topology",
  },
  exitCode: exitCodes.conflict,
  describe: ({ topology, spout, group, topic }: Reader, rival: Reader) => ({
    what: {
      en: `spout "${spout}" shares consumer group "${group}" with spout "${rival.spout}" of topology "${rival.topology}"`,
      zh: `spout“${spout}”与 topology“${rival.topology}”的 spout“${rival.spout}”共用消费者组“${group}”`,
    },
    why: {
      en: `both read topic "${topic}", so they would overwrite each other's offsets and skip or repeat records`,
      zh: `两者都读取 topic“${topic}”，会互相覆盖 offset，导致记录被跳过或重复处理`,
    },
    ...(topology === rival.topology && {
      hint: { en: "give each spout a group id of its own", zh: "请为每个 spout 指定单独的 group id" },
    }),
  }),
});
