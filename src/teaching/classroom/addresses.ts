/** Finds the addresses at which others in the room can reach this machine. This code is pure. */
import type { NetworkInterfaceInfo } from "node:os";

/** Virtual networks that other computers cannot reach. The capitalized names are used on Windows. */
const insideName = /^(docker|br-|veth|virbr|vmnet|vboxnet|cni|flannel)|VMware|VirtualBox|vEthernet/;
/** The MAC prefixes of VMware's and VirtualBox's virtual adapters, which may have any name. */
const insideMac = /^(00:50:56:c0|0a:00:27):/i;
const tunnelName = /^(u?tun|tap|ppp|wg|ipsec|zt)\w*$|tailscale|zerotier|wireguard|vpn/i;
/** Matches the MAC address of a VPN tunnel: all zeros, or the prefix of the Windows TAP driver. */
const tunnelMac = /^(00:00:00:00:00:00$|00:ff:)/i;
const usual = [/^192\.168\./, /^10\./, /^172\.(1[6-9]|2\d|3[01])\./];

/**
 * Returns this machine's IPv4 addresses, starting with the one that students most likely can reach. That is the address
 * of the default route, unless it belongs to a VPN tunnel. Without a network, returns the loopback address.
 */
export function listReachableAddresses(
  interfaces: NodeJS.Dict<NetworkInterfaceInfo[]>,
  defaultAddress: string | null,
): string[] {
  const found = Object.entries(interfaces).flatMap(([name, addresses = []]) =>
    addresses
      .filter(({ family, internal }) => family === "IPv4" && !internal)
      .map((each) => ({ address: each.address, rank: rankAdapter(name, each, defaultAddress) })),
  );
  const sorted = found.toSorted((a, b) => a.rank - b.rank || rankAddress(a.address) - rankAddress(b.address));
  return sorted.length === 0 ? ["127.0.0.1"] : sorted.map(({ address }) => address);
}

function rankAdapter(name: string, { address, mac }: NetworkInterfaceInfo, defaultAddress: string | null): number {
  if (tunnelName.test(name) || tunnelMac.test(mac)) return 2;
  if (address === defaultAddress) return 0;
  return insideName.test(name) || insideMac.test(mac) ? 3 : 1;
}

function rankAddress(address: string): number {
  const rank = usual.findIndex((network) => network.test(address));
  return rank < 0 ? usual.length : rank;
}
