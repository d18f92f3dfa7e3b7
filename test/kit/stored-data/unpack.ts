/** Gives tests the data that the release has stored. */
import { readFileSync } from "node:fs";
import { must } from "../../../src/platform/base/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { readZip, writeFolder } from "../../../src/teaching/homework/index.ts";
import { storedDataZip, storedRoot } from "./contents.ts";

/** The contents by their paths below `storedRoot`. */
export const storedFiles = readZip(readFileSync(storedDataZip), storedDataZip);

export function getStoredFile(path: string): Uint8Array {
  return must(storedFiles.get(path), `the stored file ${path}`);
}

/** Returns a simulated machine that has the files where the release wrote them, except for the SQLite files. */
export async function createStoredMachine() {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const host = "classroom";
  const { runtime } = world.start({ host });
  const finish = <T>(work: Promise<T>) => world.finish(work, { what: "a step of the test", deadlineMs: 60_000 });
  await finish(
    writeFolder(runtime.fs, new Map([...storedFiles].filter(([path]) => !path.endsWith(".db"))), storedRoot),
  );
  return { world, host, runtime, finish };
}
