/**
 * Handles the cluster.yaml in a cluster's folder. If the user keeps the original elsewhere, the first line marks this
 * file as a copy. This code is pure.
 */

/** The text of a cluster file and its path. */
export interface ClusterFile {
  readonly text: string;
  /** The path of the user's original file. Null means that the file exists only in the cluster's folder. */
  readonly source: string | null;
  /** True means that the text must also be written to `source`. */
  readonly isEdited?: boolean;
}

const begin = "# A copy: it says what runs. The file to change is ";
const firstLine = new RegExp(`^${begin}("(?:[^"\\\\\\n]|\\\\.)*")\\.\\n`);

/** Returns the text for the file in the cluster's folder. */
export function formatClusterFileCopy({ text, source }: ClusterFile): string {
  return source === null ? text : `${begin}${JSON.stringify(source)}.\n${text}`;
}

export function readCopy(copy: string): ClusterFile {
  const [line = "", source] = firstLine.exec(copy) ?? [];
  return { text: copy.slice(line.length), source: source === undefined ? null : String(JSON.parse(source)) };
}
