/** Collects the facts about this machine that the doctor's checks need. */

import { findOtherAccount, isPortTaken } from "../../src/runtime/index.ts";
import { findBrokenMavenSettings, readLocalJavaFacts } from "../../src/software/index.ts";
import type { MachineFacts, TakenPort } from "../index.ts";
import { type ClusterLayout, createSite, findListenError, findStalePidFiles, type ProvisionContext } from "../index.ts";
import type { LocalMachine } from "./machine.ts";

/** Collects the facts. The ports of the stopped daemons in the `needed` clusters are checked too. */
export async function gatherMachineFacts(
  context: ProvisionContext,
  machine: LocalMachine,
  needed: readonly ClusterLayout[],
  known: readonly ClusterLayout[],
): Promise<MachineFacts> {
  // Containers with a copied image use this machine's Java.
  const software = [...needed, ...known].flatMap((layout) =>
    createSite(context, layout).javaSource === "host" ? [] : layout.software,
  );
  const local = known.flatMap((layout) => createSite(context, layout).localLayout ?? []);
  return {
    ...(await machine.readSystemFacts(context.home)),
    ...(software.length === 0 ? { java: "unneeded" } : await readLocalJavaFacts(context.runtime, software)),
    nowMs: context.runtime.clock.nowMs(),
    brokenMavenSettings: await findBrokenMavenSettings(context.runtime),
    takenPorts: (await Promise.all(needed.map((layout) => findTakenPorts(context, machine, layout)))).flat(),
    leftPidFiles: (await Promise.all(local.map((layout) => listStalePidFiles(context, layout)))).flat(),
    leftProcesses: findOrphanProcesses(machine, context.home, known),
  };
}

/** Lists stale pid files, except those of known daemons, which overwrite their pid file on startup. */
async function listStalePidFiles(
  provisionContext: ProvisionContext,
  layout: ClusterLayout,
): Promise<NonNullable<MachineFacts["leftPidFiles"]>> {
  const own = new Set(layout.daemons.map(({ pidFile }) => pidFile));
  return (await findStalePidFiles(provisionContext.runtime, layout)).filter(({ path }) => !own.has(path));
}

async function findTakenPorts(
  context: ProvisionContext,
  machine: LocalMachine,
  layout: ClusterLayout,
): Promise<TakenPort[]> {
  const rows = await createSite(context, layout).list();
  const own = new Set(
    rows
      .filter(({ state }) => state !== "stopped")
      .flatMap(({ node, ports }) => ports.map((port) => `${node}:${port}`)),
  );
  const stopped = new Set(rows.filter(({ state }) => state === "stopped").map(({ id }) => id));
  const found: TakenPort[] = [];
  for (const { id, node, ports } of layout.daemons) {
    for (const { host, port, use } of stopped.has(id) ? ports : []) {
      if (own.has(`${node}:${port}`) || !isPortTaken(await findListenError(context.runtime, host, port))) continue;
      const account = (await findOtherAccount(context.runtime, { host, port })) ?? undefined;
      // One finding stands for all the ports of a classmate's cluster.
      if (account !== undefined && found.some((other) => other.account === account)) continue;
      found.push({
        account,
        host,
        port,
        use,
        holder: await context.portHolder(host, port),
        isAdminServer: await machine.isAdminServer(host, port),
      });
    }
  }
  return found;
}

/** Finds daemons and workers of clusters in this home whose folders were deleted. */
function findOrphanProcesses(
  machine: LocalMachine,
  home: string,
  known: readonly ClusterLayout[],
): NonNullable<MachineFacts["leftProcesses"]> {
  const names = new Set(known.map(({ spec }) => spec.name));
  return machine.listProcesses().flatMap(({ pid, command }) => {
    const at = command.includes("storm-lab") ? command.indexOf(`${home}/clusters/`) : -1;
    const cluster = at < 0 ? "" : (command.slice(at + home.length + "/clusters/".length).split("/")[0] ?? "");
    return cluster === "" || names.has(cluster) ? [] : [{ pid, command, cluster }];
  });
}
