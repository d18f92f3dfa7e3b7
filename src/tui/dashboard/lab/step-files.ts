/** Decides which file the key `e` opens: one that the step asks for, or the one with an error. This code is pure. */
import { basename } from "../../../platform/base/paths.ts";
import { type ClusterModel, hasFailed, listErrorLines } from "../model.ts";
import type { ActiveLab } from "./snapshot.ts";

/** What the key `e` offers. `new` is a file to create, and `any` means that the step names none. */
export interface EditChoice {
  readonly kind: "new" | "error" | "named" | "any";
  /** The paths, relative to the lab's folder. If there are several, the student picks one. */
  readonly files: readonly string[];
  /** The line of the error, from 1. */
  readonly line?: number;
}

export function findEditChoice({ commands }: ClusterModel, lab: ActiveLab): EditChoice {
  const { newFile, stepFiles, files, page, stepStartedMs, editedMs } = lab;
  if (newFile) return { kind: "new", files: [newFile] };
  // The line numbers of a run are wrong after an edit.
  const failed = commands.slice(0, 1).filter((run) => hasFailed(run) && run.atMs >= Math.max(stepStartedMs, editedMs));
  const fields = page.result?.verdict === "met" ? [] : (page.result?.fields ?? []);
  const error = findErrorLocation([...fields.map(({ text }) => text), ...failed.flatMap(listErrorLines)], files);
  return error ?? (stepFiles.length > 0 ? { kind: "named", files: stepFiles } : { kind: "any", files });
}

/** Returns the initial text of a new file. Only a Java class has one: its package and its empty declaration. */
export function getInitialText(file: string): string {
  if (!file.endsWith(".java")) return "";
  const [, folders] = /(?:^|\/)java\/(.+)\/[^/]+$/.exec(file) ?? [];
  const head = folders === undefined ? "" : `package ${folders.replaceAll("/", ".")};\n\n`;
  return `${head}public class ${basename(file, ".java")} {\n}\n`;
}

/** Returns the first location in `texts`, such as `Totals.java:52`, that is in one of the student's `files`. */
function findErrorLocation(texts: readonly string[], files: readonly string[]): EditChoice | null {
  for (const [, path = "", line] of texts.join("\n").matchAll(/([\w./\\-]+\.\w+):(\d+)/g)) {
    const named = `/${path.replaceAll("\\", "/")}`;
    const file = files.find((each) => named.endsWith(`/${each}`) || `/${each}`.endsWith(named));
    if (file !== undefined) return { kind: "error", files: [file], line: Number(line) };
  }
  return null;
}
