/** Finds the workers that must restart, because storm.yaml changes a setting that they have read. This code is pure. */
import { isDeepStrictEqual } from "node:util";
import { isRecord } from "../../src/platform/base/index.ts";
import { hashText } from "../../src/runtime/index.ts";
import { listOutdatedKeys, parseYaml, type WorkerSettings } from "../../src/storm/conf/index.ts";
import type { ManagedProcess } from "../machine/managed-process.ts";

export interface ObservedWorker extends ManagedProcess {
  readonly settings?: WorkerSettings | undefined;
}

export interface OutdatedWorker {
  readonly worker: ObservedWorker;
  readonly keys: readonly string[];
}

/** `stormYaml` is the text of the node's file, or null if it is missing. Workers without a record are never listed. */
export function findOutdatedWorkers(workers: readonly ObservedWorker[], stormYaml: string | null): OutdatedWorker[] {
  const fileHash = hashText(stormYaml ?? "");
  const suspects = workers.filter(({ settings }) => settings?.fileHash !== fileHash);
  const desired = suspects.length === 0 ? null : parseStormValues(stormYaml);
  if (desired === null) return [];
  return suspects.flatMap((worker) => {
    const keys = worker.settings === undefined ? [] : listOutdatedKeys(worker.settings, desired);
    return keys.length === 0 ? [] : [{ worker, keys }];
  });
}

/** Returns true if two texts of storm.yaml differ in the value of `key` and in no other. */
export function differsOnlyIn(key: string, before: string | null, after: string | null): boolean {
  const [first, second] = [before, after].map(parseStormValues);
  if (!first || !second || isDeepStrictEqual(first[key], second[key])) return false;
  return isDeepStrictEqual({ ...first, [key]: null }, { ...second, [key]: null });
}

/** Returns null if the file is missing or broken. */
export function parseStormValues(text: string | null): Readonly<Record<string, unknown>> | null {
  const yaml = text === null ? null : parseYaml(text, "1.1");
  return yaml?.faults.length === 0 && isRecord(yaml.value) ? yaml.value : null;
}
