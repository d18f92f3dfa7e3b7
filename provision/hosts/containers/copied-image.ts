/**
 * Builds the image for nodes from this machine's files, on a Linux for which no packages are pinned: a shell with the
 * usual tools, Python, Java, the servers, and their shared libraries.
 */
import { createHash } from "node:crypto";
import { posix } from "node:path";
import { must } from "../../../src/platform/base/index.ts";
import { type TarContent, type TarEntry, writeTar } from "../../../src/platform/base/tar.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import { readFrom, runTool } from "../../../src/software/index.ts";
import { nothingToCopyError } from "./errors.ts";
import { collectJavaFiles } from "./java-files.ts";
import { buildBaseEntries, createLinkEntry, type NodeImage, neededTools } from "./node-image.ts";
import { collectPythonFiles } from "./python-files.ts";

/** Optional tools for interactive use and for the cluster's scripts. They are included if this machine has them. */
const furtherTools = `awk base64 basename cp date df du echo false find flock free
  hostname id ip kill less ln ls nc nice printf ps pwd rmdir seq setsid
  sort ss stat stty sync tee test timeout touch tr true uniq xargs yes`.split(/\s+/);
const toolFolders = ["/usr/bin", "/bin", "/usr/sbin", "/sbin"];
/** Older C libraries load these at run time for name resolution, so `ldd` does not list them. */
const lookupLibraries = ["libnss_files.so.2", "libnss_dns.so.2", "libresolv.so.2"];
/** Parts of the C library that native code inside jars needs. For example, nimbus loads RocksDB. */
const jarLibraries = ["libdl.so.2", "libm.so.6", "libpthread.so.0", "librt.so.1", "libutil.so.1"];

/** Builds the image. `javaHome` is the Java to copy, or null for none. `servers` maps extra programs to their paths. */
export async function buildCopiedImage(
  runtime: Runtime,
  javaHome: string | null,
  servers: ReadonlyMap<string, string>,
): Promise<NodeImage> {
  const tools = new Map([...(await findTools(runtime)), ...servers]);
  const missing = neededTools.find((name) => !tools.has(name));
  if (missing !== undefined) throw nothingToCopyError(missing);
  const java = javaHome === null ? { paths: [], libraries: [] } : await collectJavaFiles(runtime, javaHome);
  const python = await collectPythonFiles(runtime);
  const loaded = [...java.libraries, ...(python?.libraries ?? [])];
  const libraries = await findLibraries(runtime, [...new Set(tools.values())], loaded);
  const entries = [
    ...buildBaseEntries(),
    ...buildToolEntries(tools, await loadFiles(runtime, tools.values())),
    ...[...(await loadFiles(runtime, [...libraries, ...java.paths, ...(python?.paths ?? [])]))].map(
      ([path, content]) => ({
        path: path.slice(1),
        mode: 0o755,
        content,
      }),
    ),
    ...(javaHome === null ? [] : [createLinkEntry("usr/bin/java", `${javaHome}/bin/java`)]),
    ...(python === null ? [] : ["python", "python3"].map((name) => createLinkEntry(`usr/bin/${name}`, python.program))),
  ];
  const hash = createHash("sha256");
  for await (const bytes of writeTar(entries)) hash.update(bytes);
  return { hash: hash.digest("hex"), streamArchive: () => writeTar(entries) };
}

/** Returns each tool's path with symbolic links resolved. */
async function findTools({ fs }: Runtime): Promise<Map<string, string>> {
  const found = new Map<string, string>();
  for (const name of [...neededTools, ...furtherTools].sort()) {
    for (const folder of toolFolders) {
      const path = await fs.realPath(`${folder}/${name}`);
      if (path === null) continue;
      found.set(name, path);
      break;
    }
  }
  return found;
}

/**
 * Finds the shared libraries of storm-lab, the tools, Java and Python with `ldd`. Java and Python locate some of their
 * libraries only at run time, so those may be unresolved.
 */
async function findLibraries(runtime: Runtime, tools: readonly string[], loaded: readonly string[]): Promise<string[]> {
  const runLdd = async (files: readonly string[]) => {
    const lines: string[] = [];
    const run = await runTool(runtime, "ldd", files, (line) => lines.push(line));
    if (run === null) throw nothingToCopyError("ldd");
    return parseLddOutput(lines);
  };
  const { paths: needed, missing } = await runLdd([`/proc/${runtime.processes.pid}/exe`, ...tools]);
  if (missing.length > 0) throw nothingToCopyError(missing.join(", "));
  const paths = [...needed, ...(loaded.length === 0 ? [] : (await runLdd(loaded)).paths)];
  const cLibrary = paths.find((path) => path.endsWith("/libc.so.6"));
  const unlisted = [...lookupLibraries, ...(loaded.length === 0 ? [] : jarLibraries)];
  const beside = cLibrary === undefined ? [] : unlisted.map((name) => cLibrary.replace("libc.so.6", name));
  const there = await Promise.all(beside.map(async (path) => ((await runtime.fs.stat(path)) === null ? [] : [path])));
  return [...new Set([...paths, ...there.flat()])].sort();
}

/** Parses `ldd` lines of the form `name => path (address)` or `path`. The kernel's vDSO has no path. */
export function parseLddOutput(lines: readonly string[]): { paths: string[]; missing: string[] } {
  const found = lines.flatMap((line) => /^\s+(?:\S+ => )?(\/\S+) \(0x/.exec(line)?.[1] ?? []);
  const missing = lines.flatMap((line) => /^\s+(\S+) => not found/.exec(line)?.[1] ?? []);
  // Java's programs refer to paths such as `lib/../lib`.
  return { paths: [...new Set(found.map((path) => posix.normalize(path)))], missing: [...new Set(missing)] };
}

/** Builds the tools' archive entries. A multi-call binary is stored once, with a link for each of its other names. */
function buildToolEntries(tools: ReadonlyMap<string, string>, files: ReadonlyMap<string, TarContent>): TarEntry[] {
  const first = new Map<string, string>();
  return [...tools].map(([name, path]) => {
    const other = first.get(path);
    first.set(path, other ?? name);
    const content = other === undefined ? must(files.get(path), path) : { kind: "link" as const, to: other };
    return { path: `usr/bin/${name}`, mode: 0o755, content };
  });
}

async function loadFiles(runtime: Runtime, paths: Iterable<string>): Promise<Map<string, TarContent>> {
  return new Map(
    await Promise.all([...new Set(paths)].map(async (path) => [path, await loadFile(runtime, path)] as const)),
  );
}

async function loadFile(runtime: Runtime, path: string): Promise<TarContent> {
  const size = must(await runtime.fs.stat(path), path).size;
  return { kind: "file", size, bytes: () => readFrom(runtime, path, 0, size) };
}
