/** Collects the answers of `storm-lab init` from its flags or from the wizard, and prints what was saved. */
import { dirname, resolve } from "node:path";
import {
  type ClusterSpec,
  chooseDefaultHome,
  clusterFileOf,
  clusterJsonSchema,
  clusterNames,
  defaultSpec,
  getTraits,
  type Place,
  parseClusterFile,
  readForEditing,
  requireCreatable,
  saveAndStartCluster,
  saveCluster,
} from "../../../../provision/index.ts";
import { exitCodes, isStormLabError, shellWord } from "../../../base/index.ts";
import { requireJava } from "../../../doctor/preflight.ts";
import { textIn } from "../../../language/index.ts";
import {
  type Answers,
  answersGiven,
  answersWith,
  type Draft,
  draftOf,
  freeName,
  keepsTheRest,
  newDraft,
  wizardSay,
} from "../../../tui/wizard/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { answer, commandSay, tellPerson, warn } from "../texts.ts";
import { cannotKeep, nameMissing, nameTaken } from "./init-errors.ts";
import { localUser } from "./open-hosts.ts";
import { openPlace } from "./place.ts";
import { createUpCallbacks, nextCommands, printUpResult } from "./up-output.ts";
import { askForCluster, mayAsk } from "./wizard.ts";

export async function runInit(context: CommandContext, input: CommandInput): Promise<number> {
  if (input.options.schema === true) {
    context.stdout.write(`${JSON.stringify(await clusterJsonSchema(), null, 2)}\n`);
    return exitCodes.done;
  }
  const place = openPlace(context, "init");
  const given = await answersGiven(place.runtime, input.options);
  const { usesHostList } = getTraits({ target: given.target ?? defaultSpec.target });
  if (given.engine === "apache-storm" && !usesHostList) await lookForJava(context, place);
  return (input.options.edit === true ? edit : create)(context, input, place, given);
}

/** Tells a missing Java at once, not after all questions. The file may be for another machine, so only `up` insists on Java. */
async function lookForJava(context: CommandContext, place: Place): Promise<void> {
  await requireJava(place).catch((error: unknown) => {
    if (!isStormLabError(error)) throw error;
    const [what, hint] = [error.words.what, error.words.hint].map((text) => textIn(context.globals.language, text));
    warn(context, `${what}: ${hint}`);
  });
}

/** `given`: the answers of the flags. */
async function create(context: CommandContext, input: CommandInput, place: Place, given: Partial<Answers>) {
  const [file, names] = [String(input.options.file), await clusterNames(place)];
  const asked = answersWith(newDraft.start, given);
  await parseClusterFile(newDraft.fileOf(asked), null);
  const writes = asked.ending !== "print";
  if (writes) await requireCreatable(place, resolve(file));
  if (given.name !== undefined && names.includes(given.name) && writes) throw nameTaken(given.name);
  const target: Target = { draft: newDraft, file: resolve(file), isThere: false, yes: true };
  if (!mayAsk(context, input)) {
    if (names.includes(asked.name) && writes) throw nameMissing(asked.name);
    return finish(context, place, target, await withDefaultHome(context, place, newDraft, given));
  }
  const start: Answers = { ...newDraft.start, name: freeName(names, newDraft.start.name), ending: "up" };
  const answers = await askForCluster(context, place, { draft: { ...newDraft, start }, given, isThere: false });
  return answers === null ? exitCodes.interrupted : finish(context, place, target, answers);
}

async function edit(context: CommandContext, input: CommandInput, place: Place, given: Partial<Answers>) {
  const [file, names] = [String(input.options.file), await clusterNames(place)];
  const { text, spec } = await readForEditing(place, file);
  const draft = draftOf(text, spec, file);
  if (!(await keepsTheRest(draft))) throw cannotKeep(file);
  const { name } = draft.start;
  const isThere = names.includes(name);
  // An existing cluster keeps its name, since another name would make another cluster.
  const wanted = given.name ?? name;
  if (wanted !== name && (isThere || names.includes(wanted))) throw nameTaken(isThere ? name : wanted);
  const asked = answersWith(draft.start, given);
  await parseClusterFile(draft.fileOf(asked), file);
  const target: Target = { draft, file: resolve(file), isThere, yes: input.options.yes === true };
  if (!mayAsk(context, input))
    return finish(context, place, target, await withDefaultHome(context, place, draft, given));
  const fixed = isThere ? { ...given, name, target: draft.start.target, home: draft.start.home } : given;
  const answers = await askForCluster(context, place, { draft, given: fixed, isThere });
  return answers === null ? exitCodes.interrupted : finish(context, place, target, answers);
}

/** Returns the answers when nobody is asked. If the file gets its first hosts and names no home, their users decide it. */
async function withDefaultHome(context: CommandContext, place: Place, draft: Draft, given: Partial<Answers>) {
  const { start } = draft;
  const answers = answersWith(start, given);
  const isChosen = given.home !== undefined || start.home !== defaultSpec.home;
  if (!getTraits(answers).usesHostList || getTraits(start).usesHostList || isChosen) return answers;
  const home = await chooseDefaultHome(place.runtime.fs, localUser(), draft.specOf(answers).hosts);
  if (home === null) warn(context, commandSay(context)("noCommonHome", { home: answers.home }));
  return { ...answers, home: home ?? answers.home };
}

export interface Target {
  readonly draft: Draft;
  /** Null: the text is written only to the cluster's own folder. */
  readonly file: string | null;
  /** True: the cluster exists on this machine. */
  readonly isThere: boolean;
  /** True: daemons of the cluster are stopped without a question. */
  readonly yes: boolean;
}

export async function finish(
  context: CommandContext,
  place: Place,
  { draft, file, isThere, yes }: Target,
  answers: Answers,
): Promise<number> {
  const text = draft.fileOf(answers);
  const spec = await parseClusterFile(text, "cluster.yaml");
  if (answers.ending === "print") {
    context.stdout.write(text);
    return exitCodes.done;
  }
  const { name } = answers;
  const request = { name, text, path: file };
  if (answers.ending === "up") {
    printUpResult(context, await saveAndStartCluster(place, request, { yes }, createUpCallbacks(context)));
    tellPerson(context, await nextCommands(context, place, name));
    return exitCodes.done;
  }
  await saveCluster(place, request, isThere);
  tellSaved(context, place, spec, file ?? clusterFileOf(place, name), isThere);
  return exitCodes.done;
}

function tellSaved(
  context: CommandContext,
  place: Place,
  { name, target }: ClusterSpec,
  file: string,
  isThere: boolean,
): void {
  const folder = dirname(clusterFileOf(place, name));
  const [startAll, stopAll] = [`${folder}/start-all.sh`, `${folder}/stop-all.sh`];
  const say = wizardSay(context.globals.language, context.globals.ascii);
  const written = (isThere ? [file] : [file, startAll, stopAll]).map((path) => `${say("wrote", { file: path })}\n`);
  // Hosts need `up` first, since it brings them the program and their own scripts.
  const other = getTraits({ target }).sharesMachine ? `   ${say("or")}   ${startAll}` : "";
  const next = isThere ? `storm-lab up --file ${shellWord(file)}` : `storm-lab up --cluster ${name}${other}`;
  answer(context, { file, name, folder, startAll, stopAll }, `${written.join("")}\n${say("next")}  ${next}\n`);
}
