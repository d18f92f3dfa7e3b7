/** Provides folders that belong to one test. */
import { appendFile, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, toSlashes } from "../../src/platform/base/paths.ts";

export interface TemporaryDirectory extends AsyncDisposable {
  readonly path: string;
  /** Returns a path inside the directory. */
  join(...parts: string[]): string;
}

/**
 * Use it as `await using dir = await createTemporaryDirectory()`. The folder is removed with its contents when the test
 * ends.
 */
export async function createTemporaryDirectory(): Promise<TemporaryDirectory> {
  const path = toSlashes(await mkdtemp(join(tmpdir(), "storm-lab-test-")));
  // scripts/test/reaper.ts removes the folders of an interrupted run.
  if (process.env.STORM_LAB_TEST_RUN !== undefined) await appendFile(process.env.STORM_LAB_TEST_RUN, `${path}\n`);
  return {
    path,
    join: (...parts) => join(path, ...parts),
    [Symbol.asyncDispose]: () => rm(path, { recursive: true, force: true, maxRetries: 3 }),
  };
}
