/** Uploads a blob to nimbus, where it stays for later use. */
import {
  isApplicationError,
  KeyAlreadyExistsException,
  KeyNotFoundException,
} from "../../platform/wire/thrift/index.ts";
import { openBlobMeta } from "./blob-store.ts";
import { chunkBytes, type UploadProgress } from "./file-upload.ts";
import type { NimbusCalls, NimbusClient } from "./nimbus-client.ts";

/**
 * `key` must identify the content: if nimbus has the key already, nothing is sent, and `content` is not called.
 * Resolves with whether it was sent.
 */
export async function keepBlob(
  client: NimbusClient,
  key: string,
  content: () => Promise<Uint8Array>,
  progress: UploadProgress = () => {},
): Promise<boolean> {
  if (await isBlobComplete(await client.getPinnedCalls(), key)) return false;
  const bytes = await content();
  const calls = await client.getPinnedCalls();
  const session = await beginUpload(calls, key);
  progress(0, bytes.length, key);
  for (let at = 0; at < bytes.length; at += chunkBytes) {
    const chunk = bytes.subarray(at, at + chunkBytes);
    await calls.uploadBlobChunk({ session, chunk });
    progress(at + chunk.length, bytes.length, key);
  }
  await calls.finishBlobUpload({ session });
  return true;
}

async function isBlobComplete(calls: NimbusCalls, key: string): Promise<boolean> {
  try {
    // The blob's description is no proof, since it exists before the content does.
    await calls.beginBlobDownload({ key });
    return true;
  } catch (error) {
    // Apache Storm gives this answer while somebody uploads the blob, and after an upload that was broken off.
    if (KeyNotFoundException.is(error) || isApplicationError(error, "INTERNAL_ERROR")) return false;
    throw error;
  }
}

/** Several clients may upload it at the same time: the content is the same, and is replaced as a whole. */
async function beginUpload(calls: NimbusCalls, key: string): Promise<string> {
  try {
    return await calls.beginCreateBlob({ key, meta: openBlobMeta });
  } catch (error) {
    if (!KeyAlreadyExistsException.is(error)) throw error;
    return calls.beginUpdateBlob({ key });
  }
}
