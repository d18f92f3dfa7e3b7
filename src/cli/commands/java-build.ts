/** Gives `local`, `submit` and `check` the jar of what the user has named, and prints what its build reports. */

import { quoteTypedArg } from "../../platform/base/index.ts";
import { relative, resolve } from "../../platform/base/paths.ts";
import { getLabHome, type Runtime } from "../../runtime/index.ts";
import { type BuildOptions, buildJavaSources, findStaleJar } from "../../storm/java/sources/index.ts";
import type { CommandContext } from "../command.ts";
import { getShellCommand } from "../shell.ts";
import { printBuildEvent } from "./java-output.ts";
import { getCommandTranslator, warn } from "./texts.ts";

export interface JavaProgramFiles {
  readonly jar: string;
  /** The class with `main`, followed by its arguments. */
  readonly argv: readonly string[];
  /** Those of the options, and the libraries of a pom. */
  readonly jars: readonly string[];
}

/** Builds sources. A jar stays as it is, with a warning if it is older than its sources. */
export async function prepareJavaProgram(
  context: CommandContext,
  runtime: Runtime,
  options: BuildOptions,
): Promise<JavaProgramFiles> {
  const { command, path, argv, jars = [] } = options;
  if (!path.endsWith(".jar")) {
    const built = await buildJavaSources(
      { runtime, labHome: getLabHome(), onEvent: (event) => printBuildEvent(context, event) },
      options,
    );
    return { jar: built.jar, argv: [built.mainClass, ...built.args], jars: [...built.jars, ...jars] };
  }
  // The warning must not keep a jar from running.
  const stale = await findStaleJar(runtime.fs, path).catch(() => null);
  if (stale !== null) {
    const dashes = argv.some((arg) => arg.startsWith("-")) ? ["--"] : [];
    const words = [relative(".", stale.folder) || ".", ...dashes, ...argv].map(quoteTypedArg).join(" ");
    const values = {
      jar: path,
      source: relative(".", stale.source),
      command: `${getShellCommand()} ${command} ${words}`,
    };
    warn(context, getCommandTranslator(context)("staleJar", values));
  }
  return { jar: command === "submit" ? resolve(path) : path, argv, jars };
}
