/** The errors of `storm-lab bundle`. */
import {
  apacheMavenError,
  defineError,
  exitCodes,
  type StormLabError,
  suggest,
  verbatim,
} from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";

const invalidBundleError = defineError({
  code: "SL-BUNDLE-DAMAGED",
  meaning: {
    en: "A bundle is truncated, corrupted or unreadable, or contains a file that export does not write.",
    zh: "离线包无法读取、在传输中被截断或改动，或含有不是 export 写入的内容。",
  },
  hint: { en: "copy it again, and compare the file sizes", zh: "再复制一次，并比较文件大小" },
});

export function bundleDamagedError(file: string, why: Text): StormLabError {
  return invalidBundleError({
    what: { en: `${file} was not unpacked: ${why.en}`, zh: `没有解压 ${file}：${why.zh}` },
    why: {
      en: "it was truncated or corrupted in transfer, or storm-lab bundle export did not write it",
      zh: "它在传输中被截断或改动了，或者它不是 storm-lab bundle export 生成的",
    },
    exitCode: exitCodes.preflight,
  });
}

export const pathOccupiedError = defineError({
  code: "SL-BUNDLE-EXISTS",
  meaning: { en: "The file or folder for a bundle already exists.", zh: "离线包的目标文件或目标文件夹已经存在。" },
  hint: {
    en: "move it away; or give export another file name, or import another --dir",
    zh: "把它移走；或给 export 换一个文件名，给 import 换一个 --dir",
  },
  exitCode: exitCodes.conflict,
  describe: (path: string) => ({
    what: { en: `${path} already exists`, zh: `${path} 已经存在` },
    why: { en: "the bundle command never overwrites files", zh: "bundle 不会覆盖任何东西" },
  }),
});

const bundleLacksError = defineError({
  code: "SL-BUNDLE-INCOMPLETE",
  meaning: {
    en: "A package or a built file that the program needs is not installed here, so a bundle of it would not work.",
    zh: "本机缺少程序依赖的包或构建产物，这样生成的离线包无法使用。",
  },
  hint: suggest({ en: "{0}   then: npm run build", zh: "{0}   然后运行：npm run build" }, "npm ci"),
  exitCode: exitCodes.preflight,
});

export function bundleIncompleteError(name: string): StormLabError {
  return bundleLacksError({
    what: {
      en: `${name} is not installed beside storm-lab, so a bundle would not work`,
      zh: `${name} 没有和 storm-lab 装在一起，生成的离线包将无法使用`,
    },
    why: {
      en: "packages were removed or left out, or this checkout was not built",
      zh: "有包被删除或跳过，或这份源码还没有构建",
    },
  });
}

export function notBuiltError(why: Text): StormLabError {
  return apacheMavenError({
    what: { en: "Maven could not get the files for Java projects", zh: "Maven 无法获取 Java 项目需要的文件" },
    why,
    hint: {
      en: "check the network, and the mirror in ~/.m2/settings.xml",
      zh: "检查网络，以及 ~/.m2/settings.xml 里的镜像",
    },
  });
}

export const bundleNotNeededError = defineError({
  code: "SL-BUNDLE-NEEDLESS",
  meaning: {
    en: "A bundle of the single executable without --java, --jdk or --file would hold only that file.",
    zh: "不加 --java、--jdk 或 --file 时，单文件版的离线包里只会有它自己。",
  },
  hint: { en: "Copy the file.", zh: "直接复制这个文件。" },
  exitCode: exitCodes.usage,
  describe: (executable: string) => ({
    what: { en: "this storm-lab is already a single file", zh: "这个 storm-lab 本身就是单个文件" },
    why: {
      en: "without --java, --jdk or --file, the bundle would contain nothing else",
      zh: "不加 --java、--jdk 或 --file，离线包里就没有别的内容",
    },
    hint: {
      en: `copy ${executable} to the other machines, or add --java`,
      zh: `把 ${executable} 复制到其他机器上，或者加上 --java`,
    },
  }),
});

/** `output` is the first line that the failed program printed, or null if the program is not installed. */
export function nodeUnavailableError(system: string, output: string | null): StormLabError {
  return bundleLacksError({
    what: { en: `the Node for ${system} could not be fetched`, zh: `无法下载 ${system} 的 Node` },
    why: output === null ? { en: "npm is not installed", zh: "没有安装 npm" } : verbatim(output),
    hint: { en: "export on a machine with npm and a network", zh: "在有 npm 和网络的机器上导出" },
  });
}

export function bundleUnreadableError(file: string, error: NodeJS.ErrnoException): StormLabError {
  return invalidBundleError({
    what: { en: `${file} cannot be read (${error.code})`, zh: `无法读取 ${file}（${error.code}）` },
    why: {
      en: "it does not exist, is a folder, or belongs to another user",
      zh: "它不存在、是个文件夹，或者属于别的用户",
    },
    hint: { en: "give the path of the archive that bundle export wrote", zh: "给出 bundle export 生成的压缩包的路径" },
    exitCode: exitCodes.usage,
  });
}

export function otherSystemError(own: string, wanted: string): StormLabError {
  return bundleLacksError({
    what: { en: `this storm-lab cannot make a bundle for ${wanted}`, zh: `这个 storm-lab 无法制作 ${wanted} 的离线包` },
    why: { en: `it is one file that runs only on ${own}`, zh: `它是只能在 ${own} 上运行的单个文件` },
    hint: {
      en: "leave out --for, or export from a clone or from an archive of storm-lab",
      zh: "去掉 --for，或者用 storm-lab 的源码或压缩包版本来导出",
    },
  });
}

export const bundleWriteError = defineError({
  code: "SL-BUNDLE-WRITE",
  meaning: {
    en: "The files of a bundle cannot be written: the disk is full, or the folder belongs to somebody else.",
    zh: "无法写入离线包里的文件：磁盘已满，或者文件夹属于别的用户。",
  },
  hint: {
    en: "free 2 GB on that disk, or choose other folders with --dir and STORM_LAB_HOME",
    zh: "在那个磁盘上腾出 2 GB，或者用 --dir 和 STORM_LAB_HOME 换成别的文件夹",
  },
  exitCode: exitCodes.preflight,
  describe: (cause: Error) => ({
    what: { en: "the bundle cannot be unpacked", zh: "无法解压离线包" },
    why: verbatim(cause.message),
    cause,
  }),
});
