/** The errors of installing programs from conda packages. */
import { defineError, exitCodes, verbatim } from "../../platform/base/index.ts";

export const packageInstallError = defineError({
  code: "SL-PACKAGE-INSTALL",
  meaning: {
    en: "A downloaded program, such as a JDK or Redis, could not be unpacked, or it does not run on that machine.",
    zh: "无法解压下载的程序（例如 JDK 或 Redis），或者它不能在那台机器上运行。",
  },
  hint: {
    en: `Fix the reported problem, such as a full disk, and run the command again. Alternatively, install the program on \
that machine yourself.`,
    zh: "解决消息指出的问题（例如磁盘已满），然后再运行一次。也可以自己在那台机器上安装这个程序。",
  },
  exitCode: exitCodes.preflight,
  /** `place`: the program's folder, with its host if that is not this machine. */
  describe: (title: string, place: string, message: string) => ({
    what: { en: `${title} could not be installed at ${place}`, zh: `无法把 ${title} 安装到 ${place}` },
    why: verbatim(message),
  }),
});

export const condarcError = defineError({
  code: "SL-CONDARC",
  meaning: {
    en: "A .condarc file is not valid YAML. storm-lab reads it to find your mirror and your proxy.",
    zh: "某个 .condarc 文件不是合法的 YAML。storm-lab 从这个文件读取你的镜像站和代理。",
  },
  hint: { en: "Correct or rename the file.", zh: "请更正或重命名该文件。" },
  exitCode: exitCodes.preflight,
  describe: (path: string, message: string) => ({
    what: { en: `cannot read the mirror settings from ${path}`, zh: `无法从 ${path} 读取镜像站配置` },
    why: verbatim(message),
  }),
});
