/** Downloads a blob from nimbus piece by piece, so that a large one is never in memory as a whole. */
import { exitCodes, StormLabError } from "../../platform/base/index.ts";
import type { NimbusCalls, NimbusClient } from "./nimbus-client.ts";

export type BlobDownload = Awaited<ReturnType<typeof downloadBlob>>;

/** Rejects with KeyNotFoundException, and like any call. You may stop reading early: nimbus drops the session. */
export async function downloadBlob(client: NimbusClient, key: string) {
  const calls = await client.getPinnedCalls();
  const { version, session, data_size } = await calls.beginBlobDownload({ key });
  const size = data_size ?? null;
  return {
    version,
    /** Null: nimbus did not say. */
    size,
    /** Read them once. Throws SL-BLOB-CUT when the length is not the announced one. */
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

function truncatedBlobError(key: string, size: number, received: number): StormLabError {
  return new StormLabError({
    code: "SL-BLOB-CUT",
    what: {
      en: `the blob ${key} has ${received} bytes instead of ${size}`,
      zh: `blob ${key} 有 ${received} 字节，而不是 ${size} 字节`,
    },
    why: {
      en: "it changed during the download, or the file on nimbus' disk is damaged",
      zh: "它在下载期间变了，或者 nimbus 磁盘上的文件损坏了",
    },
    hint: { en: "download it again", zh: "重新下载" },
    exitCode: exitCodes.refused,
    retriable: true,
  });
}
