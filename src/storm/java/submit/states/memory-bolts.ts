/** Refuses a Java bolt whose state in memory would begin empty, while its Kafka spout resumes. This code is pure. */

import { wouldLoseStateError } from "../../../../platform/base/index.ts";
import { listKafkaPositions, listMemoryBolts, type StormTopology } from "../../../../platform/wire/thrift/index.ts";
import type { Conf } from "../../../topology/index.ts";

export interface MemoryFacts {
  readonly name: string;
  readonly topology: StormTopology;
  readonly conf: Conf;
  /** The positions from which topologies of this name have read. See `listKafkaPositions`. */
  readonly used: readonly string[];
  readonly acceptsLoss: boolean;
}

/** Returns the positions to record as used. Throws SL-STATE-LOSS. */
export function checkMemoryBolts({ name, topology, conf, used, acceptsLoss }: MemoryFacts): string[] {
  const [bolt] = listMemoryBolts(topology, conf);
  if (bolt === undefined) return [];
  const positions = listKafkaPositions(topology);
  if (!acceptsLoss && positions.some((each) => used.includes(each))) throw emptyBoltError(name, bolt);
  return [...new Set([...used, ...positions])];
}

function emptyBoltError(name: string, bolt: string) {
  return wouldLoseStateError({
    what: {
      en: `topology "${name}" was not submitted, because the in-memory state of bolt "${bolt}" would start out empty`,
      zh: `未提交 topology“${name}”，因为 bolt“${bolt}”在内存中的状态的初始内容将为空`,
    },
    why: {
      en: "its Kafka spout resumes where it stopped and does not reread earlier records",
      zh: "其 Kafka spout 会从上次停止的位置继续，不会重新读取之前的记录",
    },
    hint: {
      en: "to count from the beginning, give the spout a new group id; to resume with an empty state, add --accept-state-loss",
      zh: "如需从头统计，请给 spout 换一个新的 group id；如需以空状态继续，请加上 --accept-state-loss",
    },
  });
}
