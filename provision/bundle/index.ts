/** Carries storm-lab to machines without a network, in one archive. */
export { exportBundle } from "./export.ts";
export { importBundle } from "./import.ts";
export type { Installation } from "./installation.ts";
