/** Implements `Site` for a cluster whose nodes are folders and processes of this machine. */

import { buildShellArgv, defineError, exitCodes, isStormLabError } from "../../src/platform/base/index.ts";
import { delimiter } from "../../src/platform/base/paths.ts";
import type { NetworkFault, Signal } from "../../src/runtime/index.ts";
import { redirectRedis } from "../../src/runtime/index.ts";
import type { ServiceClient } from "../../src/services/servers.ts";
import type { ApacheSoftware } from "../../src/software/index.ts";
import type { ProbeRequest, ProbeResponse } from "../../src/storm/topology/index.ts";
import { updateFirewall } from "../access/firewall.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { buildClusterFiles, listClusterFolders } from "../cluster/files.ts";
import { resolveIdleLimit } from "../cluster/idle-limit.ts";
import { type ClusterLayout, listAllDaemons, type Node } from "../cluster/layout.ts";
import { listKnownServers } from "../cluster/service-daemons.ts";
import { getLocalStateFolder, getLogFolder } from "../cluster/storm-yaml.ts";
import { listIdleLimitFiles } from "../idle/idle-files.ts";
import { endProcess, signalProcess } from "../machine/end-process.ts";
import { getKeepRunningPath } from "../machine/keep-script.ts";
import { type LaunchedDaemon, type LaunchRecord, launchDaemon } from "../machine/launch-daemon.ts";
import type { ManagedProcess } from "../machine/managed-process.ts";
import { listStartedDaemons, type Plan, stopsOrphan } from "../plan/actions.ts";
import { deferNewServers } from "../plan/ensemble-growth.ts";
import { planDown, planUp, planUpgrade, stopOrder } from "../plan/make-plan.ts";
import { endMarkedProcesses, findOrphans, refuseOrphans } from "../site/orphans.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import type {
  ApplyDownOptions,
  ApplyUpOptions,
  NodeFiles,
  PlanUpOptions,
  PreparedUp,
  ProcessRow,
  Site,
  WorkerReport,
} from "../site/site.ts";
import { applyPlan } from "./apply.ts";
import { writeFaults } from "./fault-file.ts";
import { KeptDaemons } from "./kept-daemons.ts";
import { listProcesses } from "./list-processes.ts";
import { createLocalFiles } from "./local-files.ts";
import { observe, observeProcesses } from "./observe.ts";
import { recordComputer, refuseOtherComputer, releaseComputer } from "./other-computer.ts";
import { requireStartableServices, waitForProxy, waitForServices, withMissingServers } from "./service-checks.ts";
import { requireConfigFiles, requireValidConfigs, waitUntilListening } from "./start-checks.ts";
import { requireFreePorts, requireNewPorts, requireSurvival } from "./start-errors.ts";
import { verifyCluster } from "./verify.ts";

export class LocalSite implements Site {
  readonly software: readonly ApacheSoftware[];
  readonly javaSource = "local";
  readonly sharesDownloads = true;
  readonly installsProgram = false;
  readonly hasFirewalls = false;
  readonly localLayout: ClusterLayout;
  readonly #context: ProvisionContext;
  readonly #layout: ClusterLayout;
  readonly #kept: KeptDaemons;

  constructor(context: ProvisionContext, layout: ClusterLayout) {
    this.#context = context;
    this.#layout = layout;
    this.#kept = new KeptDaemons(context.runtime, layout.folder);
    this.software = layout.software;
    this.localLayout = layout;
  }

  async planUp(clusterFile: string, { upgrade = false }: PlanUpOptions = {}): Promise<PreparedUp> {
    const layout = this.#layout;
    const { runtime, program } = this.#context;
    await refuseOtherComputer(this.#context, layout);
    const idleLimit = resolveIdleLimit(layout.spec, runtime.processes.environment);
    const files = [
      ...buildClusterFiles(layout, clusterFile, program),
      ...(await listIdleLimitFiles(runtime, layout.folder, idleLimit)),
    ];
    const folders = listClusterFolders(layout);
    const observed = await observe(runtime, layout, files, folders);
    const plan = planUp(layout, files, folders, observed);
    if (!upgrade) return { layout, plan: await withMissingServers(this.#context, deferNewServers(plan, layout)) };
    const { summary, actions } = planUpgrade(layout, observed);
    return { layout, plan: { summary, actions: [...keepFileActions(plan).actions, ...actions] } };
  }

  async planFiles(clusterFile: string): Promise<Plan> {
    return keepFileActions((await this.planUp(clusterFile)).plan);
  }

  async applyUp({ plan }: Pick<PreparedUp, "plan">, options: ApplyUpOptions): Promise<void> {
    await this.applyUpPlan(plan, options);
  }

  /** Checks that the ports are free, applies the plan, and returns the launched processes. Rolls back on failure. */
  applyUpPlan(plan: Plan, options: ApplyUpOptions): Promise<LaunchRecord[]> {
    return this.#kept.withLock(async () => {
      const keptBefore = await this.#kept.list();
      const desired = listAllDaemons(this.#layout).map(({ id }) => id);
      // Daemons are removed only by a plan that rewrites keep-running.sh, and not by an allow list change.
      const script = getKeepRunningPath(this.#layout.folder);
      const changesDaemons = plan.actions.some((action) => action.kind === "file" && action.path === script);
      const dropped = changesDaemons ? keptBefore.filter((id) => !desired.includes(id)) : [];
      await this.#endRestarted(plan, keptBefore, dropped);
      const started = await this.#applyUp(plan, options).catch(async (error: unknown) => {
        const { running } = await observeProcesses(this.#context.runtime, this.#layout.folder);
        await this.#kept.remove(desired.filter((id) => !keptBefore.includes(id) && !running.has(id)));
        throw error;
      });
      await this.#kept.remove(dropped);
      return started.map(({ child: _, ...record }) => record);
    });
  }

  /** Stops the daemons that keep-running.sh restarted after planning, if the plan affects them. */
  async #endRestarted({ actions }: Plan, kept: readonly string[], dropped: readonly string[]): Promise<void> {
    if (kept.length === 0) return;
    const { runtime } = this.#context;
    const stops = actions.flatMap((action) => (action.kind === "stop" ? [action.process] : []));
    const starts = listStartedDaemons(actions);
    for (const one of (await observeProcesses(runtime, this.#layout.folder)).running.values()) {
      const isConcerned = [...stops, ...starts].some(({ id }) => id === one.id);
      const isPlanned = stops.some(({ pid, identity }) => pid === one.pid && identity === one.identity);
      if (kept.includes(one.id) && !isPlanned && (isConcerned || dropped.includes(one.id)))
        await endProcess(runtime, one);
    }
  }

  async #applyUp(plan: Plan, { onStep, interrupted, retain }: ApplyUpOptions): Promise<LaunchedDaemon[]> {
    const layout = this.#layout;
    const { runtime } = this.#context;
    const orphans = plan.actions.filter(stopsOrphan).map((action) => action.process.pid);
    // Orphans end first, because they hold the ports.
    if (orphans.length > 0)
      await endMarkedProcesses(
        runtime,
        "local",
        layout.folder,
        ({ pid, isOrphan }) => isOrphan || orphans.includes(pid),
      );
    const stops = new Set(
      plan.actions.flatMap((action) => (action.kind === "stop" && !action.isOrphan ? [action.process.id] : [])),
    );
    const starts = listStartedDaemons(plan.actions);
    // A daemon that is to be restarted may use its own ports.
    const fresh = starts.filter(({ id }) => !stops.has(id));
    // So may a new proxy, which takes over the ports of the services that are restarted with it.
    const freed = starts.filter(({ id }) => stops.has(id)).flatMap(({ ports }) => ports.map(({ port }) => port));
    const withoutFreed = fresh.map((each) => ({
      ...each,
      ports: each.ports.filter(({ port }) => !freed.includes(port)),
    }));
    await requireStartableServices(runtime, layout, fresh, plan.actions, freed);
    await requireFreePorts(this.#context, withoutFreed, (await observeProcesses(runtime, layout.folder)).workers);
    const started: LaunchedDaemon[] = [];
    const checkpoint = createCheckpoint(interrupted);
    const startedMs = runtime.clock.monotonicMs();
    let recording: Promise<void> | undefined;
    await applyPlan(runtime, plan, {
      onStep,
      checkpoint,
      signal: interrupted,
      retain,
      // Keep the daemons running, because they are needed to repair lost code.
      retainAfter: (error) => isStormLabError(error, "SL-DOCTOR-CODE-LOST"),
      start: async (daemon) => {
        recording ??= recordComputer(this.#context, layout);
        await recording;
        const one = await launchDaemon(runtime, daemon);
        started.push(one);
        await this.#kept.add(daemon.id);
        return one;
      },
      verify: () => {
        const ids = started.map(({ id }) => id);
        const watched = layout.daemons
          .filter(({ id }) => ids.includes(id) || !fresh.some((later) => later.id === id))
          .map((daemon) => {
            const process = started.findLast(({ id }) => id === daemon.id);
            return { daemon, process, isStarting: process !== undefined };
          });
        const elapsedMs = runtime.clock.monotonicMs() - startedMs;
        return verifyCluster(this.#context, layout, {
          started: ids,
          elapsedMs,
          watched,
          checkpoint,
          isUndone: !retain,
        });
      },
    });
    await waitForProxy(runtime, starts, started);
    await updateFirewall(runtime, layout, false);
    return started;
  }

  verify(interrupted: AbortSignal): Promise<void> {
    const checkpoint = createCheckpoint(interrupted);
    const watched = this.#layout.daemons.map((daemon) => ({ daemon, isStarting: false }));
    return verifyCluster(this.#context, this.#layout, { watched, checkpoint, isUnchanged: true });
  }

  async planDown(keepData: boolean): Promise<Plan> {
    const { spec, folder } = this.#layout;
    await refuseOtherComputer(this.#context, this.#layout);
    const { runtime } = this.#context;
    const observed = { ...(await observeProcesses(runtime, folder)), orphans: await findOrphans(runtime, folder) };
    return planDown(spec.name, folder, observed, keepData);
  }

  async applyDown(plan: Plan, { onStep }: ApplyDownOptions): Promise<void> {
    const { runtime } = this.#context;
    await this.#kept.withLock(async () => {
      const kept = await this.#kept.list();
      await this.#kept.remove(kept);
      const planned = plan.actions.flatMap((action) => (action.kind === "stop" ? [action.process.pid] : []));
      // keep-running.sh may have started daemons since the plan was made.
      for (const one of (await observeProcesses(runtime, this.#layout.folder)).running.values())
        if (kept.includes(one.id) && !planned.includes(one.pid)) await endProcess(runtime, one);
    });
    /** Ends what has started since the plan was made, by planning again. */
    const endRemaining = async (): Promise<void> => {
      const { spec, folder } = this.#layout;
      await applyPlan(runtime, planDown(spec.name, folder, await observeProcesses(runtime, folder), true));
      await endMarkedProcesses(runtime, "local", folder);
    };
    const checkpoint = (next: Plan["actions"][number]) => (next.kind === "remove" ? endRemaining() : undefined);
    if (plan.actions.some(({ kind }) => kind === "remove")) await updateFirewall(runtime, this.#layout, true);
    await applyPlan(runtime, plan, { onStep, checkpoint });
    await endRemaining();
    await releaseComputer(this.#context, this.#layout);
  }

  /** Throws SL-CLUSTER-ELSEWHERE. */
  async list(): Promise<ProcessRow[]> {
    await refuseOtherComputer(this.#context, this.#layout);
    return listProcesses(this.#context.runtime, this.#layout);
  }

  listPortHolders(): Promise<ProcessRow[]> {
    return listProcesses(this.#context.runtime, this.#layout);
  }

  requireNewPorts(desired: ClusterLayout): Promise<void> {
    return requireNewPorts(this.#context, this.#layout, desired);
  }

  /** Ignores the address, because all nodes are on this machine. */
  async probeData(_address: string, request: ProbeRequest): Promise<ProbeResponse> {
    const redis = listKnownServers(this.#layout).redis;
    const databases = request.databases.map((each) => ({ ...each, address: redirectRedis(each.address, redis) }));
    return (await import("./probe-data.ts")).probeData(this.#context.runtime, { ...request, databases });
  }

  async readResults(topologyId: string): Promise<WorkerReport[]> {
    return (await import("./results.ts")).readWorkerReports(this.#context, this.#layout, topologyId);
  }

  async openServices(): Promise<ServiceClient> {
    return (await import("../../src/services/servers.ts")).createServiceClient(
      this.#context.runtime,
      listKnownServers(this.#layout),
    );
  }

  examineNodes(): Promise<never[]> {
    return Promise.resolve([]);
  }

  async requireRestartable(rows: readonly ProcessRow[]): Promise<void> {
    const { spec, daemons } = this.#layout;
    refuseOrphans(spec.name, rows);
    const selected = daemons.filter(({ id }) => rows.some((row) => row.id === id));
    await requireConfigFiles(this.#context.runtime, spec.name, selected);
    await requireValidConfigs(this.#context.runtime, selected);
  }

  async start(rows: readonly ProcessRow[]): Promise<string[]> {
    refuseOrphans(this.#layout.spec.name, rows);
    const { runtime } = this.#context;
    const selectedIds = new Set(rows.flatMap(({ id, state }) => (state === "stopped" ? [id] : [])));
    const selected = this.#layout.daemons.filter(({ id }) => selectedIds.has(id));
    const needsProxy = selected.some(({ ports }) => ports[0]?.isProxied);
    return this.#kept.withLock(async () => {
      const { running, workers } = await observeProcesses(runtime, this.#layout.folder);
      const daemons = this.#layout.daemons.filter(
        ({ id, role }) => selectedIds.has(id) || (needsProxy && role === "proxy" && !running.has(id)),
      );
      // keep-running.sh may already have started some of the daemons.
      const missing = daemons.filter(({ id }) => !running.has(id));
      await requireConfigFiles(runtime, this.#layout.spec.name, missing);
      await this.#startAccessDaemon(running);
      await requireStartableServices(runtime, this.#layout, missing);
      await requireFreePorts(this.#context, missing, workers);
      await recordComputer(this.#context, this.#layout);
      const launched = await Promise.all(missing.map((daemon) => launchDaemon(runtime, daemon)));
      for (const { id } of daemons) await this.#kept.add(id);
      await requireSurvival(runtime, launched);
      await waitUntilListening(this.#context, this.#layout, launched);
      await waitForProxy(runtime, missing, launched);
      const servers = this.#layout.daemons.filter(({ role }) => role === "zookeeper");
      const stopped = servers.filter((server) => !running.has(server.id) && !missing.includes(server));
      // Kafka cannot serve before a majority of ZooKeeper runs.
      if (stopped.length === 0 || stopped.length < servers.length / 2)
        await waitForServices(runtime, missing, launched);
      return daemons.map(({ id }) => id);
    });
  }

  async #startAccessDaemon(running: ReadonlyMap<string, ManagedProcess>): Promise<void> {
    const { runtime } = this.#context;
    const missing = this.#layout.accessDaemons?.filter(({ id }) => !running.has(id)) ?? [];
    await requireConfigFiles(runtime, this.#layout.spec.name, missing);
    await requireFreePorts(this.#context, missing, new Map());
    for (const daemon of missing) {
      await launchDaemon(runtime, daemon);
      await this.#kept.add(daemon.id);
    }
  }

  async stop(rows: readonly ProcessRow[]): Promise<string[]> {
    refuseOrphans(this.#layout.spec.name, rows);
    await this.#stopKeeping(rows);
    const stopped: string[] = [];
    for (const role of stopOrder) {
      const processes = await this.#findRunning(rows.filter((row) => row.role === role));
      await Promise.all(processes.map((process) => endProcess(this.#context.runtime, process)));
      stopped.push(...processes.map(({ id }) => id));
    }
    await releaseComputer(this.#context, this.#layout);
    return stopped;
  }

  async signal(rows: readonly ProcessRow[], signal: Signal): Promise<string[]> {
    refuseOrphans(this.#layout.spec.name, rows);
    if (signal === "SIGKILL") await this.#stopKeeping(rows);
    const processes = await this.#findRunning(rows);
    await Promise.all(processes.map((process) => signalProcess(this.#context.runtime, process, signal)));
    return processes.map(({ id }) => id);
  }

  async setFaults(faults: readonly NetworkFault[]): Promise<ReadonlySet<string>> {
    await writeFaults(this.#context, this.#layout, faults);
    return new Set();
  }

  async changeEngine(engine: ClusterSpec["engine"]): Promise<void> {
    const { fs } = this.#context.runtime;
    for (const { folder } of this.#layout.nodes) {
      await fs.remove(getLocalStateFolder(folder));
      if (engine === "storm-lab") await fs.remove(getLogFolder(folder));
      else await fs.makeDirectory(getLogFolder(folder));
    }
  }

  openFiles(): Promise<NodeFiles> {
    return Promise.resolve(createLocalFiles(this.#context.runtime));
  }

  async runOnNode({ folder }: Node, line: string | null): Promise<number> {
    const { runtime } = this.#context;
    const { processes } = runtime;
    // These folders may contain service clients such as redis-cli.
    const folders = await (await import("../../src/services/servers.ts")).listUserProgramFolders(runtime);
    const path = [...folders, processes.environment.PATH].filter(Boolean).join(delimiter);
    const env = { STORM_LAB_CLUSTER: this.#layout.spec.name, PATH: path };
    const [program, ...args] = buildShellArgv(line, processes.environment);
    const child = await processes.spawn({ program, args, cwd: folder, env, output: "terminal" });
    return (await child.exited).code ?? 0;
  }

  /** Stops keep-running.sh from restarting these daemons. */
  #stopKeeping(rows: readonly ProcessRow[]): Promise<void> {
    return this.#kept.withLock(() => this.#kept.remove(rows.map(({ id }) => id)));
  }

  /** Looks the processes up again, so that no signal is sent to the pid of a process that has since exited. */
  async #findRunning(rows: readonly ProcessRow[]): Promise<ManagedProcess[]> {
    const { running, workers } = await observeProcesses(this.#context.runtime, this.#layout.folder);
    const selectedIds = new Set(rows.map(({ id }) => id));
    return [...running.values(), ...[...workers.values()].flat()].filter(({ id }) => selectedIds.has(id));
  }
}

function keepFileActions({ summary, actions }: Plan): Plan {
  return {
    summary,
    actions: actions.filter(({ kind }) => kind === "folder" || kind === "restrict" || kind === "file"),
  };
}

/** Returns a function that throws SL-UP-INTERRUPTED once the signal has aborted. */
export function createCheckpoint(interrupted: AbortSignal): () => void {
  return () => {
    if (interrupted.aborted) throw upInterruptedError();
  };
}

const upInterruptedError = defineError({
  code: "SL-UP-INTERRUPTED",
  meaning: {
    en: "`storm-lab up` was interrupted, and its changes were rolled back.",
    zh: "`storm-lab up` 被中断，所做的更改已回滚。",
  },
  hint: { en: "run the command again", zh: "请重新运行此命令" },
  exitCode: exitCodes.interrupted,
  describe: () => ({
    what: { en: "the command was interrupted, and its changes were rolled back", zh: "命令被中断，所做的更改已回滚" },
    why: { en: "the command received Ctrl-C or SIGTERM", zh: "收到了 Ctrl-C 或 SIGTERM" },
  }),
});
