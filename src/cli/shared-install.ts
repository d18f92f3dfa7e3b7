/** Before a command runs, links the class's shared installation into the student's home, if the machine has one. */
import { existsSync, statSync } from "node:fs";
import { translateErrorMessage } from "../platform/base/index.ts";
import { dirname } from "../platform/base/paths.ts";
import {
  getLabHome,
  getLinkRecordPath,
  getSelfCommand,
  getSharedManifestPath,
  isSingleFile,
  systemFeatures,
} from "../runtime/index.ts";
import type { CommandContext } from "./command.ts";
import { warn } from "./commands/shared/texts.ts";

/** Where an installation is found even if storm-lab itself is installed elsewhere. */
const usualFolder = "/opt/storm-lab";

/** Never rejects. A problem only causes a warning, because the command can download what it needs instead. */
export async function useSharedInstall(context: CommandContext): Promise<void> {
  if (!systemFeatures.hasPosixTools) return;
  const labHome = getLabHome();
  const program = getSelfCommand().at(-1) ?? "";
  const candidates = [...(isSingleFile() ? [dirname(program)] : []), usualFolder];
  if (![...candidates.map(getSharedManifestPath), getLinkRecordPath(labHome)].some(existsSync)) return;
  try {
    const { linkSharedInstall } = await import("../software/shared-install/index.ts");
    const runtime = context.openRuntime({ name: "shared-install", level: "error", keepsFilesPrivate: true });
    // The owner of storm-lab itself can already run any code as this student.
    const owners = [process.geteuid?.() ?? 0, statSync(program).uid];
    const refused = await linkSharedInstall(runtime, { labHome, candidates, owners });
    if (refused === null) return;
    const { folder, path } = refused;
    warn(context, {
      en:
        `ignoring the shared installation in ${folder}, because other accounts can modify ${path}. ` +
        "Ask your administrator to make it writable only by root",
      zh: `已忽略 ${folder} 里的共享安装，因为其他账户可以修改 ${path}。请让管理员把它设为只有 root 可写`,
    });
  } catch (error) {
    warn(context, {
      en: `cannot use the shared installation: ${translateErrorMessage(error, "en")}`,
      zh: `无法使用共享安装：${translateErrorMessage(error, "zh")}`,
    });
  }
}
