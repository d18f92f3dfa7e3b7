/** Copies blobs from another nimbus, with the calls that every client makes. */

import { connectThrift } from "../../../network/rpc/index.ts";
import { exitCodes, StormLabError } from "../../../platform/base/index.ts";
import { Nimbus, type SettableBlobMeta } from "../../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { BlobChecksum, parseNimbusInfo } from "../../cluster-state/index.ts";

export interface PeerBlob {
  readonly meta: SettableBlobMeta;
  /** The checksum that the peer names. */
  readonly checksum: number;
  /** Read it to the end, once. Throws SL-NIMBUS-BLOB-DAMAGED when the bytes do not have that checksum. */
  readonly chunks: AsyncIterable<Uint8Array>;
}

/** A peer on the same network that does not answer within this time counts as dead. */
const callTimeoutMs = 10_000;

/** `use` gets the blob while the connection is open. Throws what the call throws: KeyNotFoundException, SL-RPC-… */
export async function withPeerBlob<T>(
  runtime: Runtime,
  nimbusId: string,
  key: string,
  use: (blob: PeerBlob) => Promise<T>,
): Promise<T> {
  const peer = parseNimbusInfo(nimbusId);
  if (peer === null)
    throw damagedError(`a blob cannot be copied from "${nimbusId}": this is not the address of a nimbus`);
  const { host, port } = peer;
  await using client = await connectThrift({
    runtime,
    host,
    port,
    service: Nimbus,
    connectTimeoutMs: callTimeoutMs,
    timeoutMs: callTimeoutMs,
  });
  const { settable } = await client.calls.getBlobMeta({ key });
  const { session, version } = await client.calls.beginBlobDownload({ key });
  async function* readChunks(): AsyncGenerator<Uint8Array> {
    const checksum = new BlobChecksum();
    for (;;) {
      const chunk = await client.calls.downloadBlobChunk({ session });
      if (chunk.length === 0) break;
      checksum.update(chunk);
      yield chunk;
    }
    if (checksum.value !== version)
      throw damagedError(`the blob ${key} from ${nimbusId} came with checksum ${checksum.value}, not ${version}`);
  }
  // The connection closes when this function returns, so `use` is awaited here.
  return await use({ meta: settable, checksum: version, chunks: readChunks() });
}

function damagedError(what: string): StormLabError {
  return new StormLabError({
    code: "SL-NIMBUS-BLOB-DAMAGED",
    what,
    why: "The bytes changed on the way, or the blob was replaced while it was copied.",
    hint: "Nothing needs to be done: it is copied again.",
    exitCode: exitCodes.refused,
    retriable: true,
  });
}
