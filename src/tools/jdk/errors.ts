/** Says why a JDK cannot be downloaded or unpacked. */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

export const jdkDownloadError = defineError({
  code: "SL-JDK-DOWNLOAD",
  meaning: {
    en: "Eclipse Temurin could not be downloaded, or the file does not have the checksum that its makers publish.",
    zh: "无法下载 Eclipse Temurin，或者文件的校验和与官方公布的不符。",
  },
  hint: {
    en: "Check the network, or set STORM_LAB_JDK_MIRROR to a mirror's folder Adoptium. Or unpack a JDK into ~/.jdks yourself.",
    zh: "检查网络，或把 STORM_LAB_JDK_MIRROR 设为镜像站的 Adoptium 目录。也可以自己把 JDK 解压到 ~/.jdks。",
  },
  exitCode: exitCodes.preflight,
  describe: (url: string, why: Text, hint?: Text) => {
    const shown = url.replace(/^(\w+:\/\/)?[^/]*@/, "$1").replace(/\?.*/, "");
    return {
      what: { en: `the JDK could not be downloaded from ${shown}`, zh: `无法从 ${shown} 下载 JDK` },
      why,
      ...(hint === undefined ? {} : { hint }),
    };
  },
});

export const jdkUnpackError = defineError({
  code: "SL-JDK-UNPACK",
  meaning: {
    en: "The archive of a JDK could not be unpacked, or its Java does not run on that machine.",
    zh: "无法解压 JDK 的压缩包，或者其中的 Java 不能在那台机器上运行。",
  },
  hint: {
    en: "Correct what the message names, such as a full disk. Or install JDK 17 with the system's package manager.",
    zh: "解决消息指出的问题，例如磁盘已满。或者用系统的包管理器安装 JDK 17。",
  },
  exitCode: exitCodes.preflight,
  /** `place`: the JDK's folder, with its host if that is not this machine. */
  describe: (place: string, why: Text) => ({
    what: { en: `the JDK could not be installed at ${place}`, zh: `无法把 JDK 安装到 ${place}` },
    why,
  }),
});
