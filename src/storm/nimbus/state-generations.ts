/**
 * Records which components have stored state under a topology's name, and resets that state on request
 * (docs/design/state.md).
 */
import { getComponentConf, type StormTopology } from "../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { TransactionalZnodes } from "../cluster-state/index.ts";
import type { StormConf } from "../conf/index.ts";
import { getTransactionalSettings } from "../conf/index.ts";
import {
  type GenerationRecord,
  getComponentsPath,
  getFileOffsetsPath,
  getGenerationsPath,
  getKafkaPositionsPath,
  getStateGeneration,
  getStateIdentitiesPath,
  getStateKind,
  getWindowsPath,
  parseGenerationRecord,
  stateKeys,
} from "../topology/index.ts";
import type { ConfObject } from "./conf-values.ts";
import { getAllComponents } from "./system-topology.ts";

/**
 * Records the submit, and returns `conf` with the generation of the topology's state. A fresh submit removes the other
 * generations from ZooKeeper, unless it keeps the previous one. Late writes by old workers are removed by the next
 * fresh submit. `topology` must be normalized.
 */
export async function assignStateGeneration(
  { runtime, conf: cluster }: { readonly runtime: Runtime; readonly conf: StormConf },
  name: string,
  conf: ConfObject,
  topology: StormTopology,
): Promise<ConfObject> {
  const { [stateKeys.fresh]: fresh, [stateKeys.previous]: previous, [stateKeys.earlierComponents]: _, ...rest } = conf;
  const components = listStatefulComponents(conf, topology);
  if (fresh !== true && components.length === 0) return rest;
  const state = new TransactionalZnodes(runtime, getTransactionalSettings(cluster));
  try {
    const path = getGenerationsPath(name);
    const recorded = parseGenerationRecord(await state.get(path)) ?? {
      generation: getStateGeneration(conf),
      components: [],
    };
    const continued = previous === "resume" ? swapGenerations(recorded) : recorded;
    const next = fresh === true ? beginGeneration(recorded, runtime.clock.nowMs(), previous === "keep") : continued;
    const record: GenerationRecord = { ...next, components: [...new Set([...next.components, ...components])] };
    await state.set(path, JSON.stringify(record));
    if (fresh === true) {
      const positions = hasDatabaseStream(conf, topology)
        ? []
        : [getFileOffsetsPath(name), getKafkaPositionsPath(name)];
      const first = [...positions, getStateIdentitiesPath(name), getWindowsPath(name), getComponentsPath(name)];
      const kept = next.previous?.generation;
      const later = (await state.list(path)).flatMap((child) => (Number(child) === kept ? [] : `${path}/${child}`));
      await Promise.all([...(kept === 0 ? [] : first), ...later].map((each) => state.remove(each)));
    }
    return { ...rest, [stateKeys.generation]: next.generation, [stateKeys.earlierComponents]: next.components };
  } finally {
    await state.close();
  }
}

function beginGeneration({ previous, ...current }: GenerationRecord, nowMs: number, keeps: boolean): GenerationRecord {
  // Keep generations increasing even if the previous leader's clock was ahead.
  const generation = Math.max(Math.floor(nowMs), current.generation + 1, (previous?.generation ?? 0) + 1);
  return { generation, components: [], previous: keeps ? current : undefined };
}

function swapGenerations({ previous, ...current }: GenerationRecord): GenerationRecord {
  return previous === undefined ? current : { ...previous, previous: current };
}

/**
 * Returns true if a Trident stream writes to a database. Such a topology stays in generation 0, so that its offsets are
 * reset only by a restore, together with its states.
 */
function hasDatabaseStream(conf: ConfObject, topology: StormTopology): boolean {
  return [...getAllComponents(topology)].some(
    ([, each]) => getStateKind({ ...conf, ...getComponentConf(each) }) === "database",
  );
}

function listStatefulComponents(topologyConf: ConfObject, topology: StormTopology): string[] {
  return [...getAllComponents(topology)]
    .filter(([, component]) => getStateKind({ ...topologyConf, ...getComponentConf(component) }) !== null)
    .map(([id]) => id);
}
