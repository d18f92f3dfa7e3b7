/** Defines the service Kafka. */
import type { ServiceDefinition } from "../service-definition.ts";
import { formatKafkaConfig, kafkaConfigName } from "./config.ts";
import { kafkaPort } from "./port.ts";

export const kafka: ServiceDefinition = {
  title: "Kafka",
  port: kafkaPort,
  blockOffset: 98,
  listenSetting: "server.properties: listeners",
  memoryMb: 210,
  contentUnit: { en: "topic", zh: " topic" },
  clientClasses: /^(kafka|org\.apache\.kafka|(org\.apache\.)?storm\.kafka|com\.alibaba\.jstorm\.kafka)\./,
  configFile: { name: kafkaConfigName, format: formatKafkaConfig },
};
