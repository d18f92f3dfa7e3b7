/**
 * Records how Apache Storm's own schedulers place topologies on small clusters.
 * `node scripts/interop/storm-schedules.ts` writes the fixture of test/unit/storm/scheduler again,
 * by test/interop/schedule/storm-schedules.java. It needs Java and Maven.
 */

import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { timeouts } from "../../test/kit/timeouts.ts";
import { fetchStormJars } from "./apache-storm-jars.ts";

const root = fileURLToPath(new URL("../../", import.meta.url));
export const schedulesFixture = join(root, "test", "unit", "storm", "scheduler", "storm-schedules.json");

/** Returns the fixture's text, with a case in each line. */
export async function captureSchedules(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "storm-lab-schedules-"));
  try {
    const file = join(folder, "schedules.json");
    const program = join(root, "test", "interop", "schedule", "storm-schedules.java");
    const java = ["-Dfile.encoding=UTF-8", "-cp", join(await fetchStormJars(), "*"), program, file];
    await promisify(execFile)("java", java, { cwd: folder, timeout: timeouts.cluster, maxBuffer: outputBytesMax });
    return await readFile(file, "utf8");
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Storm's loggers are not configured here, so the output is long. */
const outputBytesMax = 16 * 1024 * 1024;

if (import.meta.main) await writeFile(schedulesFixture, await captureSchedules());
