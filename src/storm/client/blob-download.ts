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
    en: "The length of a downloaded blob differs from the length that nimbus reported.",
    zh: "收到的 blob 的长度与 nimbus 给出的不一致。",
  },
  hint: {
    en: "Download it again. If the error persists, check nimbus' log and disk.",
    zh: "重新获取；如果还是这样，查看 nimbus 的日志和磁盘。",
  },
  exitCode: exitCodes.refused,
  retriable: true,
  describe: (key: string, size: number, received: number) => ({
    what: {
      en: `the blob ${key} has ${pluralize(received, "byte")} instead of ${size}`,
      zh: `blob ${key} 有 ${received} 字节，而不是 ${size} 字节`,
    },
    why: {
      en: "it changed during the download, or the file on nimbus' disk is damaged",
      zh: "它在下载期间变了，或者 nimbus 磁盘上的文件损坏了",
    },
    hint: { en: "download it again", zh: "重新下载" },
  }),
});
