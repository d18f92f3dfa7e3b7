/** Runs one query on one side, and checks its result. */
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { checkout } from "../../kit.ts";
import { flinkQueryConf } from "../flink.ts";
import { type Arena, plainWords } from "../measure.ts";
import { type MeasuredRun, measureRun } from "./measure-run.ts";
import type { Query, QueryResult } from "./query.ts";
import { computeResult } from "./reference.ts";

export interface QueryRun extends QueryResult {
  /** Millions of events for each processor second, in the second half of the run. */
  readonly rate: number;
  /** Only for Flink: the part of that processor time that Java's compilers have taken. */
  readonly compilerPercent?: number;
  readonly peakMb: number;
}

/** Caches the expected results, which take seconds to compute and are the same in every round. */
const rightResults = new Map<string, ReturnType<typeof computeResult>>();

/** Rejects if the rows differ from those of the plain loops. */
export async function runQuery(arena: Arena, query: Query, workers = 2): Promise<QueryRun> {
  const isOurs = arena.column === "storm-lab";
  const { output, secondHalfCpuSeconds, peakMb } = await (isOurs
    ? runLocally(arena, "topology.ts", (folder) => [
        "--workers",
        `${workers}`,
        "--until",
        "idle",
        JSON.stringify(query),
        folder,
      ])
    : runFlink(arena, query));
  const result = (isOurs ? Object.values(output.result as object)[0] : output) as QueryResult;
  const key = JSON.stringify([query.name, query.events, query.lengthMs, query.slideMs]);
  if (!rightResults.has(key)) rightResults.set(key, computeResult(query));
  assert.deepEqual(
    { rows: result.rows, checksum: result.checksum },
    rightResults.get(key),
    `${key} on ${arena.column}`,
  );
  const cpuSeconds = isOurs ? secondHalfCpuSeconds : (output.secondHalfCpuSeconds as number);
  const run = { ...result, rate: query.events / 2 / cpuSeconds / 1e6, peakMb };
  return isOurs ? run : { ...run, compilerPercent: (100 * (output.compilerSeconds as number)) / cpuSeconds };
}

/** Runs a topology file of this folder with `storm-lab local`. */
export function runLocally(
  arena: Arena,
  file: string,
  listArgs: (folder: string) => readonly string[],
): Promise<MeasuredRun> {
  const program = [process.execPath, join(checkout, "bin", "storm-lab.mjs"), "--output", "json", "local"];
  return runInFolder(arena, (folder) => [
    ...program,
    fileURLToPath(new URL(file, import.meta.url)),
    ...listArgs(folder),
  ]);
}

function runFlink(arena: Arena, query: Query): Promise<MeasuredRun> {
  const conf = {
    ...Object.fromEntries(Object.entries(query).map(([key, value]) => [`peer.query.${key}`, value])),
    "peer.role": "windows",
    "peer.tuned": arena.column === "Flink, tuned",
    ...flinkQueryConf,
  };
  return runInFolder(arena, (folder) => arena.side.getLocalCommand({ ...plainWords, name: query.name, folder, conf }));
}

async function runInFolder(
  { work }: Pick<Arena, "work">,
  getCommand: (folder: string) => readonly string[],
): Promise<MeasuredRun> {
  const folder = await mkdtemp(join(work, "query-"));
  try {
    return await measureRun(getCommand(folder), folder);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
