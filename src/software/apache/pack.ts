/** Packs an Apache program into one archive, for uploading to hosts. */

import { hostFileError, must, type StormLabError } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
import { type TarContent, type TarEntry, writeTar } from "../../platform/base/tar.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { listFiles, type Runtime, systemFeatures } from "../../runtime/index.ts";
import { readChunks, writeChunks } from "../local-file.ts";
import { runTool } from "../tool.ts";
import { unpackTar } from "../unpack-tar.ts";

/** The folders that daemons and workers read; extlib is for jars of the cluster's owner. */
const neededFolders = ["lib", "lib-common", "lib-worker", "extlib", "extlib-daemon"];

/** Packs the program in `home` into the archive `file`. Throws SL-HOST-FILE. */
export async function packSoftware(runtime: Runtime, home: string, file: string): Promise<void> {
  // Some Windows versions lack `tar`.
  if (!systemFeatures.hasPosixTools)
    return writeChunks(runtime, file, writeTar(await listSoftwareEntries(runtime, home)));
  const folders: string[] = [];
  for (const name of neededFolders) {
    const real = await runtime.fs.realPath(`${home}/${name}`);
    if (real === null) continue;
    // The folders may be links into a shared installation, and tar would store only the link.
    const isBeside = real === (await runtime.fs.realPath(`${dirname(real)}/${name}`));
    folders.push("-C", isBeside ? dirname(real) : home, name);
  }
  // The jars are compressed already.
  const run = await runTool(runtime, "tar", ["-cf", file, ...folders]);
  if (run?.code === 0) return;
  await runtime.fs.remove(file);
  throw tarFailedError({ en: `${home} cannot be packed`, zh: `无法打包 ${home}` }, run?.output ?? "tar: not found");
}

/** Lists the files that the program in `home` needs, relative to it. A folder that is a link to `lib` is left out. */
export async function listSoftwareFiles({ fs }: Runtime, home: string): Promise<string[]> {
  const lib = await fs.realPath(`${home}/lib`);
  const paths: string[] = [];
  for (const folder of neededFolders)
    if (folder === "lib" || (await fs.realPath(`${home}/${folder}`)) !== lib)
      for (const name of await listFiles(fs, `${home}/${folder}`)) paths.push(`${folder}/${name}`);
  return paths;
}

/** Returns the files of `listSoftwareFiles` for `writeTar`, which streams them as `readChunks` does. */
export async function listSoftwareEntries(
  runtime: Runtime,
  home: string,
): Promise<(TarEntry & { content: TarContent })[]> {
  const entries = (await listSoftwareFiles(runtime, home)).map(async (path) => {
    const { size } = must(await runtime.fs.stat(`${home}/${path}`), path);
    const bytes = () => readChunks(runtime, `${home}/${path}`);
    return { path, mode: 0o644, content: { kind: "file", size, bytes } } as const;
  });
  return Promise.all(entries);
}

/** Unpacks `HOME.tar`, and removes it. Throws SL-HOST-FILE. */
export async function unpackSoftware(runtime: Runtime, home: string): Promise<void> {
  if (!systemFeatures.hasPosixTools) return unpackFiles(runtime, home);
  const run = await runTool(runtime, "sh", ["-c", unpackScript, "sh", home]);
  if (run?.code !== 0) throw unpackError(home, run?.output ?? "sh: not found");
}

/** The equivalent of `unpackScript` for systems without a POSIX shell. */
async function unpackFiles({ fs }: Runtime, home: string): Promise<void> {
  await Promise.all([fs.remove(`${home}.new`), fs.remove(home)]);
  if (!(await unpackTar(fs, await fs.readFile(`${home}.tar`), `${home}.new`))) throw unpackError(home, "it is damaged");
  await fs.rename(`${home}.new`, home);
  await fs.remove(`${home}.tar`);
}

/** Unpacks $1.tar atomically into the folder $1. Also adds the link that `listSoftwareFiles` leaves out. */
export const unpackScript = `rm -rf "$1.new" "$1" && mkdir "$1.new" && tar -xof "$1.tar" -C "$1.new" &&
{ [ -e "$1.new/lib-worker" ] || ! ls "$1.new"/lib/storm-client-*.jar >/dev/null 2>&1 || ln -s lib "$1.new/lib-worker"; } &&
mv "$1.new" "$1" && rm "$1.tar"`;

/** The error for an archive that cannot be unpacked. `on` is the host's name. Default: this machine. */
export function unpackError(home: string, output: string, on?: string): StormLabError {
  const where = on === undefined ? { en: "", zh: "" } : { en: ` on ${on}`, zh: `在 ${on} 上` };
  return tarFailedError(
    { en: `${home}.tar cannot be unpacked${where.en}`, zh: `无法${where.zh}解压 ${home}.tar` },
    output,
  );
}

function tarFailedError(what: Text, output: string): StormLabError {
  return hostFileError({
    what,
    why: { en: `tar failed: ${output}`, zh: `tar 报错：${output}` },
    hint: {
      en: "free up space on that disk or install tar, then run the command again",
      zh: "请释放磁盘空间或安装 tar，然后重新运行命令",
    },
  });
}
