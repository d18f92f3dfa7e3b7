/** `storm-lab allow` shows and changes who may connect to a cluster. */

import { serviceNames } from "../../../runtime/index.ts";
import { defineCommand } from "../../define-command.ts";
import { clusterOption, yesOption } from "../cluster/provision-context.ts";

export const allowCommand = defineCommand({
  name: "allow",
  examples: [
    ["allow", { en: "who may connect now", zh: "现在谁可以连接" }],
    [
      "allow 192.168.1.0/24 --service ui --service drpc",
      { en: "let the class view the cluster and call DRPC functions", zh: "全班可以看网页、调用函数" },
    ],
    [
      "allow user:bob",
      { en: "let your lab partner on a shared server use the cluster", zh: "允许共用服务器上的同组同学使用集群" },
    ],
    ["allow 192.168.1.50", { en: "give one machine full access", zh: "这台机器可以做任何事" }],
    ["allow 192.168.1.50 --remove", { en: "revoke that access", zh: "收回它的权限" }],
  ],
  summary: { en: "show or change who may connect to a cluster", zh: "查看或修改谁可以连接集群" },
  description: {
    en:
      "A cluster accepts only its own hosts and the allow list in its cluster.yaml. Your own commands need no entry. " +
      "On Linux, it also refuses the other accounts of its machines, unless they are listed as user:NAME. " +
      "Changes apply to new connections, without a restart. Anyone with access to nimbus or to all ports can run programs on the hosts.",
    zh:
      "集群只接受它自己的主机和 cluster.yaml 里允许列表中的地址。你自己的命令不需要加入列表。" +
      "在 Linux 上，它还会拒绝同一台机器上的其他账号，除非列表里有对应的 user:用户名。" +
      "修改从下一次连接起生效，不会重启任何进程。能使用 nimbus 或所有端口的人，都能在主机上运行程序。",
  },
  args: [
    {
      name: "[sources...]",
      summary: {
        en: "host names, addresses, ranges such as 192.168.1.0/24, accounts such as user:bob, or all",
        zh: "主机名、地址、192.168.1.0/24 这样的网段、user:bob 这样的账号，或 all",
      },
    },
  ],
  options: [
    {
      flags: "--service <service>",
      choices: serviceNames,
      repeatable: true,
      summary: {
        en: "only this service; repeat it for several. Default: every port",
        zh: "只针对这个服务；可以多次使用。默认是所有端口",
      },
    },
    { flags: "--remove", summary: { en: "remove these entries from the list", zh: "把它们从列表里去掉" } },
    {
      flags: "--firewall",
      summary: {
        en: "apply the list to Apache's daemons too, with iptables; it needs root",
        zh: "用 iptables 让列表对 Apache 的守护进程也生效；需要 root",
      },
    },
    clusterOption,
    yesOption,
  ],
  run: async (context, input): Promise<void> => (await import("./allow-run.ts")).runAllow(context, input),
});
