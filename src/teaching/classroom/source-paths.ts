/**
 * Defines which files of a lab the class keeps. The same limits select the files on the student's computer, validate an
 * upload on the server, and validate a download before it is written. This code is pure.
 */
import { type FileTree, largeFileList } from "../homework/index.ts";
import { reportPaths } from "../lab-engine/index.ts";

/**
 * - `work` is sent.
 * - `generated` is written by a tool. It is sent only if the student's code names it.
 * - `unrelated` is probably not part of the program. It is sent only if the code names it, and reported otherwise.
 */
export type PathKind = "work" | "generated" | "unrelated";

const kb = 1024;
const mb = 2 ** 20;
export const filesMax = 500;
const fileBytesMax = 32 * mb;
/** Leaves room for the lab's starter within the 64 MB that `grade` reads. */
export const labBytesMax = 48 * mb;
/** The limit for the files that are sent again with every save, which are those that are not large. */
const smallBytesMax = 2 * mb;
/** Data counts as large sooner than code, because it may be a topology's output. */
const largeBytes = { code: 256 * kb, data: 64 * kb } as const;
/** The maximum size of a version's zip and of a large file's zip, with room for the headers. */
export const zipBytesMax = { main: smallBytesMax + 512 * kb, large: fileBytesMax + 512 * kb } as const;
const pathLengthMax = 180;

const sourceFolder = /^(src|resources)\//;
const codePath = /\.(java|[cm]?[jt]s|py|sh|sql|xml|ya?ml|properties|cfg|steps|md)(\.conflict-\w+)*$/i;
/** Hidden files may hold secrets, and packages have thousands of files. */
const neverSent = /(^|\/)(\.|(node_modules|__MACOSX)(\/|$)|Thumbs\.db$)/i;
const generatedPaths = [
  neverSent,
  /^(target|out|solution|expected|before-(reset|restore)(-\d+)?)\//i,
  /^(tsconfig\.json$|report\/report\.html$|failing-run\.)|(^|\/)(zk-data[^/]*|__pycache__)\//,
  /\.(class|pyc|iml|tmp|swp)$|~$|(^|\/)(desktop\.ini$|~\$)/i,
];
const unrelatedPaths = [
  // Probably build output, or another lab that was started inside this one.
  /^((build|dist|lab-\d+-[^/]+)\/|student-[^/]+\/lab-)/i,
  /\.(docx?|pptx?|wps|pdf|png|jpe?g|gif|bmp|mp[34]|zip|rar|7z|tgz|tar(\.gz)?|exe|msi)$/i,
];
/**
 * Matches the names that are unsafe on Windows. Source: "Naming Files, Paths, and Namespaces" in the Win32
 * documentation. `~1` could be an 8.3 short name.
 */
const unportableName = /^$|[<>:"\\|?*\p{Cc}]|[. ]$|~\d|^(con|prn|aux|nul|com\d|lpt\d) *(\.|$)/iu;

/** The path of a folder ends with a slash. */
export function classifyPath(path: string): PathKind {
  if (generatedPaths.some((pattern) => pattern.test(path))) return "generated";
  return !sourceFolder.test(path) && unrelatedPaths.some((pattern) => pattern.test(path)) ? "unrelated" : "work";
}

/** Returns true for code and resources, as opposed to libraries and other data. */
export function isSourcePath(path: string): boolean {
  return (isCodePath(path) || sourceFolder.test(path)) && !/\.jar$/i.test(path) && classifyPath(path) === "work";
}

/** A large file is sent and stored separately from the versions that contain it. */
export function isLargeFile(path: string, size: number): boolean {
  return size > largeBytes[isCodePath(path) ? "code" : "data"];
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

/**
 * Returns a function that accepts files one at a time. It rejects a file that exceeds the limits, or whose path is
 * invalid or conflicts with an earlier path on some operating system.
 */
export function createAdmission(): (path: string, size: number) => boolean {
  const keys = [`${largeFileList}/`];
  let bytes = 0;
  let smallBytes = 0;
  return (path, size) => {
    const key = `${toPathKey(path)}/`;
    const smallSize = isLargeFile(path, size) ? 0 : size;
    if (keys.length > filesMax || size > fileBytesMax) return false;
    if (bytes + size > labBytesMax || smallBytes + smallSize > smallBytesMax) return false;
    if (neverSent.test(path) || path.length > pathLengthMax) return false;
    if (path.split("/").some((name) => unportableName.test(name))) return false;
    if (keys.some((other) => other.startsWith(key) || key.startsWith(other))) return false;
    keys.push(key);
    bytes += size;
    smallBytes += smallSize;
    return true;
  };
}

function isCodePath(path: string): boolean {
  // Include the recorded results, so that the student can generate the lab report on any computer.
  return codePath.test(path) || path.startsWith(`${reportPaths.steps}/`);
}
