/** Starts the user's browser. */
import { getErrorMessage, verbatim } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { platform, type Runtime } from "../../../runtime/index.ts";

const browserCommands: Partial<Record<NodeJS.Platform, readonly string[]>> = {
  darwin: ["open"],
  win32: ["rundll32", "url.dll,FileProtocolHandler"],
};

/** Returns an error message, or null on success. */
export async function openBrowser(runtime: Runtime, url: string): Promise<Text | null> {
  const { BROWSER: own = "" } = process.env;
  const [program = "", ...args] = own !== "" ? [own] : (browserCommands[platform] ?? ["xdg-open"]);
  try {
    const child = await runtime.processes.spawn({ program, args: [...args, url], detached: true, output: "pipe" });
    const { code } = await child.exited;
    return code === 0 ? null : { en: `${program} exited with code ${code}`, zh: `${program} 的退出码是 ${code}` };
  } catch (error) {
    return verbatim(getErrorMessage(error));
  }
}
