/** Describes the zip of stored data that `scripts/stored-data.ts` writes with a release. */
import { join } from "node:path";

/** The release whose stored data and running clusters this checkout must take over. */
export const releaseCommit = "92f5a384b";
export const storedDataZip = join(import.meta.dirname, `${releaseCommit}.zip`);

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
