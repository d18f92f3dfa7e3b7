/**
 * Keeps the blobs of `topology.blobstore.map` beside a topology's code. `NAME` is a link to `NAME.VERSION`,
 * so a worker sees either the old blob or the new one. Source: LocalizedResource and ServerUtils.unpack of Storm 2.8.
 */
import type { FileSystem } from "../../runtime/index.ts";
import type { MappedBlob } from "../conf/index.ts";

export interface FileTools {
  /** `untar` and `unzip` unpack a file into an existing folder. */
  untar(file: string, directory: string): Promise<void>;
  unzip(file: string, directory: string): Promise<void>;
}

export interface BlobContext {
  readonly fs: FileSystem;
  readonly tools: FileTools;
  /** The folder of the topology's code. */
  readonly directory: string;
  /** An unused path on the same file system. */
  readonly tempPath: string;
  readonly download: (key: string, path: string) => Promise<void>;
}

/**
 * Does nothing if this version is already present. If the download fails, keeps the old version and rejects. Calls
 * `beforeUpdate` just before the new version takes effect, because any later step can still fail.
 */
export async function localizeBlob(
  context: BlobContext,
  { key, name, uncompress }: MappedBlob,
  version: number,
  beforeUpdate?: () => Promise<void>,
): Promise<void> {
  const { fs, tools, directory, tempPath } = context;
  const versioned = `${name}.${version}`;
  const before = await fs.realPath(`${directory}/${name}`);
  if (before?.endsWith(`/${versioned}`)) return;
  const file = `${tempPath}/file`;
  const folder = `${tempPath}/folder`;
  const link = `${tempPath}/link`;
  const unpack = uncompress ? findUnpacker(key) : null;
  try {
    await fs.makeDirectory(folder);
    await context.download(key, file);
    if (unpack !== null) await tools[unpack](file, folder);
    await fs.link(versioned, link);
    // Remove any copy that is left from a supervisor that died between the two renames below.
    await fs.remove(`${directory}/${versioned}`);
    await fs.rename(unpack === null ? file : folder, `${directory}/${versioned}`);
    await beforeUpdate?.();
    await fs.rename(link, `${directory}/${name}`);
    await fs.syncDirectory(directory);
  } finally {
    await fs.remove(tempPath);
  }
  if (before !== null) await fs.remove(`${directory}/${name}${before.slice(before.lastIndexOf("."))}`);
}

/** As in Storm, the key's suffix determines the archive type. Returns null if the blob is not an archive. */
function findUnpacker(key: string): "unzip" | "untar" | null {
  if (/[._](zip|jar)$/i.test(key)) return "unzip";
  return /[._](tar|tgz|tar[._]gz)$/i.test(key) ? "untar" : null;
}
