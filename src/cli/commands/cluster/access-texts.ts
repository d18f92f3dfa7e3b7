/** Messages about who can connect to a cluster, and how. */
import type { ClusterLayout } from "../../../../provision/index.ts";
import type { Catalogue } from "../../../platform/i18n/index.ts";
import { findSshLogin } from "../../../runtime/index.ts";
import { createAdviceTranslator } from "../../advice.ts";
import type { CommandContext } from "../../command.ts";

export const accessTexts = {
  title: { en: 'Allowed to connect to cluster "{name}":', zh: "允许连接集群“{name}”的来源：" },
  ownAccount: { en: "your account on this machine", zh: "你在本机的账号" },
  ownAccountOn: { en: "your account on {hosts}", zh: "你在 {hosts} 上的账号" },
  runsAsYou: {
    en: "{users} can now submit topologies, which run under your account and can read your files",
    zh: "{users} 现在可以提交 topology；这些 topology 以你的账号运行，可以读取你的文件",
  },
  connectAsUser: {
    en: "To use this cluster, they need to add these options to commands such as list and submit:",
    zh: "对方在 list、submit 等命令后加上这些选项，就可以使用这个集群：",
  },
  hostOrUser: {
    en: '"{source}" is treated as a host name. To allow the account with that name, use {user} instead',
    zh: "“{source}”会被当作主机名。如需允许同名账号，请改用 {user}",
  },
  everyPort: { en: "all ports", zh: "所有端口" },
  portsForUser: {
    en: "all ports, except Kafka's and Java workers' on their own machine",
    zh: "所有端口（Kafka 和 Java worker 在其所在机器上的端口除外）",
  },
  kafkaTunnel: {
    en: "Kafka redirects its clients to 127.0.0.1, so they also need this tunnel: {command}",
    zh: "Kafka 会让客户端改连 127.0.0.1，因此还需要建立隧道：{command}",
  },
  forwarded: { en: "Addresses for your programs on this machine:", zh: "本机程序的连接地址：" },
  otherPort: { en: "(not the default port, {usual})", zh: "（不是默认端口 {usual}）" },
  exposeApache: {
    en: "Start Apache's daemons anyway, and save exposeApache: true in cluster.yaml?",
    zh: "仍要启动 Apache 的守护进程，并在 cluster.yaml 中保存 exposeApache: true 吗？",
  },
  onLoopback: {
    en: "other machines cannot reach this cluster. To give them access to the UI, set ui.host: 0.0.0.0 under storm: in cluster.yaml",
    zh: "其他机器无法连接此集群。如需向其开放 UI，请在 cluster.yaml 的 storm: 下设置 ui.host: 0.0.0.0",
  },
  runsPrograms: {
    en: "{sources} can now run programs on the cluster's hosts",
    zh: "{sources} 现在可以在集群的主机上运行程序",
  },
  notListed: { en: "{source} is not on the allow list", zh: "{source} 不在允许列表中" },
  firewallDone: {
    en: "The firewall now enforces the allow list for Apache's daemons until a machine restarts or the cluster is removed.",
    zh: "已通过防火墙对 Apache 的守护进程启用允许列表，机器重启或集群删除后失效。",
  },
  opening: {
    en: "the file grants more access than the cluster currently allows. Applying it will {action}",
    zh: "文件允许的访问范围大于集群当前的设置，应用后将{action}",
  },
  stillAllowed: { en: "the entry {entry} still allows {source}", zh: "{entry} 这一项仍然允许 {source} 连接" },
  permissiveHost: {
    en: "{host} still accepts connections from {sources}. To block them, run: {command}",
    zh: "{host} 仍接受来自 {sources} 的连接。如需阻止，请运行：{command}",
  },
  lostHosts: {
    en: "could not read the allow list of {hosts} because the connection failed",
    zh: "无法连接 {hosts}，未能读取其允许列表",
  },
  firewallOffer: {
    en: "  Run `storm-lab allow --firewall --cluster {name}` to close these ports with the iptables rules in {path}",
    zh: "  运行 `storm-lab allow --firewall --cluster {name}`，可使用 {path} 中的 iptables 规则关闭这些端口",
  },
  firewallApplied: { en: "  The firewall rules in {path} are in effect.", zh: "  {path} 中的防火墙规则已生效。" },
  forwarding: {
    en: "Forwarding {url} over SSH. Keep this command running; press Ctrl-C to stop.",
    zh: "正在通过 SSH 转发 {url}。请保持此命令运行，按 Ctrl-C 停止。",
  },
  onlyAllowed: {
    en: "Only machines on the allow list can open this address. Without --print, storm-lab forwards the page through SSH.",
    zh: "只有允许列表里的机器能打开这个网址。不加 --print，storm-lab 就会通过 SSH 转发网页。",
  },
  inLogin: {
    en: "To open the UI on the computer you logged in from, run: {command}",
    zh: "如需在发起登录的电脑上打开 UI，请运行：{command}",
  },
  connectsDirectly: {
    en: "{reason}. Connecting directly, without SSH.",
    zh: "{reason}。已改为直接连接，不经过 SSH。",
  },
} as const satisfies Catalogue;

export function getAccessTranslator({ globals }: CommandContext) {
  return createAdviceTranslator(accessTexts, globals.language);
}

/** Returns the line that follows the UI's address in an SSH login. It is empty elsewhere, and without a UI. */
export function formatLoginHint(context: CommandContext, { spec }: ClusterLayout): string {
  if (findSshLogin(process.env) === null || spec.ui.count === 0) return "";
  return `${getAccessTranslator(context)("inLogin", { command: context.formatCommand("storm-lab open", spec.name) })}\n`;
}
