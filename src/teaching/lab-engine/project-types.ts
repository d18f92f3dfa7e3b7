/** The files that let an editor understand a folder of TypeScript without a network (docs/design/packaging.md). */

import { gunzipSync } from "node:zlib";
import { dirname, join } from "../../platform/base/paths.ts";
import type { FileSystem } from "../../runtime/index.ts";

/** The folder for type declarations. In `node_modules`, npm would remove them as extraneous. */
const typesFolder = ".types";

/** These options reject syntax that Node's type stripping cannot run, such as enums. */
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
      "storm-lab/trident": [`./${typesFolder}/storm-lab/trident/index.d.ts`],
      "storm-lab/zeromq": [`./${typesFolder}/storm-lab/storm/transport/zeromq/library.d.ts`],
      "storm-lab/zookeeper": [`./${typesFolder}/storm-lab/zookeeper/client/package-library.d.ts`],
      "undici-types": [`./${typesFolder}/undici-types/index.d.ts`],
      zeromq: [`./${typesFolder}/zeromq/lib/index.d.ts`],
    },
  },
};

/** The top-level entries that `readTypeFiles` returns. */
export const typeFileNames: readonly string[] = ["package.json", "tsconfig.json", typesFolder];

/**
 * Returns file contents by path. `packageFolder` contains `dist/`. `manifest` adds keys to package.json; it must never
 * list storm-lab as a dependency, because this project does not own that name on npm.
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
