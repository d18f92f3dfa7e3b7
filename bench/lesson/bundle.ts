/** Makes the bundle that a teacher hands to a class. */
import { execFileSync } from "node:child_process";
import { shareDownloads } from "../../test/kit/conda.ts";
import { createTemporaryDirectory } from "../../test/kit/index.ts";
import { buildExecutable } from "../baseline.ts";

/** Builds the executable of the sources in `folder` as a release does, and exports its bundle. Returns `file`. */
export async function exportBundle(folder: string, file: string): Promise<string> {
  execFileSync(process.execPath, ["scripts/run.mjs", "scripts/java-jars.ts"], { cwd: folder, stdio: "pipe" });
  await using home = await createTemporaryDirectory();
  shareDownloads(home.path);
  const env = { ...process.env, STORM_LAB_HOME: home.path };
  execFileSync(buildExecutable(folder), ["bundle", "export", file, "--java"], { env, stdio: "pipe" });
  return file;
}
