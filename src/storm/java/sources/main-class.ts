/** Decides which class of some sources runs. This code is pure. */
import { join, relative, resolve } from "../../../platform/base/paths.ts";
import { formatCommand, type JarCommand } from "../jar-errors.ts";
import { mainClassError } from "./build-errors.ts";
import type { Project } from "./project.ts";
import type { SourceFile } from "./source-file.ts";

export interface MainClass {
  readonly source: SourceFile;
  readonly mainClass: string;
  /** The program's own arguments. */
  readonly args: readonly string[];
}

/**
 * The first argument may name the class, as after a jar, also without its package. Otherwise it is the one of the file, the only one of the
 * folder, or the one that the pom names. Throws SL-JAR-CLASS.
 */
export function chooseMainClass(
  command: JarCommand,
  path: string,
  argv: readonly string[],
  { sources, pom }: Project,
): MainClass {
  const all = sources.flatMap((source) => source.mainClasses.map((mainClass) => ({ source, mainClass })));
  const isFile = path.endsWith(".java");
  const own = isFile ? all.filter(({ source }) => source.path === resolve(path)) : all;
  const [first, ...rest] = argv;
  // After a file with one `main`, a simple name is more likely the name of the topology.
  const isNamed = (name: string) =>
    isFile && own.length === 1 ? name === first && name.includes(".") : `.${name}`.endsWith(`.${first}`);
  const named = own.filter(({ mainClass }) => first !== undefined && isNamed(mainClass));
  const [exact = named.length === 1 ? named[0] : undefined] = named.filter(({ mainClass }) => mainClass === first);
  if (exact !== undefined) return { ...exact, args: rest };
  const usual = isFile || own.length === 1 ? own[0] : own.find(({ mainClass }) => mainClass === pom?.mainClass);
  if (usual !== undefined && named.length === 0) return { ...usual, args: argv };
  const commands = all.map(({ source, mainClass }) =>
    formatCommand(
      command,
      isFile ? [join(path, relative(resolve(path), source.path))] : [path, mainClass],
      named.length > 0 ? rest : argv,
    ),
  );
  throw mainClassError(path, own.length > 1, commands);
}
