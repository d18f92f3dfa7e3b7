/** Kafka's usual port. The published package needs it, and nothing else of the definition. */
export const kafkaPort = 9092;
