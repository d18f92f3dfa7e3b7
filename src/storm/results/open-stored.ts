/** Loads the reader of stored results when it is first needed. Workers and most daemons never need it. */
import type { StoredReader, StoredReaderOptions } from "./stored/stored-reader.ts";

export type { ClusterServices } from "./stored/stored-reader.ts";

/** The returned function always resolves to the same reader. */
export function deferStoredReader(options: StoredReaderOptions): () => Promise<StoredReader> {
  let reader: Promise<StoredReader> | undefined;
  return () => {
    reader ??= import("./stored/stored-reader.ts").then((loaded) => new loaded.StoredReader(options));
    return reader;
  };
}
