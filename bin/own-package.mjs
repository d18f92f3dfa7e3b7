/** Resolves imports of `storm-lab` to this package from any folder. `storm-lab run` preloads it into user code. */
import { registerHooks } from "node:module";

registerHooks({
  resolve: (specifier, context, next) =>
    next(specifier, /^storm-lab(\/|$)/.test(specifier) ? { ...context, parentURL: import.meta.url } : context),
});
