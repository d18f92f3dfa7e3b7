/** Builds the single executable from a git clone, as `npm run build:binary` does. Hosts and containers need it. */
import { hostExecutableError, isStormLabError, suggest } from "../../../platform/base/index.ts";
import { join } from "../../../platform/base/paths.ts";
import { localize } from "../../../platform/i18n/index.ts";
import { getLabHome, getPackageFolder, type Runtime } from "../../../runtime/index.ts";
import { downloadPackages, findPackageSet } from "../../../tools/conda/index.ts";
import { readProgramTarget } from "../../../tools/index.ts";
import type { CommandContext } from "../../command.ts";
import { createDownloadProgress } from "../shared/jdk-offer.ts";
import { warn } from "../shared/texts.ts";

const announcement = {
  en: "build storm-lab as one file for the nodes; this takes up to a minute",
  zh: "正在为节点构建单文件版的 storm-lab，最多需要一分钟",
};
const linesShown = 3;

/**
 * Builds the executable, unless it is newer than the compiled sources, and returns its path. Throws SL-HOST-EXECUTABLE.
 */
export async function buildExecutable(
  context: CommandContext,
  runtime: Runtime,
  arch: string = process.arch,
): Promise<string> {
  const { fs, processes } = runtime;
  const root = getPackageFolder();
  const path = join(root, "dist", arch === process.arch ? "storm-lab" : `storm-lab-${arch}`);
  const built = await fs.stat(path);
  const sources = await fs.stat(join(root, "dist", ".inputs"));
  const isFresh = built !== null && built.modifiedMs >= (sources?.modifiedMs ?? 0);
  if (isFresh && !(await fetchMissingLibraries(context, runtime, path, arch))) return path;
  context.stderr.write(`${localize(context.globals.language, announcement)}\n`);
  const args = ["scripts/run.mjs", "scripts/binary.ts", "--arch", arch, "--progress"];
  const env = { STORM_LAB_LANG: context.globals.language };
  const child = await processes.spawn({ program: process.execPath, args, cwd: root, env, output: "pipe" });
  const lines: string[] = [];
  using progress = createDownloadProgress(context);
  child.onOutput((_stream, line) => {
    // The build script reports the download progress of its libraries in this format.
    const bytes = /^bytes (\d+) (\d+)$/.exec(line);
    if (bytes !== null) progress.show(Number(bytes[1]), Number(bytes[2]));
    else if (line.startsWith("· ")) context.stderr.write(`${line}\n`);
    else lines.push(line.trim());
  });
  if ((await child.exited).code === 0) return path;
  const output = lines
    .filter((line) => line !== "")
    .slice(-linesShown)
    .join(" · ");
  throw hostExecutableError({
    what: { en: `${path} could not be built: ${output}`, zh: `无法构建 ${path}：${output}` },
    why: {
      en: "the first build fetches a package from npm, and needs 500 MB on the disk",
      zh: "第一次构建需要从 npm 下载一个包，并需要 500 MB 磁盘空间",
    },
    hint: suggest(
      { en: `{0}   in ${root} shows all its output`, zh: `在 ${root} 里运行   {0}   可以看到全部输出` },
      "npm run build:binary",
    ),
  });
}

/** Downloads the libraries if the executable at `path` was built without them. Returns true if it downloaded them. */
async function fetchMissingLibraries(
  context: CommandContext,
  runtime: Runtime,
  path: string,
  arch: string,
): Promise<boolean> {
  const set = findPackageSet("libraries", `linux-${arch}`);
  if (set === undefined || (await readProgramTarget(runtime, path))?.hasLibraries !== false) return false;
  try {
    using progress = createDownloadProgress(context);
    await downloadPackages(runtime, getLabHome(), [set], { signal: context.interrupted, onProgress: progress.show });
    return true;
  } catch (error) {
    if (!isStormLabError(error)) throw error;
    const { what } = error.messages;
    const text = {
      en: `${path} will not run on CentOS 7: ${what.en}`,
      zh: `${path} 不能在 CentOS 7 上运行：${what.zh}`,
    };
    warn(context, localize(context.globals.language, text));
    return false;
  }
}
