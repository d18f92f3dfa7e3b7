/** Exports and imports bundles: archives that install storm-lab on offline machines. */
export { exportBundle } from "./export.ts";
export { importBundle } from "./import.ts";
export type { Installation } from "./installation.ts";
