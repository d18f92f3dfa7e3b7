/** Reads `topology.blobstore.map`: the blobs that a topology's workers find in their working folder. */
import type { Conf, ConfRule } from "../topology/index.ts";
import { boolean, mapping, text } from "./key.ts";

export interface MappedBlob {
  readonly key: string;
  /** The name of the file or folder that workers see. */
  readonly name: string;
  readonly uncompress: boolean;
  /** If true, workers restart when the blob changes. */
  readonly workerRestart: boolean;
}

/** `conf` must already be validated. */
export function listMappedBlobs(conf: Conf): MappedBlob[] {
  return Object.entries((conf["topology.blobstore.map"] ?? {}) as Record<string, Conf>).map(([key, blob]) => ({
    key,
    name: String(blob.localname ?? key).replace(/^\.\//, ""),
    uncompress: blob.uncompress === true,
    workerRestart: blob.workerRestart === true,
  }));
}

export const blobMap: ConfRule = {
  wants: {
    en: 'a mapping such as {"KEY": {"localname": "NAME", "uncompress": false, "workerRestart": false}}',
    zh: '一个映射，比如 {"KEY": {"localname": "NAME", "uncompress": false, "workerRestart": false}}',
  },
  isValid: (value) => mapping.isValid(value) && Object.values(value as object).every(isBlob),
};

function isBlob(blob: Conf): boolean {
  if (!mapping.isValid(blob)) return false;
  return (
    text.isValid(blob.localname ?? "") &&
    [blob.uncompress, blob.workerRestart].every((is) => boolean.isValid(is ?? false))
  );
}
