/** Prepares results for display as size-limited tables, with notes that explain missing data. This code is pure. */
import { describeReportedError, quoteTypedArg, truncateText } from "../../platform/base/index.ts";
import { fillStoredText, type Text, type TextKey, type TextValues } from "../../platform/i18n/index.ts";
import { describeAge, describeScheduling, freshErrorSecs } from "../../platform/i18n/storm-texts.ts";
import type { UiResults } from "../client/index.ts";
import { describeWatermark, formatClockTime } from "../client/ui-snapshot.ts";
import { formatStoredTable } from "./numbers.ts";
import { tabulate } from "./tables.ts";
import { listNoteCommands, texts } from "./texts.ts";
import type { TaskOutput, TopologyResults, WorkerState } from "./types.ts";

interface Note extends Text {
  readonly commands: string[];
}

const errorCharactersMax = 200;

/** `rowsMax` is the maximum number of rows per table. */
export function buildResultsView(results: TopologyResults, rowsMax: number): UiResults {
  const stored = (results.stored ?? []).flatMap(({ tables }) => tables);
  return {
    id: results.id,
    tables: [
      ...tabulate(results, rowsMax),
      ...stored.map((table) => formatStoredTable({ ...table, rows: table.rows.slice(0, rowsMax) })),
    ],
    printed: results.printed.map((output) => ({
      task: formatTask(output),
      lines: output.lines.map(({ text }) => text),
      lastTime: output.lines.at(-1)?.time.replace(/\.\d+$/, ""),
    })),
    ...((results.workers.length === 0 || results.workers.some(({ state }) => state !== "running")) && {
      lacksWorkers: true,
    }),
    notes: listNotes({ ...results, errors: results.errors.filter(({ secondsAgo }) => secondsAgo < freshErrorSecs) }),
  };
}

/** Formats an executor like `count[3-4]`, as `submit` does. */
function formatTask({ component, tasks }: TaskOutput): string | null {
  if (tasks === null) return component;
  return `${component}[${tasks[0] === tasks[1] ? tasks[0] : tasks.join("-")}]`;
}

function listNotes(results: TopologyResults): Note[] {
  const commands = listNoteCommands(quoteTypedArg(results.name));
  const note = <Key extends keyof typeof texts>(
    key: Key,
    values: Omit<TextValues<(typeof texts)[Key]>, "command">,
  ): Note => {
    const command: string | undefined = commands[key];
    const text = fillStoredText(texts[key], { ...values, command: command ?? "" });
    return { ...text, commands: command === undefined ? [] : [command] };
  };
  const noteWorkers = (key: TextKey<typeof texts, "workers" | "command">, wanted: WorkerState) => {
    const found = results.workers.filter(({ state }) => state === wanted).map(({ host, port }) => `${host}:${port}`);
    return found.length === 0 ? [] : [note(key, { workers: found.join(", ") })];
  };
  const { stored = [] } = results;
  const sources = stored.map(({ source }) => source).join(", ");
  const isNothingStored = stored.every(
    ({ tables, isPartial, problem, scan, notes = [] }) =>
      tables.length + notes.length === 0 && !scan && !isPartial && !problem,
  );
  const isEmpty = isNothingStored && Object.keys(results.values).length === 0 && results.printed.length === 0;
  const reason = isEmpty ? explainEmpty(results) : null;
  const isActive = results.status === "ACTIVE";
  const cut = Object.keys(results.omitted);
  const listAll = note("listAll", {});
  const cutNote = note("cut", { names: cut.join(", ") });
  return [
    ...(reason === null
      ? []
      : [note(reason, { sources, scheduling: describeScheduling(results.scheduling, results.schedulingDetail) })]),
    ...(isActive && !isEmpty ? noteWorkers("someStarting", "starting") : []),
    ...(!isActive && reason === null ? noteWorkers("notOpened", "starting") : []),
    ...noteWorkers("silent", "silent"),
    ...noteWorkers(results.engine === "apache-storm" ? "apacheElsewhere" : "unreachable", "unreachable"),
    ...stored.flatMap(({ source, problem }) => (problem === null ? [] : note("storedUnread", { source, problem }))),
    ...stored.flatMap(({ source, isPartial }) => (isPartial ? note("storedInPart", { source }) : [])),
    ...stored.flatMap(({ source, scan }) => {
      if (scan === undefined) return [];
      if (scan.shownFromMs === null) return note("storedScanning", { source });
      return note("storedRescanning", { source, time: formatClockTime(scan.shownFromMs) });
    }),
    ...stored.flatMap(({ notes = [] }) => notes.map((text) => ({ ...text, commands: [] }))),
    ...(cut.length === 0
      ? []
      : [{ ...listAll, en: `${cutNote.en}\n${listAll.en}`, zh: `${cutNote.zh}\n${listAll.zh}` }]),
    ...results.errors.map(({ component, secondsAgo, ...reported }) => {
      const { en, zh } = describeReportedError(reported);
      const age = secondsAgo === 0 ? texts.withinMinute : describeAge(secondsAgo);
      const values = { age, error: { en: shorten(en), zh: shorten(zh) } };
      return component === "__system" ? note("workerError", values) : note("error", { component, ...values });
    }),
    ...(results.watermarks ?? []).map((status) => ({ ...describeWatermark(status.component, status), commands: [] })),
  ];
}

/** Shortens a long headline in the middle, because the file and line are at its end. */
function shorten(headline: string): string {
  const half = errorCharactersMax / 2;
  return headline.length <= errorCharactersMax ? headline : `${truncateText(headline, half)}${headline.slice(-half)}`;
}

/** Explains why there are no results. Returns null if another note already does. */
function explainEmpty({
  workers,
  status,
  errors,
  isJava,
  engine,
  stored = [],
}: TopologyResults): TextKey<typeof texts, "scheduling" | "sources" | "command"> | null {
  if (workers.length === 0) return "noWorkers";
  if (errors.length > 0 || workers.some(({ state }) => state === "unreachable" || state === "silent")) return null;
  if (status === "INACTIVE") return "inactive";
  if (workers.some(({ state }) => state === "starting")) return status === "ACTIVE" ? "starting" : null;
  if (engine === "apache-storm") return "nothingOnApache";
  if (stored.length > 0) return "nothingStored";
  return isJava ? "nothingInJava" : "nothing";
}
