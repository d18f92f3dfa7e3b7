/** Offers to download a JDK when a command fails because none is installed. */

import { isStormLabError } from "../../../platform/base/index.ts";
import type { Catalogue } from "../../../platform/i18n/index.ts";
import { getLabHome, thisSystem } from "../../../runtime/index.ts";
import { findJdkSet, listMissingPackages } from "../../../software/conda/index.ts";
import { getJdk, getUserJdksFolder } from "../../../software/index.ts";
import { createAdviceTranslator } from "../../advice.ts";
import type { CommandContext } from "../../command.ts";
import { canPromptAtKeyboard, confirm } from "../cluster/confirm.ts";
import { renderDownload } from "./java-output.ts";

const texts = {
  question: {
    en: "Install JDK {version} in {folder}? The download is {megabytes} MB. Other Java installations are not affected.",
    zh: "要把 JDK {version} 安装到 {folder} 吗？需要下载 {megabytes} MB。原有的 Java 保持不变。",
  },
  started: {
    en: "download the JDK. If this is slow, set {variable} to a mirror (see `storm-lab docs install`)",
    zh: "下载 JDK。如果速度太慢，可用 {variable} 指定镜像站（参见 `storm-lab docs install`）",
  },
  installed: {
    en: "JDK {version} is installed in {folder}. Select this folder in your IDE as well.",
    zh: "JDK {version} 已安装到 {folder}。在 IDE 里也请选择这个文件夹。",
  },
} as const satisfies Catalogue;

/** The number of progress lines per download when the output is not a terminal, as in the dashboard. */
const progressLines = 10;
/** An approximate download size. The exact size is available only from Adoptium's API. */
const temurin = { bytes: 200e6 };

/**
 * Offers and installs the JDK that `error` reports as missing, so that the caller can retry. `isAgreed` skips the
 * prompt. Rethrows `error` if it is unrelated or the offer is not accepted. Also throws the errors of `getJdk`.
 */
export async function offerJdk(context: CommandContext, error: unknown, isAgreed = false): Promise<void> {
  if (!isStormLabError(error) || error.details.neededJdk === undefined) throw error;
  const { globals, stderr, interrupted: signal } = context;
  const t = createAdviceTranslator(texts, globals.language);
  const version = Number(error.details.neededJdk);
  const runtime = context.openRuntime({ name: "jdk", level: "error" });
  const set = findJdkSet(version, thisSystem);
  if (!isAgreed) {
    if (!canPromptAtKeyboard(context)) throw error;
    stderr.write(`${error.messages.what[globals.language]}\n`);
    const missing = set === undefined ? [temurin] : await listMissingPackages(runtime, getLabHome(), [set]);
    const megabytes = Math.ceil(missing.reduce((sum, { bytes }) => sum + bytes, 0) / 1e6);
    if (!(await confirm(context, t("question", { version, megabytes, folder: getUserJdksFolder(runtime) }), true)))
      throw error;
  }
  stderr.write(
    `${t("started", { variable: set === undefined ? "STORM_LAB_JDK_MIRROR" : "STORM_LAB_CONDA_MIRROR" })}\n`,
  );
  using progress = createDownloadProgress(context);
  const folder = await getJdk(runtime, getLabHome(), version, { signal, onProgress: progress.show });
  stderr.write(`${t("installed", { version, folder })}\n\n`);
}

/** Draws a progress bar for each download or copy. Disposing finishes the line of an incomplete bar. */
export function createDownloadProgress(context: CommandContext, text?: "copying") {
  const { stderr } = context;
  let lastPart = progressLines;
  return {
    show: (receivedBytes: number, totalBytes: number): void => {
      const line = renderDownload(context, receivedBytes, totalBytes, text);
      const part = Math.floor((receivedBytes / totalBytes) * progressLines);
      if (stderr.interactive) stderr.write(`\r${line}${part === progressLines ? "\n" : ""}`);
      else if (part !== lastPart) stderr.write(`${line}\n`);
      lastPart = part;
    },
    [Symbol.dispose]: () => {
      if (stderr.interactive && lastPart < progressLines) stderr.write("\n");
    },
  };
}
