/**
 * Finds the user's names, the services and the topics in a serialized Java component. This code is pure.
 * Source of the fields: SubtopologyBolt, TridentSpoutExecutor and storm-kafka-client of Storm 2.8.
 */
import type { LagSource } from "../../../extensions/connectors/index.ts";
import { getField, type JavaValue, listItems, listReachable, parseJavaObject } from "./java-objects.ts";

export interface JavaOutline {
  /** It is empty unless the component is Trident's. */
  readonly label: string;
  readonly services: readonly string[];
  readonly isCombining: boolean;
  /** Only for Trident's spout for Kafka. */
  readonly source: (LagSource & { readonly stream: string }) | null;
}

const clientTypes = {
  Kafka: /^L?org.apache.(storm.)?kafka\b/,
  Redis: /^L?(redis.clients|io.lettuce|org.redisson|org.apache.storm.redis)\b/,
  JDBC: /^L?(javax?.sql.(Connection|\w*Statement|DataSource)|org.apache.storm.jdbc)\b/,
};
const operationType =
  /^org\.apache\.storm\.trident\.(testing|operation\.builtin)\.|^(?!\[|java\.|org\.apache\.storm\.(?!starter))/;

export function outlineJavaComponent(bytes: Uint8Array): JavaOutline {
  const root = parseJavaObject(bytes);
  // Each bolt of Trident carries the whole graph, besides its own nodes.
  const nodes = sortNodes(listItems(getField(root, "bolt", "nodes")));
  const parts = nodes.length > 0 ? nodes : [root];
  const types = [...new Set(parts.flatMap((part) => listReachable(part).objects.flatMap((object) => object.types)))];
  const [stream] = listStrings(getField(root, "bolt", "txStateId"));
  const given = nodes.flatMap((node) => listStrings(getField(node, "name")));
  const last = listReachable(getField(nodes.at(-1) ?? null, "processor")).objects;
  return {
    label: stream ?? [...new Set(given.length > 0 ? given : nameOperations(nodes))].join("+"),
    services: Object.entries(clientTypes).flatMap(([name, client]) =>
      types.some((type) => client.test(type)) ? name : [],
    ),
    isCombining:
      types.some((type) => type.endsWith(".CombinerAggregatorInitImpl")) &&
      last.some(({ className }) => className.endsWith(".CombinerAggregatorCombineImpl")),
    source: stream === undefined ? null : findSource(root, stream),
  };
}

/** The streams `s1`, `s2` … are numbered in the order of the user's calls. */
function sortNodes(nodes: readonly JavaValue[]): JavaValue[] {
  const getNumber = (node: JavaValue) => Number(listStrings(getField(node, "streamId"))[0]?.slice(1));
  return nodes.toSorted((a, b) => getNumber(a) - getNumber(b));
}

/** A state is named after its last field, and a function after its class. Aggregators count only without these. */
function nameOperations(nodes: readonly JavaValue[]): string[] {
  const named = nodes.map((node) => {
    const classes = listReachable(getField(node, "processor")).objects.map(({ className }) => className);
    const own = /(?:^|[.$])(\p{L}[^.$]*)$/u.exec(classes.find((name) => operationType.test(name)) ?? "")?.[1];
    const field = listStrings(getField(node, "allOutputFields", "fields")).at(-1);
    const isState = classes[0]?.endsWith(".PartitionPersistProcessor") === true;
    const isAggregator = !isState && classes.some((name) => name.includes(".CombinerAggregator"));
    return { name: isState ? (field ?? own) : own, isAggregator };
  });
  const main = named.filter(({ name, isAggregator }) => name !== undefined && !isAggregator);
  return (main.length > 0 ? main : named).flatMap(({ name }) => name ?? []);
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

function listStrings(value: JavaValue): string[] {
  return listReachable(value).strings;
}
