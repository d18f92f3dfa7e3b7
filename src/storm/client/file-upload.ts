/** Uploads a file to nimbus's inbox, using Storm's chunk size. Source: StormSubmitter.submitJarAs, 2.8. */
import { isStormLabError } from "../../platform/base/index.ts";
import type { NimbusCalls, NimbusClient } from "./nimbus-client.ts";

/** Reports the progress of an upload. It is first called before any data is sent. */
export type UploadProgress = (sentBytes: number, totalBytes: number, location: string) => void;

/** Storm's THRIFT_CHUNK_SIZE_BYTES. */
export const chunkBytes = 307_200;

/** Returns the uploaded file's location for `submitTopology`. Restarts once if nimbus is lost during the upload. */
export async function uploadFile(
  client: NimbusClient,
  bytes: Uint8Array,
  progress: UploadProgress = () => {},
): Promise<string> {
  try {
    return await upload(await client.getPinnedCalls(), bytes, progress);
  } catch (error) {
    if (!isStormLabError(error, "SL-RPC-LOST")) throw error;
    return await upload(await client.getPinnedCalls(), bytes, progress);
  }
}

async function upload(calls: NimbusCalls, bytes: Uint8Array, progress: UploadProgress): Promise<string> {
  const location = await calls.beginFileUpload();
  progress(0, bytes.length, location);
  for (let at = 0; at < bytes.length; at += chunkBytes) {
    const chunk = bytes.subarray(at, at + chunkBytes);
    await calls.uploadChunk({ location, chunk });
    progress(at + chunk.length, bytes.length, location);
  }
  await calls.finishFileUpload({ location });
  return location;
}
