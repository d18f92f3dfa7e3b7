/**
 * Gets jars whose checksums are known, without Maven: from Maven's own folder, or with curl from the repository
 * that Maven would ask.
 */
import { createHash } from "node:crypto";
import { apacheMavenError, type StormLabError } from "../../platform/base/index.ts";
import { basename } from "../../platform/base/paths.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { createTemporaryFolder, type Runtime } from "../../runtime/index.ts";
import { computeChecksum } from "../local-file.ts";
import { runTool } from "../tool.ts";
import type { OnDownload } from "./maven.ts";
import { type MavenSettings, readMavenSettings } from "./maven-settings.ts";

export interface PinnedJar {
  /** The path in a Maven repository. */
  readonly path: string;
  readonly bytes: number;
  /** In hexadecimal. */
  readonly sha256: string;
}

const parallelDownloads = 4;
const progressMs = 200;
/** A download ends when no byte has come for a minute. */
export const curlOptions = [
  "-fsSL",
  "--retry",
  "2",
  "--connect-timeout",
  "20",
  "--speed-limit",
  "1",
  "--speed-time",
  "60",
];

/**
 * Puts the jars into the existing folder `into`, which the caller removes after a failure.
 * Throws SL-APACHE-MAVEN, SL-MAVEN-FILE.
 */
export async function downloadJars(
  runtime: Runtime,
  jars: readonly PinnedJar[],
  into: string,
  onDownload: OnDownload,
): Promise<void> {
  const { fs, timers } = runtime;
  const settings = await readMavenSettings(runtime);
  const getFile = ({ path }: PinnedJar) => `${into}/${basename(path)}`;
  const missing: PinnedJar[] = [];
  for (const jar of jars) {
    // Best effort: the jar is downloaded otherwise.
    const bytes = await fs.readFile(`${settings.localRepository}/${jar.path}`).catch(() => null);
    if (bytes !== null && createHash("sha256").update(bytes).digest("hex") === jar.sha256)
      await fs.writeFile(getFile(jar), bytes);
    else missing.push(jar);
  }
  if (missing.length === 0) return;
  // Other users can read the arguments of a process, so passwords are in a file.
  await using secrets = await createTemporaryFolder(runtime, "storm-lab-");
  const config = `${secrets.path}/curlrc`;
  const totalBytes = missing.reduce((sum, { bytes }) => sum + bytes, 0);
  const queue = missing.toSorted((a, b) => b.bytes - a.bytes);
  const failures: StormLabError[] = [];
  let isRunning = true;
  const progress = timers.every(progressMs, () => {
    // Best effort: the sizes only show the progress.
    void Promise.all(missing.map((jar) => fs.stat(getFile(jar)).catch(() => null))).then((stats) => {
      if (isRunning)
        onDownload(
          stats.reduce((sum, stat) => sum + (stat?.size ?? 0), 0),
          totalBytes,
        );
    });
  });
  const work = async (worker: number) => {
    for (let jar = queue.shift(); jar !== undefined && failures.length === 0; jar = queue.shift()) {
      await fs.writeFile(`${config}${worker}`, Buffer.from(formatCurlConfig(settings, jar)));
      const run = await runTool(runtime, "curl", [...curlOptions, "-K", `${config}${worker}`, "-o", getFile(jar)]);
      if (run === null)
        failures.push(
          downloadError(settings, jar, { en: "this machine has no curl", zh: "本机没有 curl" }, installCurl),
        );
      else if (run.code !== 0)
        failures.push(downloadError(settings, jar, { en: run.output, zh: run.output }, nameMirror));
      else if ((await computeChecksum(runtime, getFile(jar))) !== jar.sha256)
        failures.push(downloadError(settings, jar, wrongChecksum, nameMirror));
    }
  };
  try {
    await Promise.all(Array.from({ length: parallelDownloads }, (_, worker) => work(worker)));
  } finally {
    isRunning = false;
    progress.cancel();
  }
  if (failures[0] !== undefined) throw failures[0];
  onDownload(totalBytes, totalBytes);
}

/** curl reads the escapes that JSON writes for quotes and backslashes. Source: curl(1), --config. */
function formatCurlConfig({ url, login, proxy }: MavenSettings, { path }: PinnedJar): string {
  const options = { url: `${url}/${path}`, user: login, proxy: proxy?.address, "proxy-user": proxy?.login };
  return Object.entries(options)
    .flatMap(([name, value]) => (typeof value === "string" ? [`${name} = ${JSON.stringify(value)}\n`] : []))
    .join("");
}

const wrongChecksum = {
  en: "the file that came has another SHA-256 checksum",
  zh: "下载到的文件的 SHA-256 校验和不对",
};
export const installCurl = { en: "install curl, such as the package curl", zh: "安装 curl，例如软件包 curl" };
const nameMirror = {
  en: "check the network, or name a mirror or a proxy in ~/.m2/settings.xml; then run the command again",
  zh: "检查网络，或在 ~/.m2/settings.xml 里写上镜像或代理；然后再运行一次",
};

function downloadError({ url }: MavenSettings, { path }: PinnedJar, why: Text, hint: Text): StormLabError {
  const from = url.replace(/\/\/[^/]*@/, "//");
  return apacheMavenError({
    what: { en: `${basename(path)} could not be downloaded from ${from}`, zh: `无法从 ${from} 下载 ${basename(path)}` },
    why,
    hint,
  });
}
