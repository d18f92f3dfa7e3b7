/** The options of FileSpout and FileBatchSpout. */
import { requireKnownOptions } from "../../platform/base/index.ts";
import { resolveEncoding } from "../encoding.ts";

/** How a FileSpout or a FileBatchSpout reads its files. */
export interface FileSpoutOptions {
  /**
   * The encoding of the files, such as `gbk`. With `bytes`, each line is a `Uint8Array`. The spout stops with
   * SL-FILE-ENCODING before a line that isn't valid in it. Default: detected for each file, as in `decodeText`.
   */
  readonly encoding?: string;
}

/** Validates a file spout's options. Throws SL-OPTION-UNKNOWN and SL-ENCODING-NAME. */
export function checkFileOptions(owner: string, options: FileSpoutOptions): void {
  requireKnownOptions(owner, options, { encoding: true });
  if (options.encoding !== undefined) resolveEncoding(options.encoding);
}
