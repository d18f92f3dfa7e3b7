/** Counts the commits of a Kafka's consumer groups. Unlike the records, that count survives the deletion of a topic. */
import { formatEndpoint } from "../endpoint.ts";
import type { WriteCounter } from "../service-definition.ts";
import { fetchCommitCount } from "./client/index.ts";

export const kafkaWriteCounter: WriteCounter = {
  read: async (_runtime, endpoint) => ({ counter: await fetchCommitCount(formatEndpoint(endpoint)), activity: null }),
};
