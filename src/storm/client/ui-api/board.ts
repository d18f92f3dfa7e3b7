/** The schemas of a topology's board: the layout that board.yaml describes, and the panels that the page draws. */
import * as z from "zod";
import { resultCurveShape } from "./results.ts";

export const boardLimits = { panels: 12, characters: 80, decimals: 6 } as const;

/** YAML reads `title: 2026` as a number. */
const label = z.preprocess(
  (value) => (typeof value === "number" || typeof value === "bigint" ? String(value) : value),
  z.string().min(1).max(boardLimits.characters),
);

/** Capitals and the full-width letters of a Chinese input method name the same chart. */
const chart = z.preprocess(
  (value) => (typeof value === "string" ? value.normalize("NFKC").toLowerCase() : value),
  z.enum(["number", "top", "line", "pie", "table"]),
);

export const panelLayoutShape = z.strictObject({
  result: label,
  title: label.exactOptional(),
  chart: chart.exactOptional(),
  column: label.exactOptional(),
  key: label.exactOptional(),
  unit: label.exactOptional(),
  decimals: z.int().min(0).max(boardLimits.decimals).exactOptional(),
});

export const boardLayoutShape = z.strictObject({
  title: label.exactOptional(),
  panels: z.array(panelLayoutShape).max(boardLimits.panels).exactOptional(),
});

const text = z.strictObject({ en: z.string(), zh: z.string() });
/** `text` is the formatted value. */
const entries = z.array(z.strictObject({ label: z.string(), value: z.number(), text: z.string() }));

const contentShape = z.discriminatedUnion("chart", [
  z.strictObject({ chart: z.literal("number"), text: z.string() }),
  /** `count` includes the entries that are left out. The page says how many it shows. */
  z.strictObject({ chart: z.literal("top"), entries, count: z.number() }),
  /** `rest` is the sum of the entries that have no slice of their own. */
  z.strictObject({ chart: z.literal("pie"), entries, rest: entries.element.nullable() }),
  z.strictObject({
    chart: z.literal("line"),
    series: resultCurveShape.shape.series,
    fromMs: z.number(),
    toMs: z.number(),
    /** True if the times were written without a time zone. They are then given as if they were in UTC. */
    isWallClock: z.boolean(),
  }),
  /** Current values without a time, of which the page keeps a history. */
  z.strictObject({ chart: z.literal("history"), entries }),
  z.strictObject({
    chart: z.literal("table"),
    head: z.array(z.string()),
    rows: z.array(z.array(z.string())),
    /** The number of rows, including those that are left out. */
    count: z.number(),
    /** How the rows are sorted, which matters if some are left out. */
    order: text.nullable(),
  }),
  z.strictObject({ chart: z.literal("none") }),
]);

export const boardShape = z.strictObject({
  /** The names of all topologies that have not been killed. */
  topologies: z.array(z.string()),
  /** Null if the topology is not running, or if none was named and there is not exactly one. */
  board: z
    .strictObject({
      id: z.string(),
      title: z.string(),
      isActive: z.boolean(),
      /** True if a worker has not responded, so that its published results are missing. */
      lacksWorkers: z.boolean(),
      panels: z.array(
        z.strictObject({
          title: z.string(),
          unit: z.string(),
          /** Says which part of the result is shown, or why the chosen chart is not. */
          note: text.nullable(),
          content: contentShape,
        }),
      ),
      /** Why results are missing or out of date. */
      notes: z.array(text),
    })
    .nullable(),
});
