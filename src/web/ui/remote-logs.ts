/** Reads the logs of other machines through their supervisors. */
import { connectThrift } from "../../network/rpc/index.ts";
import { Supervisor } from "../../platform/wire/thrift/index.ts";
import { isLoopback, type Runtime } from "../../runtime/index.ts";
import type { LogFolders, NodeLogs } from "../logviewer/index.ts";
import type { ClusterSnapshot } from "./events/cluster-snapshot.ts";

const limits = { connectTimeoutMs: 2000, timeoutMs: 4000 } as const;

/**
 * Returns a log client for each of the cluster's hosts whose logs are not on this machine. Calls reject for a host
 * whose supervisor is down. `port` is `supervisor.thrift.port`, which is the same across a cluster.
 */
export function listRemoteNodes(
  runtime: Runtime,
  { supervisors, topologies }: ClusterSnapshot,
  folders: LogFolders,
  port: number,
): Map<string, NodeLogs> {
  const slots = [...topologies.values()].flatMap((topology) => [...topology.slots.values()]);
  const hosts = [...supervisors.values(), ...slots].map(({ host }) => host);
  const remote = hosts.filter((host) => !Object.hasOwn(folders, host) && !isLoopback(host)).sort();
  return new Map(remote.map((host) => [host, createLogClient(runtime, host, port)]));
}

function createLogClient(runtime: Runtime, host: string, port: number): NodeLogs {
  const connect = () => connectThrift({ runtime, host, port, service: Supervisor, ...limits });
  return {
    listLogs: async ({ id }) => {
      await using client = await connect();
      return await client.calls.listLogs(id === undefined ? {} : { id });
    },
    readLog: async (request) => {
      await using client = await connect();
      return await client.calls.readLog(request);
    },
  };
}
