/** The read-only installation for a whole class: its manifest, whether it can be trusted, and the students' links. */
export { linkSharedInstall } from "./link.ts";
export { type SharedManifest, sharedMavenFolder } from "./manifest.ts";
export { findUntrustedPath } from "./trust.ts";
