/** Reads and writes single files of the nodes on this machine. */
import { dirname } from "../../src/platform/base/paths.ts";
import { type Runtime, replaceFile } from "../../src/runtime/index.ts";
import type { NodeFiles } from "../site/site.ts";

export function createLocalFiles({ fs }: Runtime): NodeFiles {
  return {
    has: async (path) => (await fs.stat(path)) !== null,
    read: (path) => fs.readFile(path),
    write: async (path, bytes) => {
      await fs.makeDirectory(dirname(path));
      await replaceFile(fs, path, bytes);
    },
  };
}
