/** Runs `storm-lab bundle export` and `storm-lab bundle import`, and prints their results. */

import { homedir } from "node:os";
import { basename, resolve } from "node:path";
import { exportBundle, type Installation, importBundle } from "../../../provision/bundle/index.ts";
import { quoteShellArg } from "../../platform/base/index.ts";
import { getPackageFolder, isSingleFile, realFileSystem } from "../../runtime/index.ts";
import type { CommandContext } from "../command.ts";
import type { SubcommandInput } from "../define-command.ts";
import type { bundleCommand } from "./bundle.ts";
import { openProvisionContext } from "./cluster/provision-context.ts";
import { getCommandTranslator, printResult } from "./texts.ts";

export async function runExport(
  context: CommandContext,
  { args, options }: SubcommandInput<typeof bundleCommand, "export">,
): Promise<void> {
  const translate = getCommandTranslator(context);
  const java = options.java;
  const result = await exportBundle(openProvisionContext(context, "bundle"), describeInstallation(), {
    file: resolve(args.file),
    system: options.for,
    clusterFile: options.file === undefined ? undefined : resolve(options.file),
    java,
    onJavaDownload: () => context.stderr.write(`${translate("bundleGetsJava")}\n`),
    signal: context.interrupted,
  });
  const megabytes = Math.ceil(result.bytes / 1024 / 1024);
  const written = translate("bundleWritten", { ...result, count: result.files, megabytes });
  const next = java
    ? translate("bundleNextJava", { file: quoteShellArg(basename(result.file)) })
    : translate("bundleNext");
  printResult(context, { v: 1, type: "bundle", ...result }, `${written}\n\n${translate("next")}  ${next}\n`);
}

export async function runImport(
  context: CommandContext,
  { args, options }: SubcommandInput<typeof bundleCommand, "import">,
): Promise<void> {
  const translate = getCommandTranslator(context);
  const result = await importBundle(openProvisionContext(context, "bundle"), describeInstallation(), {
    file: resolve(args.file),
    folder: resolve(options.dir),
  });
  const { folder, files, software, maven } = result;
  const lines = [
    ...software.map((home) => translate("softwareInstalled", { home })),
    ...(maven === null ? [] : [translate("mavenInstalled", { folder: maven })]),
    translate("unpacked", { count: files, folder }),
  ];
  const text = `${lines.join("\n")}\n\n${translate("next")}  ${folder}/storm-lab up\n`;
  printResult(context, { v: 1, type: "bundle", ...result }, text);
}

function describeInstallation(): Installation {
  return {
    packageFolder: getPackageFolder(),
    system: `${process.platform}-${process.arch}`,
    singleFile: isSingleFile() ? process.execPath : null,
    userHome: homedir(),
    fs: realFileSystem,
  };
}
