/**
 * Handles the cluster.yaml in a cluster's folder. If the user keeps the original elsewhere, the first line marks this
 * file as a copy. A further line records the block of ports that storm-lab has chosen. This code is pure.
 */

/** The text of a cluster file and its path. */
export interface ClusterFile {
  readonly text: string;
  /** The path of the user's original file. Null means that the file exists only in the cluster's folder. */
  readonly source: string | null;
  /** True means that the text must also be written to `source`. */
  readonly isEdited?: boolean;
  /** The first port of the block that was chosen for `ports: auto` or `free`. Default: the classic ports. */
  readonly portBlock?: number | undefined;
}

const begin = "# A copy: it says what runs. The file to change is ";
const firstLine = new RegExp(`^${begin}("(?:[^"\\\\\\n]|\\\\.)*")\\.\\n`);
const blockBegin = "# Keep this line. storm-lab has chosen the block of ports that starts at ";
const blockLine = new RegExp(`^${blockBegin}(\\d+)\\.\\r?\\n`, "m");

/** Returns the text for the file in the cluster's folder. */
export function formatClusterFileCopy({ text, source, portBlock }: ClusterFile): string {
  const sourceNote = source === null ? "" : `${begin}${JSON.stringify(source)}.\n`;
  const blockNote = portBlock === undefined ? "" : `${blockBegin}${portBlock}.\n`;
  // The user's file may have been copied from a cluster's folder.
  return `${sourceNote}${blockNote}${text.replace(blockLine, "")}`;
}

export function readCopy(copy: string): ClusterFile {
  const [line = "", source] = firstLine.exec(copy) ?? [];
  const block = blockLine.exec(copy)?.[1];
  return {
    text: copy.slice(line.length).replace(blockLine, ""),
    source: source === undefined ? null : String(JSON.parse(source)),
    ...(block !== undefined && { portBlock: Number(block) }),
  };
}
