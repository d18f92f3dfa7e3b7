/** Messages about who can connect to a cluster, and how. */
import type { ClusterLayout } from "../../../../provision/index.ts";
import type { Catalogue } from "../../../platform/i18n/index.ts";
import { findSshLogin } from "../../../runtime/index.ts";
import { createAdviceTranslator } from "../../advice.ts";
import type { CommandContext } from "../../command.ts";

const texts = {
  title: { en: "Who may connect to the cluster {name}:", zh: "可以连接集群 {name} 的有：" },
  thisMachine: { en: "this machine", zh: "本机" },
  ownAccount: { en: "your account on this machine", zh: "你在本机的账号" },
  runsAsYou: {
    en: "{users} can now submit topologies, which run under your account and can read your files",
    zh: "{users} 现在可以提交 topology；这些 topology 以你的账号运行，可以读取你的文件",
  },
  connectAsUser: {
    en: "To use this cluster, they add these options to commands such as list and submit:",
    zh: "对方在 list、submit 等命令后加上这些选项，就可以使用这个集群：",
  },
  hostOrUser: {
    en: '"{source}" is treated as a host name. To admit the account with that name, write {user} instead',
    zh: "“{source}”会被当作主机名。如果要允许同名的账号，请改写为 {user}",
  },
  everyPort: { en: "every port", zh: "所有端口" },
  onLoopback: {
    en: "other machines cannot reach this cluster. To show them the UI, write ui.host: 0.0.0.0 below storm: in its cluster.yaml",
    zh: "别的机器连不到这个集群。要让它们看到 UI，请在 cluster.yaml 的 storm: 下面写 ui.host: 0.0.0.0",
  },
  runsPrograms: {
    en: "{sources} can now run programs on the cluster's hosts",
    zh: "{sources} 现在可以在集群的主机上运行程序",
  },
  notListed: { en: "{source} is not on the list", zh: "{source} 不在列表里" },
  firewallDone: {
    en: "The firewall now applies the list to Apache's daemons, until a machine restarts or the cluster is removed.",
    zh: "防火墙现在让列表对 Apache 的守护进程也生效，直到机器重启或集群被删除。",
  },
  opening: {
    en: "the file allows more than the cluster does now. It will {action}",
    zh: "文件允许的范围比集群现在的大。它将会{action}",
  },
  stillAllowed: { en: "the entry {entry} still allows {source}", zh: "{entry} 这一项仍然允许 {source} 连接" },
  permissiveHost: {
    en: "{host} still accepts {sources}. To close it: {command}",
    zh: "{host} 仍然接受 {sources}。要让它拒绝：{command}",
  },
  lostHosts: {
    en: "the allow list of {hosts} is unknown, because the connection failed",
    zh: "连不上 {hosts}，所以不知道它的列表",
  },
  firewallOffer: {
    en: "  storm-lab allow --firewall --cluster {name}   closes them with the iptables lines in {path}",
    zh: "  storm-lab allow --firewall --cluster {name}   用 {path} 里的 iptables 命令关闭它们",
  },
  firewallApplied: { en: "  The firewall lines in {path} are in force.", zh: "  {path} 里的防火墙规则已经生效。" },
  forwarding: {
    en: "storm-lab forwards the page of {url} through SSH. Keep it running; Ctrl-C ends it.",
    zh: "storm-lab 正在通过 SSH 转发 {url} 的网页。请保持运行；按 Ctrl-C 结束。",
  },
  onlyAllowed: {
    en: "Only machines on the allow list can open this address. Without --print, storm-lab forwards the page through SSH.",
    zh: "只有允许列表里的机器能打开这个网址。不加 --print，storm-lab 就会通过 SSH 转发网页。",
  },
  inLogin: {
    en: "To see the UI on the computer that you logged in from: {command}",
    zh: "要在你登录所用的电脑上查看 UI：{command}",
  },
  connectsDirectly: {
    en: "{reason}. storm-lab now connects without SSH.",
    zh: "{reason}。storm-lab 改为不通过 SSH 直接连接。",
  },
} as const satisfies Catalogue;

export function getAccessTranslator({ globals }: CommandContext) {
  return createAdviceTranslator(texts, globals.language);
}

/** Returns the line that follows the UI's address in an SSH login. It is empty elsewhere, and without a UI. */
export function formatLoginHint(context: CommandContext, { spec }: ClusterLayout): string {
  if (findSshLogin(process.env) === null || spec.ui.count === 0) return "";
  return `${getAccessTranslator(context)("inLogin", { command: context.formatCommand("storm-lab open", spec.name) })}\n`;
}
