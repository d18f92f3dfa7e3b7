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

export const invalidBundleError = defineError({
  code: "SL-BUNDLE-DAMAGED",
  meaning: {
    en: "A bundle was cut off or changed on its way, holds something that export does not write, or cannot be read.",
    zh: "离线包无法读取、在传输中被截断或改动，或含有不是 export 写入的内容。",
  },
  hint: { en: "copy it once more, and compare the sizes", zh: "再复制一次，并比较文件大小" },
});

export function bundleDamagedError(file: string, why: Text): StormLabError {
  return invalidBundleError({
    what: { en: `${file} was not unpacked: ${why.en}`, zh: `没有解压 ${file}：${why.zh}` },
    why: {
      en: "it was cut off or changed on its way, or storm-lab bundle export did not write it",
      zh: "它在传输中被截断或改动了，或者它不是 storm-lab bundle export 生成的",
    },
    exitCode: exitCodes.preflight,
  });
}

export const pathOccupiedError = defineError({
  code: "SL-BUNDLE-EXISTS",
  meaning: { en: "The file or folder for a bundle exists already.", zh: "离线包的目标文件或目标文件夹已经存在。" },
  hint: {
    en: "move it away; or give export another file name, or import another --dir",
    zh: "把它移走；或给 export 换一个文件名，给 import 换一个 --dir",
  },
  exitCode: exitCodes.conflict,
  describe: (path: string) => ({
    what: { en: `${path} is there already`, zh: `${path} 已经存在` },
    why: { en: "bundle overwrites nothing", zh: "bundle 不会覆盖任何东西" },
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
    hint: { en: "export on a machine with JDK 17, Maven and a network", zh: "在有 JDK 17、Maven 和网络的机器上导出" },
  });
}

export const bundleNotNeededError = defineError({
  code: "SL-BUNDLE-NEEDLESS",
  meaning: {
    en: "The single executable needs no bundle: it is one file that needs nothing else.",
    zh: "单文件版的 storm-lab 不依赖其他文件，不需要再打包。",
  },
  hint: { en: "Copy the file.", zh: "直接复制这个文件。" },
  exitCode: exitCodes.usage,
  describe: (executable: string) => ({
    what: { en: "this storm-lab is one file already", zh: "这个 storm-lab 本身就是单个文件" },
    why: {
      en: "you can copy this file; only an installed package needs a bundle",
      zh: "直接复制这个文件即可；只有用 npm 安装的 storm-lab 才需要打包",
    },
    hint: { en: `copy ${executable} to the other machines`, zh: `把 ${executable} 复制到其他机器上` },
  }),
});

/** `output`: the first line of the program that has failed. Null means that it is not installed. */
export function nodeUnavailableError(system: string, output: string | null): StormLabError {
  return bundleLacksError({
    what: { en: `the Node for ${system} could not be fetched`, zh: `无法下载 ${system} 的 Node` },
    why: output === null ? { en: "npm is not installed", zh: "没有安装 npm" } : verbatim(output),
    hint: { en: "export on a machine with npm and a network", zh: "在有 npm 和网络的机器上导出" },
  });
}
