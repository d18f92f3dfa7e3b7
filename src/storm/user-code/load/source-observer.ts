/** Reports the user's own source files as they are read, even if loading fails. `storm-lab dev` watches them. */

import { registerHooks } from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";
import { toSlashes } from "../../../platform/base/paths.ts";
import { isOwnPackage } from "./program-package.ts";

let listener: ((path: string) => void) | null = null;
/** The URLs of the files that were reported. */
const reported = new Set<string>();

/** Call it once, before the topology is loaded. `onSource` gets each file once. Files of packages are omitted. */
export function observeSources(onSource: (path: string) => void): void {
  listener = onSource;
  registerHooks({
    resolve: (specifier, context, next) => {
      const { parentURL = "" } = context;
      const isUsers = reported.has(specifier) || (reported.has(parentURL) && !isOwnPackage(specifier));
      try {
        const result = next(specifier, context);
        if (isUsers) reportUrl(result.url);
        return result;
      } catch (error) {
        // Report a missing file too, because the user may create it next.
        if (isUsers && specifier.startsWith(".")) reportUrl(new URL(specifier, parentURL).href);
        throw error;
      }
    },
  });
}

/** Reports a file that storm-lab reads or imports for the user. Does nothing without an observer. */
export function reportSource(path: string): void {
  const url = pathToFileURL(path).href;
  if (listener === null || reported.has(url)) return;
  reported.add(url);
  listener(path);
}

function reportUrl(url: string): void {
  if (url.startsWith("file:") && !url.includes("/node_modules/")) reportSource(toSlashes(fileURLToPath(url)));
}
