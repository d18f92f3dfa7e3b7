/** A POSIX shell script that tries a host's connections to its cluster, and its parser. This code is pure. */
import { parseTcpTable } from "../../src/runtime/index.ts";
import { detectFirewallScript } from "./firewall-advice.ts";

/** What one host has seen. */
export interface NetworkReport {
  /** The kind of its firewall. Null means none, or an unknown kind. */
  readonly firewall: string | null;
  /** True if storm-lab's own firewall.sh has been applied there. */
  readonly hasOwnRules: boolean;
  /** The ports where connections wait to be accepted. */
  readonly busyPorts: readonly number[];
  readonly attempts: readonly Attempt[];
}

export interface Attempt {
  /** The target's name in cluster.yaml. */
  readonly address: string;
  readonly ip: string;
  /** A number, or `ssh`. The SSH port is tried only after another port has failed. */
  readonly port: string;
  /** `open`, `refused`, or the reason for the failure. */
  readonly result: string;
}

/**
 * $1: the marker of firewall.sh. The rest: `ADDRESS PORT…` for each target. A target's first failure ends its attempts,
 * because each may take 3 s. SSH is assumed to have the same port everywhere.
 */
export const networkScript = `export LC_ALL=C
for tool in bash getent timeout; do command -v $tool >/dev/null || exit 1; done
${detectFirewallScript}
[ ! -e "$1" ] || echo own-rules
shift
grep -hs " 0A " /proc/net/tcp /proc/net/tcp6
ssh_port=\${SSH_CONNECTION##* }
connect() {
  said=$(timeout 3 bash -c ': <"/dev/tcp/$0/$1"' "$ip" "$1" 2>&1)
  case $?$said in 0*) echo open ;; *refused*) echo refused ;; 124*) echo no answer ;; *) echo "\${said##*: }" ;; esac
}
for target; do
  {
    address=\${target%% *}
    ip=$(getent ahosts "$address") || exit
    ip=\${ip%% *}
    for port in \${target#* }; do
      result=$(connect "$port")
      echo "attempt $address $ip $port $result"
      case $result in open | refused) continue ;; esac
      echo "attempt $address $ip ssh $(connect "\${ssh_port:-22}")"
      break
    done
  } &
done
wait`;

/** Omits names that resolve to loopback, which the doctor reports separately. */
export function parseNetworkReport(output: string): NetworkReport {
  const attempts = [...output.matchAll(/^attempt (\S+) ([\da-f.:]+) (\w+) ([\w ]+)$/gm)].map(
    ([, address = "", ip = "", port = "", result = ""]) => ({ address, ip, port, result }),
  );
  return {
    firewall: /^firewall (\S+)$/m.exec(output)?.[1] ?? null,
    hasOwnRules: /^own-rules$/m.test(output),
    busyPorts: parseTcpTable(output).flatMap(({ localPort, queued = 0 }) => (queued > 0 ? localPort : [])),
    attempts: attempts.filter(({ ip }) => !/^127\.|^::1$/.test(ip)),
  };
}
