/** The downloader for all files that storm-lab gets itself: jars, packages and archives. */
import { type StormLabError, verbatim } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { pause, type Runtime } from "../../runtime/index.ts";
import { computeChecksum } from "../local-file.ts";
import { type CurlFailure, type CurlOptions, runCurl } from "./curl.ts";
import { downloadError } from "./errors.ts";
import { getPartialPath, resumePartialPath } from "./partial-path.ts";

export interface Download {
  readonly url: string;
  /** Where the file appears once it is complete and checked. Its folder is created. */
  readonly path: string;
  /** The size. Default: unknown, so the file does not count in the progress. */
  readonly bytes?: number;
  /** The expected SHA-256 in hexadecimal. If absent, the caller must verify the file. */
  readonly sha256?: string;
}

export interface DownloadProgress {
  /** Called a few times a second. The two values are equal only in the final call, after success. */
  readonly onProgress?: ((receivedBytes: number, totalBytes: number) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface DownloadOptions extends CurlOptions, DownloadProgress {
  /** What to try if the server cannot be reached or sends a wrong file. Default: the general hint of SL-DOWNLOAD. */
  readonly hint?: Text | undefined;
}

const parallelDownloads = 4;
const progressMs = 200;
/** The attempt limit for a connection that keeps breaking but still makes progress. */
const attemptsMax = 30;
const fruitlessAttemptsMax = 3;
const retryDelayMs = 500;

/**
 * Downloads the files, several at a time. An interrupted transfer is resumed, also by a later command.
 * Throws SL-DOWNLOAD for the first failure, and the reason of `signal`.
 */
export async function downloadFiles(
  runtime: Runtime,
  files: readonly Download[],
  options: DownloadOptions = {},
): Promise<void> {
  const { onProgress = () => {} } = options;
  const totalBytes = files.reduce((sum, { bytes = 0 }) => sum + bytes, 0);
  const queue = files.toSorted((a, b) => (b.bytes ?? 0) - (a.bytes ?? 0));
  const received = new Map<Download, number>();
  const active = new Set<Download>();
  const failed = new AbortController();
  const signal = AbortSignal.any([failed.signal, ...(options.signal === undefined ? [] : [options.signal])]);
  const reportProgress = async () => {
    for (const file of active) {
      const stat = await runtime.fs.stat(getPartialPath(runtime, file.path));
      if (stat !== null && active.has(file)) received.set(file, Math.min(stat.size, file.bytes ?? 0));
    }
    const sum = [...received.values()].reduce((a, b) => a + b, 0);
    if (active.size > 0 && sum < totalBytes) onProgress(sum, totalBytes);
  };
  const work = async () => {
    for (let file = queue.shift(); file !== undefined && !signal.aborted; file = queue.shift()) {
      active.add(file);
      await downloadFile(runtime, file, { ...options, signal }).catch((error: unknown) => failed.abort(error));
      active.delete(file);
      if (!signal.aborted) received.set(file, file.bytes ?? 0);
    }
  };
  if (totalBytes > 0) onProgress(0, totalBytes);
  // Best effort: the sizes are used only to display the progress.
  const timer = runtime.timers.every(progressMs, () => void reportProgress().catch(() => {}));
  await Promise.all(Array.from({ length: parallelDownloads }, work));
  timer.cancel();
  signal.throwIfAborted();
  if (totalBytes > 0) onProgress(totalBytes, totalBytes);
}

async function downloadFile(runtime: Runtime, file: Download, options: DownloadOptions): Promise<void> {
  const { fs } = runtime;
  const { url, path, sha256 } = file;
  const partial = await resumePartialPath(runtime, path);
  // A partial file from an earlier command may be junk, such as a login page, so allow one fresh download.
  const rounds = (await fs.stat(partial)) === null ? 1 : 2;
  for (let round = 0; round < rounds; round++) {
    await transfer(runtime, file, partial, options);
    if (sha256 === undefined || (await computeChecksum(runtime, partial)) === sha256) return fs.rename(partial, path);
    await fs.remove(partial);
  }
  const why = {
    en: "the downloaded file does not have the expected SHA-256 checksum",
    zh: "下载到的文件的 SHA-256 校验和与预期不符",
  };
  throw downloadError(url, why, options.hint);
}

async function transfer(runtime: Runtime, file: Download, partial: string, options: DownloadOptions): Promise<void> {
  const { fs, timers } = runtime;
  const readSize = async () => (await fs.stat(partial))?.size ?? 0;
  let largestSize = await readSize();
  for (let attempt = 1, fruitless = 0; ; attempt++) {
    let failure = await runCurl(runtime, file.url, partial, options);
    if (failure?.kind === "noResume") {
      await fs.remove(partial);
      failure = await runCurl(runtime, file.url, partial, options);
    }
    // An old curl creates no file for an empty response.
    if (failure === null) return (await fs.open(partial, "append")).close();
    const size = await readSize();
    fruitless = size > largestSize ? 0 : fruitless + 1;
    largestSize = Math.max(size, largestSize);
    if (failure.kind === "disk") await fs.remove(partial);
    if (failure.kind !== "temporary" || fruitless === fruitlessAttemptsMax || attempt === attemptsMax)
      throw toDownloadError(file, failure, options.hint);
    await pause(timers, fruitless * retryDelayMs, options.signal);
  }
}

function toDownloadError({ url, path }: Download, failure: CurlFailure, hint: Text | undefined): StormLabError {
  if (failure.kind === "noCurl")
    return downloadError(
      url,
      { en: "curl is not installed on this machine", zh: "本机未安装 curl" },
      { en: "install curl, or import a bundle that contains this file", zh: "安装 curl，或者导入包含这个文件的离线包" },
    );
  if (failure.kind !== "disk") return downloadError(url, verbatim(failure.output), hint, failure.httpStatus);
  const folder = dirname(path);
  return downloadError(
    url,
    {
      en: `it cannot be written to ${folder}: the disk is full, or the folder is not writable`,
      zh: `无法写入 ${folder}：磁盘已满，或者这个文件夹不可写`,
    },
    {
      en: "free up some space or check the folder permissions, then run the command again",
      zh: "请释放磁盘空间或检查文件夹权限，然后重新运行命令",
    },
  );
}
