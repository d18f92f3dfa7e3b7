/** Exports and imports bundles: archives with the executable and its downloads, for offline machines. */
export type { BundleContext, BundleStep } from "./bundle-context.ts";
export { exportBundle } from "./export.ts";
export { importBundle } from "./import.ts";
export { importSharedBundle } from "./import-shared.ts";
