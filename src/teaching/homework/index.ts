/** Turns a `lab.yaml` into a lab, and packs labs for students. `grading/` marks the submissions. */

export { type FileTree, hashFiles, readLimitedFile, readZip, writeFolder } from "./file-tree.ts";
export { getHandoutFolder, packHandout, unpackHandout } from "./handout.ts";
export { readHomework } from "./homework-file.ts";
export { loadYamlLab } from "./homework-lab.ts";
export { createLab } from "./new-lab.ts";
export { isProgramPath, selectProgram } from "./program-files.ts";
export { readStepRecord } from "./read-step-record.ts";
export { explainBypassedStream } from "./record-dependence.ts";
export {
  addLargeFiles,
  getLargeFolder,
  getLargePath,
  joinVersion,
  largeFileList,
  listLargeFiles,
  readVersion,
  splitVersion,
} from "./version-zips.ts";
