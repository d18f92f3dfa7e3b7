/** Does the work of `storm-lab logs`. */
import { logSources, siteOf } from "../../../../provision/index.ts";
import { exitCodes, messageOf, pause, visiblePrint } from "../../../base/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { badOption, wholeNumber } from "../option-values.ts";
import { type Admits, type LogEntry, LogReader } from "./log-reader.ts";
import { logsOnHosts, type NamedEntry } from "./logs-on-hosts.ts";
import { meantLayout, openPlace } from "./place.ts";

const lookMs = 200;
/** How often it looks for new logs while it follows them. */
const newSourcesMs = 1000;
const levels = ["TRACE", "DEBUG", "INFO", "WARN", "ERROR"];

export async function runLogs(context: CommandContext, input: CommandInput): Promise<number> {
  const place = openPlace(context, "logs", { onlyLooks: true });
  const layout = await meantLayout(place, input);
  const admits = filterOf(input.options);
  const count = wholeNumber("--lines", input.options.lines, 0);
  const follows = input.options.follow === true;
  const code = await logsOnHosts(context, siteOf(place, layout), input, (entries) => {
    const named = follows || new Set(entries.map(({ name }) => name)).size > 1;
    const first = follows ? 0 : Math.max(0, entries.length - count);
    for (const told of inOrder(entries).slice(first)) tell(context, told, named);
  });
  if (code !== null) return code;
  const target = input.args.target === undefined ? undefined : String(input.args.target);
  const readers = new Map<string, { readonly name: string; readonly reader: LogReader }>();
  const addNewLogs = async (): Promise<void> => {
    for (const { name, path } of await logSources(place, layout, target))
      if (!readers.has(path)) readers.set(path, { name, reader: new LogReader(path) });
  };
  /** Prints the last `max` of the entries that `read` finds in all logs. */
  const tellAll = async (read: (reader: LogReader) => Promise<LogEntry[]>, max = Number.POSITIVE_INFINITY) => {
    const all: NamedEntry[] = [];
    for (const { name, reader } of readers.values()) for (const entry of await read(reader)) all.push({ name, entry });
    for (const told of inOrder(all).slice(Math.max(0, all.length - max))) tell(context, told, readers.size > 1);
  };
  await addNewLogs();
  await tellAll((reader) => reader.last(count, admits), count);
  // Logs are followed until Ctrl-C, or until the cluster's folder is deleted.
  const { runtime } = place;
  let lookedMs = runtime.clock.monotonicMs();
  while (follows && !context.interrupted.aborted) {
    await tellAll(async (reader) => (await reader.more()).filter(admits));
    if (runtime.clock.monotonicMs() - lookedMs >= newSourcesMs) {
      lookedMs = runtime.clock.monotonicMs();
      if ((await runtime.fs.stat(layout.folder)) === null) break;
      await addNewLogs();
    }
    await pause(runtime.timers, lookMs, context.interrupted);
  }
  return exitCodes.done;
}

function tell({ globals, stdout }: CommandContext, { name, entry }: NamedEntry, named: boolean): void {
  if (globals.output !== "text") {
    const { timeMs, level, text } = entry;
    const time = timeMs === null ? null : new Date(timeMs).toISOString();
    stdout.write(`${JSON.stringify({ v: 1, type: "log", log: name, time, level, text })}\n`);
    return;
  }
  // An author's output must not send control codes to the terminal.
  const lines = entry.text.split("\n").map(visiblePrint);
  const prefix = named ? `${stdout.style("cyan", name)} | ` : "";
  stdout.write(lines.map((line) => `${prefix}${line}\n`).join(""));
}

/** Sorts entries by time. An entry without a time stays where it is in its log. */
function inOrder(told: readonly NamedEntry[]): NamedEntry[] {
  const timed: { readonly told: NamedEntry; readonly ms: number }[] = [];
  const lastMs = new Map<string, number>();
  for (const one of told) {
    const ms = one.entry.timeMs ?? lastMs.get(one.name) ?? 0;
    lastMs.set(one.name, ms);
    timed.push({ told: one, ms });
  }
  return timed.sort((a, b) => a.ms - b.ms).map(({ told: one }) => one);
}

/** Throws SL-COMMAND-VALUE. */
function filterOf({ grep, level }: CommandInput["options"]): Admits {
  const pattern = grep === undefined ? null : patternOf(String(grep));
  const least = level === undefined ? 0 : levels.indexOf(String(level).toUpperCase());
  return (entry) => levels.indexOf(entry.level ?? "INFO") >= least && (pattern === null || pattern.test(entry.text));
}

function patternOf(text: string): RegExp {
  try {
    return new RegExp(text, "u");
  } catch (error) {
    const why = messageOf(error);
    throw badOption("--grep", text, { en: `a regular expression (${why})`, zh: `正则表达式（${why}）` });
  }
}
