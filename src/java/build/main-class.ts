/** Chooses the main class among Java sources. This code is pure. */
import { basename, join, relative, resolve } from "../../platform/base/paths.ts";
import { formatCommand } from "../jar-errors.ts";
import { commandsInHintMax, mainClassError } from "./build-errors.ts";
import type { ProgramName } from "./program-name.ts";
import type { SourceFile } from "./source-file.ts";

/** The candidate programs at the path that the user gave. */
export interface Programs {
  /** The file, or all sources of the folder. */
  readonly sources: readonly SourceFile[];
  /** The folder, as an absolute path. Null means that the path is a file. */
  readonly given: string | null;
  /** The main class that the build file names. Null means that there is none, or there are several projects. */
  readonly usual: string | null;
  /** The neighbouring sources, if the given file has no `main`. */
  readonly neighbours: readonly SourceFile[];
}

export interface MainClass {
  readonly source: SourceFile;
  /** The main class. It is empty if `main` is outside any class, in which case the source is unlikely to compile. */
  readonly mainClass: string;
  /** The program's own arguments. */
  readonly args: readonly string[];
}

/** A program, and the command line that runs it. */
export interface ProgramChoice extends ProgramName {
  /** The program's class name, or its file path if another class has the same name. */
  readonly title: string;
}

/** Distinguishes a `main` that runs a topology from one that tests a helper or generates data. */
const topologyWord = /Topolog|StormSubmitter|LocalCluster/;

/**
 * Chooses the main class. The first argument may name it, with or without its package. Otherwise it is the file's main
 * class, or the folder's only main class that has a topology or is declared in the build file. Throws SL-JAR-CLASS,
 * after passing the candidate commands to `onLongList` if they do not fit in the error.
 */
export function chooseMainClass(
  name: ProgramName,
  programs: Programs,
  onLongList: (commands: readonly string[]) => void,
): MainClass {
  const candidates = listCandidates(name, programs);
  const [only] = candidates;
  if (only !== undefined && candidates.length === 1) return only;
  const unfinished = findUnfinishedProgram(name.argv, programs);
  const suspects = unfinished === undefined ? programs.sources : [unfinished];
  // A missing brace may hide `main`. The compiler's error is then more helpful.
  const broken = suspects.find(({ code }) => /\bvoid\s+main\s*\(/.test(code));
  if (only === undefined && broken !== undefined) return { source: broken, mainClass: "", args: name.argv };
  if (unfinished !== undefined) throw mainClassError(basename(unfinished.path), false, []);
  const shown = only === undefined ? preferTopologies(listMains(programs.neighbours, name.argv)) : candidates;
  const commands = shown.map((main) => {
    const { path, argv } = toChoice(name, programs, main);
    const isClassNamed = argv.length > main.args.length;
    return formatCommand(
      name.command,
      [path, ...(isClassNamed ? [main.mainClass] : []), ...(name.options ?? [])],
      main.args,
    );
  });
  if (commands.length > commandsInHintMax) onLongList(commands);
  throw mainClassError(name.path, only !== undefined, commands);
}

/** Returns the programs among which `chooseMainClass` cannot decide. */
export function listChoices(name: ProgramName, programs: Programs): ProgramChoice[] {
  const candidates = listCandidates(name, programs);
  return candidates.length > 1 ? candidates.map((main) => toChoice(name, programs, main)) : [];
}

function listCandidates({ command, argv }: ProgramName, programs: Programs): MainClass[] {
  const { sources, given, usual } = programs;
  const all = listMains(sources, argv);
  const [first, ...rest] = argv;
  const exact = all.filter(({ mainClass }) => mainClass === first);
  const similar = all.filter(({ mainClass }) => first !== undefined && mainClass.endsWith(`.${first}`));
  // If the user gave a file with one `main`, an argument without a dot is probably a topology name, not a class.
  const isArgument = given === null && all.length === 1 && first?.includes(".") !== true;
  const named = exact.length > 0 ? exact : similar;
  if (named.length > 0 && !isArgument) return named.map((main) => ({ ...main, args: rest }));
  if (given === null) return all.slice(0, 1);
  if (findUnfinishedProgram(argv, programs) !== undefined) return [];
  // The build file's main class is often outdated, so it is listed first but does not exclude other candidates.
  const isUsual = ({ mainClass }: MainClass) => mainClass === usual;
  if (command === "run") return all.every(hasTopology) ? all : all.filter((main) => !hasTopology(main));
  const topologies = all.filter(hasTopology);
  if (topologies.length === 0) return all.some(isUsual) ? all.filter(isUsual) : all;
  return [...all.filter(isUsual), ...topologies.filter((main) => !isUsual(main))];
}

/**
 * Returns the folder's source that the first argument names, if it has no `main` yet. A class that other sources use
 * does not count, because a topology may have the same name as one of its bolts.
 */
function findUnfinishedProgram([first]: readonly string[], { sources, given }: Programs): SourceFile | undefined {
  const named = sources.find(({ name, packageName }) => first === name || first === `${packageName}.${name}`);
  if (given === null || named === undefined || named.mainClasses.length > 0) return undefined;
  const isUsed = sources.some((other) => other !== named && other.code.split(/[^\p{L}\p{N}_$]+/u).includes(named.name));
  return isUsed ? undefined : named;
}

function listMains(sources: readonly SourceFile[], args: readonly string[]): MainClass[] {
  return sources.flatMap((source) => source.mainClasses.map((mainClass) => ({ source, mainClass, args })));
}

function preferTopologies(mains: MainClass[]): MainClass[] {
  return mains.some(hasTopology) ? mains.filter(hasTopology) : mains;
}

export function hasTopology({ source }: Pick<MainClass, "source">): boolean {
  return topologyWord.test(source.code);
}

function toChoice({ command, path }: ProgramName, { sources, given }: Programs, main: MainClass): ProgramChoice {
  const { source, mainClass, args } = main;
  const isUnique = sources.filter(({ mainClasses }) => mainClasses.includes(mainClass)).length === 1;
  if (given !== null && isUnique) return { command, path, argv: [mainClass, ...args], title: mainClass };
  const below = relative(resolve(path), source.path);
  const argv = source.mainClasses.length > 1 ? [mainClass, ...args] : args;
  return { command, path: join(path, below), argv, title: below };
}
