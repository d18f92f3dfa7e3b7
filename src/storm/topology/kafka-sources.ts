/** Records in a component's conf which Kafka topics it reads, so that commands can create them and wait for records. */
import type { Conf } from "./config.ts";

export interface KafkaSource {
  readonly bootstrapServers: string;
  readonly topics: readonly string[];
}

/** Its value is a list of `KafkaSource`, because one component of Trident may have several spouts. */
export const kafkaSourcesKey = "storm-lab.kafka.sources";

export function createKafkaSourceConf({ bootstrapServers, topics }: KafkaSource): Conf {
  return { [kafkaSourcesKey]: [{ bootstrapServers, topics: [...topics] }] };
}

export function listKafkaSources(components: readonly { readonly conf: Conf }[]): KafkaSource[] {
  return components.flatMap(({ conf }) => (conf[kafkaSourcesKey] ?? []) as unknown as KafkaSource[]);
}
