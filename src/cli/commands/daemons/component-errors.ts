/** Formats the errors of a topology's components for `get-errors`. */

import {
  escapeControls,
  escapeOutputLine,
  getErrorHeadline,
  isStackFrame,
  splitLines,
} from "../../../platform/base/index.ts";
import { createTranslator } from "../../../platform/i18n/index.ts";
import type { ErrorInfo } from "../../../platform/wire/thrift/index.ts";
import { formatSlot, type NamedNode } from "../../../storm/client/index.ts";
import type { CommandContext } from "../../command.ts";

const texts = {
  seconds: { en: "{count} s ago", zh: "{count} 秒前" },
  minutes: { en: "{count} min ago", zh: "{count} 分钟前" },
  hours: { en: "{count} h ago", zh: "{count} 小时前" },
  worker: { en: "{age}, in worker {address}", zh: "{age}，在 worker {address}" },
} as const;

/**
 * Returns the newest error of each component, with its age, its worker, its headline and any further messages.
 * With `--verbose`, it has all lines as they were reported. The oldest error comes first, since it often causes the
 * others. Returns "" if there is none.
 *
 * @param errors The errors of nimbus's `TopologyInfo`: by component, the newest first.
 * @param nowMs The time since 1970.
 * @param nodes The nodes that give the slots their names.
 */
export function formatComponentErrors(
  { globals, stdout }: Pick<CommandContext, "globals" | "stdout">,
  errors: ReadonlyMap<string, readonly ErrorInfo[]>,
  nowMs: number,
  nodes: readonly NamedNode[],
): string {
  const t = createTranslator(texts, globals.language);
  const formatAge = (seconds: number) => {
    if (seconds < 120) return t("seconds", { count: Math.max(0, seconds) });
    return seconds < 7200
      ? t("minutes", { count: Math.floor(seconds / 60) })
      : t("hours", { count: Math.floor(seconds / 3600) });
  };
  const newest = [...errors].flatMap(([id, [first]]) => (first === undefined ? [] : [{ id, ...first }]));
  return newest
    .sort((a, b) => a.error_time_secs - b.error_time_secs)
    .map(({ id, error, error_time_secs, host, port }) => {
      const age = formatAge(Math.floor(nowMs / 1000) - error_time_secs);
      const origin = host && port ? t("worker", { age, address: formatSlot(nodes, { host, port }) }) : age;
      const lines = globals.verbose ? splitLines(error.trimEnd()) : shortenError(error.trimEnd());
      const [message = "", ...rest] = lines.map(escapeOutputLine);
      const heading = `${stdout.style("bold", escapeControls(id))}  ${stdout.style("dim", escapeControls(origin))}`;
      return `${[heading, stdout.style("red", message), ...rest].join("\n  ")}\n`;
    })
    .join("\n");
}

function shortenError(error: string): string[] {
  const [first = "", ...rest] = splitLines(error);
  const headline = getErrorHeadline(error);
  const isRepeated = (line: string) => `${first} ${headline}`.includes(line.replace(/^Caused by: /, ""));
  return [headline, ...rest.filter((line) => !isStackFrame(line) && !isRepeated(line))];
}
