/** Runs `storm-lab bundle export` and `storm-lab bundle import`, and prints their results. */

import { exportBundle, type Installation, importBundle } from "../../../provision/bundle/index.ts";
import { formatScriptCommand, quoteTypedArg } from "../../platform/base/index.ts";
import { basename, resolve } from "../../platform/base/paths.ts";
import { getHomeFolder, getPackageFolder, isSingleFile, realFileSystem, thisSystem } from "../../runtime/index.ts";
import type { CommandContext } from "../command.ts";
import type { SubcommandInput } from "../define-command.ts";
import type { bundleCommand } from "./bundle.ts";
import { openProvisionContext } from "./cluster/provision-context.ts";
import { createDownloadProgress } from "./jdk-offer.ts";
import { getCommandTranslator, printResult } from "./texts.ts";

export async function runExport(
  context: CommandContext,
  { args, options }: SubcommandInput<typeof bundleCommand, "export">,
): Promise<void> {
  const translate = getCommandTranslator(context);
  const { java, jdk } = options;
  using progress = createDownloadProgress(context);
  const result = await exportBundle(openProvisionContext(context, "bundle"), describeInstallation(), {
    file: resolve(args.file),
    system: options.for,
    clusterFile: options.file === undefined ? undefined : resolve(options.file),
    java,
    jdk,
    onJdkProgress: progress.show,
    onJavaDownload: () => context.stderr.write(`${translate("bundleGetsJava")}\n`),
    signal: context.interrupted,
  });
  const megabytes = Math.ceil(result.bytes / 1024 / 1024);
  const written = translate("bundleWritten", { ...result, count: result.files, megabytes });
  const keys = result.platform === "win32" ? windowsKeys : posixKeys;
  const next = translate(java || jdk ? keys.java : keys.plain, { file: quoteTypedArg(basename(result.file)) });
  printResult(context, { v: 1, type: "bundle", ...result }, `${written}\n\n${translate("next")}  ${next}\n`);
}

const posixKeys = { plain: "bundleNext", java: "bundleNextJava" } as const;
const windowsKeys = { plain: "bundleNextWindows", java: "bundleNextWindowsJava" } as const;

export async function runImport(
  context: CommandContext,
  { args, options }: SubcommandInput<typeof bundleCommand, "import">,
): Promise<void> {
  const translate = getCommandTranslator(context);
  const result = await importBundle(openProvisionContext(context, "bundle"), describeInstallation(), {
    file: resolve(args.file),
    folder: resolve(options.dir),
  });
  const { folder, files, software, maven, jdk } = result;
  const lines = [
    ...software.map((home) => translate("softwareInstalled", { home })),
    ...(maven === null ? [] : [translate("mavenInstalled", { folder: maven })]),
    ...(jdk === null ? [] : [translate("jdkInstalled", { folder: jdk })]),
    translate("unpacked", { count: files, folder }),
  ];
  const text = `${lines.join("\n")}\n\n${translate("next")}  ${formatScriptCommand(folder, "storm-lab", process.env)} up\n`;
  printResult(context, { v: 1, type: "bundle", ...result }, text);
}

function describeInstallation(): Installation {
  return {
    packageFolder: getPackageFolder(),
    system: thisSystem,
    singleFile: isSingleFile() ? process.execPath : null,
    userHome: getHomeFolder(),
    fs: realFileSystem,
  };
}
