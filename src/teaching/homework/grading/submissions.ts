/** Finds the submissions in a folder, and the topology in each, however a student has packed it. */
import { escapeControls } from "../../../platform/base/index.ts";
import { basename, dirname, join } from "../../../platform/base/paths.ts";
import type { FileSystem } from "../../../runtime/index.ts";
import { type FileTree, filesError, readFolder, readLimitedFile, readZip, selectSubtree } from "../file-tree.ts";
import type { Homework } from "../homework-file.ts";
import { layOverStarter } from "./starter-overlay.ts";

export interface Submission {
  /** The name of its file or folder, without an extension unless two would be equal. It also names the student's page. */
  readonly student: string;
  readonly path: string;
}

const takenExtensions = /\.(zip|jar|java|[cm]?[jt]s)$/i;

/** Every entry that is not hidden counts, so that no student is left out in silence. `excluded` are absolute paths. */
export async function listSubmissions(
  fs: FileSystem,
  folder: string,
  excluded: readonly string[],
): Promise<Submission[]> {
  const names = (await fs.list(folder)).filter(
    (name) => !/^(\.|__MACOSX$|Thumbs\.db$|desktop\.ini$)/.test(name) && !excluded.includes(join(folder, name)),
  );
  const shorten = (name: string) => name.replace(takenExtensions, "");
  // Windows and macOS do not tell the names of two pages apart by their case.
  const groups = Map.groupBy(names, (name) => shorten(name).toLowerCase());
  return names
    .map((name) => ({
      student: groups.get(shorten(name).toLowerCase())?.length === 1 ? shorten(name) : name,
      path: join(folder, name),
    }))
    .sort((a, b) => a.student.localeCompare(b.student, "zh", { numeric: true }));
}

/** Returns the files of the folder that has the topology, laid over the starter. Throws SL-LAB-FILES. */
export async function readSubmission(fs: FileSystem, homework: Homework, { path }: Submission): Promise<FileTree> {
  const name = basename(path);
  const isFolder = (await fs.stat(path))?.kind === "directory";
  if (!isFolder && !takenExtensions.test(name))
    throw filesError(name, {
      en: "a submission must be a folder, a zip, a jar or a source file",
      zh: "作业必须是文件夹、zip、jar 或源文件",
    });
  const given = isFolder ? await readFolder(fs, path) : new Map([[name, await readLimitedFile(fs, path)]]);
  const files = unpackOnlyZip(given, homework);
  const root = findRoot(name, files, homework);
  const starter = await readFolder(fs, join(homework.folder, "starter"));
  return layOverStarter(homework, starter, selectSubtree(files, root ?? ""));
}

/** A course's web site often gives each student a folder, with the zip that they have sent. */
function unpackOnlyZip(files: FileTree, { topology }: Homework): FileTree {
  const zips = [...files].filter(([path]) => /\.zip$/i.test(path));
  const hasCode = [...files.keys()].some(
    (path) => /\.(java|jar)$/.test(path) || basename(path) === basename(topology ?? ""),
  );
  const [zip] = zips;
  return zip === undefined || zips.length > 1 || hasCode ? files : readZip(zip[1], zip[0]);
}

/** Returns the path, with its last slash, of the topmost folder with the topology file or a pom.xml. Returns null if there is none. */
function findRoot(name: string, files: FileTree, { topology, mainClass }: Homework): string | null {
  for (const marker of [...(topology === null ? [] : [topology]), ...(mainClass === null ? [] : ["pom.xml"])]) {
    const found = [...files.keys()].filter(
      (path) => `/${path}`.endsWith(`/${marker}`) && !/(^|\/)node_modules\//.test(dirname(path)),
    );
    const getDepth = (path: string) => path.split("/").length;
    const [first, second] = found.sort((a, b) => getDepth(a) - getDepth(b));
    if (first === undefined) continue;
    if (second === undefined || getDepth(second) > getDepth(first)) return first.slice(0, -marker.length);
    const [one, other] = [first, second].map(escapeControls);
    throw filesError(name, { en: `it has both ${one} and ${other}`, zh: `它同时有 ${one} 和 ${other}` });
  }
  return null;
}
