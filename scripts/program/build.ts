/**
 * Bundles the program and the package. They share chunks, so that a topology and the program that runs it use the same
 * classes. A role or a package that is imported lazily stays a chunk of its own. An entry point is an ES
 * module that loads its chunk.
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { type BuildOptions, build, type Metafile } from "esbuild";
import { type ChunkScript, toChunkScript } from "./chunk-script.ts";
import { lazyBuiltins } from "./lazy-builtins.ts";
import { packagePlugins } from "./package-plugins.ts";
import { readZeromqAddons, zeromqInside } from "./zeromq.ts";

export interface Program {
  /** The files of dist/ by their names. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  readonly metafile: Metafile;
}

/**
 * The entry points in dist/, by name without `.js`. `cli` and `thread` belong to the command-line program; the others
 * are the library's exports.
 */
export const programEntryPoints: Readonly<Record<string, string>> = {
  cli: "src/cli/main.ts",
  thread: "src/cli/thread.ts",
  index: "src/index.ts",
  trident: "src/extensions/trident/index.ts",
  lab: "src/lab.ts",
  zeromq: "src/storm/transport/zeromq/library.ts",
  zookeeper: "src/zookeeper/client/package-library.ts",
};

export const commonOptions = {
  outdir: "dist",
  bundle: true,
  format: "esm",
  platform: "node",
  target: "node24",
  // esbuild's transpiled `using` in a loop rethrows the error of an earlier iteration.
  supported: { using: true },
  write: false,
  logLevel: "warning",
} as const satisfies BuildOptions;

export async function buildProgram(root: string): Promise<Program> {
  const [{ outputFiles, metafile }, loader] = await Promise.all([
    build({
      ...commonOptions,
      absWorkingDir: root,
      entryPoints: programEntryPoints,
      splitting: true,
      // Our own labs import the package by its name.
      conditions: ["storm-lab-source"],
      // Older packages use `__dirname` to find files beside them, which we do not need.
      define: { __dirname: JSON.stringify("/") },
      plugins: [...packagePlugins, zeromqInside, lazyBuiltins],
      // The code cache is keyed by chunk name, so the name's hash must cover the conversion, too.
      banner: {
        js: `// ${createHash("sha256")
          .update(readFileSync(join(import.meta.dirname, "chunk-script.ts")))
          .digest("hex")}`,
      },
      metafile: true,
      sourcemap: "linked",
      sourcesContent: false,
      entryNames: "chunk-[hash]",
      chunkNames: "chunk-[hash]",
      outExtension: { ".js": ".cjs" },
    }),
    build({
      ...commonOptions,
      absWorkingDir: root,
      entryPoints: ["scripts/program/loader.ts"],
      logOverride: { "unsupported-dynamic-import": "silent" },
    }),
  ]);
  const files = new Map(
    [...outputFiles, ...loader.outputFiles].map(({ path, contents }) => [basename(path), contents]),
  );
  const chunks = new Map(
    outputFiles
      .filter(({ path }) => path.endsWith(".cjs"))
      .map(({ path, text }) => [basename(path), toChunkScript(text)]),
  );
  for (const [name, { text, importedChunks }] of chunks) {
    const awaiting = importedChunks.find((imported) => chunks.get(imported)?.isAsync);
    if (awaiting !== undefined) throw new Error(`${awaiting} awaits at its top level, so only import() may load it`);
    files.set(name, Buffer.from(text));
  }
  for (const [entry, source] of Object.entries(programEntryPoints)) {
    const name = basename(
      Object.entries(metafile.outputs).find(([, { entryPoint }]) => entryPoint === source)?.[0] ?? "",
    );
    files.set(`${entry}.js`, Buffer.from(formatEntryPoint(name, chunks.get(name) as ChunkScript)));
  }
  return { files: new Map([...files, ...readZeromqAddons(root)]), metafile };
}

function formatEntryPoint(name: string, { isAsync, exportedNames }: ChunkScript): string {
  const load = `${isAsync ? "await " : ""}loadChunk("${name}");`;
  return [
    'import { loadChunk } from "./loader.js";',
    exportedNames.length === 0 ? load : `export const { ${exportedNames.join(", ")} } = ${load}`,
    "",
  ].join("\n");
}
