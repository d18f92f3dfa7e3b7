/** Converts between the wizard's answer about who may view a cluster and the entries of the allow list. */
import { isDeepStrictEqual } from "node:util";
import { isAllowSource } from "../../../provision/index.ts";
import type { AllowEntry } from "../../runtime/index.ts";

export const nobody = "nobody";

/** The services that viewers may access. None of them runs programs, and changing a topology needs the UI's token. */
const services = ["ui", "logs", "drpc"] as const;

/**
 * Returns a text such as `192.168.1.0/24,teacher`, or `nobody`. Returns null if an item is not a name, address or
 * range.
 */
export function parseViewers(text: string): string | null {
  const sources = [...new Set(text.split(/[\s,，]+/).filter((part) => part !== "" && part !== nobody))];
  return sources.every(isAllowSource) ? sources.join(",") || nobody : null;
}

/** Formats the viewer entries as an answer, ignoring entries for other services. */
export function formatViewers(entries: readonly AllowEntry[]): string {
  return entries.flatMap((entry) => (isViewer(entry) ? [entry.from] : [])).join(",") || nobody;
}

/** Replaces the viewer entries, and keeps the other entries. */
export function withViewers(entries: readonly AllowEntry[], answer: string): readonly AllowEntry[] {
  if (answer === formatViewers(entries)) return entries;
  const viewers = answer === nobody ? [] : answer.split(",").map((from) => ({ from, services }));
  return [...entries.filter((entry) => !isViewer(entry)), ...viewers];
}

function isViewer(entry: AllowEntry): boolean {
  return isDeepStrictEqual(entry.services, services);
}
