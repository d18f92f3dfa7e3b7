/**
 * Downloads Eclipse Temurin, for systems that have no pinned JDK, such as macOS.
 * Adoptium's API names the newest archive and its checksum. A mirror has only that archive,
 * and no checksum, so the API is asked in any case. Sources: `/v3/assets/latest` of that API, and TUNA's adoptium.py.
 */

import { basename } from "../../platform/base/paths.ts";
import { createTemporaryFolder, type Runtime } from "../../runtime/index.ts";
import { type DownloadProgress, downloadFiles } from "../download/download-files.ts";
import { downloadError } from "../download/errors.ts";
import { computeChecksum } from "../local-file.ts";
import { type JdkArchive, parseJdkArchive, toAdoptiumSystem } from "./jdk-archive.ts";

export interface JdkRequest extends DownloadProgress {
  /** The major version. */
  readonly version: number;
  /** The platform and architecture, such as `win32-x64`. */
  readonly system: string;
  /** The folder to download the archive into. */
  readonly folder: string;
}

const adoptiumApi = "https://api.adoptium.net";

const withoutApi = {
  en: `check the network: the checksum is fetched from this address even when a mirror is used. Alternatively, unpack \
a JDK into ~/.jdks yourself`,
  zh: "检查网络：即使用了镜像，校验和也来自这个地址。也可以自己把 JDK 解压到 ~/.jdks",
};
const changeMirror = {
  en: "a mirror may not have the latest release yet: set STORM_LAB_JDK_MIRROR to a different mirror, or unset it",
  zh: "镜像站可能尚未同步新版本：请通过 STORM_LAB_JDK_MIRROR 更换镜像站，或删除该环境变量",
};

/** Downloads and verifies the archive, unless it already exists. Throws SL-DOWNLOAD, and the reason of `signal`. */
export async function downloadJdk(runtime: Runtime, request: JdkRequest): Promise<JdkArchive> {
  const { fs } = runtime;
  const { signal, onProgress } = request;
  const { archive, link, checksum, size } = await fetchRelease(runtime, request);
  const { path, version, architecture, os } = archive;
  if ((await fs.stat(path)) !== null && (await computeChecksum(runtime, path)) === checksum) return archive;
  const mirror = readUrlVariable(runtime, "STORM_LAB_JDK_MIRROR");
  const url = mirror === null ? link : `${mirror}/${version}/jdk/${architecture}/${os}/${basename(path)}`;
  const hint = mirror === null ? undefined : changeMirror;
  await downloadFiles(runtime, [{ url, path, bytes: size, sha256: checksum }], { signal, onProgress, hint });
  return archive;
}

async function fetchRelease(runtime: Runtime, { version, system, folder, signal }: JdkRequest) {
  const query = new URLSearchParams({ ...toAdoptiumSystem(system), image_type: "jdk", vendor: "eclipse" });
  const api = readUrlVariable(runtime, "STORM_LAB_JDK_API") ?? adoptiumApi;
  const url = `${api}/v3/assets/latest/${version}/hotspot?${query}`;
  await using work = await createTemporaryFolder(runtime, "storm-lab-");
  const file = `${work.path}/assets.json`;
  await downloadFiles(runtime, [{ url, path: file }], { signal, hint: withoutApi });
  const { name, link, checksum, size } = parsePackage(Buffer.from(await runtime.fs.readFile(file)).toString("utf8"));
  const archive = parseJdkArchive(`${folder}/${basename(String(name))}`);
  if (archive !== null && typeof link === "string" && typeof checksum === "string" && typeof size === "number")
    return { archive, link, checksum, size };
  throw downloadError(
    url,
    { en: `the response lists no JDK ${version} for ${system}`, zh: `应答里没有适用于 ${system} 的 JDK ${version}` },
    withoutApi,
  );
}

/** Parses the API response defensively, because a campus network may return its login page instead. */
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
