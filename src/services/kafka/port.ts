/** Kafka's default port, in its own file so that the published package need not load the service definition. */
export const kafkaPort = 9092;
