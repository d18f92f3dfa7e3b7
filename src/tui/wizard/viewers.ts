/**
 * The wizard asks who may look at a cluster. This turns the answer into entries of the allow list, and back.
 * This code is pure.
 */
import { isDeepStrictEqual } from "node:util";
import { isAllowSource } from "../../../provision/index.ts";
import type { AllowEntry } from "../../runtime/index.ts";

export const nobody = "nobody";

/** None of them runs a program, or changes a topology without the UI's token. */
const services = ["ui", "logs", "drpc"] as const;

/**
 * Returns a text such as `192.168.1.0/24,teacher`, or `nobody`. Returns null if a part is no name, address or range.
 */
export function parseViewers(text: string): string | null {
  const sources = [...new Set(text.split(/[\s,，]+/).filter((part) => part !== "" && part !== nobody))];
  return sources.every(isAllowSource) ? sources.join(",") || nobody : null;
}

/** Returns the answer that the entries stand for. Entries with other services are no part of it. */
export function formatViewers(entries: readonly AllowEntry[]): string {
  return entries.flatMap((entry) => (isViewer(entry) ? [entry.from] : [])).join(",") || nobody;
}

/** Replaces those who may look, and keeps the other entries. */
export function withViewers(entries: readonly AllowEntry[], answer: string): readonly AllowEntry[] {
  if (answer === formatViewers(entries)) return entries;
  const viewers = answer === nobody ? [] : answer.split(",").map((from) => ({ from, services }));
  return [...entries.filter((entry) => !isViewer(entry)), ...viewers];
}

function isViewer(entry: AllowEntry): boolean {
  return isDeepStrictEqual(entry.services, services);
}
