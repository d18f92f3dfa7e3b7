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
 * Records the submit, and returns `conf` with the generation of the topology's state. A fresh submit removes the older
 * generations from ZooKeeper. Late writes by old workers are removed by the next fresh submit. `topology` must be
 * normalized.
 */
export async function assignStateGeneration(
  { runtime, conf: cluster }: { readonly runtime: Runtime; readonly conf: StormConf },
  name: string,
  conf: ConfObject,
  topology: StormTopology,
): Promise<ConfObject> {
  const { [stateKeys.fresh]: fresh, [stateKeys.earlierComponents]: _, ...rest } = conf;
  const components = listStatefulComponents(conf, topology);
  if (fresh !== true && components.length === 0) return rest;
  const state = new TransactionalZnodes(runtime, getTransactionalSettings(cluster));
  try {
    const path = getGenerationsPath(name);
    const recorded = parseGenerationRecord(await state.get(path));
    // Keep generations increasing even if the previous leader's clock was ahead.
    const newGeneration = Math.max(Math.floor(runtime.clock.nowMs()), (recorded?.generation ?? 0) + 1);
    const generation = fresh === true ? newGeneration : (recorded?.generation ?? getStateGeneration(conf));
    const earlier = fresh === true ? [] : (recorded?.components ?? []);
    const record: GenerationRecord = { generation, components: [...new Set([...earlier, ...components])] };
    await state.set(path, JSON.stringify(record));
    if (fresh === true) {
      const old = [
        ...(hasDatabaseStream(conf, topology) ? [] : [getFileOffsetsPath(name), getKafkaPositionsPath(name)]),
        getStateIdentitiesPath(name),
        getWindowsPath(name),
        ...(await state.list(path)).map((child) => `${path}/${child}`),
      ];
      await Promise.all(old.map((each) => state.remove(each)));
    }
    return { ...rest, [stateKeys.generation]: generation, [stateKeys.earlierComponents]: earlier };
  } finally {
    await state.close();
  }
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
