/** Reads zip archives, which Storm calls jars. It is loaded only when needed. */

import { getErrorMessage, isStormLabError, type StormLabError } from "../../../platform/base/index.ts";
import { Unzip, UnzipInflate, UnzipPassThrough, unzipSync } from "../../../platform/base/zip.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { invalidArchiveError } from "../errors/code-errors.ts";

export { zip } from "../../../platform/base/zip.ts";

export interface UnzipBounds {
  readonly bytesMax: number;
  readonly filesMax: number;
}

/**
 * Returns the files that `shouldExtract` accepts, by path. The unpacked size is counted while it grows, whatever the archive claims. Throws
 * SL-CODE-ARCHIVE.
 */
export function unzip(
  archive: Uint8Array,
  shouldExtract: (path: string) => boolean,
  bounds: UnzipBounds,
): Map<string, Uint8Array> {
  const unpacked = new Extractor(shouldExtract, bounds);
  const unzipper = new Unzip((file) => unpacked.begin(file));
  unzipper.register(UnzipInflate);
  unzipper.register(UnzipPassThrough);
  try {
    for (let at = 0; at < archive.length; at += chunkBytes)
      unzipper.push(archive.subarray(at, at + chunkBytes), at + chunkBytes >= archive.length);
  } catch (error) {
    if (isStormLabError(error)) throw error;
    throw invalidArchiveError({
      en: `it is broken: ${getErrorMessage(error)}`,
      zh: `它损坏了：${getErrorMessage(error)}`,
    });
  }
  return unpacked.complete();
}

/** Returns one file of a trusted archive, or null if it has none of that path. */
export function unzipEntry(archive: Uint8Array, path: string): Uint8Array | null {
  return unzipSync(archive, { filter: ({ name }) => name === path })[path] ?? null;
}

/** A piece may expand a thousandfold, and that still fits into memory. */
const chunkBytes = 16 * 1024;

type UnzipFile = Parameters<ConstructorParameters<typeof Unzip>[0] & object>[0];

class Extractor {
  #refusal: StormLabError | null = null;
  readonly #shouldExtract: (path: string) => boolean;
  readonly #bounds: UnzipBounds;
  readonly #files = new Map<string, Uint8Array[] | Uint8Array>();
  #bytes = 0;

  constructor(shouldExtract: (path: string) => boolean, bounds: UnzipBounds) {
    this.#shouldExtract = shouldExtract;
    this.#bounds = bounds;
  }

  begin(file: UnzipFile): void {
    const { filesMax } = this.#bounds;
    const path = file.name;
    if (path.endsWith("/") || !this.#shouldExtract(path)) return;
    if (this.#files.size >= filesMax)
      this.#refuse({ en: `it has more than ${filesMax} files`, zh: `它的文件超过了 ${filesMax} 个` });
    if (this.#files.has(path)) this.#refuse({ en: `${path} is in it twice`, zh: `${path} 出现了两次` });
    const pieces: Uint8Array[] = [];
    this.#files.set(path, pieces);
    file.ondata = (error, piece, final) => {
      if (error !== null) throw this.#refusal ?? error;
      this.#bytes += piece.length;
      const { bytesMax } = this.#bounds;
      if (this.#bytes > bytesMax)
        this.#refuse({ en: `it unpacks to more than ${bytesMax} bytes`, zh: `它解压后超过 ${bytesMax} 字节` });
      pieces.push(piece);
      if (final) this.#files.set(path, Buffer.concat(pieces));
    };
    file.start();
  }

  complete(): Map<string, Uint8Array> {
    const files = new Map<string, Uint8Array>();
    for (const [path, bytes] of this.#files) {
      if (Array.isArray(bytes))
        throw invalidArchiveError({ en: `it ends in the middle of ${path}`, zh: `它在 ${path} 的中间就结束了` });
      files.set(path, bytes);
    }
    return files;
  }

  #refuse(reason: Text): never {
    this.#refusal = invalidArchiveError(reason);
    throw this.#refusal;
  }
}
