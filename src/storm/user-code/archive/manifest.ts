/**
 * The archive's file `resources/storm-lab.json` describes its contents, and how a worker rebuilds the submitted
 * topology from it.
 */
import { createHash } from "node:crypto";
import packageFile from "../../../../package.json" with { type: "json" };
import { getErrorMessage } from "../../../platform/base/index.ts";
import { requireDataFormat } from "../../../runtime/index.ts";
import { invalidArchiveError } from "../errors/code-errors.ts";
import type { RecordedImport } from "./import-record.ts";

export interface Manifest {
  /** The version of this file's format. */
  readonly version: number;
  /** The path of the module relative to `resources`. */
  readonly entry: string;
  /** `function`: the module exports a function. `program`: it runs until it submits. */
  readonly build: "function" | "program";
  /** The topology's name, because a program may submit several. */
  readonly name: string;
  readonly args: readonly string[];
  /** The working folder at the submission. */
  readonly workingDirectory: string;
  /** True if the module is a YAML topology whose variables and includes were filled in. */
  readonly resolved?: boolean;
  /** The user's folder that was packed as `codeFolder`. Error messages use this path. */
  readonly root: string;
  /** Imports that Node's default resolution would not find. Paths are relative to `resources`. */
  readonly imports: readonly RecordedImport[];
  /** The SHA-256 of each file, by its path from `resources`. */
  readonly files: Readonly<Record<string, string>>;
  /** The files that may be run as programs, by their paths from `resources`. Default: none. */
  readonly executables?: readonly string[];
  /** The TypeScript ES modules with their types stripped, keyed by the SHA-256 of the source. Default: none. */
  readonly stripped?: Readonly<Record<string, string>>;
  /** The versions that created the archive, for information only. */
  readonly packedBy: { readonly stormLab: string; readonly node: string };
}

export const resourcesFolder = "resources";
export const manifestFile = "storm-lab.json";
/**
 * The folder in `resources` for the module and its imports.
 * It keeps them apart from other files, which may have another package.json.
 */
export const codeFolder = "storm-lab";
export const packedBy: Manifest["packedBy"] = { stormLab: packageFile.version, node: process.versions.node };

export function computeChecksum(bytes: Uint8Array): string {
  return createHash("sha256").update(bytes).digest("hex");
}

export function formatManifest(manifest: Manifest): string {
  return `${JSON.stringify(manifest, null, 2)}\n`;
}

/** Throws SL-CODE-ARCHIVE when the text is not a manifest, and SL-DATA-FORMAT when it has another format. */
export function readManifest(text: string): Manifest {
  let value: Partial<Record<keyof Manifest, unknown>> | null;
  try {
    value = JSON.parse(text) as typeof value;
  } catch (error) {
    throw invalidArchiveError({
      en: `${manifestFile} is not valid JSON: ${getErrorMessage(error)}`,
      zh: `${manifestFile} 不是合法的 JSON：${getErrorMessage(error)}`,
    });
  }
  if (typeof value !== "object" || value === null)
    throw invalidArchiveError({ en: `${manifestFile} is not a JSON object`, zh: `${manifestFile} 不是 JSON 对象` });
  requireDataFormat("topologyArchive", value.version, `${resourcesFolder}/${manifestFile}`);
  const wrong = Object.entries(shape).find(([key, holds]) => !holds(value[key as keyof Manifest]));
  if (wrong !== undefined)
    throw invalidArchiveError({
      en: `${manifestFile} has an invalid "${wrong[0]}" field`,
      zh: `${manifestFile} 中的“${wrong[0]}”字段无效`,
    });
  return value as unknown as Manifest;
}

const isText = (value: unknown): value is string => typeof value === "string";
const isObject = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null;

const shape: Readonly<Record<keyof Manifest, (value: unknown) => boolean>> = {
  version: (value) => typeof value === "number",
  entry: isText,
  build: (value) => value === "function" || value === "program",
  name: isText,
  args: (value) => Array.isArray(value) && value.every(isText),
  workingDirectory: isText,
  resolved: (value) => value === undefined || typeof value === "boolean",
  root: isText,
  imports: (value) => Array.isArray(value) && value.every(isImport),
  files: (value) => isObject(value) && Object.values(value).every(isText),
  executables: (value) => value === undefined || (Array.isArray(value) && value.every(isText)),
  stripped: (value) => value === undefined || (isObject(value) && Object.values(value).every(isText)),
  packedBy: isObject,
};

function isImport(value: unknown): boolean {
  if (!isObject(value)) return false;
  return isText(value.from) && isText(value.to) && isText(value.specifier) && typeof value.require === "boolean";
}
