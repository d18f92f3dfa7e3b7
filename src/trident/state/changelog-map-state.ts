/** Keeps a state in the worker's memory, and its changes in a database. docs/design/state.md has the reasons. */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import { openStateDatabase } from "../../storm/stateful/index.ts";
import { type Conf, isLocalRun, type TopologyContext, toSystemContext } from "../../storm/topology/index.ts";
import { openPartition } from "./changelog-partitions.ts";
import type { MapState, StateFactory } from "./state.ts";
import { claimTridentState } from "./state-identity.ts";
import { getStateUse } from "./state-use.ts";
import { TableMapState } from "./table-map-state.ts";

/**
 * Keeps a state in the worker's memory, and its changes in a database, so that it outlives the worker and the topology.
 * With many keys it is several times faster than `DatabaseMapStateFactory`. But other programs cannot read it, and it
 * must fit into the workers' memory. The topology's results show it under its name. It survives a change in the number
 * of tasks.
 *
 * Each task has the keys that the grouping sends to it, so group a `stateQuery` by the same fields. A value may be
 * anything that a tuple can carry. After a restart, an instance of a class is a plain object.
 *
 * @example
 * new ChangelogMapStateFactory<number>("sqlite:/data/counts.db", "counts");
 */
export class ChangelogMapStateFactory<T> implements StateFactory<MapState<T>> {
  /** The state is opaque: a replayed batch does not count twice, even if it has other tuples. */
  readonly guarantee = "opaque";
  /** The state's name in its database. */
  readonly name: string;
  /** The address of the state's database. */
  readonly database: string;

  /**
   * `database`: `sqlite:/folder/file.db` or `redis://host:port/0`.
   * `name`: the state's name, which must be unique in the database.
   */
  constructor(database: string, name: string) {
    this.database = database;
    this.name = name;
  }

  /**
   * Loads the state of one task. Throws SL-TRIDENT-STATIC, SL-TRIDENT-PARTITIONS, SL-STATEFUL-CHANGELOG,
   * SL-STATEFUL-FENCED and the errors of `openStateDatabase`.
   */
  async makeState(_conf: Conf, context: TopologyContext): Promise<MapState<T>> {
    const { name } = this;
    if (getStateUse(context) === "static") throw staticChangelogError(name);
    const system = toSystemContext(context);
    const database = await openStateDatabase(system, this.database);
    const close = () => database.close();
    system.addFailureCleanup(close);
    const opened = await claimTridentState(system, name, { address: this.database, store: database });
    const { table, ...loaded } = await openPartition<T>({
      store: database,
      name,
      partition: context.thisTaskIndex,
      partitions: context.getComponentTasks(context.thisComponentId).length,
      seed: system.runtime.random.uint32(),
      timers: system.runtime.timers,
    });
    const durable = { ...loaded, isLocal: isLocalRun(system), onGap: system.reportError, close };
    const state = new TableMapState({ name, opened, table, durable });
    await state.register(system);
    return state;
  }
}

const staticChangelogError = defineError({
  code: "SL-TRIDENT-STATIC",
  meaning: {
    en: "newStaticState was given a ChangelogMapStateFactory. A changelog's values are available only to the tasks that write it.",
    zh: "向 newStaticState 传入了 ChangelogMapStateFactory。changelog 中的值只有写入它的 task 才能访问。",
  },
  hint: {
    en: "query the state that persistentAggregate returns, or use DatabaseMapStateFactory for both writing and reading",
    zh: "请查询 persistentAggregate 返回的状态；或者读写都使用 DatabaseMapStateFactory",
  },
  exitCode: exitCodes.usage,
  describe: (name: string) => ({
    what: {
      en: `newStaticState cannot read changelog "${name}"`,
      zh: `newStaticState 无法读取 changelog“${name}”`,
    },
    why: {
      en: "a changelog's values are available only to the tasks that write it",
      zh: "changelog 中的值只有写入它的 task 才能访问",
    },
  }),
});
