/** Reads a lab's texts, and writes its files into the student's folder. */

import { createHash } from "node:crypto";
import {
  backupFolders,
  decodeDamagedText,
  decodeText,
  defineError,
  exitCodes,
  findMax,
  isBackupFolder,
  quoteTypedArg,
  shellKind,
  suggestCommand,
} from "../../platform/base/index.ts";
import { basename, dirname } from "../../platform/base/paths.ts";
import { type Language, languages } from "../../platform/i18n/index.ts";
import { getPackageFolder, listFiles, type Runtime } from "../../runtime/index.ts";
import { applyEdit } from "./apply-edit.ts";
import type { InstallAction, Lab } from "./lab.ts";
import { listStudentPaths, requirePaths } from "./lab-paths.ts";
import { movePorts } from "./lab-ports.ts";
import { type LabEnvironment, type LabText, parseLabText, selectLabText } from "./lab-text.ts";
import { readTypeFiles, typeFileNames, writeMissingFiles } from "./project-types.ts";

export type LabTexts = Readonly<Record<Language, LabText>>;

/** Reads a lab's texts. `portOffset` is the offset added to the lab's ports. */
export async function readLabTexts(
  runtime: Runtime,
  lab: Lab,
  portOffset = 0,
  environment?: LabEnvironment,
): Promise<LabTexts> {
  const read = async (language: Language) => {
    const bytes = await readTextFile(runtime, lab, language);
    const markdown = decodeText(withMovedPorts(bytes, lab, portOffset), `${lab.folder}/${language}.md`);
    return [language, parseLabText(selectLabText(markdown, shellKind, lab.in, environment))] as const;
  };
  return Object.fromEntries(await Promise.all(languages.map(read))) as LabTexts;
}

/** Reads a lab's text. Falls back to the other language, because a teacher may provide only one. */
async function readTextFile({ fs }: Runtime, lab: Lab, language: Language): Promise<Uint8Array> {
  const getPath = (each: Language) => `${lab.folder}/${each}.md`;
  const isMissing = (await fs.stat(getPath(language))) === null;
  const otherLanguage = language === "en" ? "zh" : "en";
  return fs.readFile(getPath(isMissing ? otherLanguage : language));
}

/**
 * Returns the files of the starter or the solution, by their paths in the student's folder. Throws SL-LAB-DEFINITION
 * if a path that students need is missing.
 */
export async function readLabFiles(
  { fs }: Runtime,
  lab: Lab,
  which: "starter" | "solution",
  portOffset = 0,
): Promise<ReadonlyMap<string, Uint8Array>> {
  await requirePaths(fs, lab, listStudentPaths(lab));
  const files = new Map<string, Uint8Array>();
  const edits = which === "solution" ? lab.edits : undefined;
  const add = async (from: string, name: string) => {
    const path = `${from}/${name}`;
    const kind = (await fs.stat(path))?.kind;
    if (kind === "directory") for (const each of await fs.list(path)) await add(from, `${name}/${each}`);
    else if (kind === "file")
      files.set(movePorts(name, lab, portOffset), withMovedPorts(await fs.readFile(path), lab, portOffset));
  };
  const getFolder = (kind: typeof which) => `${lab.folder}/${lab[kind] ?? kind}`;
  for (const folder of edits === undefined ? [getFolder(which)] : [getFolder("starter"), getFolder(which)])
    for (const name of (await fs.stat(folder)) === null ? [] : await fs.list(folder)) await add(folder, name);
  for (const path of which === "starter" ? (lab.files ?? []) : []) {
    await add(dirname(`${lab.folder}/${path}`), basename(path));
  }
  if (which === "starter" && lab.in === "java" && !files.has("pom.xml"))
    for (const name of ["pom.xml", "src"]) await add(`${getPackageFolder()}/src/templates/java-starter`, name);
  for (const edit of (which === "starter" ? lab.starterEdits : edits) ?? []) {
    if (!files.has(edit.edit)) await requirePaths(fs, lab, [`${lab.starter ?? "starter"}/${edit.edit}`]);
    const text = decodeText(files.get(edit.edit) ?? new Uint8Array(), edit.edit);
    const from = movePorts(edit.from, lab, portOffset);
    const to = movePorts(edit.to, lab, portOffset);
    files.set(edit.edit, new TextEncoder().encode(applyEdit(text, { ...edit, from, to })));
  }
  return files;
}

/** Returns the files that an action installs, by their paths in the student's folder. */
export async function readInstalledFiles(
  { fs }: Runtime,
  lab: Lab,
  { install }: InstallAction,
  portOffset = 0,
): Promise<ReadonlyMap<string, Uint8Array>> {
  const folder = `${lab.folder}/${install}`;
  const files = new Map<string, Uint8Array>();
  for (const name of await listFiles(fs, folder))
    files.set(
      movePorts(name, lab, portOffset),
      withMovedPorts(await fs.readFile(`${folder}/${name}`), lab, portOffset),
    );
  return files;
}

function withMovedPorts(bytes: Uint8Array, lab: Lab, portOffset: number): Uint8Array {
  return portOffset === 0 ? bytes : new TextEncoder().encode(movePorts(decodeDamagedText(bytes), lab, portOffset));
}

/** Returns a hash of everything that a student sees of the lab, to tell its versions apart. */
export async function hashLabContent(runtime: Runtime, lab: Lab): Promise<string> {
  const hash = createHash("sha256");
  for (const language of languages) hash.update(await readTextFile(runtime, lab, language));
  for (const which of ["starter", "solution"] as const)
    for (const [name, bytes] of await readLabFiles(runtime, lab, which))
      hash.update(`${which} ${name}\n`).update(bytes);
  return hash.digest("hex").slice(0, 16);
}

/**
 * Writes files into a folder. An existing file with other contents is moved to `before-reset/`, and its new path is
 * returned.
 */
export async function installFiles(
  { fs }: Runtime,
  files: ReadonlyMap<string, Uint8Array>,
  folder: string,
): Promise<string[]> {
  await fs.makeDirectory(folder);
  const kept: string[] = [];
  for (const [name, bytes] of files) {
    const path = `${folder}/${name}`;
    await fs.makeDirectory(dirname(path));
    const isThere = (await fs.stat(path)) !== null;
    if (isThere && Buffer.compare(await fs.readFile(path), bytes) === 0) continue;
    if (isThere) {
      kept.push(await moveToBackup(fs, folder, name));
    }
    await fs.writeFile(path, bytes);
  }
  return kept;
}

/** Adds type declarations for editors, if the starter has TypeScript. */
export async function installTypes(
  { fs }: Runtime,
  starter: ReadonlyMap<string, Uint8Array>,
  folder: string,
): Promise<void> {
  if (![...starter.keys()].some((name) => name.endsWith(".ts"))) return;
  await writeMissingFiles(fs, await readTypeFiles(fs, getPackageFolder()), folder);
}

/** Moves the files that the student added to `before-reset/`. Type declarations are left in place. */
export async function clearFolder(
  { fs }: Runtime,
  files: ReadonlyMap<string, Uint8Array>,
  folder: string,
): Promise<string[]> {
  if ((await fs.stat(folder)) === null) return [];
  const given = new Set([...files.keys(), ...typeFileNames].map((name) => name.split("/")[0]));
  const added = (await fs.list(folder)).filter((name) => !isBackupFolder(name) && !given.has(name));
  const kept: string[] = [];
  for (const name of added) kept.push(await moveToBackup(fs, folder, name));
  return kept;
}

/** Moves a file to the backup folder, and returns its new path. */
export async function moveToBackup(fs: Runtime["fs"], folder: string, name: string): Promise<string> {
  for (let time = 1; ; time++) {
    const backupPath = `${backupFolders.reset}${time === 1 ? "" : `-${time}`}/${name}`;
    const path = `${folder}/${backupPath}`;
    if ((await fs.stat(path)) !== null) continue;
    await fs.makeDirectory(dirname(path));
    await fs.rename(`${folder}/${name}`, path);
    return backupPath;
  }
}

/** Throws SL-LAB-FOLDER unless the folder is empty. */
export async function requireEmpty(
  { fs }: Runtime,
  folder: string,
  { number, in: language, java }: Lab,
): Promise<void> {
  const stat = await fs.stat(folder);
  if (stat === null || (stat.kind === "directory" && (await fs.list(folder)).length === 0)) return;
  throw labFolderError(folder, number, language === "java" || java !== undefined ? language : undefined);
}

/** Matches the name of a file that the student edits. */
export const sourceFilePattern = /\.(ts|js|java)$/;

/** Returns the relative paths of the files in a student's folder. The only subfolder searched is `src`. */
export async function listStudentFiles(
  { fs }: Runtime,
  folder: string,
): Promise<{ readonly path: string; readonly modifiedMs: number }[]> {
  if ((await fs.stat(folder))?.kind !== "directory") return [];
  const sources = (await listFiles(fs, `${folder}/src`)).map((name) => `src/${name}`);
  const files = [...sources, ...(await fs.list(folder))].map(async (path) => {
    const stat = await fs.stat(`${folder}/${path}`);
    return stat?.kind === "file" ? [{ path, modifiedMs: stat.modifiedMs }] : [];
  });
  return (await Promise.all(files)).flat();
}

/** Returns the latest modification time in the folder and its `src` subfolder, or 0 if there are no files. */
export async function findLastChangeMs(runtime: Runtime, folder: string, pattern = /./): Promise<number> {
  const files = (await listStudentFiles(runtime, folder)).filter(({ path }) => pattern.test(path));
  return findMax(
    files.map(({ modifiedMs }) => modifiedMs),
    0,
  );
}

/**
 * Returns when the student last saved a source file. Other files are ignored, because checks and workers write them.
 */
export function findLastEditMs(runtime: Runtime, folder: string): Promise<number> {
  return findLastChangeMs(runtime, folder, sourceFilePattern);
}

const labFolderError = defineError({
  code: "SL-LAB-FOLDER",
  meaning: { en: "The folder for a lab's files is not empty.", zh: "存放实验文件的文件夹不是空的。" },
  hint: {
    en: "Specify another folder with --folder, or move this folder's contents elsewhere.",
    zh: "请用 --folder 指定其他文件夹，或移走该文件夹中的内容。",
  },
  exitCode: exitCodes.conflict,
  describe: (folder: string, number: number, language: string | undefined) => ({
    what: { en: `${folder} already exists and is not empty`, zh: `${folder} 已存在且不为空` },
    why: {
      en: "a new or finished lab starts from the first step and needs an empty folder for its files",
      zh: "新的实验和已完成的实验都从第一步开始，需要一个空文件夹来放文件",
    },
    hint: suggestCommand(
      `storm-lab lab start ${number}${language === undefined ? "" : ` --in ${language}`} --folder ${quoteTypedArg(`${folder}-again`)}`,
    ),
  }),
});
