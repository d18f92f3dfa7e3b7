/**
 * Defines which files of a lab the class keeps. The same rules select the files on the student's computer, validate an
 * upload on the server, and validate a download before it is written.
 */
import { isStormLabError } from "../../platform/base/index.ts";
import { toSlashes } from "../../platform/base/paths.ts";
import { type FileSystem, listFolderIfExists, readBytesIfExists } from "../../runtime/index.ts";
import { type FileTree, hashFiles, readZip } from "../homework/index.ts";
import { reportPaths } from "../lab-engine/index.ts";

export interface Sources {
  readonly files: FileTree;
  /** Source files that cannot be sent: links, files beyond the limits, and names that Windows does not allow. */
  readonly skipped: readonly string[];
  /** The other files that are not sent, such as documents, jars and large data. Generated files are not listed. */
  readonly omitted: readonly string[];
}

const filesMax = 200;
const fileBytesMax = 256 * 1024;
/** Data files have a lower limit, because they may be a topology's output. */
const dataBytesMax = 64 * 1024;
const labBytesMax = 2 * 2 ** 20;
/** The maximum size of a zip: the limit for a lab's files, plus room for the headers. */
export const zipBytesMax = labBytesMax + 512 * 1024;
const pathLengthMax = 180;
/** Maximum folders that one scan visits. A student may unpack a whole program into the lab's folder. */
const foldersMax = 300;

const sourceFolder = /^(src|resources)\//;
const codePath = /\.(java|[cm]?[jt]s|py|sh|sql|xml|ya?ml|properties|cfg|steps|md)(\.conflict-\w+)*$/i;
const dataPath = /\.(json|jsonl|ndjson|txt|csv|tsv|dat|conf|ini|toml)(\.conflict-\w+)*$/i;
/** What storm-lab, ZooKeeper and editors write into a lab's folder. */
const toolPath =
  /^(expected\/|(package|tsconfig)\.json$|report\/report\.html$|failing-run\.)|(^|\/)zk-data[^/]*\/|\.iml$/;
const generatedFile = /\.(class|pyc|log|tmp|swp)$|~$|(^|\/)(Thumbs\.db|desktop\.ini)$/i;
/** Build output, copies, hidden files, and other labs that were started inside this one. */
const excludedPath =
  /^(target|out|build|dist|solution|before-(reset|restore)[^/]*|lab-[^/]*|student-[^/]*)\/|(^|\/)(\.|(node_modules|__MACOSX)(\/|$))/i;
/**
 * Matches the names that are unsafe on Windows. Source: "Naming Files, Paths, and Namespaces" in the Win32
 * documentation. `~1` could be an 8.3 short name.
 */
const unportableName = /^$|[<>:"\\|?*\p{Cc}]|[. ]$|~\d|^(con|prn|aux|nul|com\d|lpt\d) *(\.|$)/iu;

export function isSourcePath(path: string): boolean {
  return (isCodePath(path) || sourceFolder.test(path)) && !/\.jar$/i.test(path) && !isIgnored(path);
}

/** Drops the data files, in whichever folder they are. */
export function selectCode(files: FileTree): FileTree {
  return new Map([...files].filter(([path]) => isCodePath(path)));
}

/** Returns the files that the class accepts. Source files get the available space first. */
export function selectSendable(files: FileTree): FileTree {
  const admit = createAdmission();
  const sorted = [...files].sort(([a], [b]) => Number(isSourcePath(b)) - Number(isSourcePath(a)));
  return new Map(sorted.filter(([path, { length }]) => admit(path, length)));
}

/** Paths with the same key are the same file on Windows and macOS. */
export function toPathKey(path: string): string {
  return path.normalize("NFC").toLowerCase();
}

/** Reads the source files and small data files of a lab's folder. A missing folder has none. Links are not followed. */
export async function readSources(fs: FileSystem, folder: string): Promise<Sources> {
  const files = new Map<string, Uint8Array>();
  const skipped: string[] = [];
  const omitted: string[] = [];
  const others = new Map<string, number>();
  const root = toSlashes((await fs.realPath(folder)) ?? "");
  const admit = createAdmission();
  const read = async (path: string) => {
    const bytes = await readBytesIfExists(fs, `${root}/${path}`);
    if (bytes !== null) files.set(path, bytes);
  };
  const prefixes = root === "" ? [] : [""];
  for (const prefix of prefixes)
    for (const name of await listFolderIfExists(fs, `${root}/${prefix}`)) {
      const path = `${prefix}${name}`;
      const full = `${root}/${path}`;
      const stat = excludedPath.test(path) ? null : await fs.stat(full);
      const isFolder = stat?.kind === "directory";
      if (stat === null || isIgnored(isFolder ? `${path}/` : path)) continue;
      const isLink = toSlashes((await fs.realPath(full)) ?? full) !== full;
      if (!isLink && isFolder && prefixes.length < foldersMax) prefixes.push(`${path}/`);
      else if (isLink || stat.kind !== "file") (isFolder || isSourcePath(path) ? skipped : omitted).push(path);
      else if (!isSourcePath(path)) others.set(path, stat.size);
      else if (admit(path, stat.size)) await read(path);
      else skipped.push(path);
    }
  for (const [path, size] of others) {
    // A folder without source files counts as emptied, so that the next join restores it.
    if (files.size === 0 || !admit(path, size)) omitted.push(path);
    // Best effort: a table that Excel has locked must not hold back the code.
    else await read(path).catch(() => omitted.push(path));
  }
  return { files, skipped, omitted };
}

export async function packSources(files: FileTree): Promise<Uint8Array> {
  return (await import("../../platform/base/zip.ts")).zip(files);
}

/**
 * Unpacks a zip of source files. Returns null if it is damaged or empty, contains a file that is not allowed, or does
 * not match `digest`.
 */
export function unpackSources(zip: Uint8Array, digest: string): FileTree | null {
  let bytes = 0;
  try {
    const files = readZip(zip, "upload", (size) => {
      bytes += size;
      if (bytes > zipBytesMax) throw new RangeError("the unpacked files are too large");
    });
    const isValid = selectSendable(files).size === files.size;
    return isValid && files.size > 0 && hashFiles(files) === digest ? files : null;
  } catch (error) {
    if (isStormLabError(error, "SL-LAB-FILES")) return null;
    throw error;
  }
}

function isCodePath(path: string): boolean {
  // Include the recorded results, so that the student can generate the lab report on any computer.
  return codePath.test(path) || path.startsWith(`${reportPaths.steps}/`);
}

function isIgnored(path: string): boolean {
  return [generatedFile, excludedPath, toolPath].some((pattern) => pattern.test(path));
}

/**
 * Returns a function that accepts files one at a time. It rejects a file that exceeds the limits, or whose path is
 * invalid or conflicts with an earlier path on some operating system.
 */
function createAdmission(): (path: string, size: number) => boolean {
  const keys: string[] = [];
  let bytes = 0;
  return (path, size) => {
    const isSmallData = dataPath.test(path) && !isIgnored(path) && size <= dataBytesMax;
    if (!isSourcePath(path) && !isSmallData) return false;
    const key = `${toPathKey(path)}/`;
    if (keys.length >= filesMax || size > fileBytesMax || bytes + size > labBytesMax) return false;
    if (path.length > pathLengthMax || path.split("/").some((name) => unportableName.test(name))) return false;
    if (keys.some((other) => other.startsWith(key) || key.startsWith(other))) return false;
    keys.push(key);
    bytes += size;
    return true;
  };
}
