/**
 * Compares what storm-lab reads from pinned packages with what micromamba unpacks. STORM_LAB_EVERY_PACKAGE=1 compares
 * all of them.
 */
import assert from "node:assert/strict";
import { lstat, readFile, readlink } from "node:fs/promises";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { describe, it } from "node:test";
import { readTarStream } from "../../../src/platform/base/tar-stream.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { downloadPackages, getPackagePath, pinnedSets } from "../../../src/software/conda/index.ts";
import { decompressPackage } from "../../../src/software/conda/package-archive.ts";
import { sharedLabHome } from "../../kit/conda.ts";
import { createTemporaryDirectory, onlyWithProgram, startProcess, timeouts, waitForOutput } from "../../kit/index.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [] } });
const packages = new Map(pinnedSets.flatMap((set) => set.packages.map((one) => [one.file, { set, one }])));
/** By default: a package with many links, one with large files, and one for Windows. */
const selection = process.env.STORM_LAB_EVERY_PACKAGE === "1" ? /./ : /\/(ncurses|redis-server|vc14_runtime)-/;
const skipMetadata = (path: string) => (path.startsWith("info/") ? null : path);

describe("a pinned package has the files that micromamba finds", { skip: onlyWithProgram("micromamba") }, () => {
  for (const { set, one } of [...packages.values()].filter(({ one }) => selection.test(one.file)))
    it(one.file, async () => {
      await downloadPackages(runtime, sharedLabHome, [{ ...set, packages: [one] }]);
      const archive = getPackagePath(sharedLabHome, one);
      await using folder = await createTemporaryDirectory();
      await waitForOutput(startProcess("micromamba", ["package", "extract", archive, folder.path]), timeouts.job);
      const paths: string[] = [];
      for await (const { path, content } of readTarStream(decompressPackage(runtime, archive), skipMetadata)) {
        paths.push(path);
        const unpacked = folder.join(path);
        if (content.kind === "file")
          assert.ok((await buffer(Readable.from(content.bytes()))).equals(await readFile(unpacked)), path);
        else if ((await lstat(unpacked)).isSymbolicLink())
          assert.deepEqual(content, { kind: "link", to: await readlink(unpacked) });
      }
      // Unlike `readdir`, `find` doesn't follow a link to a folder.
      const find = startProcess("find", [folder.path, "!", "-type", "d", "-printf", "%P\\n"]);
      const expected = (await waitForOutput(find, timeouts.command)).match(/.+/g)?.filter(skipMetadata) ?? [];
      assert.deepEqual(paths.sort(), expected.sort());
    });
});
