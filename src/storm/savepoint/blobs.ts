/** Transfers a task's savepoint sections through the cluster's blob store. */
import { discardBlobs, downloadBlob, NimbusClient, openBlobMeta, writeBlob } from "../client/index.ts";
import { StormConf } from "../conf/index.ts";
import type { SystemContext } from "../topology/index.ts";

type Task = Pick<SystemContext, "runtime" | "conf">;

/** Returns the number of bytes uploaded. Rejects if a nimbus call fails or `content` throws. */
export async function uploadSection(
  { runtime, conf }: Task,
  key: string,
  content: AsyncIterable<Uint8Array>,
): Promise<number> {
  await using client = new NimbusClient({ runtime, conf: new StormConf(conf) });
  return await writeBlob(client, key, content, openBlobMeta);
}

export async function* downloadSection({ runtime, conf }: Task, key: string): AsyncGenerator<Uint8Array> {
  await using client = new NimbusClient({ runtime, conf: new StormConf(conf) });
  yield* (await downloadBlob(client, key)).chunks;
}

/** Ignores blobs that no longer exist. Never rejects. */
export async function deleteSections({ runtime, conf }: Task, keys: readonly string[]): Promise<void> {
  await using client = new NimbusClient({ runtime, conf: new StormConf(conf), retryTimes: 0 });
  await discardBlobs(client, keys);
}
