/**
 * `storm-lab lab start` writes the lab's files, starts or reuses a cluster, and shows the first step. On a terminal it
 * then enters watch mode.
 */

import { defaultSpec, ensureUp, listClusterNames, loadCluster } from "../../../../../provision/index.ts";
import { exitCodes, suggestCommand } from "../../../../platform/base/index.ts";
import { resolve } from "../../../../platform/base/paths.ts";
import { readLimitedFile, unpackHandout } from "../../../../teaching/homework/index.ts";
import {
  isInProgress,
  type Lab,
  LabCluster,
  type LabLanguage,
  startLab,
} from "../../../../teaching/lab-engine/index.ts";
import { resolveCluster } from "../../cluster/provision-context.ts";
import { createUpCallbacks, printUpResult } from "../../cluster/up-output.ts";
import { offerJdkToNodes } from "../../shared/node-jdk-offer.ts";
import { findDefaultConfFile } from "../../shared/storm-conf.ts";
import { printText } from "../../shared/texts.ts";
import { chooseLanguage } from "./choose-language.ts";
import { addMissingData, requireHandedInFolder } from "./class-folder.ts";
import { printFolderUpdate } from "./folder-update.ts";
import { freeSlots } from "./free-slots.ts";
import {
  buildShellSetup,
  createSession,
  createVariantSession,
  findNextUnfinishedLab,
  type LabContext,
  loadPage,
  printLabResult,
} from "./lab-context.ts";
import { getLabsHome } from "./open-catalog.ts";
import { renderIntroPage, stepPage } from "./pages.ts";
import { prepareMachines } from "./prepare-machines.ts";
import { describeNextAction, stepData } from "./step-commands.ts";
import { watchLab } from "./watch.ts";

export async function runStart(
  labContext: LabContext,
  input: {
    readonly args: { readonly lab: string | undefined };
    readonly options: {
      readonly folder: string | undefined;
      readonly in: LabLanguage | undefined;
      readonly manual: boolean;
      readonly fetchJdk: boolean;
    };
  },
): Promise<number> {
  const { context, t } = labContext;
  const wanted = await resolveLab(labContext, input.args.lab);
  const choice = await chooseLanguage(labContext, wanted, input.options.in);
  if (choice === null) return exitCodes.interrupted;
  const { lab, how } = choice;
  const session = createVariantSession(labContext, lab);
  const { folder } = input.options;
  if (folder === undefined) await requireHandedInFolder(labContext, session);
  // Starting records the lab's current version, so the folder must be updated first.
  if (folder === undefined && (await isInProgress(labContext.runtime, session)))
    await printFolderUpdate(labContext, session);
  const start = () =>
    startLab(labContext.provisionContext, session, {
      folder: folder === undefined ? undefined : resolve(folder),
      workingDirectory: labContext.student?.workFolder ?? resolve(),
      isChosen: how === "chosen",
      prepareCluster: () => prepareCluster(labContext, lab, input.options.fetchJdk),
    });
  const { resumed: goesOn } = await start().catch(async (error: unknown) => {
    await (await import("../../shared/jdk-offer.ts")).offerJdk(context, error, input.options.fetchJdk);
    return start();
  });
  if (goesOn) await addMissingData(labContext, session);
  else await prepareMachines(labContext, lab, session.progress?.cluster ?? null);
  const page = await loadPage(labContext, lab);
  const watches = context.stdout.interactive && process.stdin.isTTY === true && !input.options.manual;
  const resumed = goesOn ? `${t("resumed")}\n\n` : "";
  const alsoInJava = how === "default" ? `${t("alsoInJava", { number: lab.number })}\n\n` : "";
  const isText = context.globals.output === "text";
  const next = watches && isText ? "" : `\n${describeNextAction(page, session)}\n`;
  printLabResult(
    labContext,
    `${resumed}${alsoInJava}${renderIntroPage(page, session, await buildShellSetup(labContext, session))}${stepPage(page, session)}${next}`,
    stepData(page, session),
  );
  if (watches && isText) await watchLab(labContext, page, session);
  return exitCodes.done;
}

/** Returns the lab that the user names, or else the current one, or else the first unfinished one. */
async function resolveLab(labContext: LabContext, named: string | undefined): Promise<Lab> {
  const { catalog, runtime } = labContext;
  if (named !== undefined) {
    const isZip = /\.zip$/i.test(named) && (await runtime.fs.stat(named))?.kind === "file";
    const lab = await catalog.resolve(
      isZip ? await unpackHandout(runtime, await readLimitedFile(runtime.fs, named), named, getLabsHome()) : named,
    );
    await catalog.add(lab);
    return lab;
  }
  const under = catalog.labs.find(
    (lab) => lab.id === labContext.file.progress.current && !createSession(labContext, lab).isFinished,
  );
  return under ?? findNextUnfinishedLab(labContext, 0) ?? (catalog.labs[0] as Lab);
}

/** Prepares the lab's cluster. Returns null if the lab needs no cluster, or if the student starts it in a step. */
async function prepareCluster(labContext: LabContext, lab: Lab, fetchJdk: boolean): Promise<string | null> {
  const { context, provisionContext, namedCluster, t } = labContext;
  if (lab.needs === null) return null;
  const confFile = findDefaultConfFile();
  const say = (sentence: string) =>
    printText(context, `${sentence}${confFile === null ? "" : ` ${t("notHandBuilt", { file: confFile })}`}\n\n`);
  const names = await listClusterNames(provisionContext);
  const offerJdk = async (cluster: string) => {
    if (lab.in !== "java") return;
    const hint = suggestCommand(`storm-lab lab start ${lab.id} --in java --fetch-jdk`);
    const layout = await loadCluster(provisionContext, cluster);
    await offerJdkToNodes(context, provisionContext, layout, { isAgreed: fetchJdk, hint });
  };
  if (!lab.needs.cluster) {
    say(namedCluster === null ? t("startsCluster") : t("usesCluster", { name: namedCluster }));
    // The student may have a cluster already, for example from the wizard.
    const existing = namedCluster ?? (names.length === 1 ? names[0] : undefined);
    if (existing !== undefined && names.includes(existing)) await offerJdk(existing);
    return namedCluster;
  }
  const name =
    namedCluster ?? (names.length === 0 ? defaultSpec.name : await resolveCluster(provisionContext, null, null));
  say(t(names.includes(name) ? "usesCluster" : "createsCluster", { name }));
  printUpResult(context, await ensureUp(provisionContext, name, createUpCallbacks(context)));
  const layout = await loadCluster(provisionContext, name);
  await freeSlots(context, lab, new LabCluster(provisionContext, layout, context.interrupted));
  await offerJdk(name);
  return name;
}
