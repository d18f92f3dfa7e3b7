/** The schema of a topology's results, formatted for display. */
import * as z from "zod";

export const resultCurveShape = z.strictObject({
  /** The name of the column that is drawn. It may be empty. */
  column: z.string(),
  /** `from` and `to` are the ends of the time axis. */
  from: z.string(),
  to: z.string(),
  /** The number of series in the newest rows, including omitted series. */
  seriesCount: z.number(),
  /** Oldest points first. `x` is 0 at `from`, and 1 at `to`. */
  series: z.array(
    z.strictObject({ name: z.string(), points: z.array(z.strictObject({ x: z.number(), value: z.number() })) }),
  ),
});

export const resultsShape = z.strictObject({
  id: z.string(),
  /** One table for each published name, followed by the tables read from databases. */
  tables: z.array(
    z.strictObject({
      name: z.string(),
      /** The value formatted as one line, or null if the value is shown as `rows`. */
      text: z.string().nullable(),
      /** The sum of the values in a map of numbers. Null for any other kind of value. */
      total: z.string().nullable(),
      /**
       * The number of entries, including those not in `rows`. For a truncated value this may be too high, because a key
       * that several tasks have may be counted once per task.
       */
      size: z.number(),
      /** True if only a part of the value was sent. */
      isCut: z.boolean(),
      /** The column names. Empty if the columns have no names. */
      head: z.array(z.string()),
      /** `share` is the length of the row's bar, from 0 to 1, or null if the row has no bar. */
      rows: z.array(z.strictObject({ cells: z.array(z.string()), share: z.number().nullable() })),
      /** The index of the column that is ranked or drawn, if there is one. */
      valueAt: z.number().exactOptional(),
      /** True if a stored table descends by time or by age. Rows of the same time may be left out. Default: false. */
      isNewestFirst: z.boolean().exactOptional(),
      /** The columns by which a stored table descends, unless it is ranked. Empty means a time within its keys. */
      sortedBy: z.array(z.string()).exactOptional(),
      /** Set if the rows are the items of a set or a list. */
      collection: z.enum(["set", "list"]).exactOptional(),
      /** Present only for stored tables whose rows have a timestamp. */
      curve: resultCurveShape.exactOptional(),
    }),
  ),
  /**
   * The last lines that each task printed, oldest first. `task` looks like `count[3]`, and is null outside any task.
   * `lastTime` is the time of the last line in the worker's log, such as `2026-01-31 12:00:00`.
   */
  printed: z.array(
    z.strictObject({ task: z.string().nullable(), lines: z.array(z.string()), lastTime: z.string().optional() }),
  ),
  /** True means that a worker has not responded, so its values are old or missing. */
  lacksWorkers: z.boolean().exactOptional(),
  /** Notes on missing results, with the cause and the fix. `commands` lists any command lines in the text. */
  notes: z.array(z.strictObject({ en: z.string(), zh: z.string(), commands: z.array(z.string()).exactOptional() })),
});
