/** Notices that a cluster's Kafka, Redis or MySQL has lost data. docs/design/services.md says how. */
import { getErrorMessage } from "../../src/platform/base/index.ts";
import { basename, dirname } from "../../src/platform/base/paths.ts";
import { getComponentConf, type StormTopology } from "../../src/platform/wire/thrift/index.ts";
import { type Runtime, readClusterServer, type Scope } from "../../src/runtime/index.ts";
import { allServices, type Service, serviceTitles } from "../../src/services/index.ts";
import { serviceLoaders } from "../../src/services/loaders.ts";
import { parseRoute } from "../../src/services/routes.ts";
import { TransactionalZnodes } from "../../src/storm/cluster-state/index.ts";
import { agentOptionsKey, getTransactionalSettings, type StormConf } from "../../src/storm/conf/index.ts";
import type { Conf } from "../../src/storm/topology/states.ts";
import { getServiceFolder, getServicePidFile } from "../cluster/service-daemons.ts";
import { readPidFile } from "../machine/managed-process.ts";
import { listUsedServices } from "../plan/service-losses.ts";
import { checkExternalService } from "./check-external.ts";
import { checkService } from "./check-service.ts";

interface SubmittedTopology {
  readonly conf: Conf;
  readonly topology: StormTopology;
  /** Where its Java workers have connected. */
  readonly routes: readonly string[];
}

/** A copy of the data that is younger than this cannot be told from the original. */
const intervalMs = 2000;

/**
 * Watches the services until the scope closes. `conf` is that of a nimbus, and nothing happens unless it is on node1,
 * beside the services. `readTopologies` returns the running topologies by id.
 */
export function watchServices(
  runtime: Runtime,
  conf: StormConf,
  scope: Scope,
  readTopologies: () => Promise<ReadonlyMap<string, SubmittedTopology>>,
): void {
  const nodeFolder = dirname(conf.getString("storm.local.dir"));
  if (basename(nodeFolder) !== "node1") return;
  const folder = dirname(nodeFolder);
  const state = scope.use(new TransactionalZnodes(runtime, getTransactionalSettings(conf)));
  const check = async (service: Service) => {
    const listUsers = async () =>
      [...(await readTopologies())].flatMap(([id, each]) => (usesService(each, service) ? id : []));
    const endpoint = readClusterServer(service);
    if (endpoint !== undefined && endpoint.isManaged !== true) {
      const writes = await serviceLoaders[service].loadWriteCounter?.();
      if (writes === undefined) return;
      return checkExternalService(runtime, state, { service, endpoint, writes, topologyIds: await listUsers() });
    }
    const dataFolder = `${getServiceFolder(folder, service)}/data`;
    if ((await runtime.fs.stat(dataFolder)) === null) return;
    const topologyIds = await listUsers();
    const activity = topologyIds.length === 0 ? null : await tryReadActivity(runtime, service);
    // Leave the folder of a stopped service alone, because the user may be copying or replacing it.
    if ((await readPidFile(runtime, service, getServicePidFile(folder, service))) === null) return;
    scope.signal.throwIfAborted();
    await checkService(runtime, state, { service, dataFolder, topologyIds, activity });
  };
  const repeat = async (service: Service, lastFailure: string | null) => {
    const failure = await check(service).then(() => null, getErrorMessage);
    if (scope.signal.aborted) return;
    if (failure !== null && failure !== lastFailure)
      runtime.log.warn(`Could not check whether ${serviceTitles[service]} has lost data: ${failure}`);
    scope.after(intervalMs, () => void repeat(service, failure));
  };
  // The scope does not wait for a check, so that a silent server cannot delay the end of nimbus.
  for (const service of allServices) void repeat(service, null);
}

function usesService({ conf, topology: { spouts, bolts }, routes }: SubmittedTopology, service: Service): boolean {
  if (routes.some((record) => parseRoute(record)?.server === service)) return true;
  // The agent's options name all services of the cluster, whether the program connects to them or not.
  const { [agentOptionsKey]: _agentOptions, ...ownConf } = conf;
  const components = [...spouts.values(), ...bolts.values()];
  const confs = components.map((each) => ({ ...ownConf, ...getComponentConf(each) }));
  return listUsedServices(confs, { [service]: readClusterServer(service) }).includes(service);
}

/** Returns null if the server does not respond, which `status` reports. Its counts are compared once it does. */
async function tryReadActivity(runtime: Runtime, service: Service) {
  const read = await serviceLoaders[service].loadActivity?.();
  const server = readClusterServer(service);
  return server?.isManaged === true ? ((await read?.(runtime, server).catch(() => null)) ?? null) : null;
}
