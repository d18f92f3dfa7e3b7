/**
 * Writes firewall.sh, which applies the allow list to the ports of Apache's daemons. It runs only on request.
 * This code is pure.
 */
import { createHash } from "node:crypto";
import { quoteShellArg } from "../../src/platform/base/index.ts";
import {
  type AllowList,
  isUserSource,
  listAllowedSources,
  type ServiceName,
  serviceNames,
} from "../../src/runtime/index.ts";
import type { Daemon } from "./layout.ts";

export function getFirewallScriptPath(folder: string): string {
  return `${folder}/firewall.sh`;
}

/** Returns the marker that firewall.sh creates after applying its rules. Without it, storm-lab changes no rules. */
export function getFirewallMarkerPath(folder: string): string {
  return `${folder}/run/firewall`;
}

/** Returns a firewall.sh that protects the ports of `daemons`. */
export function buildFirewallScript(list: AllowList, daemons: readonly Daemon[]): string {
  const services = new Map<number, ServiceName | undefined>();
  for (const { role, ports } of daemons)
    for (const [index, { port }] of ports.entries())
      services.set(port, index === 0 ? serviceNames.find((name) => name === role) : undefined);
  const lines = [...services].map(([port, service]) =>
    [
      "close",
      port,
      ...listAllowedSources(list, service)
        .filter((source) => !isUserSource(source))
        .map(quoteShellArg),
    ].join(" "),
  );
  // iptables limits chain names to 28 characters.
  const chain = `storm-lab-allow-${createHash("sha256").update(list.cluster).digest("hex").slice(0, 8)}`;
  return `#!/bin/sh
# Closes the ports of Apache's daemons of the cluster ${list.cluster}, except for its hosts and its allow list. storm-lab wrote this file.
# Usage: firewall.sh [apply | remove | check]. It needs root or sudo. The rules last until the machine restarts.
PATH=$PATH:/usr/sbin:/sbin
chain=${chain}
new=$chain-new
marker=${getFirewallMarkerPath('"$(dirname "$0")"')}
tables=iptables
[ -e /proc/net/if_inet6 ] && tables="iptables ip6tables"
as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo -n "$@"; fi; }
rule() { table=$1; shift; as_root "$table" -w "$@"; }
remove() {
  for each in $tables; do rule $each -D INPUT -j "$1" || :; rule $each -F "$1" && rule $each -X "$1" || :; done 2>/dev/null
}

# close PORT SOURCE...: only these names, addresses and ranges may connect to the port.
close() {
  port=$1; shift
  for source; do
    case $source in */* | *:*) addresses=$source ;; *) addresses=$(getent ahosts "$source" | cut -d ' ' -f 1 | sort -u) ;; esac
    for address in $addresses; do
      case $address in *:*) table=ip6tables ;; *) table=iptables ;; esac
      case $tables in *$table*) rule $table -A $new -p tcp --dport "$port" -s "$address" -j RETURN ;; esac
    done
  done
  for each in $tables; do rule $each -A $new -p tcp --dport "$port" -j REJECT --reject-with tcp-reset; done
}

case $1 in
  check) rule iptables -S $chain >/dev/null 2>&1 && exit ${firewallAppliedCode}; rule iptables -S INPUT >/dev/null || exit 1; exit 0 ;;
  remove) rule iptables -S INPUT >/dev/null || exit 1; remove $chain; exec rm -f "$marker" ;;
esac
# The new rules are complete before they replace the old ones, so the ports are never open meanwhile.
set -e
remove $new
for each in $tables; do rule $each -N $new; rule $each -A $new -i lo -j RETURN; done
${lines.join("\n")}
for each in $tables; do rule $each -I INPUT -j $new; done
remove $chain
for each in $tables; do rule $each -E $new $chain; done
# storm-lab keeps the rules up to date only if it has root access without a password.
[ -n "$SUDO_USER" ] || : >"$marker"
`;
}

/**
 * The exit code of `firewall.sh check` if the rules are active. For inactive rules, the script exits with 0 if it could
 * apply them, and with 1 if it could not.
 */
export const firewallAppliedCode = 10;
