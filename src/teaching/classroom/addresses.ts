/** Finds the addresses at which others in the room can reach this machine. */
import type { NetworkInterfaceInfo } from "node:os";

/** Networks between programs of this machine. Nobody else is in them. */
const inside = /^(docker|br-|veth|virbr|vmnet|vboxnet|cni|flannel|utun|tailscale|zt)/;
const usual = [/^192\.168\./, /^10\./, /^172\.(1[6-9]|2\d|3[01])\./];

/** Returns IPv4 addresses, the most likely first. Without a network, only the machine's own loopback address is left. */
export function listReachableAddresses(interfaces: NodeJS.Dict<NetworkInterfaceInfo[]>): string[] {
  const found = Object.entries(interfaces).flatMap(([name, addresses = []]) =>
    addresses
      .filter(({ family, internal }) => family === "IPv4" && !internal)
      .map(({ address }) => ({ address, rank: (inside.test(name) ? usual.length + 1 : 0) + rankAddress(address) })),
  );
  const sorted = found.toSorted((a, b) => a.rank - b.rank).map(({ address }) => address);
  return sorted.length === 0 ? ["127.0.0.1"] : sorted;
}

function rankAddress(address: string): number {
  const rank = usual.findIndex((network) => network.test(address));
  return rank < 0 ? usual.length : rank;
}
