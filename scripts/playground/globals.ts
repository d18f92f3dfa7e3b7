/** Shims for Node's globals, which the playground's build injects into the modules that use them. */
export { Buffer } from "node:buffer";

export const process = { platform: "browser", arch: "", version: "", versions: {}, env: {}, argv: [], cwd: () => "/" };

// Some browsers lack these symbols. esbuild's translation of `using` then looks for the registered ones.
for (const name of ["dispose", "asyncDispose"])
  if (!(name in Symbol)) Object.defineProperty(Symbol, name, { value: Symbol.for(`Symbol.${name}`) });
