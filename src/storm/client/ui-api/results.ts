/** The results of a topology, ready to be shown. */
import * as z from "zod";

export const resultsShape = z.strictObject({
  id: z.string(),
  /** One for each published name. */
  tables: z.array(
    z.strictObject({
      name: z.string(),
      /** The whole value in one line. Null means that the value has rows. */
      text: z.string().nullable(),
      /** The sum of a map of numbers. Null means that it is another value. */
      total: z.string().nullable(),
      /**
       * The number of entries, also those that have no row.
       * If the value is cut, a key may count once for each task that has it.
       */
      size: z.number(),
      /** True means that a worker has sent only a part of the value. */
      isCut: z.boolean(),
      /** An empty value means that the columns have no names. */
      head: z.array(z.string()),
      /** `share` is the length of the row's bar, from 0 to 1. Null means that it has none. */
      rows: z.array(z.strictObject({ cells: z.array(z.string()), share: z.number().nullable() })),
    }),
  ),
  /**
   * The last lines of each task, oldest first. `task` is such as `count[3]`.
   * Null means that they were printed outside of all tasks.
   */
  printed: z.array(z.strictObject({ task: z.string().nullable(), lines: z.array(z.string()) })),
  /** They say what is missing, why, and what to do. `commands`: the command lines in the text, if it has any. */
  notes: z.array(z.strictObject({ en: z.string(), zh: z.string(), commands: z.array(z.string()).exactOptional() })),
});
