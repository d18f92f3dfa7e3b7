/**
 * Stores type-stripped sources in the archive, so that workers usually do not need Node's type stripper. That large
 * WebAssembly program accounts for a quarter of a worker's startup time, and `submit` has loaded it anyway.
 */
import { registerHooks, stripTypeScriptTypes } from "node:module";
import { computeChecksum, type Manifest } from "../archive/manifest.ts";
import { decodeSource } from "./program-package.ts";

type StrippedSources = NonNullable<Manifest["stripped"]>;

/** Limits the manifest, which every worker reads in full. Workers strip any remaining files themselves. */
const charactersMax = 512 * 1024;

/** `sources`: ES modules in TypeScript that Node has loaded. */
export function stripSources(sources: readonly string[]): StrippedSources {
  const stripped: Record<string, string> = {};
  let characters = 0;
  for (const source of sources.toSorted()) {
    if (characters + source.length > charactersMax) continue;
    characters += source.length;
    try {
      stripped[toKey(source)] = stripTypeScriptTypes(source);
    } catch {
      // Skip an invalid file. The program caught the error when importing it, and will do the same on a worker.
    }
  }
  return stripped;
}

/** The stripped sources of all archives. They share one load hook, because each extra hook doubles the file reads. */
let known: StrippedSources | undefined;

/** The sources stay in use for the life of the process. */
export function useStrippedSources(stripped: StrippedSources): void {
  if (known === undefined) registerLoadHook();
  known = { ...known, ...stripped };
}

function registerLoadHook(): void {
  registerHooks({
    load: (url, context, next) => {
      if (!/\.m?ts$/.test(url) || url.includes("/node_modules/")) return next(url, context);
      // Copy the context, because `next` overwrites its format. The first `next` call is given a format, because Node
      // would otherwise strip the types just to detect it.
      const original = { ...context, format: context.format };
      const source = known?.[toKey(decodeSource(next(url, { ...context, format: "module" }).source))];
      return source === undefined ? next(url, original) : { format: "module", source, shortCircuit: true };
    },
  });
}

function toKey(source: string): string {
  return computeChecksum(Buffer.from(source));
}
