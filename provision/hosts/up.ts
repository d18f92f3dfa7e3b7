/**
 * `up` for a cluster whose nodes have their own machines.
 * This machine makes a plan for each host from what the host reports, and the host carries it out.
 */

import { isDeepStrictEqual } from "node:util";
import type { Text } from "../../src/platform/i18n/index.ts";
import { getAccessKeyPath, getAllowListPath, parseAllowList } from "../../src/runtime/index.ts";
import type { DesiredFile } from "../../src/software/index.ts";
import { toHostLayout } from "../cluster/compute-layout.ts";
import { readCopy } from "../cluster/file-copy.ts";
import { buildClientFiles, buildClusterFiles, listClusterFolders } from "../cluster/files.ts";
import { getHostHome } from "../cluster/host-home.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { withHostGuard } from "../cluster/machine-guard.ts";
import { type ClusterPart, listClusterParts } from "../cluster/node-part.ts";
import { getTraits } from "../cluster/target-traits.ts";
import type { LaunchRecord } from "../machine/launch-daemon.ts";
import { type Action, type HostPart, listStartedDaemons, listSteps, type Plan } from "../plan/actions.ts";
import { listPackageSets, planDownloads } from "../plan/downloads.ts";
import { deferNewServers } from "../plan/ensemble-growth.ts";
import { changeText, describeUpgrade, type Observed, planUp, verifyText } from "../plan/make-plan.ts";
import { applyPlan } from "../processes/apply.ts";
import { observe } from "../processes/observe.ts";
import type { MissingMachine, ProgramFile } from "../site/host.ts";
import {
  getClusterFolder,
  type ProvisionContext,
  readFormerSpecs,
  saveFormerSpecs,
} from "../site/provision-context.ts";
import type { ApplyUpOptions, PreparedUp } from "../site/site.ts";
import { applyOnHosts, StepReporter } from "./apply-on-hosts.ts";
import { buildProgramArgs, callNode, getProgramPath, hasProgram, isProgramFailure } from "./call-node.ts";
import { findAbandonedParts, openPartHost } from "./cluster-parts.ts";
import { planPartDown, removePrograms } from "./down.ts";
import { listHostProcesses } from "./host-processes.ts";
import { planService } from "./host-service.ts";
import { deserializeObserved } from "./node-messages.ts";
import { withPackages } from "./plan-packages.ts";
import { hasSameProgram, readProgram } from "./program.ts";
import { readHostState } from "./read-host-state.ts";
import { listInstalledSoftware, planSoftwareHere, SoftwarePacks } from "./software-on-hosts.ts";
import { verifyOnHosts } from "./verify-on-hosts.ts";

interface PlannedPart extends HostPart {
  readonly summary: Text;
  /** Whether the host runs daemons of a different storm-lab version. */
  readonly isUpgrade: boolean;
  readonly hasStoppedDaemons: boolean;
  /** Whether the cluster has not been installed on the host yet. */
  readonly isNew: boolean;
}

/**
 * Plans `up` without changing the cluster. When replanning after machines were created, `known` is the executable from
 * the first plan.
 */
export async function planUpOnHosts(
  context: ProvisionContext,
  layout: ClusterLayout,
  clusterFile: string,
  lostNodes: readonly string[],
  known?: ProgramFile,
): Promise<PreparedUp> {
  // The executable may need building, so read it only after the engine or a host has responded.
  let reading = known === undefined ? null : Promise.resolve(known);
  const getProgram = () => (reading ??= readProgram(context, layout.spec));
  const missing = await context.hosts.findMissing(layout);
  const files = await planOwnFiles(context, layout, clusterFile);
  const leaving = (await findAbandonedParts(context, layout)).map((part) => planLeaving(context, part));
  const reached = listClusterParts(layout).filter(({ name }) => !lostNodes.includes(name));
  const planned = await Promise.all(
    reached.map(async (part) => {
      const built = buildClusterFiles(
        toHostLayout(layout, part.number),
        readCopy(clusterFile).text,
        buildProgramArgs({ home: getHostHome(part.spec, part.number) }),
        part.layout,
      );
      const desiredFiles = withHostGuard(built, part.layout);
      const machine = missing.find(({ node }) => node === part.name);
      return machine === undefined
        ? planNode(context, part, desiredFiles, getProgram)
        : planMachine(part, machine, desiredFiles);
    }),
  );
  if (layout.spec.services?.length)
    await (await import("./preflight/require-services.ts")).requireServices(context, layout, planned);
  const isUpgrade = planned.some((part) => part.isUpgrade);
  const [allowLists, later] = separateWrites(await withPackages(context, planned), changesHosts);
  const [accessKeys, parts] = separateWrites(later, (part, write) => isUpgrade && addsAccessKey(part, write));
  const program = await getProgram();
  const verify: Action = { kind: "verify", what: verifyText(layout) };
  const upgrades = parts.filter(({ isUpgrade }) => isUpgrade);
  const upgrade = (part: HostPart): Action => ({ kind: "hosts", operation: "up", parts: [part] });
  const actions: Action[] = [
    ...(await planDownloads(context, [...missing.flatMap(({ packages }) => packages), ...listPackageSets(parts)])),
    ...(await planSoftwareHere(context, parts)),
    ...files.actions,
    { kind: "hosts", operation: "down", parts: await Promise.all(leaving) },
    ...allowLists,
    { kind: "hosts", operation: "up", parts: parts.filter(({ isUpgrade }) => !isUpgrade) },
    // The cluster can be verified only when all its daemons run.
    ...upgrades.filter(({ hasStoppedDaemons }) => hasStoppedDaemons).map(upgrade),
  ];
  // Always verify after replanning, because newly started machines may have launched their own daemons.
  const hasSteps = listSteps({ ...files, actions }).some(({ action }) => action.kind !== "left");
  if (hasSteps || known !== undefined) actions.push(verify);
  // Upgrade one host at a time, so that the others keep working.
  actions.push(
    ...upgrades.filter(({ hasStoppedDaemons }) => !hasStoppedDaemons).flatMap((part) => [upgrade(part), verify]),
    ...accessKeys,
  );
  const changed = planned.find((part) => part.actions.length > 0) ?? files;
  const gainsHost = planned.some(({ isNew }) => isNew) && !planned.every(({ isNew }) => isNew);
  const summary = gainsHost ? changeText(layout.spec.name) : changed.summary;
  const plan = deferNewServers({ summary: upgrades.length > 0 ? describeUpgrade(layout) : summary, actions }, layout);
  if (missing.length === 0) return { layout, plan };
  const withMachines = async (onMade: (node: string) => void): Promise<PreparedUp> => {
    await context.hosts.make(layout, onMade);
    return planUpOnHosts(context, layout, clusterFile, lostNodes, program);
  };
  return { layout, plan, withMachines };
}

type FileWrite = Extract<Action, { readonly kind: "file" }>;

/** Returns the selected writes as a step of their own, if there are any, and the parts without them. */
function separateWrites(
  planned: readonly PlannedPart[],
  isSelected: (part: PlannedPart, write: FileWrite) => boolean,
): [Action[], PlannedPart[]] {
  const select = (isWanted: boolean) =>
    planned.map((part) => ({
      ...part,
      actions: part.actions.filter((action) => (action.kind === "file" && isSelected(part, action)) === isWanted),
    }));
  const parts = select(true).filter(({ actions }) => actions.length > 0);
  return [parts.length === 0 ? [] : [{ kind: "hosts", operation: "up", parts }], select(false)];
}

/** Such a write comes first, or the existing hosts would refuse a new host's daemons. */
function changesHosts({ layout }: PlannedPart, { path, before, text }: FileWrite): boolean {
  if (path !== getAllowListPath(layout.folder) || before === null) return false;
  return !isDeepStrictEqual(parseAllowList(before)?.hosts, parseAllowList(text)?.hosts);
}

/** In an upgrade, such a write comes last, or a host would refuse the others that have no access daemon yet. */
function addsAccessKey({ layout }: PlannedPart, { path, before }: FileWrite): boolean {
  return path === getAccessKeyPath(layout.folder) && before === null;
}

/** Plans for a machine that is not running. A new machine is empty; a stopped machine's content is unknown. */
function planMachine(
  part: ClusterPart,
  { what, isNew, isReplaced }: MissingMachine,
  files: readonly DesiredFile[],
): PlannedPart {
  const { name } = part.layout.spec;
  const make: Action = { kind: "machine", what, isReplaced };
  const later = isNew ? toHostPlan(planUp(part.layout, files, listClusterFolders(part.layout), emptyObserved)) : null;
  const summary = isReplaced ? changeText(name) : { en: `start cluster "${name}"`, zh: `启动集群“${name}”` };
  return {
    ...part,
    summary: later?.summary ?? summary,
    actions: later === null ? [make] : [make, { kind: "install", path: getProgramPath(part.spec) }, ...later.actions],
    isUpgrade: false,
    hasStoppedDaemons: true,
    isNew,
  };
}

/** Plans the cleanup of a host that was removed from the cluster. */
async function planLeaving(context: ProvisionContext, part: ClusterPart): Promise<HostPart> {
  const planned = await planPartDown(context, part, false);
  const why = { id: "leaving", en: "the cluster no longer uses this machine", zh: "集群不再使用这台机器" };
  if (planned !== null)
    return { ...planned, actions: planned.actions.map((one) => (one.kind === "stop" ? { ...one, why } : one)) };
  return { ...part, actions: getTraits(part.spec).createsMachines ? [] : [{ kind: "left", path: part.layout.folder }] };
}

async function planNode(
  context: ProvisionContext,
  part: ClusterPart,
  files: readonly DesiredFile[],
  getProgram: () => Promise<ProgramFile>,
): Promise<PlannedPart> {
  const { layout } = part;
  const host = await openPartHost(context, part);
  const folders = listClusterFolders(layout);
  /** Observes the host, which may have a different version of storm-lab installed and running. */
  const observeHost = async (): Promise<Observed> => {
    const observeBare = async () => ({ ...emptyObserved, orphans: await listHostProcesses(context, host, layout) });
    if (!(await hasProgram(host, layout))) return observeBare();
    try {
      return deserializeObserved(await callNode(host, { operation: "observe", layout, files, folders }));
    } catch (error) {
      // A version that does not understand the request is replaced, unless the host has data of the cluster.
      const isOther = isProgramFailure(error) && !(await hasSameProgram(host, getProgram()));
      if (isOther && (await readHostState(host, layout.folder)) === null) return observeBare();
      throw error;
    }
  };
  const [isThere, observed, software, service] = await Promise.all([
    hasSameProgram(host, getProgram()),
    observeHost(),
    listInstalledSoftware(host, layout.software),
    planService(host, layout, "there"),
  ]);
  const own = toHostPlan(planUp(layout, files, folders, { ...observed, software }, isThere ? "same" : "other"));
  const install: Action[] = isThere ? [] : [{ kind: "install", path: getProgramPath(host) }];
  return {
    ...part,
    summary: own.actions.length === 0 && service.length > 0 ? changeText(layout.spec.name) : own.summary,
    actions: [...install, ...own.actions, ...service],
    isUpgrade: !isThere && observed.running.size > 0,
    hasStoppedDaemons: layout.daemons.some(({ id }) => !observed.running.has(id)),
    isNew: [...observed.files.values()].every((text) => text === null),
  };
}

/** Adapts a plan for a host: software is uploaded from this machine, and the cluster is verified once at the end. */
function toHostPlan({ summary, actions }: Plan): Plan {
  const own = actions.filter(({ kind }) => kind !== "verify");
  return { summary, actions: own.map((action) => (action.kind === "software" ? { ...action, kind: "put" } : action)) };
}

/** The state of a host without the program. */
const emptyObserved: Observed = {
  running: new Map(),
  workers: new Map(),
  files: new Map(),
  folders: new Set(),
  software: new Set(),
  spareNodes: [],
};

/** Plans the files that this machine keeps for the cluster. Contacts no host. */
export async function planOwnFiles(
  context: ProvisionContext,
  layout: ClusterLayout,
  clusterFile: string,
): Promise<Plan> {
  const folder = getClusterFolder(context, layout.spec.name);
  const files = buildClientFiles(layout, folder, clusterFile, context.program);
  const folders = [folder, `${folder}/conf`];
  const none = { ...layout, folder, daemons: [], accessDaemons: [], nodes: [], software: [] };
  return toHostPlan(planUp(none, files, folders, await observe(context.runtime, none, files, folders)));
}

/** Writes this machine's files, then has each host apply its part of the plan. */
export async function applyUpOnHosts(
  context: ProvisionContext,
  { layout, plan, withMachines }: PreparedUp,
  { onStep, onMachinesMade, interrupted }: ApplyUpOptions,
): Promise<void> {
  const { spec } = layout;
  const steps = new StepReporter(listSteps(plan).length, onStep);
  const own = plan.actions.filter(({ kind }) => kind !== "hosts" && kind !== "verify");
  const applyHere = (actions: readonly Action[]) =>
    applyPlan(context.runtime, { ...plan, actions }, { onStep: (step) => steps.report(step), signal: interrupted });
  await applyHere(own);
  await saveFormerSpecs(context, spec.name, [...(await readFormerSpecs(context, spec.name)), spec]);
  const startedMs = context.runtime.clock.monotonicMs();
  // A container starts its daemons by itself.
  const machines = listSteps(plan).flatMap(({ node, action }) => (action.kind === "machine" ? [node] : []));
  const booted = layout.daemons.filter(({ node }) => machines.includes(node)).map(({ id }) => id);
  const fullPlan = withMachines === undefined ? plan : await planWithMachines(plan, withMachines, steps);
  if (fullPlan !== plan) await onMachinesMade?.();
  // The software missing from a stopped container or a custom image is known only once the container runs.
  if (fullPlan !== plan) await applyHere(fullPlan.actions.filter(({ kind }) => kind === "download"));
  await using software = new SoftwarePacks(context);
  let left: readonly ClusterPart[] = [];
  const launched: LaunchRecord[] = [];
  const onLaunched = (more: readonly LaunchRecord[]) => void launched.push(...more);
  for (const [index, action] of fullPlan.actions.entries()) {
    if (action.kind === "hosts")
      await applyOnHosts(context, action, { steps, software, signal: interrupted, onLaunched });
    if (action.kind === "hosts" && action.operation === "down") left = await cleanUpFormerHosts(context, action.parts);
    if (action.kind !== "verify") continue;
    steps.begin(action.what);
    await verifyOnHosts(context, layout, {
      started: launched.map(({ id }) => id),
      elapsedMs: context.runtime.clock.monotonicMs() - startedMs,
      postponed: listStartedIds(fullPlan.actions.slice(index)),
      launched,
      booted,
      signal: interrupted,
    });
    steps.reportDone(action.what);
  }
  await saveFormerSpecs(context, spec.name, [...left.map((part) => part.spec), spec]);
}

/** Returns the ids of the daemons that these actions start on hosts. */
function listStartedIds(actions: readonly Action[]): string[] {
  const parts = actions.flatMap((action) => (action.kind === "hosts" ? action.parts : []));
  return parts.flatMap((part) => listStartedDaemons(part.actions).map(({ id }) => id));
}

async function planWithMachines(
  plan: Plan,
  withMachines: NonNullable<PreparedUp["withMachines"]>,
  steps: StepReporter,
): Promise<Plan> {
  const makes = listSteps(plan).filter(({ action }) => action.kind === "machine");
  for (const { text } of makes) steps.begin(text);
  const again = await withMachines((node) => {
    for (const made of makes) if (made.node === node) steps.reportDone(made.text);
  });
  steps.expect(listSteps(again.plan).length);
  return again.plan;
}

/** Returns the parts whose hosts could not be reached. */
async function cleanUpFormerHosts(context: ProvisionContext, parts: readonly ClusterPart[]): Promise<ClusterPart[]> {
  const left = [...(await removePrograms(context, parts)).keys()];
  const gone = parts.filter((part) => !left.includes(part));
  await Promise.all(gone.map(({ spec, number }) => context.hosts.drop(spec, number)));
  return left;
}
