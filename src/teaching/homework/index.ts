/**
 * Loads labs from teachers' folders, keeps a catalog of them, and packs them for students. `grading/` marks the
 * submissions.
 */

export { type FileTree, hashFiles, readLimitedFile, readZip, writeFolder } from "./file-tree.ts";
export { getHandoutFolder, packHandout, unpackHandout } from "./handout.ts";
export { idPattern, readHomework } from "./homework-file.ts";
export { LabCatalog } from "./lab-catalog.ts";
export { createLab } from "./new-lab.ts";
export { isProgramPath, selectProgram } from "./program-files.ts";
export { readStepRecord } from "./read-step-record.ts";
