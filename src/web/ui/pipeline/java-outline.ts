/**
 * Finds the services and the topics in a serialized Java component. This code is pure.
 * Source of the fields: SubtopologyBolt, TridentSpoutExecutor and storm-kafka-client of Storm 2.8.
 */
import type { LagSource } from "../../../connectors/index.ts";
import {
  getField,
  type JavaValue,
  listItems,
  listReachable,
  listStrings,
  listTridentNodes,
  parseJavaObject,
} from "../../../storm/client/index.ts";

export interface JavaOutline {
  readonly services: readonly string[];
  readonly isCombining: boolean;
  /** Set only for a Trident Kafka spout. */
  readonly source: (LagSource & { readonly stream: string }) | null;
}

const clientTypes = {
  Kafka: /^L?org.apache.(storm.)?kafka\b/,
  Redis: /^L?(redis.clients|io.lettuce|org.redisson|org.apache.storm.redis)\b/,
  JDBC: /^L?(javax?.sql.(Connection|\w*Statement|DataSource)|org.apache.storm.jdbc)\b/,
};

export function outlineJavaComponent(bytes: Uint8Array): JavaOutline {
  const root = parseJavaObject(bytes);
  // Each Trident bolt contains the whole graph, in addition to its own nodes.
  const nodes = listTridentNodes(root);
  const parts = nodes.length > 0 ? nodes : [root];
  const types = [...new Set(parts.flatMap((part) => listReachable(part).objects.flatMap((object) => object.types)))];
  const [stream] = listStrings(getField(root, "bolt", "txStateId"));
  const last = listReachable(getField(nodes.at(-1) ?? null, "processor")).objects;
  return {
    services: Object.entries(clientTypes).flatMap(([name, client]) =>
      types.some((type) => client.test(type)) ? name : [],
    ),
    isCombining:
      types.some((type) => type.endsWith(".CombinerAggregatorInitImpl")) &&
      last.some(({ className }) => className.endsWith(".CombinerAggregatorCombineImpl")),
    source: stream === undefined ? null : findSource(root, stream),
  };
}

function findSource(root: JavaValue, stream: string): JavaOutline["source"] {
  const { objects } = listReachable(root);
  const findField = (name: string) => objects.find(({ fields }) => fields.has(name))?.fields.get(name) ?? null;
  const properties = listItems(findField("kafkaProps"));
  const getProperty = (key: string) =>
    properties.includes(key) ? listStrings(properties[properties.indexOf(key) + 1] ?? null).join(",") : "";
  const bootstrapServers = getProperty("bootstrap.servers");
  const topics = listStrings(findField("topics"));
  if (bootstrapServers === "" || topics.length === 0) return null;
  return { stream, bootstrapServers, topics, protocol: getProperty("security.protocol") || "PLAINTEXT" };
}
