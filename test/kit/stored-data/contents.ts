/** Describes the zips of stored data that `scripts/stored-data.ts` writes with releases. */
import { join } from "node:path";

/** The oldest release whose running clusters this checkout must take over. */
export const releaseCommit = "92f5a384b";

/** A zip's name begins with the commit that has written it. The topologies in the first one ran only one batch. */
export const storedZips = ["92f5a384b", "92f5a384b-batches", "a2452e1bf"] as const;

export function getStoredZipPath(name: string): string {
  return join(import.meta.dirname, `${name}.zip`);
}

/** The folder in which the release ran. The zip's paths are relative to it. */
export const storedRoot = "/srv/storm-lab";
export const storedLines = "茶\nmilk\n茶\n";

const file = `${storedRoot}/lines.txt`;
const redis = "redis://127.0.0.1:6379/0";

/** The arguments of topology.ts for the topologies that were left running, by name. */
export const storedTopologies: Readonly<Record<string, readonly string[]>> = {
  "file-bolt-rows": ["bolt-rows", file, `sqlite:${storedRoot}/bolt.db`],
  "file-bolt-changelog": ["bolt-changelog", file, redis],
  "file-trident-rows": ["trident-rows", file, redis],
  "file-trident-changelog": ["trident-changelog", file, `sqlite:${storedRoot}/trident.db`],
};
