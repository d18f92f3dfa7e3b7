/** Remembers which components have kept a state under a topology's name, and begins that state anew on request (docs/decisions/077). */
import type { StormTopology } from "../../platform/wire/thrift/index.ts";
import { TransactionalZnodes } from "../cluster-state/index.ts";
import { getTransactionalSettings } from "../conf/index.ts";
import {
  getFileOffsetsPath,
  getGenerationsPath,
  getStateGeneration,
  getStateIdentitiesPath,
  getStateKind,
  stateKeys,
} from "../topology/index.ts";
import type { ConfObject } from "./conf-values.ts";
import type { NimbusContext } from "./nimbus-context.ts";
import { getAllComponents, getComponentConf } from "./system-topology.ts";

/** The text of the node at `getGenerationsPath`. */
interface GenerationRecord {
  readonly generation: number;
  /** The number of tasks with which each component began in this generation. */
  readonly tasks: Readonly<Record<string, number>>;
}

/**
 * Records the submit, and returns `conf` with the generation of the topology's state. A fresh submit removes the older generations from
 * ZooKeeper. What an old worker writes there afterwards goes with the next fresh submit. `topology` must be normalized.
 */
export async function assignStateGeneration(
  { runtime, conf: cluster }: Pick<NimbusContext, "runtime" | "conf">,
  name: string,
  conf: ConfObject,
  topology: StormTopology,
): Promise<ConfObject> {
  const { [stateKeys.fresh]: fresh, [stateKeys.earlierTasks]: _, ...rest } = conf;
  const tasks = countStatefulTasks(conf, topology);
  if (fresh !== true && Object.keys(tasks).length === 0) return rest;
  const state = new TransactionalZnodes(runtime, getTransactionalSettings(cluster));
  try {
    const path = getGenerationsPath(name);
    const text = await state.get(path);
    const found: GenerationRecord = text ? JSON.parse(text) : { generation: getStateGeneration(conf), tasks: {} };
    // Another nimbus may have had a clock that is ahead.
    const newGeneration = Math.max(Math.floor(runtime.clock.nowMs()), text ? found.generation + 1 : 1);
    const { generation, tasks: earlier } = fresh === true ? { generation: newGeneration, tasks: {} } : found;
    await state.set(path, JSON.stringify({ generation, tasks: { ...tasks, ...earlier } } satisfies GenerationRecord));
    if (fresh === true) {
      const old = [
        getFileOffsetsPath(name),
        getStateIdentitiesPath(name),
        ...(await state.list(path)).map((child) => `${path}/${child}`),
      ];
      await Promise.all(old.map((each) => state.remove(each)));
    }
    return { ...rest, [stateKeys.generation]: generation, [stateKeys.earlierTasks]: earlier };
  } finally {
    await state.close();
  }
}

function countStatefulTasks(topologyConf: ConfObject, topology: StormTopology): Record<string, number> {
  const confs = [...getAllComponents(topology)].map(([id, component]) => [id, getComponentConf(component)] as const);
  return Object.fromEntries(
    confs
      .filter(([, conf]) => getStateKind({ ...topologyConf, ...conf }) !== null)
      .map(([id, conf]) => [id, Number(conf["topology.tasks"])]),
  );
}
