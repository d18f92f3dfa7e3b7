/** Loads jschardet at its first use. It has a megabyte of models, so the build keeps it in a file of its own. */
import { createRequire } from "node:module";

export function loadJschardet(): typeof import("jschardet") {
  return createRequire(import.meta.url)("jschardet") as typeof import("jschardet");
}
