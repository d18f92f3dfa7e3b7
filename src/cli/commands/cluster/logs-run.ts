/** Parses the options of `storm-lab logs`, and prints the entries. */
import { type NamedEntry, readLogs } from "../../../../provision/index.ts";
import { exitCodes, messageOf, visiblePrint } from "../../../base/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { badOption, wholeNumber } from "../option-values.ts";
import { commandSay } from "../texts.ts";
import { meantLayout, openPlace } from "./place.ts";

export async function runLogs(context: CommandContext, input: CommandInput): Promise<number> {
  const { args, options } = input;
  const place = openPlace(context, "logs", { onlyLooks: true });
  const layout = await meantLayout(place, input);
  const query = {
    source: args.target?.toString(),
    grep: options.grep === undefined ? undefined : validatePattern(String(options.grep)),
    level: options.level?.toString(),
    count: wholeNumber("--lines", options.lines, 0),
    follow: options.follow === true,
    signal: context.interrupted,
  };
  const { lostNodes, hostError } = await readLogs(place, layout, query, (entry, isMerged) =>
    tell(context, entry, isMerged),
  );
  for (const node of lostNodes) context.stderr.write(`${commandSay(context)("logsLost", { node })}\n`);
  if (hostError === null) return exitCodes.done;
  context.stderr.write(hostError);
  return exitCodes.usage;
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

/** Throws SL-COMMAND-VALUE. */
function validatePattern(text: string): string {
  try {
    new RegExp(text, "u");
    return text;
  } catch (error) {
    const why = messageOf(error);
    throw badOption("--grep", text, { en: `a regular expression (${why})`, zh: `正则表达式（${why}）` });
  }
}
