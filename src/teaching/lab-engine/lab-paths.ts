/** Lists the paths that a lab's definition names, and checks that they exist in its folder. */
import { join } from "../../platform/base/paths.ts";
import type { FileSystem } from "../../runtime/index.ts";
import { definitionError } from "./errors.ts";
import { javaSolutionFolder } from "./java-lab.ts";
import type { Lab } from "./lab.ts";

/** Returns the paths from which `lab start` copies. The default `starter` is not among them, because it is optional. */
export function listStudentPaths({ starter, files = [] }: Lab): string[] {
  return starter === undefined ? [...files] : [starter, ...files];
}

/** Returns the paths of the solution, of the tests and of the mistakes. The students' copy may lack them. */
export function listSolutionPaths({ solution, steps, mistakes }: Lab): string[] {
  const actions = [
    ...steps.flatMap(({ test }) => [...(test?.starter ?? []), ...(test?.solution ?? [])]),
    ...Object.values(mistakes)
      .flatMap((entry) => ("none" in entry ? [] : entry))
      .flatMap(({ actions, undo = [] }) => [...actions, ...undo]),
  ];
  const installed = actions.flatMap((action) =>
    typeof action !== "string" && "install" in action ? action.install : [],
  );
  return [...new Set(solution === undefined || solution === javaSolutionFolder ? installed : [solution, ...installed])];
}

/** Throws SL-LAB-DEFINITION unless each of `paths` exists inside the lab's folder. */
export async function requirePaths(fs: FileSystem, { folder }: Lab, paths: readonly string[]): Promise<void> {
  for (const path of paths) {
    if (/^([/\\]|[A-Za-z]:)/.test(path) || !join(folder, path).startsWith(`${folder}/`))
      throw definitionError(path, {
        en: `a lab's paths must be relative and point to a file or folder inside ${folder}`,
        zh: `实验里的路径必须是相对路径，并且指向 ${folder} 里面的文件或文件夹`,
      });
    if ((await fs.stat(join(folder, path))) === null)
      throw definitionError(join(folder, path), {
        en: "the lab needs this path, but it does not exist",
        zh: "实验需要这个路径，但它不存在",
      });
  }
}
