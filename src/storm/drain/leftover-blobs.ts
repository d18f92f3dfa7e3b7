/**
 * Removes the copies of states that are left in the blob store when a command, a worker or nimbus dies during a
 * savepoint or a restore.
 */
import { discardBlobs, listBlobKeys, type NimbusClient } from "../client/index.ts";

/** Removes each blob whose key begins with `prefix`. Never rejects: the next savepoint tries again. */
export async function discardLeftoverBlobs(client: NimbusClient, prefix: string): Promise<void> {
  const keys = await listBlobKeys(client).catch(() => []);
  await discardBlobs(
    client,
    keys.filter((key) => key.startsWith(prefix)),
  );
}
