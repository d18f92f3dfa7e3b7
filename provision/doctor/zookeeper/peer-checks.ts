/** Diagnoses the servers in a zoo.cfg that run on other machines. This code is pure. */

import { isLoopback } from "../../../src/runtime/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { suggestDoctorOn, suggestStartOn } from "../../../src/storm/health/index.ts";
import { error, warning } from "../finding.ts";
import type { OwnHost, PeerFacts } from "./peer-facts.ts";

/**
 * Checks the peers, except for ports that cannot be reached at all. Debian and Ubuntu map a machine's own name to
 * 127.0.1.1; if this machine does, peers that refuse connections usually have the same problem.
 */
export function checkPeers(peers: readonly PeerFacts[], ownHosts: readonly OwnHost[] = []): Problem[] {
  const remote = peers.filter(
    ({ election: { address } }) => address !== null && address !== "0.0.0.0" && !isLoopback(address),
  );
  const ofOwn = ownHosts.flatMap(({ id, host, address, isLocal, configFile }) => {
    if (address === null) return [error("SL-DOCTOR-NAME", { key: `server.${id}`, host }, configFile)];
    if (!isLocal)
      return [
        error("SL-DOCTOR-ZK-ADDRESS", { id, host: host === address ? host : `${host} (${address})` }, configFile),
      ];
    return remote.length > 0 && isLoopback(address)
      ? [error("SL-DOCTOR-ZK-LOOPBACK", { host, address }, configFile)]
      : [];
  });
  const explained = ofOwn.some(({ code }) => code === "SL-DOCTOR-ZK-LOOPBACK") ? remote : [];
  return [...ofOwn, ...peers.filter((peer) => !explained.includes(peer)).flatMap(checkPeer)];
}

function checkPeer({ id, configFile, election, quorum, mode, actual }: PeerFacts): Problem[] {
  const { host, port, state } = election;
  const place = `${host}:${port}`;
  if (host === "0.0.0.0") return [error("SL-DOCTOR-ZK-WILDCARD", { id }, configFile)];
  if (state === "unresolved") return [error("SL-DOCTOR-NAME", { key: `server.${id}`, host }, configFile)];
  if (mode === "standalone") return [error("SL-DOCTOR-ZK-STANDALONE", { host }, configFile)];
  const listed = `server.${id}=${host}:${quorum.port}:${port}`;
  const running = actual ? `server.${actual.id}=${host}:${actual.quorumPort}:${actual.electionPort}` : listed;
  if (running !== listed) return [error("SL-DOCTOR-ZK-MISMATCH", { host, listed, running }, configFile)];
  if (state !== "closed") return [];
  if (mode !== null) return [error("SL-DOCTOR-ZK-ELECTION", { id, host, port }, place, suggestDoctorOn(host))];
  return [
    warning("SL-DOCTOR-SILENT", { process: `ZooKeeper server.${id}`, node: host, host }, place, suggestStartOn(host)),
  ];
}
