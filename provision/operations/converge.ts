/** Brings a cluster to the state that its cluster.yaml describes. `up`, `scale`, `upgrade` and `migrate` all use it. */

import type { Text } from "../../src/platform/i18n/index.ts";
import { platform, Scope } from "../../src/runtime/index.ts";
import type { Consent } from "../../src/storm/topology/states.ts";
import { describeUnagreedExposure, withExposureAgreed } from "../access/apache-consent.ts";
import { describeOpening } from "../access/opening.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { type ClusterFile, formatClusterFileCopy } from "../cluster/file-copy.ts";
import { inheritSubfolders } from "../cluster/host-home.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { parseClusterFile } from "../cluster/read-cluster-file.ts";
import { getTraits } from "../cluster/target-traits.ts";
import type { ForwardedPorts } from "../forwarder/plan.ts";
import { describeSharing, detectSharedHome } from "../hosts/shared-home.ts";
import {
  listDestructiveSteps,
  listSteps,
  listStoppedTopologies,
  type Plan,
  type PlanStep,
  stopsOrphan,
} from "../plan/actions.ts";
import { confirmLosses } from "../plan/loss.ts";
import { verifyText } from "../plan/make-plan.ts";
import {
  getClusterFilePath,
  getClusterFolder,
  loadCluster,
  type ProvisionContext,
  readFormerSpecs,
} from "../site/provision-context.ts";
import { refuseOldSoftware } from "../site/refuse-old-software.ts";
import type { PreparedUp } from "../site/site.ts";
import { adoptBeforeUp } from "./adopt-from-file.ts";
import { choosePorts, choosePortsAgain, type PortChoice, pinHostPorts, recordPorts } from "./choose-ports.ts";
import { recordExposure, withSource } from "./cluster-file.ts";
import { createSite, ignoreBrokenCluster } from "./create-site.ts";
import { startForwarder } from "./forwarder.ts";
import { removeOldHeartbeats } from "./old-heartbeats.ts";
import { recordLostFiles, withUpLosses } from "./plan-losses.ts";
import { reserveServicePorts } from "./service-ports.ts";
import { updateStoredSettings, withStoredSettings } from "./stored-settings.ts";
import { requireReachableHosts } from "./survey-hosts.ts";
import { requireSupportedSystem } from "./system-support.ts";
import { prepareUp } from "./up.ts";
import { WaitReporter } from "./wait-reporter.ts";

export interface UpOptions {
  /** True means that only the plan is returned, and nothing is changed. Default: false. */
  readonly dryRun?: boolean;
  /** True means that `confirmStops` is not called. Default: false. */
  readonly yes?: boolean;
  /**
   * Whether a running topology may lose its state. Undefined means that the command has no `--accept-state-loss`
   * option, so the loss is refused with an error that suggests `up`.
   */
  readonly acceptStateLoss?: boolean | undefined;
  /** True if the caller has killed all topologies, so the check for state loss is skipped. Default: false. */
  readonly isEmpty?: boolean;
  /** Whether to skip the rollback after a failure. By default, steps are undone if the site supports it. */
  readonly retain?: boolean;
  /** True means that daemons and workers restart with this version of the program, node by node. Default: false. */
  readonly upgrade?: boolean;
  /** Whether restarts are allowed without explicit consent, even on a shared cluster. Default: false. */
  readonly mayRestart?: boolean;
  /** True means that if the plan is empty, the cluster is not verified and no progress is reported. Default: false. */
  readonly skipIfUnchanged?: boolean;
  /** True means that a cluster with automatic ports moves to another block. Default: false. */
  readonly isNewBlock?: boolean;
  /** True means that no consent is needed for Apache's daemons, because they are being replaced. Default: false. */
  readonly keepsExposure?: boolean;
  /** The cluster file's name in hints. Default: cluster.yaml. */
  readonly fileName?: string;
}

/** The doctor's checks. The caller passes them in, because this module must not import the doctor. */
export interface Preflight {
  /** Rejects with the first problem that would make the plan fail. */
  check(context: ProvisionContext, prepared: PreparedUp, fileName: string): Promise<void>;
  /** Rejects with the cause of `error` if it finds one, and otherwise with `error`. */
  diagnose(context: ProvisionContext, layout: ClusterLayout, fileName: string, error: unknown): Promise<never>;
}

export interface StoppedTopologies {
  readonly runtime: ProvisionContext["runtime"];
  readonly layout: ClusterLayout;
  readonly topologyIds: readonly string[];
  /** Decides about a state in memory that the drain could not save. */
  readonly consent: Consent;
}

export interface UpCallbacks {
  /** Aborts the work; it then rejects with SL-UP-INTERRUPTED. */
  readonly signal: AbortSignal;
  readonly preflight: Preflight;
  /**
   * Asks for confirmation before a plan stops or deletes anything; rejecting cancels the plan. `critical` lists the
   * steps that need consent even in non-interactive use: deletions, and restarts on a shared cluster.
   */
  confirmStops(plan: Plan, critical: readonly Text[]): Promise<void>;
  /**
   * Asks for confirmation before a plan grants the new access that `action` describes; rejecting cancels the plan. If
   * `isAgreed`, the user has consented in advance and is only notified.
   */
  confirmOpening(action: Text, isAgreed: boolean): Promise<void>;
  /** Asks whether Apache's daemons may start despite `exposure`; rejecting cancels the plan. */
  confirmExposure(exposure: Text): Promise<void>;
  /** See `Consent`. */
  readonly askAboutLoss?: Consent["ask"];
  /** Calls `apply` while the topologies, whose workers it stops, have no pending tuples. Default: just calls it. */
  withDrained?(stopped: StoppedTopologies, apply: () => Promise<void>): Promise<void>;
  /** Called with one line that explains why the cluster gets a block instead of the default or its previous ports. */
  onOtherPorts?(note: Text): void;
  /** Called before the first step. */
  onPlan(plan: Plan): void;
  onStep(step: PlanStep): void;
  /** Called after the last step, with the error if one has failed. */
  onStepsEnd(error?: unknown): void;
  onWarning(warning: Text): void;
  /** Called every few seconds while the hosts are checked or a step takes long. */
  onWait?(what: Text, seconds: number): void;
}

export interface UpResult {
  /** `planned`: it was a dry run. `skipped`: see `skipIfUnchanged`. `up`: the cluster works. */
  readonly outcome: "planned" | "skipped" | "up";
  readonly layout: ClusterLayout;
  readonly plan: Plan;
  /** The ports of the cluster's forwarder, if it has one. */
  readonly forwarded: ForwardedPorts;
  readonly elapsedMs: number;
}

const checkingText = { en: "check the machines", zh: "检查各台机器" };
/** How many ranges of ports are tried. Only a program that ignores the claims can take a port during a start. */
const portAttemptsMax = 3;

/**
 * Changes only what differs from `desired`, and waits until the cluster works. The caller holds the cluster's lock.
 * Rejects with the errors of the file, of `preflight` and of hosts, and with SL-APACHE-VERSION, SL-CLUSTER-MOVED,
 * SL-STATE-LOSS, SL-PORT-BUSY, SL-PORTS-TAKEN, SL-DAEMON-ENDED and SL-UP-DEADLINE.
 */
export async function converge(
  context: ProvisionContext,
  name: string,
  desired: ClusterFile,
  options: UpOptions,
  callbacks: UpCallbacks,
): Promise<UpResult> {
  const { signal, onWarning } = callbacks;
  const startedMs = context.runtime.clock.monotonicMs();
  await context.onUse?.(getClusterFolder(context, name));
  const parsed = await parseClusterFile(desired.text, desired.source ?? "cluster.yaml");
  await refuseOldSoftware(context.runtime, parsed);
  const wanted = inheritSubfolders({ ...parsed, name }, await readFormerSpecs(context, name));
  // This comes first, because hosts that have swapped addresses would be adopted in the wrong order.
  await requireReachableHosts(context, wanted, desired.source ?? getClusterFilePath(context, name));
  const located = await detectSharedHome(context, wanted);
  const sharing = describeSharing(wanted, located);
  if (sharing !== null) onWarning(sharing);
  const file = await adoptBeforeUp(context, located, await pinHostPorts(context, desired, wanted), onWarning);
  const adopted = await parseClusterFile(file.text, file.source ?? "cluster.yaml");
  const spec = inheritSubfolders({ ...adopted, name }, [located]);
  requireSupportedSystem(spec, platform);
  let next = await choosePorts(context, spec, options.isNewBlock, signal);
  for (let attempt = 1; ; attempt++) {
    await using choice: PortChoice = next;
    const { ports, note } = choice;
    if (note !== undefined) callbacks.onOtherPorts?.(note);
    try {
      await using reservations = new Scope(context.runtime);
      const chosen = { spec: { ...spec, ports }, file: recordPorts(file, spec, ports) };
      const reserved = await reserveServicePorts(context.runtime, reservations, chosen);
      return await convergeOnPorts(context, { ...reserved, startedMs }, options, callbacks);
    } catch (error) {
      if (signal.aborted || attempt === portAttemptsMax) throw error;
      // Best effort: if no other ports can be found, the first error is the one to report.
      const other = await choosePortsAgain(context, spec, ports).catch(() => null);
      if (other === null) throw error;
      next = other;
    }
  }
}

interface DesiredCluster {
  readonly spec: ClusterSpec;
  readonly file: ClusterFile;
  readonly startedMs: number;
}

async function convergeOnPorts(
  context: ProvisionContext,
  { spec, file: written, startedMs }: DesiredCluster,
  options: UpOptions,
  callbacks: UpCallbacks,
): Promise<UpResult> {
  const { upgrade = false, retain = false, fileName = "cluster.yaml" } = options;
  const { signal, preflight, onWarning } = callbacks;
  const { clock } = context.runtime;
  const { name } = spec;
  const exposure = options.keepsExposure === true ? null : describeUnagreedExposure(spec);
  const file = exposure === null ? written : { ...written, text: withExposureAgreed(written.text) };
  const agreed = exposure === null ? spec : { ...spec, exposeApache: true };
  const planned = await prepareUp(context, agreed, formatClusterFileCopy(file), { upgrade });
  const prepared = { ...planned, plan: await withSource(context, planned.plan, file) };
  const { layout } = prepared;
  const plan =
    options.isEmpty === true
      ? prepared.plan
      : await withUpLosses(context, await withStoredSettings(context, prepared.plan, layout), layout);
  const finish = async (outcome: UpResult["outcome"]) => {
    const forwarded = outcome === "planned" ? {} : await startForwarder(context, layout, upgrade);
    return { outcome, layout, plan, forwarded, elapsedMs: clock.monotonicMs() - startedMs };
  };
  const waits = new WaitReporter(context.runtime, callbacks.onWait);
  const diagnose = (error: unknown) => waits.watch(checkingText, preflight.diagnose(context, layout, fileName, error));
  await waits.watch(checkingText, preflight.check(context, prepared, fileName));
  // A daemon that moves to other ports is stopped before it finds out that they are taken.
  if (getTraits(spec).sharesMachine && listSteps(plan).some(({ action }) => action.kind === "stop")) {
    const deployed = await loadCluster(context, name).catch(ignoreBrokenCluster);
    if (deployed !== null) await createSite(context, deployed).requireNewPorts(layout);
  }
  if (options.dryRun === true) return finish("planned");
  const steps = listSteps(plan);
  if (options.skipIfUnchanged === true && steps.length === 0) return finish("skipped");
  const consent = { isGiven: options.acceptStateLoss === true, ask: callbacks.askAboutLoss };
  await confirmLosses(name, plan.losses ?? [], consent, options.acceptStateLoss !== undefined);
  if (exposure !== null) await callbacks.confirmExposure(exposure).then(() => recordExposure(context, file));
  const site = createSite(context, layout);
  // Verify the cluster even if nothing changes, because running daemons are not necessarily healthy.
  if (steps.every(({ action }) => action.kind === "left"))
    await waits.watch(verifyText(layout), site.verify(signal)).catch(diagnose);
  await confirmPlan(plan, layout, options, callbacks);
  callbacks.onPlan(plan);
  let forwarderStart: Promise<unknown> | undefined;
  const onStep = (step: PlanStep) => {
    waits.track(step);
    callbacks.onStep(step);
    // Best effort: the last step mostly waits, so the forwarder can start meanwhile. `finish` reports its errors.
    if (step.step === step.total && step.state === "begin" && !upgrade)
      forwarderStart ??= startForwarder(context, layout).catch(() => {});
  };
  // Containers are reached only through the forwarder, even to find out why they have failed.
  const onMachinesMade = () => startForwarder(context, layout);
  const apply = async () => {
    // A failed upgrade is not rolled back, so that the other nodes keep running.
    await waits.watch(
      plan.summary,
      site.applyUp(prepared, { onStep, onMachinesMade, interrupted: signal, retain: retain || upgrade }),
    );
    await waits.watch(plan.summary, updateStoredSettings(context, plan, layout, { onStep, interrupted: signal }));
  };
  try {
    const topologyIds = [...listStoppedTopologies(plan), ...(plan.restartedIds ?? [])];
    const stopped = { runtime: context.runtime, layout, topologyIds, consent };
    await (callbacks.withDrained?.(stopped, apply) ?? apply()).finally(() => forwarderStart);
  } catch (error) {
    callbacks.onStepsEnd(error);
    return diagnose(error);
  }
  callbacks.onStepsEnd();
  await recordLostFiles(context, layout, plan);
  if (spec.engine === "apache-storm") await removeOldHeartbeats(context, layout, onWarning);
  return finish("up");
}

/** Asks about the ports that the plan opens, and about what it stops. */
async function confirmPlan(
  plan: Plan,
  layout: ClusterLayout,
  options: UpOptions,
  callbacks: UpCallbacks,
): Promise<void> {
  const { all, permanent } = listDestructiveSteps(plan);
  const opening = describeOpening(plan, layout);
  if (opening !== null) await callbacks.confirmOpening(opening, options.yes === true);
  // An orphan has already lost its files. Only a state in its memory needs consent, which was checked before.
  if (options.yes !== true && all.some(({ action }) => !stopsOrphan(action))) {
    const critical = getTraits(layout.spec).isShared && options.mayRestart !== true ? all : permanent;
    await callbacks.confirmStops(
      plan,
      critical.map(({ text }) => text),
    );
  }
}
