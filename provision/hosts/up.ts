/**
 * `up` for a cluster whose nodes have their own machines. This machine makes a plan for each host from what the host reports, and the host
 * carries it out.
 */

import type { Text } from "../../src/language/index.ts";
import { readCopy } from "../cluster/file-copy.ts";
import { clientFiles, clusterFiles, clusterFolders } from "../cluster/files.ts";
import { type ClusterLayout, layoutWithin } from "../cluster/layout.ts";
import { type ClusterPart, partsOf } from "../cluster/node-part.ts";
import { getTraits } from "../cluster/target-traits.ts";
import type { WantedFile } from "../machine/wanted-file.ts";
import { type Action, type HostPart, type Plan, stepsOf } from "../plan/actions.ts";
import { changeText, type Observed, planUp, upgradeText, verifyText } from "../plan/make-plan.ts";
import { applyPlan } from "../processes/apply.ts";
import { observe } from "../processes/observe.ts";
import type { MissingMachine, ProgramFile } from "../site/host.ts";
import { folderOf, type Place } from "../site/place.ts";
import type { ApplyUpOptions, PreparedUp } from "../site/site.ts";
import { applyOnHosts, Steps } from "./apply-on-hosts.ts";
import { callNode, hasProgram, programOf, programWords } from "./call-node.ts";
import { formerSpecs, hostOfPart, leftParts, rememberSpecs } from "./cluster-parts.ts";
import { planPartDown, removePrograms } from "./down.ts";
import { planService } from "./host-service.ts";
import { observedOf } from "./node-messages.ts";
import { readProgram, sameProgram } from "./program.ts";
import { planSoftwareHere, SoftwarePacks, softwareOn } from "./software-on-hosts.ts";

interface PlannedPart extends HostPart {
  readonly summary: Text;
  /** True: daemons of another version run there. */
  readonly isUpgrade: boolean;
}

/** Reads and plans, but changes nothing. */
export async function planUpOnHosts(
  place: Place,
  layout: ClusterLayout,
  clusterFile: string,
  program: Promise<ProgramFile> = readProgram(place),
): Promise<PreparedUp> {
  program.catch(() => {});
  const missing = await place.hosts.missing(layout);
  const files = await planOwnFiles(place, layout, clusterFile);
  const leaving = (await leftParts(place, layout)).map((part) => planLeaving(place, part));
  const within = layoutWithin(layout);
  const parts = await Promise.all(
    partsOf(layout).map(async (part) => {
      const wanted = clusterFiles(within, readCopy(clusterFile).text, programWords(layout.spec), part.layout);
      const machine = missing.find(({ node }) => node === part.name);
      return machine === undefined ? planNode(place, part, wanted, program) : planMachine(part, machine, wanted);
    }),
  );
  const verify: Action = { kind: "verify", what: verifyText(layout) };
  const actions: Action[] = [
    ...(await planSoftwareHere(place, parts)),
    ...files.actions,
    { kind: "hosts", do: "down", parts: await Promise.all(leaving) },
    { kind: "hosts", do: "up", parts: parts.filter(({ isUpgrade }) => !isUpgrade) },
  ];
  if (stepsOf({ ...files, actions }).some(({ action }) => action.kind !== "left")) actions.push(verify);
  // One host is upgraded after the other, so that the others work meanwhile.
  const upgrades = parts.filter(({ isUpgrade }) => isUpgrade);
  actions.push(...upgrades.flatMap((part): Action[] => [{ kind: "hosts", do: "up", parts: [part] }, verify]));
  const changed = parts.find((part) => part.actions.length > 0) ?? files;
  const plan = { summary: upgrades.length > 0 ? upgradeText(layout) : changed.summary, actions };
  if (missing.length === 0) return { layout, plan };
  const withMachines = async (onMade: (node: string) => void): Promise<PreparedUp> => {
    await place.hosts.make(layout, await program, onMade);
    return planUpOnHosts(place, layout, clusterFile, program);
  };
  return { layout, plan, withMachines };
}

/** A new machine has nothing yet. What a stopped one contains is unknown until it runs. */
function planMachine(
  part: ClusterPart,
  { what, isNew, isReplaced }: MissingMachine,
  files: readonly WantedFile[],
): PlannedPart {
  const { name } = part.layout.spec;
  const make: Action = { kind: "machine", what, isReplaced };
  const later = isNew ? forHost(planUp(part.layout, files, clusterFolders(part.layout), nothing)) : null;
  const summary = isReplaced ? changeText(name) : { en: `start the cluster ${name}`, zh: `启动集群 ${name}` };
  return { ...part, summary: later?.summary ?? summary, actions: [make, ...(later?.actions ?? [])], isUpgrade: false };
}

/** Plans a host that the cluster no longer has. */
async function planLeaving(place: Place, part: ClusterPart): Promise<HostPart> {
  const planned = await planPartDown(place, part, false);
  if (planned !== null) return planned;
  return { ...part, actions: getTraits(part.spec).createsMachines ? [] : [{ kind: "left", path: part.layout.folder }] };
}

async function planNode(
  place: Place,
  part: ClusterPart,
  files: readonly WantedFile[],
  program: Promise<ProgramFile>,
): Promise<PlannedPart> {
  const { layout } = part;
  const host = await hostOfPart(place, part);
  const folders = clusterFolders(layout);
  /** Another version of the program may answer, and may run the daemons there. */
  const look = async (): Promise<Observed> =>
    (await hasProgram(host, layout))
      ? observedOf(await callNode(host, { do: "observe", layout, files, folders }))
      : nothing;
  const [isThere, observed, software, service] = await Promise.all([
    sameProgram(host, program),
    look(),
    softwareOn(host, layout.software),
    planService(host, layout, "there"),
  ]);
  const own = forHost(planUp(layout, files, folders, { ...observed, software }, isThere ? "same" : "other"));
  const install: Action[] = isThere ? [] : [{ kind: "install", path: programOf(host) }];
  return {
    ...part,
    summary: own.actions.length === 0 && service.length > 0 ? changeText(layout.spec.name) : own.summary,
    actions: [...install, ...own.actions, ...service],
    isUpgrade: !isThere && observed.running.size > 0,
  };
}

/** A host gets software from here. The cluster works only when all nodes do, so this is checked once at the end. */
function forHost({ summary, actions }: Plan): Plan {
  const own = actions.filter(({ kind }) => kind !== "verify");
  return { summary, actions: own.map((action) => (action.kind === "software" ? { ...action, kind: "put" } : action)) };
}

/** The state of a host without the program. */
const nothing: Observed = {
  running: new Map(),
  workers: new Map(),
  files: new Map(),
  folders: new Set(),
  software: new Set(),
  spareNodes: [],
};

/** Plans the files that this machine keeps for the cluster. Asks no host. */
export async function planOwnFiles(place: Place, layout: ClusterLayout, clusterFile: string): Promise<Plan> {
  const folder = folderOf(place, layout.spec.name);
  const files = clientFiles(layout, folder, clusterFile);
  const folders = [folder, `${folder}/conf`];
  const none = { ...layout, folder, daemons: [], nodes: [], software: [] };
  return forHost(planUp(none, files, folders, await observe(place.runtime, none, files, folders)));
}

/** First writes this machine's files, then goes through the plan. Each host does its part by itself. */
export async function applyUpOnHosts(
  place: Place,
  { layout, plan, withMachines }: PreparedUp,
  { onStep, interrupted }: ApplyUpOptions,
): Promise<void> {
  const { spec } = layout;
  const steps = new Steps(stepsOf(plan).length, onStep);
  const own = plan.actions.filter(({ kind }) => kind !== "hosts" && kind !== "verify");
  await applyPlan(place.runtime, { ...plan, actions: own }, { onStep: (step) => steps.pass(step) });
  await rememberSpecs(place, spec.name, [...(await formerSpecs(place, spec.name)), spec]);
  const whole = withMachines === undefined ? plan : await planWithMachines(plan, withMachines, steps);
  await using software = new SoftwarePacks(place);
  let left: readonly ClusterPart[] = [];
  for (const action of whole.actions) {
    if (action.kind === "hosts") await applyOnHosts(place, action, { steps, software, signal: interrupted });
    if (action.kind === "hosts" && action.do === "down") left = await leaveHosts(place, action.parts);
    if (action.kind !== "verify") continue;
    // The nodes reach each other, but this machine may not.
    const request = { do: "verify", layout: layoutWithin(layout) } as const;
    steps.begin(action.what);
    await callNode(await place.hosts.hostOf(spec, 1), request, { signal: interrupted });
    steps.done(action.what);
  }
  await rememberSpecs(place, spec.name, [...left.map((part) => part.spec), spec]);
}

async function planWithMachines(
  plan: Plan,
  withMachines: NonNullable<PreparedUp["withMachines"]>,
  steps: Steps,
): Promise<Plan> {
  const makes = stepsOf(plan).filter(({ action }) => action.kind === "machine");
  for (const { text } of makes) steps.begin(text);
  const again = await withMachines((node) => {
    for (const made of makes) if (made.node === node) steps.done(made.text);
  });
  steps.expect(stepsOf(again.plan).length);
  return again.plan;
}

/** Returns the parts whose hosts could not be reached. */
async function leaveHosts(place: Place, parts: readonly ClusterPart[]): Promise<ClusterPart[]> {
  const left = [...(await removePrograms(place, parts)).keys()];
  const gone = parts.filter((part) => !left.includes(part));
  await Promise.all(gone.map(({ spec, number }) => place.hosts.drop(spec, number)));
  return left;
}
