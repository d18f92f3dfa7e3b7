/**
 * Each cluster's folder contains its cluster.yaml. When the owner keeps the file elsewhere, this one is a copy,
 * and says so in its first line. This code is pure.
 */

/** The text of a cluster file and its place. */
export interface ClusterFile {
  readonly text: string;
  /** The file that the owner keeps and changes. Null means that there is only the one in the cluster's folder. */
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
