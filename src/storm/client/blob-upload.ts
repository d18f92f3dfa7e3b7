/** Uploads a blob to nimbus, where it stays for later use. */
import {
  isApplicationError,
  KeyAlreadyExistsException,
  KeyNotFoundException,
} from "../../platform/wire/thrift/index.ts";
import { openBlobMeta } from "./blob-store.ts";
import { chunkBytes, type UploadProgress } from "./file-upload.ts";
import type { NimbusCalls, NimbusClient } from "./nimbus-client.ts";

/** Content that is too large for the memory. Its `size` in bytes is only for the progress, and may be approximate. */
interface StreamedContent {
  readonly size: number;
  readonly pieces: AsyncIterable<Uint8Array>;
}

/** Uploads a blob unless nimbus already has `key`, which must identify the content. Returns true if it was uploaded. */
export async function keepBlob(
  client: NimbusClient,
  key: string,
  content: () => Promise<Uint8Array | StreamedContent>,
  progress: UploadProgress = () => {},
): Promise<boolean> {
  if (await isBlobComplete(await client.getPinnedCalls(), key)) return false;
  const given = await content();
  const { size, pieces } = "pieces" in given ? given : { size: given.length, pieces: [given] };
  const calls = await client.getPinnedCalls();
  const session = await beginUpload(calls, key);
  let sent = 0;
  progress(0, size, key);
  for await (const bytes of pieces)
    for (let at = 0; at < bytes.length; at += chunkBytes) {
      const chunk = bytes.subarray(at, at + chunkBytes);
      await calls.uploadBlobChunk({ session, chunk });
      if (sent < size) progress(Math.min(sent + chunk.length, size), size, key);
      sent += chunk.length;
    }
  await calls.finishBlobUpload({ session });
  return true;
}

async function isBlobComplete(calls: NimbusCalls, key: string): Promise<boolean> {
  try {
    // Test for the blob by starting a download, because its metadata exists before its content does.
    await calls.beginBlobDownload({ key });
    return true;
  } catch (error) {
    // Apache Storm returns this error while the blob is being uploaded, and after an interrupted upload.
    if (KeyNotFoundException.is(error) || isApplicationError(error, "INTERNAL_ERROR")) return false;
    throw error;
  }
}

/** Concurrent uploads of a key are safe, because the content is identical and is replaced atomically. */
async function beginUpload(calls: NimbusCalls, key: string): Promise<string> {
  try {
    return await calls.beginCreateBlob({ key, meta: openBlobMeta });
  } catch (error) {
    if (!KeyAlreadyExistsException.is(error)) throw error;
    return calls.beginUpdateBlob({ key });
  }
}
