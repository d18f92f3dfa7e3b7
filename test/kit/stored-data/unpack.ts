/** Gives tests the data that the releases have stored. */
import { readFileSync } from "node:fs";
import { must } from "../../../src/platform/base/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { readZip, writeFolder } from "../../../src/teaching/homework/index.ts";
import { getStoredZipPath, storedRoot, storedZips } from "./contents.ts";

export interface StoredData {
  readonly name: string;
  /** The contents by their paths below `storedRoot`. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  readonly getFile: (path: string) => Uint8Array;
}

export const storedData: readonly StoredData[] = storedZips.map((name) => {
  const files = readZip(readFileSync(getStoredZipPath(name)), name);
  return { name, files, getFile: (path) => must(files.get(path), `the stored file ${path}`) };
});

/** Returns a simulated machine that has the files where the release wrote them, except for the SQLite files. */
export async function createStoredMachine({ files }: StoredData) {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const host = "classroom";
  const { runtime } = world.start({ host });
  const finish = <T>(work: Promise<T>) => world.finish(work, { what: "a step of the test", deadlineMs: 60_000 });
  await finish(writeFolder(runtime.fs, new Map([...files].filter(([path]) => !path.endsWith(".db"))), storedRoot));
  return { world, host, runtime, finish };
}
