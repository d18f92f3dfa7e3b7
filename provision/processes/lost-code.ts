/**
 * Finds topologies whose code no nimbus has, as after the loss of a disk. A nimbus leads only with the code of every topology, so then none
 * leads. Source: LeaderListenerCallback of Storm 2.8.
 */
import { escapeControls, exitCodes, type Hint, StormLabError, suggest } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { type Runtime, withTimeout } from "../../src/runtime/index.ts";
import { getZooKeeperSettings, readStormConf } from "../../src/storm/conf/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { callEachNimbus } from "./call-nimbus.ts";

export interface LostTopology {
  readonly id: string;
  readonly name: string;
}

const zooKeeperTimeoutMs = 3000;

/** `clientYaml`: a storm.yaml for this machine. Empty: nothing is lost, or ZooKeeper or a nimbus does not answer. */
export async function findLostCode(
  runtime: Runtime,
  layout: ClusterLayout,
  clientYaml = layout.clientYaml,
): Promise<LostTopology[]> {
  return selectLostCode(runtime, layout, await listTopologies(runtime, clientYaml).catch(() => []));
}

/** Returns those of `topologies` whose code every nimbus lacks. */
export async function selectLostCode(
  runtime: Runtime,
  layout: ClusterLayout,
  topologies: readonly LostTopology[],
): Promise<LostTopology[]> {
  if (topologies.length === 0) return [];
  const { stormDistFiles } = await import("../../src/storm/cluster-state/index.ts");
  const answers = await callEachNimbus(runtime, layout, async (calls) => {
    const missing = new Set<string>();
    for (const { id } of topologies)
      for (const file of Object.values(stormDistFiles))
        if (!(await calls.isRemoteBlobExists({ blobKey: `${id}-${file}` }))) missing.add(id);
    return missing;
  });
  return topologies.filter(({ id }) => answers.every((missing) => missing?.has(id) === true));
}

async function listTopologies(runtime: Runtime, clientYaml: string): Promise<LostTopology[]> {
  const { openClusterState } = await import("../../src/storm/cluster-state/index.ts");
  const { conf } = await readStormConf(runtime, { file: clientYaml, candidates: [], overrides: [] });
  const settings = { ...getZooKeeperSettings(conf), connectionTimeoutMs: zooKeeperTimeoutMs, skipsSlowServers: true };
  await using state = openClusterState(runtime, settings);
  const bases = await withTimeout(runtime.timers, zooKeeperTimeoutMs, state.getStormBases(), () => new Map());
  return [...bases].flatMap(([id, base]) => (base === null ? [] : [{ id, name: base.name }]));
}

export function describeLostCode(lost: readonly LostTopology[]): Text {
  const names = lost.map(({ name }) => escapeControls(name)).sort();
  return {
    en: `no nimbus can lead, because none has the code of ${names.join(", ")}`,
    zh: `没有 nimbus 能成为 leader，因为它们都没有 ${names.join("、")} 的代码`,
  };
}

export function suggestCodeRepair(cluster: string): Hint {
  return suggest(
    {
      en: "{0}   fetches the code from a supervisor, or offers to forget the topology",
      zh: "{0}   从 supervisor 取回代码；取不到就询问是否放弃这个 topology",
    },
    `storm-lab doctor --fix --cluster ${cluster}`,
  );
}

export function lostCodeError(cluster: string, lost: readonly LostTopology[]): StormLabError {
  return new StormLabError({
    code: "SL-DOCTOR-CODE-LOST",
    what: describeLostCode(lost),
    why: {
      en: "nimbus has lost its disk, and ZooKeeper still knows the topologies. The daemons run",
      zh: "nimbus 的磁盘内容丢了，而 ZooKeeper 还记得这些 topology。守护进程都在运行",
    },
    hint: suggestCodeRepair(cluster),
    exitCode: exitCodes.partlyDone,
  });
}
