/** Bundles the program for the executable: chunks as in dist/, but with the packages inside. */
import { basename } from "node:path";
import { type BuildOptions, build, type Plugin } from "esbuild";
import * as zeromq from "storm-lab/zeromq";
import {
  lazyKafkaSchemas,
  programEntryPoints,
  wasmInside,
  withoutMavenSnapshots,
  withoutRattler,
  withRequire,
} from "../bundled-packages.ts";
import { listPackageFolders } from "./licences.ts";

const common: BuildOptions = {
  bundle: true,
  platform: "node",
  target: "node24",
  // esbuild's transpiled `using` in a loop rethrows the error of an earlier iteration.
  supported: { using: true },
  charset: "ascii",
  minifyWhitespace: true,
  write: false,
  logLevel: "warning",
};

export interface ProgramFiles {
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** The folders of the bundled packages, relative to the root. */
  readonly packages: readonly string[];
}

export async function buildProgramFiles(root: string): Promise<ProgramFiles> {
  const { outputFiles = [], metafile } = await build({
    ...common,
    absWorkingDir: root,
    entryPoints: { ...programEntryPoints, "own-package": "scripts/binary/own-package.ts" },
    outdir: "dist",
    splitting: true,
    metafile: true,
    format: "esm",
    sourcemap: "external",
    sourcesContent: false,
    chunkNames: "chunk-[hash]",
    // Labs import the package; this makes them use the same source files.
    conditions: ["storm-lab-source"],
    // Older packages use `__dirname` to find files beside them; the executable has none.
    define: { __dirname: JSON.stringify("/") },
    plugins: [
      embeddedZeromqPlugin(root),
      sshWithoutNativeParts,
      wasmInside,
      lazyKafkaSchemas,
      withoutMavenSnapshots,
      withoutRattler,
    ],
  });
  return {
    files: new Map(outputFiles.map(({ path, contents }) => [`dist/${basename(path)}`, withRequire(contents)])),
    packages: listPackageFolders(metafile?.inputs ?? {}),
  };
}

/** Returns the script that the executable runs first. */
export async function startScript(root: string): Promise<Uint8Array> {
  const { outputFiles = [] } = await build({
    ...common,
    absWorkingDir: root,
    entryPoints: ["scripts/binary/start.ts"],
    format: "cjs",
    // The start script never calls code that needs `import.meta`.
    logOverride: { "empty-import-meta": "silent" },
  });
  const [{ contents } = { contents: new Uint8Array() }] = outputFiles;
  return contents;
}

/** ssh2 tries to load two native parts and works without them; npm does not build them either. */
const sshWithoutNativeParts: Plugin = {
  name: "ssh2 without native parts",
  setup: ({ onLoad, onResolve }) => {
    onResolve({ filter: /^cpu-features$|\/sshcrypto\.node$/ }, ({ path }) => ({ path, namespace: "left out" }));
    onLoad({ filter: /./, namespace: "left out" }, () => ({ contents: 'throw new Error("left out");' }));
  },
};

/**
 * Returns a plugin that loads ZeroMQ's native addon from the executable. It lists the package's exports explicitly,
 * because an ES module's export names must be static.
 */
function embeddedZeromqPlugin(root: string): Plugin {
  const names = Object.keys(zeromq).filter((name) => /^\w+$/.test(name) && name !== "default");
  const exports = `import zeromq from "zeromq";\nexport const { ${names.join(", ")} } = zeromq;\n`;
  return {
    name: "zeromq inside",
    setup: ({ onLoad }) => {
      onLoad({ filter: /[/\\]transport[/\\]zeromq[/\\]library\.ts$/ }, () => ({
        contents: exports,
        resolveDir: root,
      }));
      onLoad({ filter: /[/\\]zeromq[/\\]lib[/\\]load-addon\.js$/ }, () => ({
        contents:
          'module.exports = { __esModule: true, default: require("./scripts/binary/zeromq-addon.ts").zeromqAddon };',
        resolveDir: root,
      }));
    },
  };
}
