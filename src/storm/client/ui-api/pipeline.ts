/** What the graph of a topology shows besides Storm's numbers. Components have Storm's ids here. */
import * as z from "zod";

export const pipelineShape = z.strictObject({
  id: z.string(),
  components: z.array(
    z.strictObject({
      id: z.string(),
      /** In Trident, the names of the user's streams, operations and states. Otherwise the id. */
      label: z.string(),
      /** What it is known to read or write, such as `Kafka` and `Redis`. */
      services: z.array(z.string()),
      /** True means that it emits partial results, and does not count the records in them. */
      isCombining: z.boolean(),
      /** Only for a source that reads Kafka: the records after its last commit. Null means that this is unknown. */
      lag: z.number().nullable().optional(),
    }),
  ),
  /** Each is a `WatermarkStatus`. */
  watermarks: z.array(
    z.strictObject({
      component: z.string(),
      atMs: z.number().nullable(),
      heldBy: z.string(),
      endsMs: z.array(z.number()).optional(),
      hasTuples: z.boolean().optional(),
      sessions: z.number().optional(),
      late: z.number().nullable(),
    }),
  ),
  /** For each stream of partial results: the records that went into them since the workers have started. */
  records: z.array(z.strictObject({ component: z.string(), stream: z.string(), count: z.number() })),
  /** Lost data, and why a lag is unknown. */
  problems: z.array(z.strictObject({ en: z.string(), zh: z.string() })),
});

/** The readable names of the components whose ids a builder has generated. */
export const namesShape = z.strictObject({
  components: z.array(z.strictObject({ id: z.string(), label: z.string() })),
});
