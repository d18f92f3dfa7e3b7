/** The error for a failed download. */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

export const downloadError = defineError({
  code: "SL-DOWNLOAD",
  meaning: {
    en: "A file could not be downloaded or stored, or it does not have the expected checksum.",
    zh: "无法下载或保存某个文件，或者它的校验和与预期不符。",
  },
  hint: {
    en: "Check the network, proxy and mirror, then run the command again. Without internet access, import a bundle.",
    zh: "检查网络、代理和镜像站，然后再运行一次。没有网络时，请导入离线包。",
  },
  exitCode: exitCodes.preflight,
  /** `details.httpStatus` is present if the server has refused the request. */
  describe: (url: string, why: Text, hint: Text | undefined, httpStatus?: string) => {
    const shown = hideSecrets(url).replace(/\?.*/, "");
    return {
      what: { en: `${shown} could not be downloaded`, zh: `无法下载 ${shown}` },
      why: { en: hideSecrets(why.en), zh: hideSecrets(why.zh) },
      ...(hint === undefined ? {} : { hint }),
      details: httpStatus === undefined ? {} : { httpStatus },
    };
  },
});

/** Removes logins from URLs, and the token that a private conda channel has after `/t/`. */
function hideSecrets(text: string): string {
  return text.replaceAll(/[^\s/']*@/g, "").replaceAll(/\/t\/[^/\s]+/g, "/t/…");
}
