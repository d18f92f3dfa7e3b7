/**
 * Labs as folders anywhere: loads them, keeps a list of them, and packs them for students.
 * `grading/` marks their submissions.
 */
export { readLimitedFile } from "./file-tree.ts";
export { packHandout, unpackHandout } from "./handout.ts";
export { LabCatalog } from "./lab-catalog.ts";
export { createLab } from "./new-lab.ts";
