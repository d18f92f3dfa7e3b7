/**
 * Downloads Eclipse Temurin. Adoptium's API names the newest archive and its checksum. A mirror has only that archive,
 * and no checksum, so the API is asked in any case. Sources: `/v3/assets/latest` of that API, and TUNA's adoptium.py.
 */

import { verbatim } from "../../platform/base/index.ts";
import { basename } from "../../platform/base/paths.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { createTemporaryFolder, type Runtime, Scope } from "../../runtime/index.ts";
import { curlOptions, installCurl } from "../apache/download-jars.ts";
import { computeChecksum } from "../local-file.ts";
import { runTool } from "../tool.ts";
import { jdkDownloadError } from "./errors.ts";
import { type JdkArchive, parseJdkArchive, toAdoptiumSystem } from "./jdk-archive.ts";

export interface JdkRequest {
  /** The major version. */
  readonly version: number;
  /** Node's name, such as `win32-x64`. */
  readonly system: string;
  /** The archive is written there. */
  readonly folder: string;
  readonly signal: AbortSignal;
  /** Called a few times a second. Only the last call has equal numbers. */
  readonly onProgress: (receivedBytes: number, totalBytes: number) => void;
}

const adoptiumApi = "https://api.adoptium.net";
const progressMs = 200;

const withoutApi = {
  en: "check the network: the checksum comes from this address, also with a mirror. Or unpack a JDK into ~/.jdks yourself",
  zh: "检查网络：即使用了镜像，校验和也来自这个地址。也可以自己把 JDK 解压到 ~/.jdks",
};
const changeMirror = {
  en: "a mirror may lack a new release for a while: name another one in STORM_LAB_JDK_MIRROR, or remove that variable",
  zh: "镜像站可能暂时还没有新版本：在 STORM_LAB_JDK_MIRROR 里换一个，或者去掉这个环境变量",
};

/**
 * The archive appears only after its checksum has been checked. One that is there already is not downloaded again.
 * Throws SL-JDK-DOWNLOAD, and the reason of `signal`.
 */
export async function downloadJdk(runtime: Runtime, request: JdkRequest): Promise<JdkArchive> {
  const { fs, processes } = runtime;
  const { folder, signal, onProgress } = request;
  const { archive, link, checksum, size } = await fetchRelease(runtime, request);
  const { path, version, architecture, os } = archive;
  if ((await fs.stat(path)) !== null && (await computeChecksum(runtime, path)) === checksum) return archive;
  const mirror = readUrlVariable(runtime, "STORM_LAB_JDK_MIRROR");
  const url = mirror === null ? link : `${mirror}/${version}/jdk/${architecture}/${os}/${basename(path)}`;
  const hint = mirror === null ? undefined : changeMirror;
  const partial = `${path}.${processes.pid}`;
  await fs.makeDirectory(folder);
  await using scope = new Scope(runtime);
  scope.defer(() => fs.remove(partial));
  onProgress(0, size);
  scope.every(progressMs, async () => {
    const received = (await fs.stat(partial))?.size;
    if (received !== undefined && received < size) onProgress(received, size);
  });
  await download(runtime, url, partial, signal, hint);
  if ((await computeChecksum(runtime, partial)) !== checksum)
    throw jdkDownloadError(
      url,
      {
        en: "its SHA-256 checksum is not the one that Adoptium publishes",
        zh: "它的 SHA-256 校验和与 Adoptium 公布的不符",
      },
      hint,
    );
  await fs.rename(partial, path);
  onProgress(size, size);
  return archive;
}

async function fetchRelease(runtime: Runtime, { version, system, folder, signal }: JdkRequest) {
  const query = new URLSearchParams({ ...toAdoptiumSystem(system), image_type: "jdk", vendor: "eclipse" });
  const api = readUrlVariable(runtime, "STORM_LAB_JDK_API") ?? adoptiumApi;
  const url = `${api}/v3/assets/latest/${version}/hotspot?${query}`;
  await using work = await createTemporaryFolder(runtime, "storm-lab-");
  const file = `${work.path}/assets.json`;
  await download(runtime, url, file, signal, withoutApi);
  const { name, link, checksum, size } = parsePackage(Buffer.from(await runtime.fs.readFile(file)).toString("utf8"));
  const archive = parseJdkArchive(`${folder}/${basename(String(name))}`);
  if (archive !== null && typeof link === "string" && typeof checksum === "string" && typeof size === "number")
    return { archive, link, checksum, size };
  throw jdkDownloadError(
    url,
    { en: `the answer names no JDK ${version} for ${system}`, zh: `应答里没有适用于 ${system} 的 JDK ${version}` },
    withoutApi,
  );
}

/** The login page of a campus network may answer in place of the API. */
function parsePackage(text: string): Readonly<Record<string, unknown>> {
  try {
    return JSON.parse(text)?.[0]?.binary?.package ?? {};
  } catch {
    return {};
  }
}

function readUrlVariable({ processes }: Runtime, name: string): string | null {
  return processes.environment[name]?.trim().replace(/\/+$/, "") || null;
}

async function download(runtime: Runtime, url: string, file: string, signal: AbortSignal, hint?: Text): Promise<void> {
  // Other users can read the arguments of a process, and a URL may hold a password.
  await using secrets = await createTemporaryFolder(runtime, "storm-lab-");
  const config = `${secrets.path}/curlrc`;
  await runtime.fs.writeFile(config, Buffer.from(`url = ${JSON.stringify(url)}\n`));
  const run = await runTool(runtime, "curl", [...curlOptions, "-K", config, "-o", file], undefined, {}, signal);
  signal.throwIfAborted();
  if (run === null) throw jdkDownloadError(url, { en: "this machine has no curl", zh: "本机没有 curl" }, installCurl);
  if (run.code !== 0) throw jdkDownloadError(url, verbatim(run.output), hint);
}
