/** Handles a double click on storm-lab.exe, which starts it without arguments in a console of its own. */
import { listClusterNames } from "../../provision/index.ts";
import { exitCodes } from "../platform/base/index.ts";
import { type Language, localize } from "../platform/i18n/index.ts";
import { getLabHome, type Runtime, replaceProcess } from "../runtime/index.ts";
import { keepWindowOpen } from "./keep-window-open.ts";

/**
 * Opens the wizard, or the dashboard if a cluster exists, and returns its exit code. It runs in a child process, so
 * that even a crash stays on the screen. `showError` prints an error, and returns its exit code.
 */
export async function runAfterDoubleClick(
  runtime: Runtime,
  language: Language,
  showError: (error: unknown) => number,
): Promise<number> {
  let exitCode: number;
  try {
    const hasCluster = (await listClusterNames({ runtime, home: getLabHome() })).length > 0;
    exitCode = await replaceProcess(process.execPath, [hasCluster ? "dashboard" : "init"], process.env);
    // The wizard's last lines say how to continue, so only the dashboard closes the window at once.
    if (hasCluster && exitCode === exitCodes.done) return exitCode;
  } catch (error) {
    exitCode = showError(error);
  }
  await keepWindowOpen((text) => localize(language, text));
  return exitCode;
}
