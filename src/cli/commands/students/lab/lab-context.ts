/** The context shared by all lab commands: the catalog, the student's progress and the cluster. */

import {
  type ClusterLayout,
  defaultSpec,
  listClusterNames,
  loadCluster,
  type ProvisionContext,
} from "../../../../../provision/index.ts";
import {
  defineError,
  exitCodes,
  formatCdCommand,
  formatSetCommand,
  isStormLabError,
  suggestCommand,
} from "../../../../platform/base/index.ts";
import { resolve } from "../../../../platform/base/paths.ts";
import type { Runtime } from "../../../../runtime/index.ts";
import { requireProgram } from "../../../../software/index.ts";
import { createCheckpointSaver, type Session } from "../../../../teaching/classroom/index.ts";
import type { LabCatalog } from "../../../../teaching/lab-engine/index.ts";
import {
  findLabAt,
  isLabSupported,
  type Lab,
  LabCluster,
  type LabEnvironment,
  LabSession,
  type LabTexts,
  type ProgressFile,
  readLabTexts,
  toLabEnvironment,
} from "../../../../teaching/lab-engine/index.ts";
import { createAdviceTranslator } from "../../../advice.ts";
import type { CommandContext } from "../../../command.ts";
import { buildAlias, getProgramFile } from "../../../shell.ts";
import { openProvisionContext, resolveCluster, resolveClusterName } from "../../cluster/provision-context.ts";
import { findDefaultConfFile } from "../../shared/storm-conf.ts";
import { printResult } from "../../shared/texts.ts";
import { openCurrentProgress } from "./current-student.ts";
import { openLabCatalog } from "./open-catalog.ts";
import type { Page } from "./pages.ts";
import { type LabTranslator, labMessages } from "./texts.ts";

export interface LabContext {
  readonly context: CommandContext;
  /** The cluster of `--cluster` or STORM_LAB_CLUSTER, or null if neither names one. */
  readonly namedCluster: string | null;
  readonly provisionContext: ProvisionContext;
  readonly runtime: Runtime;
  readonly t: LabTranslator;
  readonly catalog: LabCatalog;
  /** The student who owns the progress in `file`, or null if nobody has joined a class. */
  readonly student: Session | null;
  readonly file: ProgressFile;
}

export async function openLabContext(context: CommandContext, cluster?: string): Promise<LabContext> {
  const { createZeromqLinks } = await import("../../../../storm/transport/index.ts");
  const provisionContext = openProvisionContext(context, "lab", { links: createZeromqLinks(), sharesFiles: true });
  const { runtime } = provisionContext;
  const t = createAdviceTranslator(labMessages, context.globals.language);
  return {
    context,
    namedCluster: resolveClusterName(cluster),
    provisionContext,
    runtime,
    t,
    catalog: await openLabCatalog(runtime),
    ...(await openCurrentProgress(runtime)),
  };
}

/** Returns the session of the current lab for the working directory. Throws SL-LAB-NONE and SL-LAB-DEFINITION. */
export function getCurrentSession(labContext: LabContext): LabSession {
  const current = findLabAt(labContext.file.progress, resolve());
  if (current !== null) return createSession(labContext, labContext.catalog.require(current));
  throw labNoneError({
    what: { en: "no lab is in progress", zh: "没有正在进行的实验" },
    why: { en: "you have not started a lab here yet", zh: "尚未在此处开始任何实验" },
    hint: suggestCommand("storm-lab lab start 1"),
  });
}

/** Returns the first lab with a higher number that the student has not finished. */
export function findNextUnfinishedLab({ file, catalog }: LabContext, after: number): Lab | undefined {
  return catalog.labs
    .filter(isLabSupported)
    .find(({ id, number }) => number > after && file.progress.labs.get(id)?.finishedMs == null);
}

/** Creates a session for the lab, in the programming language that the student started it in. */
export function createSession(labContext: LabContext, lab: Lab): LabSession {
  const chosen = labContext.file.progress.labs.get(lab.id)?.isJava === true ? (lab.java ?? lab) : lab;
  return createVariantSession(labContext, chosen);
}

/** Creates a session for the lab in the programming language of `variant`. */
export function createVariantSession(labContext: LabContext, variant: Lab): LabSession {
  const { runtime, file } = labContext;
  const open = () => openCluster(labContext, variant);
  return new LabSession(runtime, variant, file, open, createCheckpointSaver(runtime, file));
}

/**
 * Opens the cluster that the command names, or else the lab's own, or else the only one.
 * Throws SL-CLUSTER-NONE and SL-CLUSTER-WHICH.
 */
export async function openCluster(labContext: LabContext, lab: Lab): Promise<LabCluster> {
  const { context, provisionContext } = labContext;
  const layout = await loadLabLayout(labContext, lab);
  await provisionContext.hosts.enter(layout.spec);
  return new LabCluster(provisionContext, layout, context.interrupted);
}

export async function loadLabLayout(
  { namedCluster, provisionContext, file }: LabContext,
  lab: Lab,
): Promise<ClusterLayout> {
  const own = file.progress.labs.get(lab.id)?.cluster ?? null;
  return loadCluster(provisionContext, namedCluster ?? own ?? (await resolveCluster(provisionContext, null, null)));
}

/** Loads a lab's texts. Once the lab is started, they contain the ports and addresses of its cluster. */
export async function loadLabTexts(
  labContext: LabContext,
  lab: Lab,
  screen: LabEnvironment["screen"] = "terminal",
): Promise<LabTexts> {
  const { runtime, file } = labContext;
  const progress = file.progress.labs.get(lab.id);
  let layout: ClusterLayout | null = null;
  try {
    if (progress !== undefined && lab.needs !== null) layout = await loadLabLayout(labContext, lab);
  } catch (error) {
    // Ignore the error so that the student can still read the step. The step's check reports it.
    if (!isStormLabError(error)) throw error;
  }
  return readLabTexts(runtime, lab, progress?.portOffset, toLabEnvironment(layout, screen));
}

export async function loadPage(labContext: LabContext, lab: Lab): Promise<Page> {
  const { context, t } = labContext;
  return { context, t, text: (await loadLabTexts(labContext, lab))[context.globals.language] };
}

/**
 * Returns the commands that prepare a shell, so that the student can copy the commands of the lab's steps unchanged.
 */
export async function buildShellSetup(
  { provisionContext }: LabContext,
  { lab, progress }: LabSession,
): Promise<string[]> {
  const { folder = "", cluster = null } = progress ?? {};
  const alias = buildAlias(getProgramFile());
  const names = await listClusterNames(provisionContext);
  // Without the variable, commands would prefer the storm.yaml of a hand-built cluster.
  const hasOtherConf = lab.needs !== null && lab.machines === undefined && findDefaultConfFile() !== null;
  const isAmbiguous = hasOtherConf || names.length > 1;
  const selected = cluster ?? (names.length > 1 ? null : (names[0] ?? defaultSpec.name));
  return [
    formatCdCommand(folder),
    ...(alias === null ? [] : [alias]),
    ...(lab.machines === undefined
      ? []
      : [formatSetCommand("STORM_LAB_EXECUTABLE", await requireProgram(provisionContext), process.env)]),
    ...(isAmbiguous && selected !== null ? [formatSetCommand("STORM_LAB_CLUSTER", selected, process.env)] : []),
  ];
}

/** Prints the text, or one line of JSON if the user wants JSON. */
export function printLabResult({ context }: LabContext, text: string, data: Readonly<Record<string, unknown>>): void {
  printResult(context, { v: 1, ...data }, text);
}

/** Returns a context without output or prompts. */
export function createMutedContext({ context }: LabContext): CommandContext {
  const silence = { write: { value: () => {} }, interactive: { value: false } };
  return { ...context, stdout: Object.create(context.stdout, silence) };
}

export const labNoneError = defineError({
  code: "SL-LAB-NONE",
  meaning: {
    en: "The command needs a lab in progress, and you have not started one.",
    zh: "这条命令需要一个正在进行的实验，但你还没有开始任何实验。",
  },
  hint: { en: "storm-lab lab start 1", zh: "storm-lab lab start 1" },
  exitCode: exitCodes.usage,
});
