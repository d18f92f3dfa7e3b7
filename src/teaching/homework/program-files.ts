/** Separates a student's program from the other files of a lab's folder. This code is pure. */
import { isReportPath } from "../lab-engine/index.ts";
import type { FileTree } from "./file-tree.ts";

/** Returns false for the report and the visible inputs, which cannot affect a mark. */
export function isProgramPath(path: string): boolean {
  return !isReportPath(path) && !path.startsWith("inputs/");
}

export function selectProgram(files: FileTree): FileTree {
  return new Map([...files].filter(([path]) => isProgramPath(path)));
}
