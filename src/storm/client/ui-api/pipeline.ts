/** The schema of the details that storm-lab adds to a topology's graph. Components are identified by Storm's ids. */
import * as z from "zod";

export const pipelineShape = z.strictObject({
  id: z.string(),
  components: z.array(
    z.strictObject({
      id: z.string(),
      /**
       * The display label: in Trident, the names of the user's streams, operations and states, and otherwise the id.
       */
      label: z.string(),
      /** The services that the component is known to use, such as `Kafka` and `Redis`. */
      services: z.array(z.string()),
      /** True if the component emits partial results without counting the records in them. */
      isCombining: z.boolean(),
      /** For Kafka sources only: the number of records after the last commit, or null if unknown. */
      lag: z.number().nullable().optional(),
    }),
  ),
  /** The fields are documented at `WatermarkStatus`. */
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
  /** For each stream of partial results, the number of records combined since the workers started. */
  records: z.array(z.strictObject({ component: z.string(), stream: z.string(), count: z.number() })),
  /** Messages about lost data, and about why a lag is unknown. */
  problems: z.array(z.strictObject({ en: z.string(), zh: z.string() })),
});

/** The readable names of the components whose ids a builder has generated. */
export const namesShape = z.strictObject({
  components: z.array(z.strictObject({ id: z.string(), label: z.string() })),
});
