/** `storm-lab lab start` writes the files, starts or borrows a cluster, and shows the first step. On a terminal it stays and watches. */
import { resolve } from "node:path";
import { type Lab, LabCluster, LabSession, requireCapacity, startLab } from "../../../../labs/engine/index.ts";
import { labTable } from "../../../../labs/lab-table.ts";
import { clusterNames, defaultSpec, ensureUp, loadCluster } from "../../../../provision/index.ts";
import { meantCluster, namedCluster } from "../cluster/place.ts";
import { createUpCallbacks, printUpResult } from "../cluster/up-output.ts";
import { type Desk, labIn, labOf, openCluster, pageOf, sessionOf, shellLines, told, unfinishedAfter } from "./desk.ts";
import { introPage, stepPage } from "./pages.ts";
import { stepData, whatNext } from "./step-commands.ts";
import { watchLab } from "./watch.ts";

export async function runStart(desk: Desk): Promise<void> {
  const { context, say } = desk;
  const [wanted, language] = [wantedLab(desk), desk.input.options.in];
  const lab = language === undefined ? sessionOf(desk, wanted).lab : labIn(wanted, String(language));
  const session = new LabSession(desk.runtime, lab, desk.file, () => openCluster(desk, lab));
  const { folder } = desk.input.options;
  const { resumed: goesOn } = await startLab(desk.place, session, {
    root: desk.root,
    folder: folder === undefined ? undefined : resolve(String(folder)),
    workingDirectory: process.cwd(),
    prepareCluster: () => readyCluster(desk, lab),
  });
  const page = await pageOf(desk, lab);
  const watches = context.stdout.interactive && process.stdin.isTTY === true && desk.input.options.manual !== true;
  const resumed = goesOn ? `${say("resumed")}\n\n` : "";
  const isText = context.globals.output === "text";
  const next = watches && isText ? "" : `\n${whatNext(page, session)}\n`;
  told(
    desk,
    `${resumed}${introPage(page, session, await shellLines(desk, session))}${stepPage(page, session)}${next}`,
    stepData(page, session),
  );
  if (watches && isText) await watchLab(desk, page, session);
}

/** Returns the lab that the user names, or else the current one, or else the first unfinished one. */
function wantedLab(desk: Desk): Lab {
  if (desk.input.args.lab !== undefined) return labOf(String(desk.input.args.lab));
  const under = labTable.find((lab) => lab.id === desk.file.progress.current && !sessionOf(desk, lab).isFinished);
  return under ?? unfinishedAfter(desk, 0) ?? (labTable[0] as Lab);
}

/** Null: starting the cluster is part of the lab, or the lab needs none. */
async function readyCluster(desk: Desk, lab: Lab): Promise<string | null> {
  const { context, place, input } = desk;
  if (lab.needs === null) return null;
  if (!lab.needs.cluster) return namedCluster(input);
  const names = await clusterNames(place);
  const name = namedCluster(input) ?? (names.length === 0 ? defaultSpec.name : await meantCluster(place, input));
  printUpResult(context, await ensureUp(place, name, createUpCallbacks(context)));
  await requireCapacity(lab, new LabCluster(place, await loadCluster(place, name), context.interrupted));
  return name;
}
