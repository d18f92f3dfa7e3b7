/** Unpacks a student's work into folders that a teacher can read and archive. */
import type { Runtime } from "../../runtime/index.ts";
import { type FileTree, readVersion, writeFolder } from "../homework/index.ts";
import { type ClassStore, getWorkPath } from "./class-store.ts";
import type { Version } from "./fields.ts";
import { getHistory } from "./history.ts";
import type { Mark } from "./marks.ts";
import type { Student } from "./student.ts";

export interface ExportedVersion {
  readonly folder: string;
  /** The starter that the version began from, if the class has it. */
  readonly starter: FileTree | undefined;
}

/**
 * Writes the last version of a lab to `root/NUMBER-NAME/LAB`. If the marked version has another program, it goes to
 * `LAB.marked`; without a mark, the version that got furthest goes to `LAB.passed`. Throws SL-LAB-FILES.
 */
export async function exportWork(
  { fs }: Runtime,
  store: ClassStore,
  { student, lab, mark }: { readonly student: Student; readonly lab: string; readonly mark: Mark | undefined },
  root: string,
): Promise<ExportedVersion[]> {
  const read = ({ digest }: Version) => readVersion(fs, `${store.folder}/${getWorkPath(student.id, digest)}`);
  const { versions, furthest } = getHistory(student, lab);
  const own = student.versions.filter((each) => each.lab === lab);
  const marked = own.find(({ digest }) => digest === mark?.version);
  const other = marked ?? furthest[0];
  const wanted = new Map([[lab, versions[0]]]);
  if (other?.program !== versions[0]?.program) wanted.set(`${lab}.${marked ? "marked" : "passed"}`, other);
  // Students may type their own names. Without dots and hyphens, a name cannot imitate a path or a longer number.
  const name = student.name.replaceAll(/[^\p{L}\p{M}\p{N}·]+/gu, "_");
  const exported: ExportedVersion[] = [];
  for (const [subfolder, version] of wanted) {
    if (version === undefined) continue;
    const folder = `${root}/${student.number}-${name}/${subfolder}`;
    await writeFolder(fs, await read(version), folder);
    const starter = own.slice(0, own.indexOf(version) + 1).findLast(({ checkpoint }) => checkpoint?.kind === "starter");
    exported.push({ folder, starter: starter && (await read(starter)) });
  }
  return exported;
}
