/**
 * Records the Thrift bytes that Apache Storm's own classes write. `node scripts/interop/storm-thrift-bytes.ts` writes
 * the fixtures of test/unit/platform/wire/thrift again, by test/interop/thrift/golden-bytes.java.
 * It needs Java and Maven.
 */

import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { timeouts } from "../../test/kit/timeouts.ts";
import { fetchStormJars } from "./apache-storm-jars.ts";

/** The text of each fixture file, with an item in each line. */
export type GoldenFiles = ReadonlyMap<string, string>;

const root = fileURLToPath(new URL("../../", import.meta.url));
export const goldenFolder = join(root, "test", "unit", "platform", "wire", "thrift", "fixtures");

export async function captureGoldenFiles(): Promise<GoldenFiles> {
  const folder = await mkdtemp(join(tmpdir(), "storm-lab-thrift-bytes-"));
  try {
    const file = join(folder, "bytes.json");
    const program = join(root, "test", "interop", "thrift", "golden-bytes.java");
    const java = ["-Dfile.encoding=UTF-8", "-cp", join(await fetchStormJars(), "*"), program, file];
    await promisify(execFile)("java", java, { cwd: folder, timeout: timeouts.cluster, maxBuffer: outputBytesMax });
    const all = JSON.parse(await readFile(file, "utf8")) as Record<string, unknown[]>;
    return new Map(Object.entries(all).map(([name, items]) => [`${name}.json`, formatJsonList(items)]));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Storm's loggers are not configured here, and its handlers fail on purpose. */
const outputBytesMax = 16 * 1024 * 1024;

function formatJsonList(items: readonly unknown[]): string {
  return `[\n${items.map((item) => JSON.stringify(item)).join(",\n")}\n]\n`;
}

if (import.meta.main) {
  for (const [name, text] of await captureGoldenFiles()) await writeFile(join(goldenFolder, name), text);
}
