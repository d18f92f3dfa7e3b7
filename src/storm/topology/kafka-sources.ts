/** Records in a component's conf which Kafka topics it reads, so that commands can create them and wait for records. */
import type { Conf } from "./config.ts";

export interface KafkaSource {
  readonly bootstrapServers: string;
  readonly topics: readonly string[];
}

/** The conf key for a list of `KafkaSource`. It is a list because one Trident component may have several spouts. */
export const kafkaSourcesKey = "storm-lab.kafka.sources";
/** The conf key under which a Kafka spout names its consumer group, as Storm's own does. */
export const kafkaGroupKey = "config.groupid";
/** The same for its topics, which are separated by commas. */
export const kafkaTopicsKey = "config.topics";

export function createKafkaSourceConf({ bootstrapServers, topics }: KafkaSource): Conf {
  return { [kafkaSourcesKey]: [{ bootstrapServers, topics: [...topics] }] };
}

export function listKafkaSources(components: readonly { readonly conf: Conf }[]): KafkaSource[] {
  return components.flatMap(({ conf }) => (conf[kafkaSourcesKey] ?? []) as unknown as KafkaSource[]);
}
