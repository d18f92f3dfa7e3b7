/**
 * Selects this machine's Python with its standard library, for components in Python.
 * Packages, tests and graphics are left out.
 */
import { basename } from "../../../src/platform/base/paths.ts";
import type { Runtime } from "../../../src/runtime/index.ts";

export interface PythonFiles {
  /** The interpreter, such as /usr/bin/python3.11. */
  readonly program: string;
  /** The paths, which are the same on this machine and in a node. */
  readonly paths: readonly string[];
  /** The native files among `paths`, whose shared libraries must also be copied. */
  readonly libraries: readonly string[];
}

const unneeded =
  /^(?:__pycache__|config-.*|(?:site|dist)-packages|tests?|idlelib|tkinter|turtledemo|ensurepip|lib2to3|pydoc_data|_tkinter.*|_test.*)$/;

/**
 * Lists the files of /usr/bin/python3, or returns null if it is missing. pyenv and conda installations are ignored,
 * because they depend on the user's folders.
 */
export async function collectPythonFiles({ fs }: Pick<Runtime, "fs">): Promise<PythonFiles | null> {
  const program = await fs.realPath("/usr/bin/python3");
  const version = /\d+\.\d+/.exec(basename(program ?? ""))?.[0];
  if (program === null || version === undefined) return null;
  const paths: string[] = [];
  const add = async (path: string): Promise<void> => {
    const kind = unneeded.test(basename(path)) ? undefined : (await fs.stat(path))?.kind;
    if (kind === "file") paths.push(path);
    if (kind === "directory") for (const name of (await fs.list(path)).sort()) await add(`${path}/${name}`);
  };
  // Red Hat systems keep the standard library in lib64.
  for (const folder of ["/usr/lib", "/usr/lib64"]) await add(`${folder}/python${version}`);
  if (paths.length === 0) return null;
  return { program, paths: [program, ...paths], libraries: [program, ...paths.filter((path) => path.endsWith(".so"))] };
}
