/** Downloads a blob from nimbus in chunks, so that a large blob is never fully in memory. */
import { defineError, exitCodes, pluralize } from "../../platform/base/index.ts";
import type { NimbusCalls, NimbusClient } from "./nimbus-client.ts";

export type BlobDownload = Awaited<ReturnType<typeof downloadBlob>>;

/**
 * Starts the download of a blob. Rejects with KeyNotFoundException if the blob is missing. The caller need not read all
 * chunks, because nimbus expires idle download sessions.
 */
export async function downloadBlob(client: NimbusClient, key: string) {
  const calls = await client.getPinnedCalls();
  const { version, session, data_size } = await calls.beginBlobDownload({ key });
  const size = data_size ?? null;
  return {
    version,
    /** Null if nimbus did not report the size. */
    size,
    /** Can be iterated only once. Throws SL-BLOB-CUT if the total length differs from `size`. */
    chunks: readChunks(calls, session, key, size),
  };
}

async function* readChunks(
  calls: NimbusCalls,
  session: string,
  key: string,
  size: number | null,
): AsyncGenerator<Uint8Array, void> {
  let received = 0;
  for (;;) {
    const chunk = await calls.downloadBlobChunk({ session });
    if (chunk.length === 0) break;
    received += chunk.length;
    if (size !== null && received > size) throw truncatedBlobError(key, size, received);
    yield chunk;
  }
  if (size !== null && received !== size) throw truncatedBlobError(key, size, received);
}

const truncatedBlobError = defineError({
  code: "SL-BLOB-CUT",
  meaning: {
    en: "The size of a downloaded blob differs from the size that nimbus reported.",
    zh: "收到的 blob 的长度与 nimbus 给出的不一致。",
  },
  hint: {
    en: "Download it again. If the error persists, check the nimbus log and disk.",
    zh: "请重新下载；如果问题仍然存在，请检查 nimbus 的日志和磁盘。",
  },
  exitCode: exitCodes.refused,
  retriable: true,
  describe: (key: string, size: number, received: number) => ({
    what: {
      en: `blob "${key}" has ${pluralize(received, "byte")}, expected ${size}`,
      zh: `blob ${key} 的大小为 ${received} 字节，应为 ${size} 字节`,
    },
    why: {
      en: "the blob changed during the download, or the file on the nimbus disk is corrupted",
      zh: "blob 在下载期间发生了变化，或 nimbus 磁盘上的文件已损坏",
    },
    hint: { en: "download it again", zh: "重新下载" },
  }),
});
