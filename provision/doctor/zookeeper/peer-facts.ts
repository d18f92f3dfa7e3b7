/** Checks whether this machine can reach the other servers in a zoo.cfg, for which it has no configuration file. */
import type { Runtime } from "../../../src/runtime/index.ts";
import { findConnectError } from "../connect-error.ts";
import type { Machine } from "../machine.ts";
import type { ServerFacts } from "./server-facts.ts";

export interface PeerFacts {
  readonly id: number;
  readonly host: string;
  readonly electionPort: number;
  readonly configFile: string;
  /** The peer's address, or null if its name does not resolve. */
  readonly address: string | null;
  /** Why the election port is unreachable, or null if it is reachable. */
  readonly problem: string | null;
}

/** The host name in a server's own `server.N` line. The server binds its quorum and election ports to it. */
export interface OwnHost {
  readonly host: string;
  readonly address: string | null;
  readonly configFile: string;
}

export async function gatherPeerFacts(
  runtime: Runtime,
  machine: Machine,
  servers: readonly ServerFacts[],
): Promise<PeerFacts[]> {
  const own = new Set(servers.flatMap(({ myid, ownId }) => [myid, String(ownId)]));
  const [first] = servers.filter(({ config }) => config !== null);
  const listed = first?.config?.servers ?? [];
  // If the file lists only one server, it has no peers.
  const peers = listed.length < 2 ? [] : listed.filter(({ id }) => !own.has(String(id)));
  return Promise.all(
    peers.map(async (peer) => {
      const address = await machine.resolveAddress(peer.host);
      const problem = address === null ? null : await findConnectError(runtime, address, peer.electionPort);
      return { ...peer, configFile: first?.configFile ?? "", address, problem };
    }),
  );
}

/** Resolves each server's own host name, except for servers that listen on all addresses. */
export function findOwnHosts(machine: Machine, servers: readonly ServerFacts[]): Promise<OwnHost[]> {
  const own = servers.flatMap(({ config, myid, configFile }) => {
    const line =
      config?.quorumListenOnAllIps === false ? config.servers.find(({ id }) => String(id) === myid) : undefined;
    return line === undefined ? [] : [{ host: line.host, configFile }];
  });
  return Promise.all(own.map(async (each) => ({ ...each, address: await machine.resolveAddress(each.host) })));
}
