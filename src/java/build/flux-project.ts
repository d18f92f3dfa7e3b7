/** Finds the Flux files of a Java project. Such a project has no `main`: Flux builds the topology from the file. */
import { decodeDamagedText } from "../../platform/base/index.ts";
import { join, relative, resolve } from "../../platform/base/paths.ts";
import { readBytesIfExists } from "../../runtime/index.ts";
import { fluxMainClass } from "../bridge/flux.ts";
import { formatCommand } from "../jar-errors.ts";
import { commandsInHintMax, mainClassError } from "./build-errors.ts";
import { hasTopology, type MainClass, type Programs } from "./main-class.ts";
import type { ProgramName } from "./program-name.ts";
import { listClassNames, parseSourceFile } from "./source-file.ts";
import type { SourceTree } from "./source-tree.ts";

const yamlName = /\.ya?ml$/;
/** The keys of a complete Flux topology. An included fragment lacks the name or the spouts. */
const topologyKeys = [/^name\s*:/m, /^(spouts|topologySource|includes)\s*:/m];

/**
 * Returns Flux as the program if the first argument names a Flux file of the folder, or if a Flux file is the folder's
 * only topology. Returns null otherwise. Throws SL-JAR-CLASS if there are several Flux files, after passing their
 * commands to `onLongList` if they do not fit in the error.
 */
export async function findFluxProgram(
  tree: SourceTree,
  name: ProgramName,
  { sources, given }: Programs,
  onLongList: (commands: readonly string[]) => void,
): Promise<MainClass | null> {
  if (given === null || name.command === "run") return null;
  const [first = "", ...rest] = name.argv;
  const mains = sources.filter(({ mainClasses }) => mainClasses.length > 0);
  const isMainNamed = mains.some(({ mainClasses }) => mainClasses.some((each) => `.${each}`.endsWith(`.${first}`)));
  const hasProgram = isMainNamed || mains.some((source) => hasTopology({ source }));
  if (hasProgram && !yamlName.test(first)) return null;
  const texts = new Map<string, string>();
  for (const path of (await tree.listBelow(given)).filter((each) => yamlName.test(each)))
    texts.set(path, decodeDamagedText((await readBytesIfExists(tree.fs, path)) ?? new Uint8Array()));
  const files = [...texts].flatMap(([path, text]) => (topologyKeys.every((key) => key.test(text)) ? [path] : []));
  const named = files.find((path) => path === resolve(first) || path === resolve(given, first));
  const [path = named] = named === undefined && !hasProgram ? files : [];
  if (path === undefined) return null;
  if (named === undefined && files.length > 1) {
    const getWords = (file: string) => [name.path, join(name.path, relative(given, file))];
    const commands = files.map((file) => formatCommand(name.command, getWords(file), name.argv));
    if (commands.length > commandsInHintMax) onLongList(commands);
    throw mainClassError(name.path, true, commands);
  }
  // The build starts from a synthetic source that references the classes in the Flux file and its includes.
  const used = [...texts].filter(([each]) => each === path || !files.includes(each));
  const literals = used.flatMap(([, text]) => listClassNames(text)).map((className) => `"${className}"`);
  const source = { ...parseSourceFile(path, new Uint8Array()), name: "Flux", literals };
  return { source, mainClass: fluxMainClass, args: ["--no-splash", ...(named === undefined ? name.argv : rest), path] };
}
