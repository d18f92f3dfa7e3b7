/**
 * Reads and writes snapshot files, `snapshot.<zxid, hex>`: header, body, and an end with checksum and "/". A snapshot
 * is written under another name, synced and then renamed, so a crash never leaves an incomplete one under a valid name.
 * Digests are left out, which every version accepts. Source: FileSnap, SnapStream of ZooKeeper 3.8.
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import type { SessionId } from "../../../platform/wire/zookeeper/index.ts";
import { type FileSystem, FsError } from "../../../runtime/index.ts";
import type { DataTree } from "../tree/data-tree.ts";
import { adler32, adlerStart } from "./adler32.ts";
import { decompressSnapshot, type SnapshotBytes } from "./compressed-snapshot.ts";
import type { SnapshotImage } from "./database.ts";
import { SnapshotDecoder, serializeImage } from "./snapshot-codec.ts";

/** The bytes "ZKSN", version 2, database id −1. */
const header = Buffer.from("5a4b534e00000002ffffffffffffffff", "hex");
/** The checksum has 8 bytes, the length of "/" 4, and "/" itself 1. */
const sealBytes = 13;
const readBytes = 256 * 1024;
/** The maximum number of snapshots to try at startup, newest first. */
export const snapshotTriesMax = 100;

function formatSnapshotName(zxid: number): string {
  return `snapshot.${zxid.toString(16)}`;
}

/** Returns true for the temporary file of an unfinished snapshot, which is removed at the next startup. */
export function isUnfinishedSnapshot(name: string): boolean {
  return name.startsWith("unfinished-snapshot.");
}

/**
 * Writes a snapshot and returns its size. If `cancelled` returns true between chunks, it removes the file and returns
 * null. `sessions` and `tree` are read over several turns, so the snapshot is fuzzy.
 */
export async function writeSnapshot(
  fs: FileSystem,
  directory: string,
  zxid: number,
  source: { readonly tree: DataTree; readonly sessions: ReadonlyMap<SessionId, number> },
  cancelled: () => boolean,
): Promise<number | null> {
  const unfinished = `${directory}/unfinished-${formatSnapshotName(zxid)}`;
  const handle = await fs.open(unfinished, "create");
  let position = 0;
  try {
    let checksum = adlerStart;
    const put = async (bytes: Buffer): Promise<void> => {
      await handle.write(bytes, position);
      position += bytes.length;
      checksum = adler32(bytes, checksum);
    };
    await put(header);
    for (const piece of serializeImage(source, zxid)) {
      await put(piece);
      if (cancelled()) break;
    }
    await put(encodeSeal(checksum));
    await handle.sync();
  } finally {
    await handle.close();
  }
  if (cancelled()) {
    await fs.remove(unfinished);
    return null;
  }
  await fs.rename(unfinished, `${directory}/${formatSnapshotName(zxid)}`);
  await fs.syncDirectory(directory);
  return position;
}

function encodeSeal(checksum: number): Buffer {
  const bytes = Buffer.alloc(sealBytes);
  bytes.writeUInt32BE(checksum, 4);
  bytes.writeInt32BE(1, 8);
  bytes[12] = 0x2f;
  return bytes;
}

/** Checks only that the file has a valid trailer, like SnapStream's quick test. */
export async function isSealed(fs: FileSystem, path: string): Promise<boolean> {
  const handle = await fs.open(path, "read");
  try {
    const file = await decompressSnapshot(handle);
    const size = await file.size();
    const last = Buffer.alloc(5);
    return (
      size > sealBytes &&
      (await file.read(last, size - last.length)) === last.length &&
      last.toString("latin1") === "\0\0\0\x01/"
    );
  } catch (error) {
    if (error instanceof FsError) throw error;
    return false;
  } finally {
    await handle.close();
  }
}

/** Returns the image, or why the file has none. The digest and anything after the first checksum are ignored. */
export async function readSnapshot(fs: FileSystem, path: string): Promise<SnapshotImage | string> {
  const handle = await fs.open(path, "read");
  try {
    return await decodeFile(await decompressSnapshot(handle));
  } catch (error) {
    if (error instanceof FsError) throw error;
    return getErrorMessage(error);
  } finally {
    await handle.close();
  }
}

async function decodeFile(handle: SnapshotBytes): Promise<SnapshotImage | string> {
  const first = Buffer.alloc(header.length);
  if ((await handle.read(first, 0)) < first.length || !first.equals(header)) return "no snapshot header";
  const decoder = new SnapshotDecoder();
  let checksum = adler32(first);
  let position = first.length;
  let rest: Buffer | null = null;
  while (rest === null) {
    const piece = Buffer.allocUnsafeSlow(readBytes);
    const count = await handle.read(piece, position);
    if (count === 0) return "it is truncated";
    position += count;
    const bytes = piece.subarray(0, count);
    rest = decoder.push(bytes);
    checksum = adler32(rest === null ? bytes : bytes.subarray(0, count - Math.min(rest.length, count)), checksum);
  }
  const sealAt = position - rest.length;
  const sealed = Buffer.alloc(sealBytes);
  if ((await handle.read(sealed, sealAt)) < sealBytes) return "it has no valid trailer";
  return sealed.equals(encodeSeal(checksum)) ? decoder.image : "CRC corruption";
}
