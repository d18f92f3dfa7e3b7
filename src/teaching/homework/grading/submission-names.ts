/** Groups the entries of a folder by student, using the naming schemes of course sites. This code is pure. */
import type { FileTree } from "../file-tree.ts";

export interface Submission {
  /**
   * The name of the submission's file or folder, which also names the student's page. The extension is kept only if two
   * submissions would otherwise have the same name.
   */
  readonly student: string;
  readonly parts: readonly SubmissionPart[];
  /** For a version from a class: the files of all starters that the student may have begun from, in any folders. */
  readonly given?: FileTree;
}

export interface SubmissionPart {
  /** The name of a file or folder in the folder of submissions. */
  readonly entry: string;
  /** The file's original name, before the course site renamed it. */
  readonly name: string;
}

export const archiveExtension = /\.(zip|tar|tar\.gz|tgz)$/i;
export const sourceExtension = /\.(java|[cm]?[jt]s)$/i;

/** Canvas: the student's name, an optional late marker, the student's id, the file's id, and the file name. */
const canvasName = /^([^_]+)_(?:late_)?(\d{3,})_\d{3,}_(.+\.\w+)$/i;
/** Moodle: the student's name and id, the type of upload, and the file name unless this is a folder. */
const moodleName = /^(.+_\d+)_assignsubmission_[a-z]+_?(.*)$/;

/** Groups the entries by student. Each entry belongs to exactly one submission. */
export function groupSubmissions(entries: readonly string[]): Submission[] {
  const parsed = entries.map((entry) => ({ entry, ...parseEntry(entry) }));
  // File names are case-insensitive on Windows and macOS, so the names of two pages must differ by more than case.
  const groups = [...Map.groupBy(parsed, ({ student }) => student.toLowerCase()).values()];
  return groups
    .flatMap((parts): Submission[] => {
      // Several archives mean several students: a name like course_year_number_name.zip only resembles Canvas's.
      const projects = parts.filter(({ name }) => archiveExtension.test(name) || name.endsWith(".jar"));
      const isOneStudent =
        parts.length === 1 || (parts.every(({ entry, name }) => entry !== name) && projects.length <= 1);
      if (isOneStudent) return [{ student: parts[0]?.student ?? "", parts }];
      return parts.map((part) => ({ student: part.entry, parts: [part] }));
    })
    .sort((a, b) => a.student.localeCompare(b.student, "zh", { numeric: true }));
}

function parseEntry(entry: string): { readonly student: string; readonly name: string } {
  const [, participant, upload = ""] = moodleName.exec(entry) ?? [];
  if (participant !== undefined) return { student: participant, name: upload };
  const [, user, id, file] = canvasName.exec(entry) ?? [];
  // Canvas adds a number to the name of a file that a student uploads again.
  if (file !== undefined) return { student: `${user}_${id}`, name: file.replace(/-\d+(?=\.\w+$)/, "") };
  const extension = [archiveExtension, sourceExtension].find((each) => each.test(entry)) ?? /\.jar$/i;
  return { student: entry.replace(extension, ""), name: entry };
}
