/** Implements the Thrift methods that modify topologies, which only the leader serves. Source: Nimbus of Storm 2.8. */
import { getErrorMessage, isStormLabError, parseJsonObject, rewriteJson } from "../../../platform/base/index.ts";
import {
  applicationError,
  type KillOptions,
  type LogConfig,
  type LogLevel,
  type RebalanceOptions,
  type StormBase,
} from "../../../platform/wire/thrift/index.ts";
import { checkConf, checkForOwnEngine } from "../../conf/index.ts";
import { isSystemId } from "../../topology/index.ts";
import type { NimbusContext } from "../nimbus-context.ts";
import { workerAuthKeys } from "../normalize.ts";
import type { NimbusCalls } from "../readiness.ts";
import { notAliveError, resolveTopologyId } from "../topology-names.ts";
import type { StoredTopology } from "../topology-store.ts";
import { invalidTopologyError } from "../validate-topology.ts";

export function createTopologyCalls(context: NimbusContext) {
  const { leader, actions, drains, state, submissions } = context;
  return {
    submitTopology: (args) => submissions.submit({ ...args, options: { initial_status: "ACTIVE" } }),
    submitTopologyWithOpts: (args) => submissions.submit(args),
    killTopology: ({ name }) => kill(context, name, {}),
    killTopologyWithOpts: ({ name, options = {} }) => kill(context, name, options),
    async activate({ name }) {
      const term = await leader.require();
      await actions.request(term, await resolveTopologyId(state, name), "ACTIVATE");
    },
    async deactivate({ name }) {
      const term = await leader.require();
      const id = await resolveTopologyId(state, name);
      await drains.forget(term, id);
      await actions.request(term, id, "INACTIVATE");
    },
    beginDrain: async ({ id }) => drains.begin(await leader.require(), id),
    renewDrain: async ({ id }) => drains.renew(await leader.require(), id),
    endDrain: async ({ id }) => drains.end(await leader.require(), id),
    rebalance: ({ name, options }) => rebalance(context, name, options),
    setLogConfig: ({ name: id, config }) => setLogConfig(context, id, config),
    debug: ({ name, component = "", enable, samplingPercentage }) =>
      setDebug(context, name, component, enable, samplingPercentage),
    async setWorkerProfiler({ id, profileRequest }) {
      const term = await leader.require();
      await requireStored(context, id);
      await term.writes.setProfileRequest(id, profileRequest);
    },
    async uploadNewCredentials({ name, creds }) {
      const term = await leader.require();
      const id = await resolveTopologyId(state, name);
      // The new credentials are merged with the old ones, so that nothing from nimbus or an earlier upload is lost.
      const before = await state.getCredentials(id);
      await term.writes.setCredentials(id, { ...creds, creds: new Map([...(before?.creds ?? []), ...creds.creds]) });
    },
  } satisfies Partial<NimbusCalls>;
}

/** Throws NotAliveException. */
export async function requireStored({ store }: Pick<NimbusContext, "store">, id: string): Promise<StoredTopology> {
  const found = await store.read(id);
  if (found === null) throw notAliveError(id);
  return found;
}

async function kill(context: NimbusContext, name: string, options: KillOptions): Promise<void> {
  const { leader, actions, state, store, history } = context;
  const term = await leader.require();
  const id = await resolveTopologyId(state, name);
  const users = (await store.read(id))?.conf["topology.users"];
  await actions.request(term, id, "KILL", { kill: options });
  await history.add(id, Array.isArray(users) ? users.filter((user) => typeof user === "string") : []);
}

async function rebalance(context: NimbusContext, name: string, options: RebalanceOptions): Promise<void> {
  const { leader, actions, state } = context;
  const term = await leader.require();
  const id = await resolveTopologyId(state, name);
  const { topology } = await requireStored(context, id);
  const components = [...topology.spouts.keys(), ...topology.bolts.keys()].sort();
  const requireComponent = (component: string) => {
    if (isSystemId(component) || components.includes(component)) return;
    throw invalidTopologyError(
      `Invalid component ${component} for topology ${name}, valid values are ${components.join(",")}`,
    );
  };
  for (const [component, count] of options.num_executors ?? []) {
    requireComponent(component);
    if (count <= 0)
      throw invalidTopologyError(`Number of executors must be greater than 0, and is ${count} for ${component}`);
  }
  if (options.num_workers !== undefined && options.num_workers <= 0) {
    throw invalidTopologyError(`Number of workers must be greater than 0, and is ${options.num_workers}`);
  }
  for (const component of options.topology_resources_overrides?.keys() ?? []) requireComponent(component);
  const { principal: _, topology_conf_overrides: overrides, ...rest } = options;
  const cleaned = overrides === undefined ? {} : { topology_conf_overrides: cleanOverrides(overrides) };
  await actions.request(term, id, "REBALANCE", { rebalance: { ...rest, ...cleaned } });
}

/** Removes the keys that only nimbus may set. Throws InvalidTopologyException. */
function cleanOverrides(text: string): string {
  try {
    const overrides: Record<string, unknown> = { ...parseJsonObject(text) };
    for (const key of notOverridden) delete overrides[key];
    checkForOwnEngine(checkConf(overrides, () => "in the rebalance configuration,"));
    return rewriteJson(overrides, text);
  } catch (error) {
    const why = isStormLabError(error) ? `${error.message}: ${error.why}; ${error.hint}` : getErrorMessage(error);
    throw invalidTopologyError(`Cannot rebalance the topology: ${why}`);
  }
}

const notOverridden = [
  "topology.submitter.principal",
  "topology.submitter.user",
  "storm.local.hostname",
  "storm.id",
  ...workerAuthKeys,
];

async function setLogConfig(context: NimbusContext, id: string, config: LogConfig): Promise<void> {
  const { leader, state, runtime } = context;
  const term = await leader.require();
  await requireStored(context, id);
  const merged = new Map<string, LogLevel>();
  for (const [name, level] of (await state.logConfig(id))?.named_logger_level ?? []) {
    merged.set(name, { ...level, action: "UNCHANGED" });
  }
  for (const [name, level] of config.named_logger_level ?? []) {
    if (name === "") {
      throw applicationError("INTERNAL_ERROR", "Named loggers need a valid name. Use ROOT for the root logger");
    }
    if (level.action === "REMOVE") merged.delete(name);
    if (level.action === "UPDATE") merged.set(name, withEpoch(level, runtime.clock.nowMs()));
  }
  await term.writes.setLogConfig(id, { named_logger_level: merged });
}

/** Adds the time at which the log level expires. */
function withEpoch({ reset_log_level_timeout_epoch: _, ...level }: LogLevel, nowMs: number): LogLevel {
  const secs = level.reset_log_level_timeout_secs ?? 0;
  return secs > 0 ? { ...level, reset_log_level_timeout_epoch: nowMs + secs * 1000 } : level;
}

async function setDebug(context: NimbusContext, name: string, component: string, enable: boolean, percentage: number) {
  const { leader, actions, state } = context;
  const term = await leader.require();
  const id = await resolveTopologyId(state, name);
  const key = component === "" ? id : component;
  const known = await actions.change(term, id, (base): StormBase => {
    // A component whose debugging is switched off keeps its percentage.
    const before = base.component_debug?.get(key)?.samplingpct ?? 0;
    const samplingpct = enable ? Math.max(0, Math.min(100, percentage)) : before;
    return { ...base, component_debug: new Map([...(base.component_debug ?? []), [key, { enable, samplingpct }]]) };
  });
  if (!known) throw notAliveError(name);
}
