/**
 * Node's type stripper is a large WebAssembly program, and starting it takes a quarter of a worker's start.
 * `submit` has started it anyway. So the archive also has the user's TypeScript without its types,
 * and a worker needs the stripper only for other files.
 */
import { registerHooks, stripTypeScriptTypes } from "node:module";
import { computeChecksum, type Manifest } from "../archive/manifest.ts";
import { decodeSource } from "./program-package.ts";

type StrippedSources = NonNullable<Manifest["stripped"]>;

/** Each worker reads the whole manifest. A larger project has its further files stripped by the workers. */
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
      // The user's program has tried to import this file, and has caught the error. It gets the same error on a worker.
    }
  }
  return stripped;
}

/** All archives share one hook, since each further hook would double the reads of other files. */
let known: StrippedSources | undefined;

/** It lasts as long as the process. */
export function useStrippedSources(stripped: StrippedSources): void {
  if (known === undefined) registerLoadHook();
  known = { ...known, ...stripped };
}

function registerLoadHook(): void {
  registerHooks({
    load: (url, context, next) => {
      if (!/\.m?ts$/.test(url) || url.includes("/node_modules/")) return next(url, context);
      // Without a format, Node may strip the types to find out which one it is.
      // `next` writes the given one into `context`.
      const original = { ...context, format: context.format };
      const source = known?.[toKey(decodeSource(next(url, { ...context, format: "module" }).source))];
      return source === undefined ? next(url, original) : { format: "module", source, shortCircuit: true };
    },
  });
}

function toKey(source: string): string {
  return computeChecksum(Buffer.from(source));
}
