/**
 * Bundles the program and the package. They share chunks, so that a topology and the program that runs it use the same
 * classes. Most packages stay outside; a role that is imported lazily stays a chunk of its own. An entry point is an ES
 * module that loads its chunk.
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { type BuildOptions, build, type Metafile } from "esbuild";
import {
  lazyKafkaSchemas,
  packagesOutside,
  programEntryPoints,
  wasmInside,
  withoutMavenSnapshots,
  withoutRattler,
} from "../bundled-packages.ts";
import { type ChunkScript, toChunkScript } from "./chunk-script.ts";
import { lazyBuiltins } from "./lazy-builtins.ts";

export interface Program {
  /** The files of dist/ by their names. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  readonly metafile: Metafile;
}

const common = {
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
      ...common,
      absWorkingDir: root,
      entryPoints: programEntryPoints,
      splitting: true,
      // Our own labs import the package by its name.
      conditions: ["storm-lab-source"],
      external: packagesOutside,
      plugins: [wasmInside, lazyKafkaSchemas, withoutMavenSnapshots, withoutRattler, lazyBuiltins],
      // The code cache is keyed by chunk name, so the name's hash must cover the conversion, too.
      banner: {
        js: `// ${createHash("sha256")
          .update(readFileSync(join(import.meta.dirname, "chunk-script.ts")))
          .digest("hex")}`,
      },
      metafile: true,
      sourcemap: "linked",
      entryNames: "chunk-[hash]",
      chunkNames: "chunk-[hash]",
      outExtension: { ".js": ".cjs" },
    }),
    build({
      ...common,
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
  return { files, metafile };
}

function formatEntryPoint(name: string, { isAsync, exportedNames, reexportedPackages }: ChunkScript): string {
  const load = `${isAsync ? "await " : ""}loadChunk("${name}");`;
  return [
    'import { loadChunk } from "./loader.js";',
    ...reexportedPackages.map((reexported) => `export * from "${reexported}";`),
    exportedNames.length === 0 ? load : `export const { ${exportedNames.join(", ")} } = ${load}`,
    "",
  ].join("\n");
}
