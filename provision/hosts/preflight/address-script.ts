/** A POSIX shell script with which a machine reports its addresses and its node, and its parser. This code is pure. */
import { isLoopback } from "../../../src/runtime/index.ts";
import type { MachineReport } from "../../../src/storm/health/index.ts";
import { parseInstalledNode } from "../../cluster/node-part.ts";

/**
 * $1: the node.json in the cluster's folder. The rest: the host names to resolve. /proc/net/fib_trie lists the
 * addresses even where `ip` is not installed.
 */
export const addressScript = `export LC_ALL=C PATH="$PATH:/usr/sbin:/sbin"
command -v getent >/dev/null || exit 1
part=$1; shift
echo "host $(uname -n)"
grep -s -B 1 '/32 host LOCAL' /proc/net/fib_trie
ip -o -4 address 2>/dev/null
ip -o link 2>/dev/null
for name; do
  { echo "name $name" $(getent ahosts "$name" | cut -d ' ' -f 1); } &
done
wait
echo installed
cat "$part" 2>/dev/null
:`;

/** The interfaces that libvirt, Docker and Podman create. A default installation of CentOS 7 has virbr0. */
const bridgeLine = /^\d+: (?:virbr|docker|br-|podman|cni)\S* +inet ([\d.]+)/gm;

export function parseMachineReport(output: string): MachineReport {
  const [facts = "", part = ""] = output.split(/^installed$/m);
  const listMatches = (pattern: RegExp) => [...facts.matchAll(pattern)].map(([, address = ""]) => address);
  const bridges = listMatches(bridgeLine);
  const all = [...listMatches(/ inet ([\d.]+)/g), ...listMatches(/-- ([\d.]+)\n +\/32 host LOCAL/g)];
  const own = all.filter((address) => !isLoopback(address) && !bridges.includes(address));
  const names = [...facts.matchAll(/^name (\S+) (.+)$/gm)].map(([, name = "", list = ""]) => {
    const addresses = list.split(" ");
    // Java and ZeroMQ use the first IPv4 address.
    return [name, addresses.find((address) => !address.includes(":")) ?? addresses[0] ?? ""] as const;
  });
  return {
    hostName: /^host ([^.\s]*)/m.exec(facts)?.[1] ?? "",
    addresses: [...new Set([...own, ...bridges])],
    isOffline: isOffline(
      facts,
      own,
      names.map(([, address]) => address),
    ),
    names: Object.fromEntries(names),
    installed: parseInstalledNode(part),
  };
}

/** `own` excludes loopback and bridges. Without the output of `ip`, nothing is known. Source: netdevice(7). */
function isOffline(facts: string, own: readonly string[], hostAddresses: readonly string[]): boolean {
  const links = [...facts.matchAll(/^(\d+): \S+ <([^>]*)>/gm)];
  const connected = links.filter(([, , flags]) => flags?.includes("LOWER_UP")).map(([, index]) => index);
  const unplugged = [...facts.matchAll(/^(\d+): \S+ +inet ([\d.]+)/gm)].flatMap(([, index, address = ""]) =>
    connected.includes(index) ? [] : address,
  );
  const isUnplugged = (address: string) => unplugged.includes(address);
  return links.length > 0 && (own.every(isUnplugged) || hostAddresses.some(isUnplugged));
}
