/** Finds the topics that a TypeScript topology reads from Kafka on loopback, so that `submit` can create them. */

import { isLoopback } from "../../../runtime/index.ts";
import { servicePorts } from "../../../services/index.ts";
import type { Provision } from "../../../storm/submit/index.ts";
import type { KafkaSource } from "../../../storm/topology/index.ts";
import type { CommandContext } from "../../command.ts";
import type { ClientContext } from "../shared/storm-conf.ts";

export function listOwnTopics(sources: readonly KafkaSource[]): string[] {
  const isHere = (address: string) => {
    const [host = "", port] = address.trim().split(":");
    return isLoopback(host) && Number(port) === servicePorts.kafka;
  };
  const own = sources.filter(({ bootstrapServers }) => bootstrapServers.split(",").some(isHere));
  return [...new Set(own.flatMap(({ topics }) => topics))];
}

/** Returns the `provide` callback for `submitFile`. It loads the service code only if a topology needs it. */
export function createProvider(context: CommandContext, opened: ClientContext, sqlFiles: readonly string[] = []) {
  // Track the SQL files that are not loaded yet, because a program may submit several topologies.
  const unloaded = [...sqlFiles];
  return async (sources: readonly KafkaSource[]): Promise<Provision | null> => {
    const topics = listOwnTopics(sources);
    if (topics.length === 0 && unloaded.length === 0) return null;
    const { provideForTypeScript } = await import("./submit/submit-services.ts");
    return provideForTypeScript(context, opened, topics, unloaded.splice(0));
  };
}
