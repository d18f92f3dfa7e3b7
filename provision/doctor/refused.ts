/** Lists the connections that a cluster has recently refused, from the logs of its daemons and workers. */

import {
  getAllowListPath,
  isUserSource,
  listAllowedSources,
  parseAllowList,
  parseSubnet,
  type Runtime,
  readTextIfExists,
} from "../../src/runtime/index.ts";
import { getArtifactsPath } from "../../src/storm/cluster-state/index.ts";
import type { Problem } from "../../src/storm/health/index.ts";
import type { ClusterLayout, ProcessRow } from "../index.ts";
import { parseRefusedConnections, type RefusedConnection } from "./daemon-log.ts";
import { readTail } from "./file-tail.ts";
import { warning } from "./finding.ts";
import type { Machine } from "./machine.ts";

/** Only refusals within this time are reported. It is about the length of a lesson. */
const freshMs = 60 * 60_000;
/** The maximum number of addresses to report, which is enough for a class. */
const addressesMax = 50;

/** Reads the refusals that the processes in `rows` logged, except for addresses that have since been allowed. */
export async function readRefusedConnections(
  runtime: Runtime,
  machine: Machine,
  { folder, daemons, nodes }: ClusterLayout,
  rows: readonly ProcessRow[],
): Promise<RefusedConnection[]> {
  const workerLogs = rows.flatMap(({ topology, node, ports: [port] }) => {
    const logs = `${nodes.find(({ name }) => name === node)?.folder}/logs`;
    return topology === null || port === undefined ? [] : [`${getArtifactsPath(logs, topology, port)}/worker.log`];
  });
  const files = [...daemons.map(({ outputFile }) => outputFile), ...workerLogs];
  const logs = await Promise.all(files.map((file) => readTail(runtime, file)));
  const list = parseAllowList((await readTextIfExists(runtime.fs, getAllowListPath(folder))) ?? "");
  const sinceMs = runtime.clock.nowMs() - freshMs;
  const fresh = logs.flatMap((log) => parseRefusedConnections(log ?? "")).filter(({ atMs }) => atMs >= sinceMs);
  if (list === null || fresh.length === 0) return fresh;
  const sources = [...list.hosts, ...list.allow.map(({ from }) => from)];
  const names = sources.filter((source) => parseSubnet(source) === null && !isUserSource(source));
  const resolved = await Promise.all(names.map((name) => machine.resolveAddress(name)));
  const addresses = new Map(names.map((name, index) => [name, resolved[index]]));
  const isAllowed = ({ address, service }: RefusedConnection) =>
    listAllowedSources(list, service).some((source) => parseSubnet(addresses.get(source) ?? source)?.(address));
  return fresh.filter((one) => !isAllowed(one));
}

/**
 * Returns one warning per address, newest first. No `allow` command is suggested, as the address may be a stranger's.
 */
export function checkRefusedConnections(refused: readonly RefusedConnection[]): Problem[] {
  const byAddress = Map.groupBy(
    refused.toSorted((a, b) => b.atMs - a.atMs),
    ({ address }) => address,
  );
  return [...byAddress].slice(0, addressesMax).map(([address, all]) => {
    const ports = new Set(all.map(({ port, service }) => (service === undefined ? `${port}` : `${port} (${service})`)));
    return warning("SL-DOCTOR-REFUSED", { address, ports: [...ports].sort().join(", ") }, address);
  });
}
