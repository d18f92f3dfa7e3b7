/** Checks that a file or a folder that cannot be read is an error. Only a missing one gives the default. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { findFiles } from "../../../src/connectors/index.ts";
import { isJavaSource } from "../../../src/java/build/index.ts";
import {
  type FileSystem,
  FsError,
  ignoreDenied,
  listFolderIfExists,
  readTextIfExists,
  realFileSystem,
} from "../../../src/runtime/index.ts";
import { findTopologyFiles } from "../../../src/storm/user-code/index.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";

/** Makes reads fail with `code`. File permissions would not work, because the tests may run as root. */
function failReads(code: string): FileSystem {
  const fail = (path: string) => Promise.reject(new FsError(code, path, code));
  return { ...realFileSystem, list: fail, readFile: fail };
}

const readers: [name: string, read: (fs: FileSystem, folder: string) => Promise<unknown>, nothing: unknown][] = [
  ["listFolderIfExists", listFolderIfExists, []],
  ["readTextIfExists", readTextIfExists, null],
  ["the search for a spout's files", findFiles, []],
  ["the search for a project's topology", findTopologyFiles, []],
  ["the search for Java sources", isJavaSource, false],
];

for (const [name, read, nothing] of readers)
  it(`${name} distinguishes a failed read from a missing file`, async () => {
    await using directory = await createTemporaryDirectory();
    assert.deepEqual(await read(failReads("ENOENT"), directory.path), nothing);
    for (const code of ["EACCES", "EIO", "EMFILE"])
      await assert.rejects(read(failReads(code), directory.path), { code });
  });

it("`ignoreDenied` does not swallow disk errors", () => {
  assert.equal(ignoreDenied(new FsError("EACCES", "/a", ""), null), null);
  assert.throws(() => ignoreDenied(new FsError("EIO", "/a", ""), null), { code: "EIO" });
});

it("a name that is too long is treated as a missing file", async () => {
  assert.equal(await realFileSystem.stat("x".repeat(300)), null);
});
