/**
 * Lists and writes the blobs of a cluster, for `storm-lab blobstore`.
 * Source: Blobstore and NimbusBlobStore of Storm 2.8.
 */
import { pushAll } from "../../platform/base/index.ts";
import {
  type AccessControl,
  blobAccess,
  KeyNotFoundException,
  type SettableBlobMeta,
} from "../../platform/wire/thrift/index.ts";
import { detectEngine, fetchClusterConf } from "./engine.ts";
import { chunkBytes } from "./file-upload.ts";
import type { NimbusCalls, NimbusClient } from "./nimbus-client.ts";

export interface BlobSummary {
  readonly key: string;
  /** Changes whenever the blob's content changes. */
  readonly version: number;
  /** Entries such as `u:alice:rw-`. */
  readonly acl: readonly string[];
}

const accessLetters = [
  ["r", blobAccess.READ],
  ["w", blobAccess.WRITE],
  ["a", blobAccess.ADMIN],
] as const;

/**
 * Returns the named blobs, or all blobs sorted by key if none is named. Rejects with KeyNotFoundException if a named
 * blob is missing.
 */
export async function listBlobs(client: NimbusClient, named: readonly string[]): Promise<BlobSummary[]> {
  const calls = await client.getPinnedCalls();
  const blobs: BlobSummary[] = [];
  for (const key of named.length > 0 ? named : await listKeys(calls)) {
    try {
      const { version, settable } = await calls.getBlobMeta({ key });
      blobs.push({ key, version, acl: settable.acl.map(formatAccessControl) });
    } catch (error) {
      // Nimbus may have removed the blobs of a killed topology meanwhile.
      if (named.length > 0 || !KeyNotFoundException.is(error)) throw error;
    }
  }
  return blobs;
}

/** Lets everyone read, write and delete a blob. Without authentication, Storm replaces every ACL with this one. */
export const openBlobMeta: SettableBlobMeta = {
  acl: [{ type: "OTHER", access: blobAccess.READ | blobAccess.WRITE | blobAccess.ADMIN }],
};

/**
 * Creates a blob with `meta`, or replaces the content of an existing one if `meta` is null.
 * Returns the number of bytes. If `content` throws, the upload is cancelled and an existing blob stays as it was.
 * Rejects with KeyAlreadyExistsException and KeyNotFoundException.
 */
export async function writeBlob(
  client: NimbusClient,
  key: string,
  content: AsyncIterable<Uint8Array>,
  meta: SettableBlobMeta | null,
): Promise<number> {
  const calls = await client.getPinnedCalls();
  const session = await (meta === null ? calls.beginUpdateBlob({ key }) : calls.beginCreateBlob({ key, meta }));
  let size = 0;
  try {
    for await (const bytes of content) {
      for (let at = 0; at < bytes.length; at += chunkBytes)
        await calls.uploadBlobChunk({ session, chunk: bytes.subarray(at, at + chunkBytes) });
      size += bytes.length;
    }
  } catch (error) {
    // If the cancellation fails, the session expires by itself.
    await calls.cancelBlobUpload({ session }).catch(() => undefined);
    throw error;
  }
  await calls.finishBlobUpload({ session });
  // Apache's nimbus tells the other nimbuses of the new version only after this call.
  await calls.createStateInZookeeper({ key });
  return size;
}

/** Deletes temporary blobs, ignoring any that no longer exist. Never rejects. */
export async function discardBlobs({ calls }: Pick<NimbusClient, "calls">, keys: readonly string[]): Promise<void> {
  for (const key of keys) await calls.deleteBlob({ key }).catch(() => undefined);
}

/** Returns true if each nimbus keeps the blobs on its own disk, so their replication factor cannot be set. */
export async function hasLocalBlobStore(calls: NimbusCalls): Promise<boolean> {
  if ((await detectEngine(calls)) === "storm-lab") return true;
  return String((await fetchClusterConf(calls))["nimbus.blobstore.class"]).endsWith(".LocalFsBlobStore");
}

/**
 * Parses ACL entries such as `u:alice:rw,o::r`. Returns null if the text has another form. Source:
 * BlobStoreAclHandler.parseAccessControl.
 */
export function parseAcl(text: string): AccessControl[] | null {
  const acl: AccessControl[] = [];
  for (const entry of text.split(",")) {
    // Storm also accepts two short forms: `NAME:ACCESS` for a user, and `ACCESS` for everyone.
    const parts = entry.trim().split(":");
    const [letters = "", name = "", type = parts.length === 1 ? "o" : "u"] = parts.toReversed();
    const isUser = /^u(ser)?$/i.test(type);
    if (parts.length > 3 || !/^[rwa-]+$/.test(letters) || !(isUser ? name !== "" : /^o(ther)?$/i.test(type)))
      return null;
    const access = accessLetters.reduce((sum, [letter, bit]) => sum + (letters.includes(letter) ? bit : 0), 0);
    acl.push(isUser ? { type: "USER", name, access } : { type: "OTHER", access });
  }
  return acl;
}

function formatAccessControl({ type, name = "", access }: AccessControl): string {
  const letters = accessLetters.map(([letter, bit]) => ((access & bit) === 0 ? "-" : letter));
  return `${type === "USER" ? "u" : "o"}:${name}:${letters.join("")}`;
}

/** Returns those of `keys` that nimbus does not have. */
export async function listMissingBlobs(calls: NimbusCalls, keys: readonly string[]): Promise<string[]> {
  const missing: string[] = [];
  for (const blobKey of keys) if (!(await calls.isRemoteBlobExists({ blobKey }))) missing.push(blobKey);
  return missing;
}

export async function listBlobKeys(client: NimbusClient): Promise<string[]> {
  return listKeys(await client.getPinnedCalls());
}

async function listKeys(calls: NimbusCalls): Promise<string[]> {
  const all: string[] = [];
  for (let page = await calls.listBlobs({ session: "" }); page.keys.length > 0;) {
    pushAll(all, page.keys);
    page = await calls.listBlobs({ session: page.session });
  }
  return all.sort();
}
