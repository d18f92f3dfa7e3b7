/** Collects the answers of `storm-lab init` from its flags or from the wizard, and prints what was saved. */

import { requireJava } from "../../../../provision/doctor/preflight.ts";
import {
  type ClusterSpec,
  chooseDefaultHome,
  defaultSpec,
  findFileToEdit,
  getClusterFilePath,
  getTraits,
  hideServicePasswords,
  listClusterNames,
  loadCluster,
  loadClusterJsonSchema,
  type ProvisionContext,
  parseClusterFile,
  readForEditing,
  requireCreatable,
  saveAndStartCluster,
  saveCluster,
} from "../../../../provision/index.ts";
import { exitCodes, isStormLabError, quoteTypedArg, scriptExtension } from "../../../platform/base/index.ts";
import { dirname, resolve } from "../../../platform/base/paths.ts";
import { localize } from "../../../platform/i18n/index.ts";
import {
  type Answers,
  canEditInPlace,
  createDraft,
  type Draft,
  findFreeName,
  getWizardTranslator,
  mergeAnswers,
  newDraft,
  parseAnswerFlags,
} from "../../../tui/wizard/index.ts";
import { adaptAdvice } from "../../advice.ts";
import type { CommandContext } from "../../command.ts";
import type { CommandInput } from "../../define-command.ts";
import { getCommandTranslator, printResult, printText, warn } from "../shared/texts.ts";
import { confirm } from "./confirm.ts";
import { showDashboard } from "./dashboard.ts";
import type { initCommand } from "./init.ts";
import { cannotEditError, nameMissingError, nameTakenError } from "./init-errors.ts";
import { getLocalUser } from "./open-hosts.ts";
import { openProvisionContext, resolveClusterName } from "./provision-context.ts";
import { createUpCallbacks, nextCommands, offerFirewall, printUpResult } from "./up-output.ts";
import { watchOwnCluster } from "./watched-cluster.ts";
import { canRunWizard, promptForCluster } from "./wizard.ts";

export async function runInit(context: CommandContext, input: CommandInput<typeof initCommand>): Promise<number> {
  if (input.options.schema) {
    context.stdout.write(`${JSON.stringify(await loadClusterJsonSchema(), null, 2)}\n`);
    return exitCodes.done;
  }
  const provisionContext = openProvisionContext(context, "init");
  const given = parseAnswerFlags(input.options);
  const { sharesMachine } = getTraits({ target: given.target ?? defaultSpec.target });
  if (given.engine === "apache-storm" && sharesMachine) await warnIfJavaMissing(context, provisionContext);
  const isRetry =
    !input.options.edit &&
    canRunWizard(context, input.options) &&
    given.ending !== "print" &&
    (await isUnusedFile(provisionContext, input.options.file));
  return (input.options.edit || isRetry ? edit : create)(context, input, provisionContext, given);
}

/** Returns true if `file` describes a cluster that does not exist, as after `up` has refused the hosts. */
async function isUnusedFile(provisionContext: ProvisionContext, file: string): Promise<boolean> {
  // Best effort: `create` reports a file that exists but cannot be edited.
  const found = await readForEditing(provisionContext, file).catch(() => null);
  return found !== null && !(await listClusterNames(provisionContext)).includes(found.spec.name);
}

/** Warns before the first question. It is not an error, because the file may be meant for another machine. */
async function warnIfJavaMissing(context: CommandContext, provisionContext: ProvisionContext): Promise<void> {
  await requireJava(provisionContext).catch((error: unknown) => {
    if (!isStormLabError(error)) throw error;
    const [what, hint] = [error.messages.what, error.messages.hint].map((text) =>
      localize(context.globals.language, text),
    );
    warn(context, `${what}: ${hint}`);
  });
}

/** Creates a new cluster.yaml. `given` contains the answers from the command-line flags. */
async function create(
  context: CommandContext,
  input: CommandInput<typeof initCommand>,
  provisionContext: ProvisionContext,
  given: Partial<Answers>,
) {
  const file = input.options.file;
  const names = await listClusterNames(provisionContext);
  const presetAnswers = mergeAnswers(newDraft.start, given);
  await parseClusterFile(newDraft.toFileText(presetAnswers), null);
  const writes = presetAnswers.ending !== "print";
  if (writes) await requireCreatable(provisionContext, resolve(file));
  if (given.name !== undefined && names.includes(given.name) && writes) throw nameTakenError(given.name);
  const target: InitTarget = { draft: newDraft, file: resolve(file), clusterExists: false, yes: true };
  if (!canRunWizard(context, input.options)) {
    if (names.includes(presetAnswers.name) && writes) throw nameMissingError(presetAnswers.name);
    return finish(context, provisionContext, target, await withDefaultHome(context, provisionContext, newDraft, given));
  }
  const start: Answers = { ...newDraft.start, name: findFreeName(names, newDraft.start.name) };
  return createWithWizard(context, provisionContext, target, start, given);
}

/** Asks for a new cluster, with `start` as the default answers. */
async function createWithWizard(
  context: CommandContext,
  provisionContext: ProvisionContext,
  target: InitTarget,
  start: Answers,
  given: Partial<Answers>,
): Promise<number> {
  const answers = await promptForCluster(context, provisionContext, {
    draft: { ...target.draft, start: { ...start, ending: "up" } },
    given,
    clusterExists: false,
  });
  if (answers === null) return exitCodes.interrupted;
  const exitCode = await finish(context, provisionContext, target, answers);
  // The dashboard and the lab checks need the ui daemon.
  if (answers.ending === "up" && target.draft.toSpec(answers).ui.count > 0) await offerLabs(context, answers.name);
  return exitCode;
}

async function offerLabs(context: CommandContext, cluster: string): Promise<void> {
  const t = getWizardTranslator(context.globals.language, context.globals.ascii);
  const provisionContext = openProvisionContext(context, "dashboard", { isReadOnly: true });
  printText(context, `${t("scripts", { folder: dirname(getClusterFilePath(provisionContext, cluster)) })}\n\n`);
  if (!(await confirm(context, t("offerLabs"), true))) return;
  const layout = await loadCluster(provisionContext, cluster);
  await showDashboard(context, provisionContext, watchOwnCluster(provisionContext, layout), {
    view: "lab",
    theme: "dark",
    readOnly: false,
  });
}

async function edit(
  context: CommandContext,
  input: CommandInput<typeof initCommand>,
  provisionContext: ProvisionContext,
  given: Partial<Answers>,
) {
  const file = await findFileToEdit(provisionContext, input.options.file, resolveClusterName(undefined));
  if (file === null) return create(context, input, provisionContext, given);
  const names = await listClusterNames(provisionContext);
  const { text, spec } = await readForEditing(provisionContext, file);
  const draft = createDraft(text, spec, file);
  if (!(await canEditInPlace(draft))) throw cannotEditError(file);
  const { name } = draft.start;
  const clusterExists = names.includes(name);
  // An existing cluster cannot be renamed, because a new name would create a second cluster.
  const requestedName = given.name ?? name;
  if (requestedName !== name && (clusterExists || names.includes(requestedName)))
    throw nameTakenError(clusterExists ? name : requestedName);
  const presetAnswers = mergeAnswers(draft.start, given);
  await parseClusterFile(draft.toFileText(presetAnswers), file);
  const target: InitTarget = { draft, file: resolve(file), clusterExists, yes: input.options.yes };
  if (!canRunWizard(context, input.options))
    return finish(context, provisionContext, target, await withDefaultHome(context, provisionContext, draft, given));
  if (!input.options.edit) return createWithWizard(context, provisionContext, target, draft.start, given);
  const fixed = clusterExists ? { ...given, name, target: draft.start.target, home: draft.start.home } : given;
  const answers = await promptForCluster(context, provisionContext, { draft, given: fixed, clusterExists });
  return answers === null ? exitCodes.interrupted : finish(context, provisionContext, target, answers);
}

/**
 * Completes the answers of a non-interactive run. If hosts are added for the first time and no home folder is set, the
 * default depends on the hosts' login users.
 */
async function withDefaultHome(
  context: CommandContext,
  provisionContext: ProvisionContext,
  draft: Draft,
  given: Partial<Answers>,
) {
  const { start } = draft;
  const answers = mergeAnswers(start, given);
  const isChosen = given.home !== undefined || start.home !== defaultSpec.home;
  if (!getTraits(answers).usesHostList || getTraits(start).usesHostList || isChosen) return answers;
  const home = await chooseDefaultHome(provisionContext.runtime, getLocalUser(), draft.toSpec(answers).hosts);
  if (home === null) warn(context, getCommandTranslator(context)("noCommonHome", { home: answers.home }));
  return { ...answers, home: home ?? answers.home };
}

const commandsAfterInit = ["storm-lab dashboard", "storm-lab lab start 1", "storm-lab ps", "storm-lab down"];

export interface InitTarget {
  readonly draft: Draft;
  /** Null means that the text is written only to the cluster's own folder. */
  readonly file: string | null;
  /** True means that the cluster exists on this machine. */
  readonly clusterExists: boolean;
  /** Stops the cluster's daemons without confirmation. */
  readonly yes: boolean;
}

export async function finish(
  context: CommandContext,
  provisionContext: ProvisionContext,
  { draft, file, clusterExists, yes }: InitTarget,
  answers: Answers,
): Promise<number> {
  const text = draft.toFileText(answers);
  const spec = await parseClusterFile(text, "cluster.yaml");
  if (answers.ending === "print") {
    context.stdout.write(hideServicePasswords(text));
    return exitCodes.done;
  }
  const { name } = answers;
  const request = { name, text, path: file };
  if (answers.ending === "up") {
    const result = await saveAndStartCluster(provisionContext, request, { yes }, createUpCallbacks(context));
    printUpResult(context, result);
    await offerFirewall(context, provisionContext, result.layout);
    printText(context, await nextCommands(context, provisionContext, name, commandsAfterInit));
    return exitCodes.done;
  }
  await saveCluster(provisionContext, request, clusterExists);
  printSaved(context, provisionContext, spec, file ?? getClusterFilePath(provisionContext, name), clusterExists);
  return exitCodes.done;
}

function printSaved(
  context: CommandContext,
  provisionContext: ProvisionContext,
  { name, target }: ClusterSpec,
  file: string,
  isThere: boolean,
): void {
  const folder = dirname(getClusterFilePath(provisionContext, name));
  const { sharesMachine } = getTraits({ target });
  const extension = sharesMachine ? scriptExtension : ".sh";
  const startAll = `${folder}/start-all${extension}`;
  const stopAll = `${folder}/stop-all${extension}`;
  const t = getWizardTranslator(context.globals.language, context.globals.ascii);
  const written = (isThere ? [file] : [file, startAll, stopAll]).map((path) => `${t("wrote", { file: path })}\n`);
  // Remote hosts need `up` first, because it installs storm-lab and the scripts on them.
  const other = sharesMachine ? `   ${t("or")}   ${startAll}` : "";
  const next = isThere ? `storm-lab up --file ${quoteTypedArg(file)}` : `storm-lab up --cluster ${name}${other}`;
  printResult(
    context,
    { file, name, folder, startAll, stopAll },
    `${written.join("")}\n${t("next")}  ${adaptAdvice(next)}\n`,
  );
}
