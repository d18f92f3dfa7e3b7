/**
 * Makes storm-lab's own code resolve some of Node's modules lazily, at each use. So a command does not load a module
 * that it does not call, which saves up to 8 ms for each. The code also sees the functions that `check` replaces in
 * them, as the imports of an ES module would.
 */
import type { Plugin } from "esbuild";

const names = [
  "child_process",
  "crypto",
  "dgram",
  "dns/promises",
  "fs",
  "fs/promises",
  "os",
  "readline/promises",
  "stream/consumers",
  "timers",
  "timers/promises",
  "v8",
  "worker_threads",
  "zlib",
];

/** Every command loads commander, which imports `child_process` for a feature that we do not use. */
const lazyImporters = /\.ts$|[\\/]node_modules[\\/]commander[\\/]/;

/** Returns the lazy module's source. The proxy is its prototype, because esbuild copies own properties on import. */
const formatModule = (name: string) => `module.exports = Object.create(new Proxy({}, {
  get: (_, key) => (key === "__esModule" ? undefined : process.getBuiltinModule("${name}")[key]),
  set: (_, key, value) => Reflect.set(process.getBuiltinModule("${name}"), key, value),
}));`;

export const lazyBuiltins: Plugin = {
  name: "lazy builtins",
  setup: ({ onResolve, onLoad }) => {
    onResolve({ filter: new RegExp(`^node:(${names.join("|")})$`) }, ({ path, importer, kind }) =>
      kind === "import-statement" && lazyImporters.test(importer)
        ? { path, namespace: "lazy", sideEffects: false }
        : null,
    );
    onLoad({ filter: /./, namespace: "lazy" }, ({ path }) => ({ contents: formatModule(path) }));
  },
};
