/** Runs `storm-lab bundle export` and `storm-lab bundle import`, and prints their results. */

import { exportBundle, type Installation, importBundle } from "../../../../provision/bundle/index.ts";
import { formatScriptCommand, quoteTypedArg } from "../../../platform/base/index.ts";
import { basename, resolve } from "../../../platform/base/paths.ts";
import { type Catalogue, createTranslator } from "../../../platform/i18n/index.ts";
import { getPackageFolder, isSingleFile, realFileSystem, thisSystem } from "../../../runtime/index.ts";
import type { CommandContext } from "../../command.ts";
import type { SubcommandInput } from "../../define-command.ts";
import { openProvisionContext } from "../cluster/provision-context.ts";
import { createDownloadProgress } from "../shared/jdk-offer.ts";
import { getCommandTranslator, printResult, warn } from "../shared/texts.ts";
import type { bundleCommand } from "./bundle.ts";

const texts = {
  bundleWritten: {
    en: "wrote {file}: {count|file}, {megabytes} MB, for {platform} {arch}",
    zh: "已写入 {file}：{count} 个文件，{megabytes} MB，适用于 {platform} {arch}",
  },
  bundleNext: {
    en: "storm-lab bundle import FILE   or, if storm-lab is not installed, tar xzf FILE",
    zh: "storm-lab bundle import FILE   还没有 storm-lab 的机器上用 tar xzf FILE",
  },
  bundleNextWindows: {
    en: "on each machine, extract {file}; then, in its folder:   .\\storm-lab path add",
    zh: "在每台机器上解压 {file}，然后在解压出的文件夹里运行：   .\\storm-lab path add",
  },
  bundleNextWindowsJava: {
    en: "on each machine, extract {file} into the folder that holds it; then, there:   .\\storm-lab bundle import {file} --dir lab",
    zh: "在每台机器上，把 {file} 解压到它所在的文件夹，然后在那里运行：   .\\storm-lab bundle import {file} --dir lab",
  },
  bundleNextJava: {
    en: "on each machine, in an empty folder with this file:   tar xzf {file} && ./storm-lab bundle import {file} --dir lab",
    zh: "在每台机器上，把这个文件放进一个空文件夹，然后：   tar xzf {file} && ./storm-lab bundle import {file} --dir lab",
  },
  bundleNextSingleFile: {
    en: "on each student's machine:   tar xzf {file} storm-lab && ./storm-lab bundle import {file}",
    zh: "在每名学生的机器上：   tar xzf {file} storm-lab && ./storm-lab bundle import {file}",
  },
  bundleGetsJava: {
    en: "get Apache Storm, Kafka and the other programs of the labs (up to 900 MB); the first time takes some minutes",
    zh: "获取 Apache Storm、Kafka 和实验需要的其他程序（最多 900 MB）；第一次需要几分钟",
  },
  bundleWithoutMaven: {
    en: "no Maven runs on JDK 17 here, so the bundle lacks Maven's plugins. The labs work, but mvn will need a network",
    zh: "本机没有运行在 JDK 17 上的 Maven，所以离线包不含 Maven 的插件。实验不受影响，但使用 mvn 时需要网络",
  },
  packagesImported: { en: "programs for nodes: {count|package}", zh: "供节点使用的程序：{count} 个软件包" },
  programKept: {
    en: "the installed storm-lab is unchanged; use --dir to unpack the bundled one",
    zh: "继续使用当前的 storm-lab；加 --dir 可以解压出离线包里的那一份",
  },
  jdkInstalled: { en: "the JDK: {folder}", zh: "JDK：{folder}" },
  mavenInstalled: { en: "files for Maven: {folder}", zh: "Maven 需要的文件：{folder}" },
  softwareInstalled: { en: "Apache's programs: {home}", zh: "Apache 的程序：{home}" },
  unpacked: { en: "unpacked {count|file} into {folder}", zh: "已把 {count} 个文件解压到 {folder}" },
} as const satisfies Catalogue;

export async function runExport(
  context: CommandContext,
  { args, options }: SubcommandInput<typeof bundleCommand, "export">,
): Promise<void> {
  const translate = createTranslator(texts, context.globals.language);
  const { java, jdk } = options;
  using progress = createDownloadProgress(context);
  const result = await exportBundle(openProvisionContext(context, "bundle"), describeInstallation(), {
    file: resolve(args.file),
    system: options.for,
    clusterFile: options.file === undefined ? undefined : resolve(options.file),
    java,
    jdk,
    onProgress: progress.show,
    onJavaDownload: (hasMaven) => {
      if (!hasMaven) warn(context, translate("bundleWithoutMaven"));
      context.stderr.write(`${translate("bundleGetsJava")}\n`);
    },
    signal: context.interrupted,
  });
  const megabytes = Math.ceil(result.bytes / 1024 / 1024);
  const written = translate("bundleWritten", { ...result, count: result.files, megabytes });
  const keys = result.platform === "win32" ? windowsKeys : posixKeys;
  const key = java || jdk || options.file !== undefined ? keys.java : keys.plain;
  const next = translate(isSingleFile() ? "bundleNextSingleFile" : key, { file: quoteTypedArg(basename(result.file)) });
  printResult(
    context,
    { v: 1, type: "bundle", ...result },
    `${written}\n\n${getCommandTranslator(context)("next")}  ${next}\n`,
  );
}

const posixKeys = { plain: "bundleNext", java: "bundleNextJava" } as const;
const windowsKeys = { plain: "bundleNextWindows", java: "bundleNextWindowsJava" } as const;

export async function runImport(
  context: CommandContext,
  { args, options }: SubcommandInput<typeof bundleCommand, "import">,
): Promise<void> {
  const translate = createTranslator(texts, context.globals.language);
  const result = await importBundle(openProvisionContext(context, "bundle"), describeInstallation(), {
    file: resolve(args.file),
    folder: options.dir === undefined && isSingleFile() ? null : resolve(options.dir ?? "storm-lab"),
    signal: context.interrupted,
  });
  const { folder, files, software, packages, maven, jdk } = result;
  const lines = [
    ...software.map((home) => translate("softwareInstalled", { home })),
    ...(maven === null ? [] : [translate("mavenInstalled", { folder: maven })]),
    ...(packages === 0 ? [] : [translate("packagesImported", { count: packages })]),
    ...(jdk === null ? [] : [translate("jdkInstalled", { folder: jdk })]),
    folder === null ? translate("programKept") : translate("unpacked", { count: files, folder }),
  ];
  const next =
    folder === null
      ? context.formatCommand("storm-lab init")
      : `${formatScriptCommand(folder, "storm-lab", process.env)} up`;
  const text = `${lines.join("\n")}\n\n${getCommandTranslator(context)("next")}  ${next}\n`;
  printResult(context, { v: 1, type: "bundle", ...result }, text);
}

function describeInstallation(): Installation {
  return {
    packageFolder: getPackageFolder(),
    system: thisSystem,
    singleFile: isSingleFile() ? process.execPath : null,
    fs: realFileSystem,
  };
}
