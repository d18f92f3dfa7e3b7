/** The adapter of koffi, which calls functions of native libraries. */
import { createRequire } from "node:module";

/** Loads the package synchronously, on first use. Throws if it is not installed for this system. */
export function requireKoffi(): typeof import("koffi") {
  return createRequire(import.meta.url)("koffi") as typeof import("koffi");
}
