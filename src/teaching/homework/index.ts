/**
 * Loads labs from teachers' folders, keeps a catalog of them, and packs them for students. `grading/` marks the
 * submissions.
 */
export { readLimitedFile } from "./file-tree.ts";
export { packHandout, unpackHandout } from "./handout.ts";
export { LabCatalog } from "./lab-catalog.ts";
export { createLab } from "./new-lab.ts";
