/** `storm-lab lab start` writes the files, starts or borrows a cluster, and shows the first step. On a terminal it stays and watches. */
import { resolve } from "node:path";
import {
  type ClusterLab,
  type Lab,
  LabSession,
  labContent,
  labFiles,
  layFiles,
  portsMove,
  requireEmpty,
} from "../../../../labs/engine/index.ts";
import { labTable } from "../../../../labs/lab-table.ts";
import { clusterNames, defaultSpec, ensureUp, requireProgram } from "../../../../provision/index.ts";
import { exitCodes, StormLabError } from "../../../base/index.ts";
import { meantCluster, namedCluster } from "../cluster/place.ts";
import { createUpCallbacks, printUpResult } from "../cluster/up-output.ts";
import { type Desk, labOf, openCluster, pageOf, sessionOf, shellLines, told, unfinishedAfter } from "./desk.ts";
import { labIn, requirePrograms } from "./lab-programs.ts";
import { introPage, stepPage } from "./pages.ts";
import { stepData, whatNext } from "./step-commands.ts";
import { watchLab } from "./watch.ts";

export async function runStart(desk: Desk): Promise<void> {
  const { context, say } = desk;
  const [wanted, language] = [wantedLab(desk), desk.input.options.in];
  const lab = language === undefined ? sessionOf(desk, wanted).lab : labIn(wanted, String(language));
  const session = new LabSession(desk.runtime, lab, desk.file, () => openCluster(desk, lab));
  const goesOn = await isUnderWay(desk, session);
  if (lab.machines !== undefined) await requireProgram(desk.place);
  await requirePrograms(desk.runtime, lab);
  const folder = goesOn
    ? (session.progress?.folder ?? "")
    : resolve(String(desk.input.options.folder ?? `lab-${lab.number}-${lab.id}${lab.in === "java" ? "-java" : ""}`));
  if (!goesOn) await requireEmpty(desk.runtime, folder, lab);
  const cluster = await readyCluster(desk, lab);
  // If the student continues a lab, the lab's own processes may use the ports.
  const move = goesOn ? (session.progress?.move ?? 0) : await portsMove(desk.runtime, lab);
  if (!goesOn) await layFiles(desk.runtime, await labFiles(desk.runtime, desk.root, lab, "starter", move), folder);
  if (session.isFinished || (!goesOn && session.progress !== null)) await session.resetLab();
  await session.start({ folder, cluster, content: await labContent(desk.runtime, desk.root, lab), move });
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

/** True: the lab is not finished, its folder still exists, and the user names no other folder or language. */
async function isUnderWay({ input, runtime }: Desk, { lab, progress }: LabSession): Promise<boolean> {
  if (progress === null || progress.finishedMs !== null || input.options.folder !== undefined) return false;
  if (progress.isJava !== (lab.in === "java")) return false;
  return (await runtime.fs.stat(progress.folder))?.kind === "directory";
}

/** Null: starting the cluster is part of the lab, or the lab needs none. */
async function readyCluster(desk: Desk, lab: Lab): Promise<string | null> {
  const { context, place, input } = desk;
  if (lab.needs === null) return null;
  if (!lab.needs.cluster) return namedCluster(input);
  const names = await clusterNames(place);
  const name = namedCluster(input) ?? (names.length === 0 ? defaultSpec.name : await meantCluster(place, input));
  printUpResult(context, await ensureUp(place, name, createUpCallbacks(context)));
  const cluster = await openCluster(
    { ...desk, input: { ...input, options: { ...input.options, cluster: name } } },
    lab,
  );
  const { supervisors, slotsFree } = await cluster.ui.get("cluster/summary");
  // Slots of the lab's own topologies do not count as missing, since the student continues with them.
  const own = await Promise.all(lab.topologies.map((topology) => cluster.workers(topology)));
  const slots = slotsFree + own.flat().length;
  if (supervisors < lab.needs.supervisors || slots < lab.needs.freeSlots) throw needs(lab, name, supervisors, slots);
  return name;
}

function needs({ needs: wanted, number }: ClusterLab, name: string, supervisors: number, slots: number): StormLabError {
  return new StormLabError({
    code: "SL-LAB-NEEDS",
    what:
      `lab ${number} needs ${wanted.supervisors} supervisors and ${wanted.freeSlots} free slots, ` +
      `but the cluster ${name} has ${supervisors} and ${slots}`,
    why: "other topologies have the slots, or supervisors are down",
    hint: `storm-lab scale supervisor=+1 --cluster ${name}   makes room; or: storm-lab lab start ${number} --cluster another`,
    exitCode: exitCodes.preflight,
  });
}
