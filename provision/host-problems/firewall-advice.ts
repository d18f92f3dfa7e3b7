/**
 * Says how to open a host's firewall for its cluster. The advice trusts the hosts' addresses instead of listing ports,
 * so it also covers slots and services that are added later, and opens nothing to other machines. This code is pure.
 */
import type { Text } from "../../src/platform/i18n/index.ts";

interface Advice {
  /** The sentence that introduces the command. */
  readonly text: Text;
  /** One line for a shell on the host. */
  readonly command: string;
}

/** Prints `firewall KIND` for the program that loads the host's rules at boot. It does not need root. */
export const detectFirewallScript = `
if grep -qsx firewalld /proc/[0-9]*/comm || systemctl -q is-active firewalld 2>/dev/null; then echo firewall firewalld
elif grep -qsx ENABLED=yes /etc/ufw/ufw.conf; then echo firewall ufw
elif [ -e /etc/sysconfig/iptables ]; then echo firewall iptables-services
elif [ -e /etc/iptables/rules.v4 ]; then echo firewall iptables-persistent
fi`;

/** `kind` comes from `detectFirewallScript`, and `addresses` are the IP addresses of all hosts of the cluster. */
export function buildFirewallAdvice(kind: string | null, addresses: readonly string[]): Advice {
  const repeat = (command: string) => `for ip in ${addresses.join(" ")}; do ${command}; done`;
  const isIpv6 = addresses.every((address) => address.includes(":"));
  const tables = isIpv6 ? "ip6tables" : "iptables";
  const insert = repeat(`${tables} -I INPUT -s $ip -j ACCEPT`);
  const command = new Map([
    ["firewalld", `${repeat("firewall-cmd --permanent --zone=trusted --add-source=$ip")}; firewall-cmd --reload`],
    ["ufw", repeat("ufw prepend allow from $ip")],
    ["iptables-services", `${insert}; ${tables}-save >/etc/sysconfig/${tables}`],
    ["iptables-persistent", `${insert}; ${tables}-save >/etc/iptables/rules.v${isIpv6 ? 6 : 4}`],
  ]).get(kind ?? "");
  return command === undefined ? { text: unknownFirewall, command: insert } : { text: knownFirewall, command };
}

const knownFirewall = {
  en: "run this as root on those hosts (after `su -` or `sudo -i`) to allow traffic from the cluster's hosts, even after a reboot:",
  zh: "请在这些主机上以 root 身份（先执行 `su -` 或 `sudo -i`）运行以下命令，放行集群各主机，重启后仍然有效：",
};

const unknownFirewall = {
  en: `allow these addresses on all ports in the firewall or security group. With iptables, run this as root on those \
hosts and add it to the script that sets the rules at boot:`,
  zh: "在防火墙或安全组里对这些地址放行所有端口。如果用的是 iptables，请在这些主机上用 root 运行这条命令，并把它加到开机时设置规则的脚本里：",
};
