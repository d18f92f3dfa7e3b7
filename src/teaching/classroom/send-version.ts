/** Uploads one version of a lab's files from a student's computer. */
import { type FileTree, hashFiles, splitVersion } from "../homework/index.ts";
import type { Checkpoint } from "../lab-engine/index.ts";
import type { ClassConnection } from "./connection.ts";
import { refusedError, toFailure } from "./errors.ts";
import type { Receipt } from "./fields.ts";
import { pieceBytes } from "./handout.ts";
import { isLargeFile } from "./source-paths.ts";
import { packSources } from "./source-zips.ts";

export interface VersionUpload {
  readonly lab: string;
  readonly files: FileTree;
  readonly checkpoint?: Checkpoint;
  readonly isAutomatic: boolean;
}

export interface SentVersion {
  readonly receipt: Receipt;
  /** The large files that the version lacks, because the class has no room for them. */
  readonly refused: readonly string[];
}

/** Sends the large files only if the class lacks them. Throws SL-CLASS-UNREACHABLE and SL-CLASS-REFUSED. */
export async function sendVersion(
  connection: ClassConnection,
  { files, ...head }: VersionUpload,
): Promise<SentVersion> {
  const sendMain = async (all: FileTree, main: FileTree) => {
    for (const piece of await cutIntoPieces(main, hashFiles(all))) {
      const reply = await connection.call("upload", { ...head, ...piece });
      if (reply.receipt !== null || reply.missing.length > 0) return reply;
    }
    throw refusedError("files");
  };
  const { main, large } = splitVersion(files, isLargeFile);
  const first = await sendMain(files, main);
  if (first.receipt !== null) return { receipt: first.receipt, refused: [] };
  const refused: string[] = [];
  for (const [digest, file] of [...large].filter(([each]) => first.missing.includes(each))) {
    try {
      for (const piece of await cutIntoPieces(file, digest)) await connection.call("upload-large", piece);
    } catch (error) {
      if (toFailure(error) !== "large-quota") throw error;
      for (const path of file.keys()) refused.push(path);
    }
  }
  const kept = new Map([...files].filter(([path]) => !refused.includes(path)));
  const { receipt } = await sendMain(kept, splitVersion(kept, isLargeFile).main);
  if (receipt === null) throw refusedError("files");
  return { receipt, refused };
}

async function cutIntoPieces(files: FileTree, digest: string) {
  const zip = Buffer.from(await packSources(files));
  return Array.from({ length: Math.ceil(zip.length / pieceBytes) }, (_, index) => {
    const from = index * pieceBytes;
    return { digest, size: zip.length, from, piece: zip.toString("base64", from, from + pieceBytes) };
  });
}
