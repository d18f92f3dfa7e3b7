/** Compiles the student's program after a save. `local` and `submit` then find a Java build in the cache. */

import type { ResidentCompile } from "../../java/build/index.ts";
import { isStormLabError } from "../../platform/base/index.ts";
import { resolve } from "../../platform/base/paths.ts";
import { sharedPhases } from "../../platform/i18n/index.ts";
import { getLabHome, readUserTextIfExists } from "../../runtime/index.ts";
import { digestLabSources } from "../../software/lab-folders.ts";
import type { Observation } from "./expected-failure.ts";
import type { FolderCheckContext } from "./lab.ts";
import { listStudentFiles } from "./lab-files.ts";

/** The last result. It cannot belong to a session, because the dashboard creates one for each check. */
let last: { readonly key: string; readonly error: Observation | null } | null = null;
let residentCompile: ResidentCompile | undefined;

/** Makes the checks of this process compile Java with `compile`, until the result is disposed of. */
export function useResidentCompiler(compile: ResidentCompile): Disposable {
  residentCompile = compile;
  return {
    [Symbol.dispose]: () => {
      residentCompile = undefined;
    },
  };
}

/**
 * Returns the first compile error with its file and line; for TypeScript, only a syntax error. `args` are those of
 * `local` or `submit`, beginning with the program. Returns null also if something else prevents the build, such as a
 * missing JDK, which these commands report.
 */
export async function findCompileError(
  context: FolderCheckContext,
  args: readonly string[],
): Promise<Observation | null> {
  const { runtime, folder } = context;
  const key = JSON.stringify([folder, args, await digestLabSources(runtime.fs, folder)]);
  if (last?.key !== key) {
    context.onPhase?.(sharedPhases.compiling);
    const compiling = isScriptProgram(args) ? parseScripts(context) : buildJava(context, args);
    last = { key, error: await compiling.then(() => null, describeCompileError) };
  }
  return last.error;
}

/** Returns true if the arguments of `local` or `submit` begin with a TypeScript or JavaScript file. */
export function isScriptProgram([program = ""]: readonly string[]): boolean {
  return /\.[jt]s$/.test(program);
}

async function parseScripts({ runtime, folder }: FolderCheckContext): Promise<void> {
  const { checkSyntax } = await import("../../storm/user-code/index.ts");
  for (const { path } of await listStudentFiles(runtime, folder))
    if (/^[^.].*\.[jt]s$/.test(path))
      checkSyntax(path, (await readUserTextIfExists(runtime.fs, `${folder}/${path}`)) ?? "");
}

async function buildJava(
  { runtime, folder }: FolderCheckContext,
  [program = "", ...argv]: readonly string[],
): Promise<void> {
  const { buildJavaSources, isJavaSource } = await import("../../java/build/index.ts");
  const path = resolve(folder, program);
  if (!(await isJavaSource(runtime.fs, path))) return;
  const stormHome = runtime.processes.environment.STORM_HOME;
  await buildJavaSources(
    { runtime, labHome: getLabHome(), onEvent: () => {}, residentCompile },
    { command: "local", path, argv, stormHome },
  );
}

function describeCompileError(error: unknown): Observation | null {
  if (!isStormLabError(error)) throw error;
  const { what, why } = error.messages;
  if (error.code === "SL-TOPOLOGY-PARSE") return { ...what, reason: error.code };
  if (error.code !== "SL-JAVA-COMPILE") return null;
  // Omit the folders of the lab's one package, and javac's repetition of the location.
  const shorten = (text: string) =>
    text
      .replaceAll(/src\/(\w+\/)+/g, "")
      .replace(/^((\w+\.java:\d+).*)\2: error: /, "$1")
      .replaceAll("\n", " · ");
  return { reason: error.code, en: shorten(`${what.en}; ${why.en}`), zh: shorten(`${what.zh}；${why.zh}`) };
}
