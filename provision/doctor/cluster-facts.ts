/** Collects the facts about a cluster of this machine from its files, its processes, its daemons and its logs. */

import { splitLines } from "../../src/platform/base/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import { findLocalJava } from "../../src/software/index.ts";
import { getArtifactsPath } from "../../src/storm/cluster-state/index.ts";
import type { Problem } from "../../src/storm/health/index.ts";
import { collectFacts, type Depth, type HealthFacts } from "../../src/storm/health/index.ts";
import {
  type ClusterLayout,
  createSite,
  findStaleListeners,
  openHealthSource,
  type ProcessRow,
  type ProvisionContext,
} from "../index.ts";
import { Attempts } from "./attempts.ts";
import type { ClusterFacts, ProcessDetails, WorkerExits } from "./cluster-checks.ts";
import { findFinalError, haveExitsStopped, parseWorkerExits } from "./daemon-log.ts";
import { readTail } from "./file-tail.ts";
import type { Machine } from "./machine.ts";
import { readRefusedConnections } from "./refused.ts";
import { gatherServiceFacts } from "./storm/service-facts.ts";
import { type LoadedYaml, readYaml } from "./storm/yaml-facts.ts";
import { gatherServerFacts, type ServerFacts } from "./zookeeper/server-facts.ts";

/** Worker exits older than this are ignored. */
const freshMs = 10 * 60_000;
const healthTimeoutMs = 120_000;

/** Collects the facts for the health diagnosis, which has its own timeouts and retries for unresponsive daemons. */
export function gatherHealthFacts(
  context: ProvisionContext,
  layout: ClusterLayout,
  attempts: Attempts,
  depth: Depth = "files",
): Promise<HealthFacts | null> {
  const collect = async () => collectFacts(context.runtime, await openHealthSource(context, layout), depth);
  return attempts.to("status", null, collect, healthTimeoutMs);
}

/** Collects the facts. `missed` in the result has a finding for each probe that failed. */
export async function gatherClusterFacts(
  context: ProvisionContext,
  machine: Machine,
  layout: ClusterLayout,
  depth: Depth = "files",
): Promise<{ readonly facts: ClusterFacts; readonly missed: readonly Problem[] }> {
  const { runtime } = context;
  const { spec, nodes, clientYaml } = layout;
  const attempts = new Attempts(runtime);
  const [rows, servers, yamls, client, exits, java] = await Promise.all([
    attempts.to("ps", [], () => createSite(context, layout).list()),
    gatherServers(runtime, layout, attempts),
    gatherYamls(runtime, machine, layout, attempts),
    readYaml(runtime, machine, { name: clientYaml, file: clientYaml, engine: spec.engine }),
    Promise.all(nodes.map((node) => attempts.to(node.folder, [], () => readWorkerExits(runtime, node)))),
    // Apache's supervisors do not report their Java version.
    spec.engine === "storm-lab" ? findLocalJava(runtime) : "unneeded",
  ]);
  const { conf } = client;
  const [services, health] = await Promise.all([
    conf === null ? null : attempts.to(clientYaml, null, () => gatherServiceFacts(runtime, conf)),
    gatherHealthFacts(context, layout, attempts, depth),
  ]);
  const running = (health?.summary?.topologies ?? []).map(({ id }) => id);
  const javaVersion = typeof java === "string" ? undefined : java.version;
  const facts = {
    name: spec.name,
    processes: await Promise.all(
      rows.map(async (row) => ({ ...(await processFacts(runtime, layout, yamls, row)), javaVersion })),
    ),
    servers,
    yamls: [...yamls, ...(conf === null ? [client] : [])].map((yaml) => yaml.facts),
    services,
    health,
    exits: exits.flat().filter(({ topologyId }) => running.includes(topologyId)),
    refused: await readRefusedConnections(runtime, machine, layout, rows),
  };
  return { facts, missed: attempts.findings() };
}

async function gatherServers(runtime: Runtime, layout: ClusterLayout, attempts: Attempts): Promise<ServerFacts[]> {
  const found = await Promise.all(
    layout.ensemble.servers.map(({ id, configFile }) => {
      const start = `storm-lab start zookeeper${id} --cluster ${layout.spec.name}`;
      return attempts.to(configFile, null, () => gatherServerFacts(runtime, { configFile, ownId: id, start }));
    }),
  );
  return found.filter((server) => server !== null);
}

/** Reads the storm.yaml files. A node has none if no daemon on it needs one. */
async function gatherYamls(
  runtime: Runtime,
  machine: Machine,
  { spec: { engine }, nodes }: ClusterLayout,
  attempts: Attempts,
): Promise<LoadedYaml[]> {
  const found = await Promise.all(
    nodes.map(({ name, stormYaml: file }) =>
      attempts.to(file, null, async () =>
        (await runtime.fs.stat(file)) === null ? null : readYaml(runtime, machine, { name, file, engine }),
      ),
    ),
  );
  return found.filter((yaml) => yaml !== null);
}

async function processFacts(
  runtime: Runtime,
  { daemons, nodes }: ClusterLayout,
  yamls: readonly LoadedYaml[],
  { id, role, state, pid, node }: ProcessRow,
): Promise<ProcessDetails> {
  const daemon = daemons.find((one) => one.id === id);
  const logFile = daemon?.outputFile ?? "";
  const [staleListener] = await findStaleListeners(runtime, daemon === undefined ? [] : [daemon]);
  const log = state === "stopped" ? await readTail(runtime, logFile) : null;
  const own = yamls.find(({ facts }) => facts.name === node)?.conf?.get("storm.local.hostname");
  const host = String(own ?? nodes.find(({ name }) => name === node)?.address);
  return { id, role, state, pid, host, logFile, lastError: findFinalError(log ?? ""), staleListener };
}

/** Reads the worker exits from the supervisor's log, grouped by topology and port. */
async function readWorkerExits(
  runtime: Runtime,
  { name, folder }: ClusterLayout["nodes"][number],
): Promise<WorkerExits[]> {
  const log = (await readTail(runtime, `${folder}/logs/supervisor.log`)) ?? "";
  const nowMs = runtime.clock.nowMs();
  const fresh = parseWorkerExits(log).filter(({ atMs }) => nowMs - atMs <= freshMs);
  const bySlot = Map.groupBy(fresh, ({ topologyId, port }) => `${topologyId}/${port}`);
  return Promise.all(
    [...bySlot.values()].map(async (exits) => {
      const [{ topologyId, port } = { topologyId: "", port: "" }] = exits;
      const logFile = `${getArtifactsPath(`${folder}/logs`, topologyId, Number(port))}/worker.log`;
      const lines = splitLines((await readTail(runtime, logFile)) ?? "");
      const lastError =
        lines.findLast((line) => line.includes("Halting process: Worker died: ")) ??
        lines.findLast((line) => line.includes("[ERROR]")) ??
        "";
      return {
        topologyId,
        slot: `${name}:${port}`,
        count: exits.length,
        isOver: haveExitsStopped(exits, nowMs),
        lastError: lastError.replace(/^.*\[ERROR\] (?:Halting process: Worker died: )?/, ""),
        logFile,
      };
    }),
  );
}
