/** The files that let an editor understand a folder of TypeScript without a network (docs/design/packaging.md). */

import { gunzipSync } from "node:zlib";
import { dirname, join } from "../../platform/base/paths.ts";
import type { FileSystem } from "../../runtime/index.ts";

/** npm owns `node_modules`, and removes from it what package.json does not name. So the types have their own folder. */
const typesFolder = ".types";

/** The options refuse what Node cannot run by removing the types, such as an enum. */
const tsconfig = {
  compilerOptions: {
    target: "ESNext",
    lib: ["ESNext"],
    module: "NodeNext",
    strict: true,
    noEmit: true,
    allowImportingTsExtensions: true,
    verbatimModuleSyntax: true,
    erasableSyntaxOnly: true,
    skipLibCheck: true,
    types: ["node"],
    typeRoots: [`./${typesFolder}`, "./node_modules/@types"],
    paths: {
      "storm-lab": [`./${typesFolder}/storm-lab/index.d.ts`],
      "storm-lab/trident": [`./${typesFolder}/storm-lab/extensions/trident/index.d.ts`],
      "storm-lab/zeromq": [`./${typesFolder}/storm-lab/storm/transport/zeromq/library.d.ts`],
      "storm-lab/zookeeper": [`./${typesFolder}/storm-lab/zookeeper/client/package-library.d.ts`],
      "undici-types": [`./${typesFolder}/undici-types/index.d.ts`],
      zeromq: [`./${typesFolder}/zeromq/lib/index.d.ts`],
    },
  },
};

/** What `readTypeFiles` puts at the top of a folder. */
export const typeFileNames: readonly string[] = ["package.json", "tsconfig.json", typesFolder];

/**
 * Returns texts by path. `packageFolder` has `dist/`. `manifest` has further keys of package.json.
 * storm-lab must never be a dependency there: npm would ask its registry for that name, which is not ours.
 */
export async function readTypeFiles(
  fs: FileSystem,
  packageFolder: string,
  manifest: object = {},
): Promise<ReadonlyMap<string, string>> {
  const packed = await fs.readFile(join(packageFolder, "dist", "types.json.gz"));
  const types = JSON.parse(gunzipSync(packed).toString("utf8")) as Readonly<Record<string, string>>;
  return new Map([
    ["package.json", `${JSON.stringify({ ...manifest, private: true, type: "module" }, null, 2)}\n`],
    ["tsconfig.json", `${JSON.stringify(tsconfig, null, 2)}\n`],
    ...Object.entries(types).map(([path, text]) => [join(typesFolder, path), text] as const),
  ]);
}

/** A file that exists stays as it is. */
export async function writeMissingFiles(
  fs: FileSystem,
  files: ReadonlyMap<string, string>,
  folder: string,
): Promise<void> {
  for (const [name, text] of files) {
    const path = join(folder, name);
    if ((await fs.stat(path)) !== null) continue;
    await fs.makeDirectory(dirname(path));
    await fs.writeFile(path, Buffer.from(text));
  }
}
