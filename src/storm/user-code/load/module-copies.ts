/**
 * Reloads a topology's own modules in this process with fresh module-level variables, as a separate worker would have.
 * Installed packages are not reloaded. Node caches modules by URL, so each copy adds its number as a query string.
 */
import { createRequire, type ResolveFnOutput, registerHooks, stripTypeScriptTypes } from "node:module";
import { resolve } from "../../../platform/base/paths.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { type LoadedTopology, loadCheckedTopology } from "./load-topology.ts";
import { decodeSource } from "./program-package.ts";

const copyQuery = /\?copy=\d+$/;

let copies = 0;
let isLoading = false;
/** Caches the type-stripped sources, because stripping is the slowest step. */
const sources = new Map<string, string>();
const resolutions = new Map<string, ResolveFnOutput>();

/**
 * Works like `loadTopology`, which must have succeeded for this file. Calls must not overlap. Node never frees a copy.
 */
export async function loadTopologyCopy(
  runtime: Runtime,
  file: string,
  args: readonly string[],
): Promise<LoadedTopology> {
  if (copies++ === 0) registerCopyHooks();
  const { cache } = createRequire(import.meta.url);
  for (const path of Object.keys(cache)) if (!path.includes("node_modules")) delete cache[path];
  isLoading = true;
  try {
    return await loadCheckedTopology(runtime, resolve(file), args);
  } finally {
    isLoading = false;
  }
}

function registerCopyHooks(): void {
  registerHooks({
    resolve: (specifier, context, next) => {
      if (!/^(\.|\/|#|file:)/.test(specifier) || context.conditions?.includes("require") === true)
        return next(specifier, context);
      const key = `${context.parentURL?.replace(copyQuery, "")} ${specifier}`;
      const resolved = resolutions.get(key) ?? { ...next(specifier, context), shortCircuit: true };
      resolutions.set(key, resolved);
      const query =
        copyQuery.exec(context.parentURL ?? "")?.[0] ??
        (isLoading && specifier.startsWith("file:") ? `?copy=${copies}` : "");
      return resolved.url.includes("?") ? resolved : { ...resolved, url: resolved.url + query };
    },
    load: (url, context, next) => {
      if (!copyQuery.test(url)) return next(url, context);
      const original = url.replace(copyQuery, "");
      if (!sources.has(original)) {
        const loaded = next(original, context);
        if (loaded.format?.startsWith("module") !== true) return loaded;
        const text = decodeSource(loaded.source);
        // Set the source URL, so that stack traces show the original file name.
        sources.set(
          original,
          `${loaded.format === "module" ? text : stripTypeScriptTypes(text)}\n//# sourceURL=${original}`,
        );
      }
      return { format: "module", source: sources.get(original) ?? "", shortCircuit: true };
    },
  });
}
