/**
 * Partitions the network between hosts with firewall rules, if the SSH user is permitted to. SSH stays open so that the
 * partition can be healed. The rules do not survive a reboot.
 */
import { createHash } from "node:crypto";
import { computeGateState, type NetworkFault } from "../../src/runtime/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import type { ProvisionContext } from "../site/provision-context.ts";

/**
 * $1 is the chain's name, and the other arguments are the hosts to block. Only incoming packets are dropped: for an
 * outgoing packet, the sender would get an error, which a broken cable never gives. SSH is assumed to have the same
 * port everywhere.
 */
const script = `
PATH=$PATH:/usr/sbin:/sbin
chain=$1; shift
port=$(echo "$SSH_CONNECTION" | cut -d ' ' -f 4)
as() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo -n "$@"; fi; }
for tables in iptables ip6tables; do
  command -v $tables >/dev/null || continue
  as $tables -w -D INPUT -j "$chain"; as $tables -w -F "$chain"; as $tables -w -X "$chain"
done 2>/dev/null
[ $# = 0 ] && exit 0
for tables in iptables ip6tables; do
  as $tables -w -N "$chain" && as $tables -w -I INPUT -j "$chain" || [ $tables = ip6tables ] || exit 1
  for end in --dport --sport; do as $tables -w -A "$chain" -p tcp $end "\${port:-22}" -j RETURN; done
done
for peer; do
  for address in $(getent ahosts "$peer" | cut -d ' ' -f 1 | sort -u); do
    case $address in *:*) tables=ip6tables ;; *) tables=iptables ;; esac
    as $tables -w -A "$chain" -s "$address" -j DROP || exit 1
  done
done
`;

/** Updates the firewalls to match the faults. `layout` has internal addresses. Returns the nodes that block traffic. */
export async function applyFirewallRules(
  context: ProvisionContext,
  layout: ClusterLayout,
  faults: readonly NetworkFault[],
): Promise<ReadonlySet<string>> {
  const { spec, nodes } = layout;
  const plan = { v: 1, nodes: [], faults } as const;
  const done = await Promise.all(
    nodes.map(async ({ name }, index) => {
      const peers = nodes.filter((other) => computeGateState(plan, name, other.name).cut).map(({ address }) => address);
      // An unreachable host needs no rules.
      const host = await context.hosts.getHost(spec, index + 1).catch(() => null);
      const ended = await host?.run(["sh", "-c", script, "sh", getChainName(spec.name), ...peers]).catch(() => null);
      return ended?.code === 0 && peers.length > 0 ? [name] : [];
    }),
  );
  return new Set(done.flat());
}

/** iptables limits chain names to 28 characters. */
function getChainName(cluster: string): string {
  return `storm-lab-${createHash("sha256").update(cluster).digest("hex").slice(0, 8)}`;
}
