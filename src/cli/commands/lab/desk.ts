/** Holds what every lab command needs: the labs, the student's progress, and the cluster. */
import { join } from "node:path";
import {
  findJavaLab,
  findLab,
  findLabAt,
  type Lab,
  LabCluster,
  type LabLanguage,
  LabSession,
  type LabTexts,
  ProgressFile,
  readLabTexts,
} from "../../../../labs/engine/index.ts";
import { labTable } from "../../../../labs/lab-table.ts";
import { clusterNames, loadCluster, type Place, requireProgram } from "../../../../provision/index.ts";
import { exitCodes, packageFolder, type Runtime, StormLabError, shellWord } from "../../../base/index.ts";
import { type Say, speaker } from "../../../language/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { aliasFor, ownFile } from "../../shell.ts";
import { meantCluster, namedCluster, openPlace } from "../cluster/place.ts";
import { badOption } from "../option-values.ts";
import { answer } from "../texts.ts";
import type { Page } from "./pages.ts";
import { type LabWord, labWords } from "./texts.ts";

export interface Desk {
  readonly context: CommandContext;
  readonly input: CommandInput;
  readonly place: Place;
  readonly runtime: Runtime;
  readonly say: Say<LabWord>;
  /** The package's folder `labs/`. */
  readonly root: string;
  readonly file: ProgressFile;
}

export async function openDesk(context: CommandContext, input: CommandInput): Promise<Desk> {
  const { zeromqLinks } = await import("../../../transport/index.ts");
  const place = openPlace(context, "lab", { links: zeromqLinks(), sharesFiles: true });
  const { runtime } = place;
  const file = await ProgressFile.open(runtime, `${place.home}/labs`);
  const say = speaker(labWords, context.globals.language);
  return { context, input, place, runtime, say, root: labsRoot(), file };
}

/** Throws SL-LAB-UNKNOWN. */
export function labOf(word: string): Lab {
  return findLab(labTable, word);
}

/** `language`: the value of --in. Throws SL-COMMAND-VALUE and SL-LAB-UNKNOWN. */
export function labIn(lab: Lab, language: string): Lab {
  return parseLabLanguage(language) === "java" ? findJavaLab(labTable, lab) : lab;
}

/** Throws SL-COMMAND-VALUE. */
export function parseLabLanguage(value: string): LabLanguage {
  if (value === "java" || value === "typescript") return value;
  throw badOption("--in", value, { en: "java or typescript", zh: " java 或 typescript" });
}

/** Returns the session of the lab that the student means in the working directory. Throws SL-LAB-NONE. */
export function currentSession(desk: Desk): LabSession {
  const current = findLabAt(desk.file.progress, process.cwd());
  const lab = labTable.find(({ id }) => id === current);
  if (lab !== undefined) return sessionOf(desk, lab);
  throw new StormLabError({
    code: "SL-LAB-NONE",
    what: { en: "no lab is under way", zh: "没有正在进行的实验" },
    why: { en: "none was started here yet", zh: "这里还没有开始过实验" },
    hint: "storm-lab lab start 1",
    exitCode: exitCodes.usage,
  });
}

/** Returns the first lab with a higher number that the student has not finished. */
export function unfinishedAfter({ file }: Desk, after: number): Lab | undefined {
  return labTable.find(({ id, number }) => number > after && file.progress.labs.get(id)?.finishedMs == null);
}

/** The session has the lab in the language that the student chose last. */
export function sessionOf(desk: Desk, lab: Lab): LabSession {
  const chosen = desk.file.progress.labs.get(lab.id)?.isJava === true ? (lab.java ?? lab) : lab;
  return new LabSession(desk.runtime, chosen, desk.file, () => openCluster(desk, lab));
}

/** Opens the cluster that the command names, or else the lab's own, or else the only one. Throws SL-CLUSTER-NONE and SL-CLUSTER-WHICH. */
export async function openCluster({ context, input, place, file }: Desk, lab: Lab): Promise<LabCluster> {
  const own = file.progress.labs.get(lab.id)?.cluster ?? null;
  const name = namedCluster(input) ?? own ?? (await meantCluster(place, input));
  return new LabCluster(place, await loadCluster(place, name), context.interrupted);
}

export function textsOf({ runtime, root, file }: Desk, lab: Lab): Promise<LabTexts> {
  return readLabTexts(runtime, root, lab, file.progress.labs.get(lab.id)?.move);
}

export async function pageOf(desk: Desk, lab: Lab): Promise<Page> {
  const { context, say } = desk;
  return { context, say, text: (await textsOf(desk, lab))[context.globals.language] };
}

/** Returns the commands that prepare a shell, so that the student can copy the commands of the lab's steps unchanged. */
export async function shellLines({ place }: Desk, { lab, progress }: LabSession): Promise<string[]> {
  const { folder = "", cluster = null } = progress ?? {};
  const alias = aliasFor(ownFile());
  const isOneOfSeveral = cluster !== null && (await clusterNames(place)).length > 1;
  return [
    `cd ${shellWord(folder)}`,
    ...(alias === null ? [] : [alias]),
    ...(lab.machines === undefined ? [] : [`export STORM_LAB_EXECUTABLE=${shellWord(await requireProgram(place))}`]),
    ...(isOneOfSeveral ? [`export STORM_LAB_CLUSTER=${cluster}`] : []),
  ];
}

/** Prints the text, or one line of JSON if the user wants JSON. */
export function told({ context }: Desk, text: string, data: Readonly<Record<string, unknown>>): void {
  answer(context, { v: 1, ...data }, text);
}

/** Returns a context that prints nothing and asks nobody. */
export function muted({ context }: Desk): CommandContext {
  const silence = { write: { value: () => {} }, interactive: { value: false } };
  return { ...context, stdout: Object.create(context.stdout, silence) };
}

export function labsRoot(): string {
  return join(packageFolder(), "labs");
}
