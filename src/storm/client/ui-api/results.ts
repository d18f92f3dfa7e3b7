/** The results of a topology, ready to be shown. */
import * as z from "zod";

const resultCurveShape = z.strictObject({
  /** The name of the column that is drawn. It may be empty. */
  column: z.string(),
  /** The first and the last time. */
  from: z.string(),
  to: z.string(),
  /** The number of series in the newest rows, also those that are left out. */
  seriesCount: z.number(),
  /** Oldest points first. `x` is 0 at `from`, and 1 at `to`. */
  series: z.array(
    z.strictObject({ name: z.string(), points: z.array(z.strictObject({ x: z.number(), value: z.number() })) }),
  ),
});

export const resultsShape = z.strictObject({
  id: z.string(),
  /** One for each published name, and then those that are read from databases. */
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
      /** True means that only a part of the value was sent. */
      isCut: z.boolean(),
      /** An empty value means that the columns have no names. */
      head: z.array(z.string()),
      /** `share` is the length of the row's bar, from 0 to 1. Null means that it has none. */
      rows: z.array(z.strictObject({ cells: z.array(z.string()), share: z.number().nullable() })),
      /** True means that the rows are the newest ones of a stored table. Default: false. */
      isNewestFirst: z.boolean().exactOptional(),
      /** Only stored rows with a time have it. */
      curve: resultCurveShape.exactOptional(),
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
