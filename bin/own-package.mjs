/**
 * Loaded by `storm-lab run` before the program of a student: what that imports from `storm-lab` is this package,
 * wherever the program lies.
 */
import { registerHooks } from "node:module";

registerHooks({
  resolve: (specifier, context, next) =>
    next(specifier, /^storm-lab(\/|$)/.test(specifier) ? { ...context, parentURL: import.meta.url } : context),
});
