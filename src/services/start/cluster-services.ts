/** Prepares and watches the services that are daemons of a cluster. Their data stay until the cluster is removed. */
import { getServiceAddress, type Service, serviceTitles } from "../../platform/base/index.ts";
import { listFolderIfExists, type Runtime, stretchTimeout } from "../../runtime/index.ts";
import { openZooKeeper } from "../../zookeeper/index.ts";
import { serviceRunsError } from "../errors.ts";
import { removeAbandonedZnodes, removeDeadBroker } from "../kafka/znodes.ts";
import { findDataServer, prepareMysqlData } from "../mysql/data.ts";
import { listServerArgs, requireServer, requireServers, type ServerCommand } from "../mysql/server-args.ts";
import { isListening, isServing } from "../probe.ts";

export interface ServiceDaemonOptions {
  /** The working folder, an absolute path. */
  readonly folder: string;
  /** The folder with Kafka's `lib`. Only Kafka reads it, and the next one. */
  readonly kafkaHome: string;
  /** The cluster's servers, as `host:port,host:port`. */
  readonly zooKeeper: string;
  readonly signal: AbortSignal;
}

/** All daemons start at once, so ZooKeeper may still elect its leader. */
const zooKeeperTimeoutMs = 120_000;

/** `planned`: the servers that will be installed. Throws SL-SERVICE-RUNS, SL-SERVICE-MISSING, SL-APACHE-JAVA. */
export async function requireStartable(
  runtime: Runtime,
  services: readonly Service[],
  planned: readonly string[],
): Promise<void> {
  for (const service of services)
    if (await isListening(runtime, service)) throw serviceRunsError(serviceTitles[service], getServiceAddress(service));
  await requireServers(
    runtime,
    services.filter((service) => !planned.includes(service)),
  );
}

/** Returns the command that the daemon becomes. Throws SL-ZK-UNREACHABLE, and the errors of `requireStartable`. */
export async function prepareServiceDaemon(
  runtime: Runtime,
  service: Service,
  { folder, kafkaHome, zooKeeper, signal }: ServiceDaemonOptions,
): Promise<ServerCommand> {
  // The start scripts check nothing, and a broker that lives must keep its znode.
  if (await isListening(runtime, service)) throw serviceRunsError(serviceTitles[service], getServiceAddress(service));
  const program =
    (service === "mysql" && (await findDataServer(runtime, folder))) || (await requireServer(runtime, service));
  if (service === "mysql") await prepareMysqlData(runtime, program, folder);
  await runtime.fs.makeDirectory(`${folder}/data`);
  if (service === "kafka") {
    const connectionTimeoutMs = stretchTimeout(runtime.timers, zooKeeperTimeoutMs);
    await using client = openZooKeeper(runtime, { servers: zooKeeper, connectionTimeoutMs });
    await client.session({ signal });
    await removeAbandonedZnodes(client, runtime);
    await removeDeadBroker(client);
  }
  return { program, args: listServerArgs(runtime, service, { program, folder, kafkaHome }) };
}

/**
 * Kafka must also serve the topics in its folder, whose partitions have folders such as `lines-0`.
 * The client hides Kafka's own topics, such as `__consumer_offsets`.
 */
export async function isDaemonServing(runtime: Runtime, service: Service, folder: string): Promise<boolean> {
  const names = service === "kafka" ? await listFolderIfExists(runtime.fs, `${folder}/data`) : [];
  const topics = names.flatMap((name) => /^(?!__)(.+)-0$/.exec(name)?.[1] ?? []);
  return isServing(runtime, service, topics);
}
