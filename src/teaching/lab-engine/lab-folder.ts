/** Loads a lab from its folder: from its `lab.ts`, or else from its `lab.yaml`. */
import { pathToFileURL } from "node:url";
import { getErrorMessage, isRecord } from "../../platform/base/index.ts";
import { join } from "../../platform/base/paths.ts";
import { type FileSystem, type Runtime, readUserTextIfExists } from "../../runtime/index.ts";
import { definitionError } from "./errors.ts";
import type { LabDefinition } from "./lab.ts";
import { parseLabText } from "./lab-text.ts";

/** Creates the lab that the `lab.yaml` in `folder` describes. Returns null if there is no such file. */
export type YamlLabLoader = (runtime: Runtime, folder: string) => Promise<LabDefinition | null>;

/** An id is also used as a folder name and an argument. It starts with a letter to distinguish it from a lab number. */
export const idPattern = /^[a-z][a-z0-9-]{0,39}$/;

/**
 * Loads the lab at the absolute path `folder`. The code of a `lab.ts` runs in this process. Throws SL-LAB-DEFINITION.
 */
export async function loadLabFolder(
  runtime: Runtime,
  folder: string,
  loadYamlLab: YamlLabLoader,
): Promise<LabDefinition> {
  const path = join(folder, "lab.ts");
  if ((await runtime.fs.stat(path)) !== null) {
    await readMainText(runtime.fs, folder);
    return requireDefinition(await useLabModule(path, (exports) => exports.lab), path);
  }
  const lab = await loadYamlLab(runtime, folder);
  if (lab !== null) return lab;
  throw definitionError(folder, {
    en: "a lab folder must contain lab.yaml or lab.ts",
    zh: "实验文件夹中必须包含 lab.yaml 或 lab.ts",
  });
}

/** Returns the English text, or else the Chinese one. Throws SL-LAB-DEFINITION. */
export async function readMainText(fs: FileSystem, folder: string) {
  const text =
    (await readUserTextIfExists(fs, join(folder, "en.md"))) ?? (await readUserTextIfExists(fs, join(folder, "zh.md")));
  if (text !== null) return parseLabText(text);
  throw definitionError(folder, {
    en: "a lab folder must contain the lab text in en.md or zh.md",
    zh: "实验文件夹中必须包含实验文本 en.md 或 zh.md",
  });
}

/** Runs a module of a lab, and passes its exports to `use`. Throws SL-LAB-DEFINITION if either throws. */
export async function useLabModule<T>(path: string, use: (exports: Record<string, unknown>) => T): Promise<T> {
  const { findSourceLocation, resolvePackageToThisProgram } = await import("../../storm/user-code/index.ts");
  resolvePackageToThisProgram();
  try {
    return use(await import(pathToFileURL(path).href));
  } catch (error) {
    const message = getErrorMessage(error);
    throw definitionError(findSourceLocation(error) ?? path, { en: message, zh: `加载失败：${message}` }, error);
  }
}

function requireDefinition(lab: unknown, path: string): LabDefinition {
  const isComplete =
    isRecord(lab) &&
    typeof lab.id === "string" &&
    idPattern.test(lab.id) &&
    typeof lab.minutes === "number" &&
    (lab.needs === null || (isRecord(lab.needs) && Array.isArray(lab.topologies))) &&
    Array.isArray(lab.steps) &&
    lab.steps.length > 0 &&
    isRecord(lab.mistakes);
  if (isComplete) return lab as unknown as LabDefinition;
  throw definitionError(path, {
    en: "the file must export `lab` with id, minutes, needs, steps and mistakes; the id may contain only a-z, 0-9 and -",
    zh: "该文件必须导出常量 lab，其中有 id、minutes、needs、steps 和 mistakes；id 由小写字母、数字和 - 组成",
  });
}
