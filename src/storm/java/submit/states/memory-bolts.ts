/** Finds a Java bolt whose state in memory would begin empty, while its Kafka spout resumes. This code is pure. */
import { listKafkaPositions, listMemoryBolts, type StormTopology } from "../../../../platform/wire/thrift/index.ts";
import type { Conf } from "../../../topology/index.ts";
import { type JavaLoss, newGroupAdvice } from "./java-loss.ts";

export interface MemoryFacts {
  readonly topology: StormTopology;
  readonly conf: Conf;
  /** The positions from which topologies of this name have read. See `listKafkaPositions`. */
  readonly used: readonly string[];
}

/** `positions` are those to record as used. */
export function checkMemoryBolts({ topology, conf, used }: MemoryFacts): { positions: string[]; losses: JavaLoss[] } {
  const bolts = listMemoryBolts(topology, conf);
  if (bolts.length === 0) return { positions: [], losses: [] };
  const own = listKafkaPositions(topology);
  const losses = own.some((each) => used.includes(each)) ? bolts.map(describeEmptyBolt) : [];
  return { positions: [...new Set([...used, ...own])], losses };
}

function describeEmptyBolt(bolt: string): JavaLoss {
  return {
    what: {
      en: `the in-memory state of bolt "${bolt}" would start out empty, while its Kafka spout resumes`,
      zh: `bolt“${bolt}”在内存中的状态将从空开始，而其 Kafka spout 会从上次的位置继续`,
    },
    advice: newGroupAdvice,
  };
}
