/**
 * Becomes dist/loader.js, which loads the chunks of the program. Node's own loaders spend more time on finding and
 * compiling its many files than most commands spend on their work; see docs/design/packaging.md.
 */
import "./require-modern-node.ts";
import { CodeCache, chooseCacheFolder } from "./code-cache.ts";

type Exports = Record<string, unknown>;
type ChunkFunction = (loader: typeof chunkLoader, require: NodeJS.Require) => Exports;

const { sep } = process.getBuiltinModule("node:path");
const require = process.getBuiltinModule("node:module").createRequire(import.meta.url);

const loaded = new Map<string, Exports>();
// Only Node's own loader reads source maps.
const cache = process.sourceMapsEnabled ? null : new CodeCache(chooseCacheFolder(import.meta.dirname));

// Node does not warn of `Buffer()` and `url.parse()` in node_modules, since a user cannot fix those calls. The same
// holds for the packages in our chunks.
const { emitWarning } = process;
process.emitWarning = (...args: unknown[]) => {
  const isOfPackage = (args[2] === "DEP0005" || args[2] === "DEP0169") && isCalledByChunk();
  if (!isOfPackage) Reflect.apply(emitWarning, process, args);
};

/** True if a chunk has called the function of Node that is emitting a warning. */
function isCalledByChunk(): boolean {
  const sites = process.getBuiltinModule("node:util").getCallSites(10, { sourceMap: false });
  const isOfNode = sites.map(({ scriptName }) => scriptName.startsWith("node:"));
  return sites[isOfNode.indexOf(false, isOfNode.indexOf(true))]?.scriptName.includes("chunk-") === true;
}

/** Runs the chunk once, and returns its exports. A chunk that awaits at its top level returns a promise of them. */
export function loadChunk(name: string): Exports {
  let exports = loaded.get(name);
  if (exports === undefined) {
    const file = `${import.meta.dirname}${sep}${name}`;
    const run = (cache === null ? require(file) : cache.require(file)) as ChunkFunction;
    exports = run(chunkLoader, require);
    loaded.set(name, exports);
  }
  return exports;
}

/** Returns what a static `import` of one of Node's modules gives. */
function loadBuiltin(specifier: string): Exports {
  const builtin = process.getBuiltinModule(specifier) as object;
  // Inherit from the built-in module, because copying it would trigger getters that load more modules.
  return Object.create(builtin, { default: { value: builtin } });
}

/** The functions that `chunk-script.ts` substitutes for a chunk's imports. */
const chunkLoader = {
  loadChunk,
  loadBuiltin,
  importChunk: (name: string) => Promise.resolve(name).then(loadChunk),
  import: (specifier: string, options?: ImportCallOptions) => import(specifier, options),
  meta: import.meta,
};
