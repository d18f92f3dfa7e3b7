/** Copies blobs from another nimbus through the ordinary client API. */

import { connectThrift } from "../../../network/rpc/index.ts";
import { defineError, exitCodes } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { Nimbus, type SettableBlobMeta } from "../../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { BlobChecksum, parseNimbusInfo } from "../../cluster-state/index.ts";

export interface PeerBlob {
  readonly meta: SettableBlobMeta;
  /** The checksum that the peer reports. */
  readonly checksum: number;
  /** Must be consumed completely, once. Throws SL-NIMBUS-BLOB-DAMAGED if the data does not match `checksum`. */
  readonly chunks: AsyncIterable<Uint8Array>;
}

/** A peer on the same network that does not respond within this time counts as dead. */
const callTimeoutMs = 10_000;

/** Calls `use` with the blob while the connection is open. Throws KeyNotFoundException and SL-RPC-… errors. */
export async function withPeerBlob<T>(
  runtime: Runtime,
  nimbusId: string,
  key: string,
  use: (blob: PeerBlob) => Promise<T>,
): Promise<T> {
  const peer = parseNimbusInfo(nimbusId);
  if (peer === null)
    throw damagedError({
      en: `cannot copy a blob from "${nimbusId}": not a valid nimbus address`,
      zh: `无法从“${nimbusId}”复制 blob：不是有效的 nimbus 地址`,
    });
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
      throw damagedError({
        en: `blob ${key} from ${nimbusId} has checksum ${checksum.value}, expected ${version}`,
        zh: `来自 ${nimbusId} 的 blob ${key} 的校验和是 ${checksum.value}，而不是 ${version}`,
      });
  }
  // The connection closes when this function returns, so `use` is awaited here.
  return await use({ meta: settable, checksum: version, chunks: readChunks() });
}

const damagedError = defineError({
  code: "SL-NIMBUS-BLOB-DAMAGED",
  meaning: {
    en: "A blob that was copied from another nimbus does not match its checksum.",
    zh: "从另一个 nimbus 复制来的 blob 与校验和不符。",
  },
  hint: { en: "No action is needed: the blob will be copied again.", zh: "无需处理，该 blob 会重新复制" },
  exitCode: exitCodes.refused,
  retriable: true,
  describe: (what: Text) => ({
    what,
    why: {
      en: "The data was corrupted in transit, or the blob was replaced while it was being copied.",
      zh: "数据在传输中损坏，或 blob 在复制期间被替换",
    },
  }),
});
