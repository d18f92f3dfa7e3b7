/** Tells which topics of a topology in TypeScript lie in the Kafka of this machine. This code is pure. */
import { servicePorts } from "../../platform/base/index.ts";
import { isLoopback } from "../../runtime/index.ts";
import type { KafkaSource } from "../../storm/topology/index.ts";

export function listOwnTopics(sources: readonly KafkaSource[]): string[] {
  const isHere = (address: string) => {
    const [host = "", port] = address.trim().split(":");
    return isLoopback(host) && Number(port) === servicePorts.kafka;
  };
  const own = sources.filter(({ bootstrapServers }) => bootstrapServers.split(",").some(isHere));
  return [...new Set(own.flatMap(({ topics }) => topics))];
}
