/** Tries the students' copy of a lab before it is handed out, so that the teacher sees its errors first. */
import { fileURLToPath } from "node:url";
import { decodeDamagedText, isRecord, isStormLabError, type StormLabError } from "../../platform/base/index.ts";
import { dirname, join, relative, toSlashes } from "../../platform/base/paths.ts";
import { languages } from "../../platform/i18n/index.ts";
import { createTemporaryFolder, type Runtime } from "../../runtime/index.ts";
import {
  definitionError,
  hashLabContent,
  type Lab,
  listStudentPaths,
  listVariants,
  loadLabFolder,
  placeLab,
  readLabFiles,
  readLabTexts,
} from "../lab-engine/index.ts";
import { type FileTree, ignoredPaths, writeFolder } from "./file-tree.ts";
import { loadYamlLab } from "./homework-lab.ts";

/**
 * Loads `files` from a temporary folder, and reads what `lab start` reads, in each language. Throws SL-LAB-DEFINITION
 * if that fails, if a step has no text, or if students would get fewer starter files than the teacher does.
 */
export async function requireUsableCopy(runtime: Runtime, lab: Lab, files: FileTree): Promise<void> {
  const starters = await Promise.all(listVariants(lab).map((variant) => readLabFiles(runtime, variant, "starter")));
  for (const variant of listVariants(lab)) {
    await requireStepTexts(runtime, variant);
    // Read the original first, so that an error names the teacher's file and not its temporary copy.
    await readLabFiles(runtime, variant, "solution");
  }
  await using temporary = await createTemporaryFolder(runtime, "storm-lab-export-");
  // Node reports a module by its real path.
  const folder = join(toSlashes((await runtime.fs.realPath(temporary.path)) ?? temporary.path), lab.id);
  await writeFolder(runtime.fs, files, folder);
  const definition = await loadLabFolder(runtime, folder, loadYamlLab).catch((error: unknown) => {
    const module = findMissingModule(error);
    throw module === null ? error : moduleNotCopiedError(join(lab.folder, relative(folder, module)));
  });
  const [lazyModule] = listLazyImports(files).filter((path) => !files.has(path));
  if (lazyModule !== undefined) throw moduleNotCopiedError(join(lab.folder, lazyModule));
  for (const [index, copy] of listVariants(placeLab(definition, { number: lab.number, folder })).entries()) {
    for (const path of listStudentPaths(copy))
      if ((await runtime.fs.stat(join(folder, path))) === null) throw fileNotCopiedError(path);
    const starter = await readLabFiles(runtime, copy, "starter");
    // The copy deliberately has the expected results of `inputs/` only.
    for (const name of starters[index]?.keys() ?? [])
      if (!starter.has(name) && !ignoredPaths.test(name) && !name.startsWith("expected/"))
        throw fileNotCopiedError(name);
    await hashLabContent(runtime, copy);
  }
}

async function requireStepTexts(runtime: Runtime, lab: Lab): Promise<void> {
  const texts = await readLabTexts(runtime, lab);
  for (const language of languages) {
    const path = join(lab.folder, `${language}.md`);
    const step = lab.steps.find(({ id }) => !texts[language].steps.has(id));
    // A lab may have only one language.
    if (step === undefined || (await runtime.fs.stat(path)) === null) continue;
    throw definitionError(path, {
      en: `students would see an empty step, because the heading "## ${step.id}: TITLE" is missing`,
      zh: `缺少标题“## ${step.id}: 标题”，学生会看到一个空白的步骤`,
    });
  }
}

/** Returns the files that the checks load with `await import("./…")`, which loading the lab does not try. */
function listLazyImports(files: FileTree): string[] {
  return [...files]
    .filter(([path]) => /^(lab\.ts|checks\/.*\.ts)$/.test(path))
    .flatMap(([path, bytes]) =>
      [...decodeDamagedText(bytes).matchAll(/\bawait import\(\s*["'](\.[^"']+)["']/g)].map(([, specifier = ""]) =>
        join(dirname(path), specifier),
      ),
    );
}

/** Returns the path of the file that an import has not found, or null for any other error. */
function findMissingModule(error: unknown): string | null {
  const cause = isStormLabError(error) ? error.cause : null;
  const isMissing = isRecord(cause) && cause.code === "ERR_MODULE_NOT_FOUND" && typeof cause.url === "string";
  return isMissing ? toSlashes(fileURLToPath(String(cause.url))) : null;
}

function moduleNotCopiedError(path: string): StormLabError {
  return definitionError(path, {
    en: "the lab imports this file, but students would not receive it; move it into checks/ and update the import",
    zh: "实验导入了这个文件，但学生拿不到它；请把它移到 checks/ 里，并修改 import",
  });
}

function fileNotCopiedError(path: string): StormLabError {
  return definitionError(path, {
    en: `students would not receive it, because their copy omits hidden/, expected/, links, empty folders and names that \
start with a dot`,
    zh: "学生不会收到该文件：学生版不包含 hidden/、expected/、链接、空文件夹和以点开头的文件",
  });
}
