/** Packs a user's module into the archive that is submitted with the topology. */
import { decodeDamagedText } from "../../../platform/base/index.ts";
import { dirname, join } from "../../../platform/base/paths.ts";
import { dataFormats, type Runtime } from "../../../runtime/index.ts";
import { reservedFileError } from "../errors/code-errors.ts";
import { stripSources } from "../load/stripped-sources.ts";
import type { SubmissionArguments } from "../load/submission-arguments.ts";
import { collectCode, sourceName } from "./code-files.ts";
import { type ImportRecord, mapImportPaths } from "./import-record.ts";
import {
  codeFolder,
  computeChecksum,
  formatManifest,
  type Manifest,
  manifestFile,
  packedBy,
  resourcesFolder,
} from "./manifest.ts";
import type { NativeAddon } from "./native-addons.ts";
import { collectResources, listExecutables } from "./resource-files.ts";

export interface PackOptions extends Pick<Manifest, "build" | "name"> {
  readonly runtime: Runtime;
  readonly given: SubmissionArguments;
  readonly imports: ImportRecord;
}

export interface PackedCode {
  /** A zip file, which Storm calls a jar. The same files and arguments always give the same bytes. */
  readonly archive: Uint8Array<ArrayBuffer>;
  /** The module's path in the archive, for `topologyToThrift`. */
  readonly entry: string;
  /** The user's own source texts, without packages. */
  readonly sources: readonly string[];
  /**
   * The npm packages of which only the imported files are in the archive, because they are too large. Default: none.
   */
  readonly incomplete?: readonly string[];
  /** The native addons in the archive. Default: none. */
  readonly addons?: readonly NativeAddon[];
}

/** The folder `resources` beside the module is included. Throws SL-CODE-TOO-LARGE and SL-CODE-RESERVED. */
export async function packCode({ runtime, given, imports, build, name }: PackOptions): Promise<PackedCode> {
  const [resources, { zip }] = await Promise.all([collectResources(runtime, given.path), import("./zip.ts")]);
  const code = await collectCode(runtime, imports, resources);
  for (const path of resources.keys())
    if (path === manifestFile || path.split("/")[0] === codeFolder)
      throw reservedFileError(join(dirname(given.path), resourcesFolder, path));
  const files = new Map([
    ...resources,
    ...[...code.files].map(([path, bytes]) => [toArchivePath(path), bytes] as const),
  ]);
  const entry = toArchivePath(code.entry);
  const { args, workingDirectory } = given;
  const checksums = Object.fromEntries([...files].map(([path, bytes]) => [path, computeChecksum(bytes)]));
  const programs = await listExecutables(runtime, given.path, [...resources.keys()]);
  const executables = [...programs, ...code.executables.map(toArchivePath)];
  const manifest: Manifest = {
    version: dataFormats.topologyArchive,
    entry,
    build,
    name,
    args,
    workingDirectory,
    ...(imports.contents.size > 0 ? { resolved: true } : {}),
    root: code.root,
    imports: code.imports.map((each) => mapImportPaths(each, toArchivePath)),
    files: checksums,
    ...(executables.length > 0 ? { executables } : {}),
    ...(imports.typeScriptSources.length > 0 ? { stripped: stripSources(imports.typeScriptSources) } : {}),
    packedBy,
  };
  const entries = [...files].map(([path, bytes]) => [`${resourcesFolder}/${path}`, bytes] as const);
  const first = [`${resourcesFolder}/${manifestFile}`, new TextEncoder().encode(formatManifest(manifest))] as const;
  const { incomplete, addons } = code;
  return {
    archive: zip(new Map([first, ...entries])),
    entry,
    sources: listUserSources(code.files),
    incomplete,
    addons,
  };
}

/** Returns the text of the user's own source files. `files` is keyed by path. */
export function listUserSources(files: ReadonlyMap<string, Uint8Array>): string[] {
  const own = [...files].filter(([path]) => sourceName.test(path) && !path.split("/").includes("node_modules"));
  return own.map(([, bytes]) => decodeDamagedText(bytes));
}

function toArchivePath(path: string): string {
  return `${codeFolder}/${path}`;
}
