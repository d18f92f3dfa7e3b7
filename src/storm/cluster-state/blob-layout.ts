/** The layout of Storm's local blob store on the disk of a nimbus. Source: FileBlobStoreImpl of Storm 2.8. */
import type { SettableBlobMeta } from "../../platform/wire/thrift/index.ts";
import { hashString } from "../topology/index.ts";
import { stormDistFiles } from "./node-paths.ts";

const buckets = 1024;

/** The default ACL, which lets everyone read and write, like Storm's BlobStoreAclHandler.DEFAULT without security. */
export const defaultBlobMeta: SettableBlobMeta = {
  acl: [{ type: "OTHER", name: "", access: 7 }],
  replication_factor: 1,
};

/**
 * Returns the folder that contains a blob's `data` file. `root` is the blob store's folder. `name` is `data_KEY` for
 * the blob's content, or `meta_KEY` for its metadata.
 */
export function getBlobFolder(root: string, name: string): string {
  return `${root}/${Math.abs(hashString(name)) % buckets}/${name}`;
}

/** Returns the blob key under which Storm stores a topology's file. `file` is one of `stormDistFiles`. */
export function getTopologyBlobKey(topologyId: string, file: string): string {
  return `${topologyId}-${file}`;
}

/** Returns Storm's names for the three blobs of a topology. */
export function getTopologyBlobKeys(topologyId: string): Record<keyof typeof stormDistFiles, string> {
  return {
    jar: getTopologyBlobKey(topologyId, stormDistFiles.jar),
    code: getTopologyBlobKey(topologyId, stormDistFiles.code),
    conf: getTopologyBlobKey(topologyId, stormDistFiles.conf),
  };
}
