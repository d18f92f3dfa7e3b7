/** Applies Windows's rules for open files to the simulated disk, because Wine does not enforce them all. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type FileSystem, FsError, pause, replaceFile } from "../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { adaptToWindows } from "../../../src/runtime/windows-file-system.ts";

/** Windows refuses to rename, replace or remove an open file or a folder with one, and to replace any folder. */
function addWindowsRules(fs: FileSystem, open: ReadonlySet<string>): FileSystem {
  const refuseOpen = (path: string) => {
    if ([...open].some((file) => `${file}/`.startsWith(`${path}/`))) throw new FsError("EBUSY", path, `EBUSY: ${path}`);
  };
  return {
    ...fs,
    ...{ open: (path, mode) => fs.open(path, mode), stat: (path) => fs.stat(path), list: (path) => fs.list(path) },
    syncDirectory: (path) => Promise.reject(new FsError("EPERM", path, `EPERM: ${path}`)),
    rename: async (from, to) => {
      for (const path of [from, to]) refuseOpen(path);
      if ((await fs.stat(to))?.kind === "directory") throw new FsError("EPERM", from, `EPERM: ${from}`);
      await fs.rename(from, to);
    },
    remove: async (path) => {
      refuseOpen(path);
      await fs.remove(path);
    },
  };
}

/**
 * Runs `action` while `/a/file` is held open for `heldMs`. Returns the error code or the resulting files, and the
 * elapsed time.
 */
async function runWhileHeld(heldMs: number, action: (fs: FileSystem) => Promise<void>) {
  const world = new SimulatedWorld({ seed: 1 });
  const { fs, timers } = world.start({ host: "laptop" }).runtime;
  const run = async () => {
    for (const folder of ["/a", "/empty", "/full/inner"]) await fs.makeDirectory(folder);
    await fs.writeFile("/a/file", Buffer.from("old"));
    const open = new Set(["/a/file"]);
    void pause(timers, heldMs).then(() => open.clear());
    await action(adaptToWindows(addWindowsRules(fs, open), timers));
    const paths = ["/a/file", "/b/file", "/empty/file"];
    const texts = paths.map((path) =>
      fs.readFile(path).then(
        (bytes) => `${path}: ${Buffer.from(bytes)}`,
        () => [],
      ),
    );
    return (await Promise.all(texts)).flat().join();
  };
  const outcome = await world.finish(
    run().catch((error: FsError) => error.code),
    { what: "the action" },
  );
  return { outcome, elapsedMs: world.nowMs };
}

describe("the file system on Windows", () => {
  const cases: readonly [title: string, action: (fs: FileSystem) => Promise<void>, outcome: string][] = [
    ["replaces a file", (fs) => replaceFile(fs, "/a/file", Buffer.from("new")), "/a/file: new"],
    ["renames its folder", (fs) => fs.rename("/a", "/b"), "/b/file: old"],
    ["puts its folder in the place of an empty one", (fs) => fs.rename("/a", "/empty"), "/empty/file: old"],
    ["removes its folder", (fs) => fs.remove("/a"), ""],
  ];
  for (const [title, action, outcome] of cases) {
    it(`${title} once a reader has closed it`, async () => {
      assert.equal((await runWhileHeld(2000, action)).outcome, outcome);
    });

    it(`fails within five seconds if the file stays open (normally it ${title})`, async () => {
      const result = await runWhileHeld(60_000, action);
      assert.equal(result.outcome, "EBUSY");
      assert.ok(result.elapsedMs < 5000, `${result.elapsedMs} ms`);
    });
  }

  it("refuses at once to replace a folder that has content", async () => {
    const { outcome, elapsedMs } = await runWhileHeld(0, (fs) => fs.rename("/a", "/full"));
    assert.deepEqual([outcome, elapsedMs < 500], ["ENOTEMPTY", true]);
  });
});
