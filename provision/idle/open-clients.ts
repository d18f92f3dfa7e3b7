/**
 * Finds out whether a program outside a local cluster is connected to it, such as zkCli.sh, redis-cli or a browser.
 * This also covers the servers that cannot report their use: Apache's daemons, Kafka, Redis and MySQL.
 */
import { platform, type Runtime } from "../../src/runtime/index.ts";
import { type ClusterLayout, listEndpoints } from "../cluster/layout.ts";
import { findMarkedProcesses } from "../site/orphans.ts";
import { runScript } from "../site/run-script.ts";

/** Returns false on other systems than Linux, and if the connections cannot be listed. */
export async function hasOpenClient(runtime: Runtime, layout: ClusterLayout): Promise<boolean> {
  if (platform !== "linux") return false;
  const pids = ((await findMarkedProcesses(runtime, "local", layout.folder)) ?? []).map(({ pid }) => `${pid}`);
  const served = layout.daemons.filter(({ role }) => role !== "supervisor" && role !== "prometheus");
  const ports = [...served.flatMap(({ ports }) => ports[0] ?? []), ...listEndpoints(layout, "drpcHttp")];
  const output = (await runScript(runtime, "local", socketsScript, pids)) ?? "";
  const own = new Set([...output.matchAll(/socket:\[(\d+)\]/g)].map(([, inode]) => inode));
  const ownEnds = [...output.matchAll(establishedLine)].flatMap(([, local = "", remote = "", inode]) =>
    own.has(inode) ? [{ local: Number.parseInt(local, 16), remote: Number.parseInt(remote, 16) }] : [],
  );
  // The cluster holds both ends of its own connections. They are paired by port, as Java's addresses are in IPv6 form.
  return ownEnds.some(
    ({ local, remote }) =>
      ports.some(({ port }) => port === local) &&
      !ownEnds.some((other) => other.local === remote && other.remote === local),
  );
}

/** Prints the open files of the processes in its arguments, and all TCP sockets. */
const socketsScript = `for pid; do ls -l "/proc/$pid/fd"; done 2>/dev/null
cat /proc/net/tcp /proc/net/tcp6 2>/dev/null
:`;

/** Captures the local port, the remote port and the inode of a connection. Source: proc_net_tcp(5). */
const establishedLine = /^ *\d+: \w+:(\w+) \w+:(\w+) 01(?: +\S+){5} +(\d+)/gm;
