/**
 * Redirects imports that resolved in a non-default way on the user's machine, such as linked packages, to the same
 * files in the archive.
 */
import { registerHooks } from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";
import { join } from "../../../platform/base/paths.ts";
import type { RecordedImport } from "../archive/import-record.ts";
import { getEntryPointUrl } from "./program-package.ts";

/** The paths in `imports` are relative to `resources`. The redirects last for the life of the process. */
export function redirectImports(resources: string, imports: readonly RecordedImport[]): void {
  const targets = new Map<string, string>();
  for (const { from, to, specifier, require, isOwn } of imports) {
    const file = toRealUrl(join(resources, from));
    targets.set(
      JSON.stringify([file, specifier, require]),
      isOwn === true ? getEntryPointUrl(to) : toRealUrl(join(resources, to)),
    );
  }
  registerHooks({
    resolve: (specifier, context, next) => {
      const require = context.conditions?.includes("require") === true;
      const target = targets.get(JSON.stringify([context.parentURL, specifier, require]));
      if (target === undefined) return next(specifier, context);
      return next(require ? fileURLToPath(target) : target, context);
    },
  });
}

/** Returns the URL that Node uses for an imported file, with links resolved. */
function toRealUrl(path: string): string {
  return import.meta.resolve(pathToFileURL(path).href);
}
