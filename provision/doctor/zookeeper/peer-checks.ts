/** Diagnoses the servers in a zoo.cfg that run on other machines. This code is pure. */
import { isLoopback } from "../../../src/runtime/index.ts";
import { error, type Finding, warning } from "../finding.ts";
import type { OwnHost, PeerFacts } from "./peer-facts.ts";

/**
 * Checks the peers. Debian and Ubuntu map a machine's own name to 127.0.1.1; if this machine does, peers that refuse
 * connections usually have the same problem.
 */
export function checkPeers(peers: readonly PeerFacts[], ownHosts: readonly OwnHost[] = []): Finding[] {
  const remote = peers.filter(({ address }) => address !== null && address !== "0.0.0.0" && !isLoopback(address));
  const loopback = ownHosts.flatMap(({ host, address, configFile }) =>
    remote.length > 0 && address !== null && isLoopback(address)
      ? [error("SL-DOCTOR-ZK-LOOPBACK", { host, address }, configFile)]
      : [],
  );
  const explained = loopback.length === 0 ? [] : remote.filter(({ problem }) => problem === "ECONNREFUSED");
  return [...loopback, ...checkEachPeer(peers.filter((peer) => !explained.includes(peer)))];
}

function checkEachPeer(peers: readonly PeerFacts[]): Finding[] {
  return peers.flatMap(({ id, host, electionPort, configFile, address, problem }) => {
    if (host === "0.0.0.0") return [error("SL-DOCTOR-ZK-WILDCARD", { id }, configFile)];
    if (address === null) return [error("SL-DOCTOR-ZK-HOST", { id, host }, configFile)];
    const values = { id, host, port: electionPort, problem: problem ?? "" };
    return problem === null ? [] : [warning("SL-DOCTOR-ZK-PEER", values, `${host}:${electionPort}`)];
  });
}
