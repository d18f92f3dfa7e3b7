/** Provides the executable for hosts, containers and bundles. A git clone builds it as `npm run build:binary` does. */
import { hostExecutableError, isStormLabError, suggest } from "../../../platform/base/index.ts";
import { basename, dirname, join } from "../../../platform/base/paths.ts";
import { localize } from "../../../platform/i18n/index.ts";
import { getLabHome, getPackageFolder, isSingleFile, type Runtime, thisSystem } from "../../../runtime/index.ts";
import { downloadPackages, findPackageSet } from "../../../software/conda/index.ts";
import { readProgramTarget, requireProgram } from "../../../software/index.ts";
import type { CommandContext } from "../../command.ts";
import { createDownloadProgress } from "../shared/jdk-offer.ts";
import { warn } from "../shared/texts.ts";
import { findOwnExecutable, getBuiltPath, isClone } from "./own-executable.ts";

const announcement = {
  en: "build storm-lab as a single executable (takes up to a minute)",
  zh: "正在构建单文件版的 storm-lab，最多需要一分钟",
};
const linesShown = 3;

/**
 * Returns the path of the file for a system, such as `win32-x64`. An executable provides itself, the file that it
 * carries for nodes, or a file beside it. Throws SL-HOST-EXECUTABLE.
 */
export async function requireExecutable(context: CommandContext, runtime: Runtime, system: string): Promise<string> {
  if (isClone()) return buildExecutable(context, runtime, system);
  if (isSingleFile() && system === thisSystem) return process.execPath;
  const executable = findOwnExecutable();
  if (executable !== null && system.startsWith("linux")) {
    const target = await readProgramTarget(runtime, await requireProgram({ runtime, executable }));
    if (target?.processor === (system.endsWith("x64") ? "x86_64" : "aarch64")) return executable;
  }
  const path = isSingleFile() ? join(dirname(process.execPath), basename(getBuiltPath(system))) : getBuiltPath(system);
  if (path !== process.execPath && (await runtime.fs.stat(path))?.kind === "file") return path;
  throw hostExecutableError({
    what: {
      en: `this installation of storm-lab has no executable for ${system}`,
      zh: `当前安装的 storm-lab 没有适用于 ${system} 的可执行文件`,
    },
    why: {
      en: "executables can only be built from a clone of the storm-lab repository",
      zh: "可执行文件只能从 storm-lab 源码构建",
    },
    hint: {
      en: `run this command in a clone, or copy the executable for that system to ${path}`,
      zh: `在源码目录中运行此命令，或将该系统的可执行文件复制到 ${path}`,
    },
  });
}

/**
 * Builds the executable, unless it is newer than the compiled sources, and returns its path. Throws SL-HOST-EXECUTABLE.
 */
export async function buildExecutable(context: CommandContext, runtime: Runtime, system: string): Promise<string> {
  const { fs, processes } = runtime;
  const root = getPackageFolder();
  const path = getBuiltPath(system);
  const built = await fs.stat(path);
  const sources = await fs.stat(join(root, "dist", ".inputs"));
  const isFresh = built !== null && built.modifiedMs >= (sources?.modifiedMs ?? 0);
  if (isFresh && !(await fetchMissingLibraries(context, runtime, path, system))) return path;
  context.stderr.write(`${localize(context.globals.language, announcement)}\n`);
  const args = ["scripts/run.mjs", "scripts/binary.ts", "--for", system, "--progress"];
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
    what: { en: `failed to build ${path}: ${output}`, zh: `无法构建 ${path}：${output}` },
    why: {
      en: "the first build downloads packages from npm and needs 500 MB of disk space",
      zh: "第一次构建需要从 npm 下载软件包，并需要 500 MB 磁盘空间",
    },
    hint: suggest(
      { en: `run \`{0}\` in ${root} to see the full output`, zh: `在 ${root} 中运行 \`{0}\` 查看完整输出` },
      `npm run build:binary -- --for ${system}`,
    ),
  });
}

/** Downloads the libraries if the executable at `path` was built without them. Returns true if it downloaded them. */
async function fetchMissingLibraries(
  context: CommandContext,
  runtime: Runtime,
  path: string,
  system: string,
): Promise<boolean> {
  const set = findPackageSet("libraries", system);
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
