/** Parses the options of `storm-lab logs`, and prints the entries. */

import { type NamedEntry, readLogs } from "../../../../provision/index.ts";
import { exitCodes, getErrorMessage, sanitizeOutputLine } from "../../../platform/base/index.ts";
import { localize } from "../../../platform/i18n/index.ts";
import type { CommandContext } from "../../command.ts";
import type { CommandInput } from "../../define-command.ts";
import { badOptionError } from "../shared/option-values.ts";
import { getCommandTranslator } from "../shared/texts.ts";
import type { logsCommand } from "./logs.ts";
import { openProvisionContext, resolveLayout } from "./provision-context.ts";

export async function runLogs(context: CommandContext, input: CommandInput<typeof logsCommand>): Promise<number> {
  const { args, options } = input;
  const provisionContext = openProvisionContext(context, "logs", { isReadOnly: true });
  const layout = await resolveLayout(provisionContext, input);
  const query = {
    source: args.target,
    grep: options.grep === undefined ? undefined : validatePattern(options.grep),
    level: options.level,
    count: options.lines,
    follow: options.follow,
    signal: context.interrupted,
  };
  if (options.follow) context.status.end();
  const { lostHosts, failures } = await readLogs(provisionContext, layout, query, (entry, isMerged) =>
    printEntry(context, entry, isMerged),
  );
  for (const node of lostHosts) context.stderr.write(`${getCommandTranslator(context)("logsLost", { node })}\n`);
  for (const { messages } of failures) context.stderr.write(`${localize(context.globals.language, messages.what)}\n`);
  return exitCodes.done;
}

function printEntry({ globals, stdout }: CommandContext, { name, entry }: NamedEntry, named: boolean): void {
  if (globals.output !== "text") {
    const { timeMs, level, text } = entry;
    const time = timeMs === null ? null : new Date(timeMs).toISOString();
    stdout.write(`${JSON.stringify({ v: 1, type: "log", log: name, time, level, text })}\n`);
    return;
  }
  // A user's output must not send control codes to the terminal.
  const lines = entry.text.split("\n").map(sanitizeOutputLine);
  const prefix = named ? `${stdout.style("cyan", name)} | ` : "";
  stdout.write(lines.map((line) => `${prefix}${line}\n`).join(""));
}

/** Returns `text` if it is a valid regular expression. Throws SL-COMMAND-VALUE otherwise. */
function validatePattern(text: string): string {
  try {
    new RegExp(text, "u");
    return text;
  } catch (error) {
    const why = getErrorMessage(error);
    throw badOptionError("--grep", text, { en: `a regular expression (${why})`, zh: `正则表达式（${why}）` });
  }
}
