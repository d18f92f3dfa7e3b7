/** The messages for root causes: problems of a whole cluster, or of its hosts. */
import { type Catalogue, joinTexts, type Text } from "../../../platform/i18n/index.ts";
import type { ProblemText } from "./problem-text.ts";

export const hostTexts = {
  "SL-DOCTOR-CLUSTER-STOPPED": {
    what: { en: "the cluster is stopped", zh: "集群已停止" },
    why: {
      en: "none of its daemons are running, which is normal after a reboot or `storm-lab stop`",
      zh: "所有守护进程均未运行；重启机器或运行 `storm-lab stop` 后属于正常现象",
    },
    hint: { en: "storm-lab up", zh: "storm-lab up" },
  },
  "SL-DOCTOR-CLUSTER-IDLE": {
    what: {
      en: "the cluster was stopped at {time} because it had been idle for {limit}",
      zh: "集群因闲置 {limit}，已于 {time} 自动停止",
    },
    why: {
      en: "this limit is set by STORM_LAB_IDLE_STOP or by idleStop in cluster.yaml",
      zh: "这个时限由 STORM_LAB_IDLE_STOP 或 cluster.yaml 里的 idleStop 设置",
    },
    hint: { en: "storm-lab up", zh: "storm-lab up" },
  },
  "SL-DOCTOR-NODE-STOPPED": {
    what: { en: "no daemons are {state} on {nodes}", zh: "{nodes} 上的守护进程都没有{state}" },
    why: {
      en: "this is normal after the machine was rebooted or the node was stopped",
      zh: "机器重启或节点停止后属于正常现象",
    },
    hint: { en: "storm-lab up", zh: "storm-lab up" },
  },
  "SL-DOCTOR-FILES-MISSING": {
    what: { en: "the node's files are missing on {nodes}", zh: "{nodes} 上缺少该节点的文件" },
    why: {
      en: "this happens when a machine is reverted to an earlier snapshot or replaced by a clone, or when its folder is deleted",
      zh: "机器恢复到较早的快照、被克隆的机器替换或文件夹被删除后，会出现这种情况",
    },
    hint: { en: "run `storm-lab up` to reinstall the node", zh: "运行 `storm-lab up` 重新安装该节点" },
  },
  "SL-DOCTOR-FILES-DELETED": {
    what: {
      en: "the cluster's files on {nodes} were deleted or moved, leaving {count|process|processes} running without them",
      zh: "集群在 {nodes} 上的文件被删除或移走了，但那里仍有 {count} 个进程在运行",
    },
    why: {
      en: "deleting a folder does not stop the processes that use it",
      zh: "删除文件夹并不会停止正在使用它的进程",
    },
    hint: {
      en: "run `storm-lab up` to stop those processes and set up the node again",
      zh: "运行 `storm-lab up` 停止这些进程并重建节点",
    },
  },
  "SL-DOCTOR-HOST-DOWN": {
    what: { en: "cannot reach {hosts}: {reason}", zh: "无法连接 {hosts}：{reason}" },
    why: {
      en: "the cause is unknown: the machine may be off, suspended, disconnected, or at another address",
      zh: "原因不明：机器可能已关机、被挂起、断网，或者换了地址",
    },
    hint: {
      en: "Power on or resume the machine, check its address with `ip address`, and run `storm-lab up`.",
      zh: "请开机或恢复运行，用 `ip address` 核对地址，然后运行 `storm-lab up`。",
    },
  },
  "SL-DOCTOR-HOST-OFFLINE": {
    what: {
      en: "{host} is disconnected from the network, so it cannot reach the other hosts",
      zh: "{host} 未连接网络，无法访问其他主机",
    },
    why: {
      en: "`ip address` on that host shows that its network interface has no link or no address",
      zh: "该主机上 `ip address` 的输出显示，网卡未连通或没有地址",
    },
    hint: {
      en: "Reconnect the machine to the network and run `storm-lab up`.",
      zh: "请将该机器重新接入网络，然后运行 `storm-lab up`。",
    },
  },
  "SL-DOCTOR-HOST-CLONED": {
    what: {
      en: "{host} now has the same host key as another of your machines",
      zh: "{host} 现在的主机密钥和你的另一台机器相同",
    },
    why: {
      en: "a cloned virtual machine has the same host key as the original",
      zh: "克隆出来的虚拟机会沿用原机器的主机密钥",
    },
    hint: {
      en: "If you replaced the host with a clone, remove its old key with the command shown, then run `storm-lab up`.",
      zh: "如果你用克隆的机器替换了这台主机，请用显示的命令删除它的旧密钥，然后运行 storm-lab up。",
    },
  },
  "SL-DOCTOR-UNREACHED": {
    what: { en: "cannot check {nodes}: {error} ({reason})", zh: "无法检查 {nodes}：{error}（{reason}）" },
    why: {
      en: "this error prevents storm-lab from listing the processes there",
      zh: "这个错误导致 storm-lab 无法列出那里的进程",
    },
    hint: { en: "Follow the advice shown with the error.", zh: "按照随错误一起显示的建议操作。" },
  },
  "SL-DOCTOR-HOSTS-FILE": {
    what: { en: "{files} must be corrected: {details}", zh: "{files} 需要修改：{details}" },
    why: {
      en: "the daemons find each other by name, so each name must resolve to its host's current address on every machine",
      zh: "守护进程通过主机名互相访问，所以每台机器都必须把主机名解析为该主机当前的地址",
    },
    hint: {
      en: "Correct the hosts file on each machine listed in the message, then run `storm-lab up`.",
      zh: "在消息指出的每台机器上改正 hosts 文件，然后运行 storm-lab up。",
    },
  },
  "SL-DOCTOR-HOST-MOVED": {
    what: { en: "{file} is out of date: {details}", zh: "{file} 已过时：{details}" },
    why: {
      en: "the file identifies a host by its address, and that address has changed",
      zh: "这个文件用 IP 地址指定主机，而主机的地址已经变了",
    },
    hint: {
      en: "Update the file with the host's current address, then run `storm-lab up`.",
      zh: "把主机当前的地址写进该文件，然后运行 storm-lab up。",
    },
  },
} as const satisfies Readonly<Record<string, ProblemText>>;

/** What was observed when a connection failed, and the advice for it. */
export const connectionFailures = {
  silent: {
    reason: { en: "no response ({codes})", zh: "没有响应（{codes}）" },
    advice: {
      en: `Power on or resume {hosts}. If a machine is already running, check its connection with \`ip address\`, and \
correct {file} if its address has changed.`,
      zh: "请启动或恢复 {hosts}。如果机器已在运行，请在其上用 `ip address` 检查网络；如果地址已变更，请修改 {file}。",
    },
  },
  bypassed: {
    reason: {
      en: "no response to SSH ({codes}), although daemons are running there",
      zh: "SSH 没有响应（{codes}），但上面的守护进程在运行",
    },
    advice: {
      en: "On {hosts}, check that `ip address` shows the address in {file}, and that the firewall allows SSH from this machine.",
      zh: "在 {hosts} 上确认 ip address 显示的地址与 {file} 里的一致，且防火墙允许本机的 SSH 连接。",
    },
  },
  noRoute: {
    reason: { en: "no route from this machine ({codes})", zh: "本机没有通往该主机的路由（{codes}）" },
    advice: {
      en: "Connect this machine to the same network as {hosts}, and check that `ip address` there shows the address in {file}.",
      zh: "把本机连入 {hosts} 所在的网络，并确认那里 ip address 显示的地址与 {file} 里的一致。",
    },
  },
  refused: {
    reason: { en: "connection to the SSH port was refused ({codes})", zh: "SSH 端口拒绝连接（{codes}）" },
    advice: {
      en: `On {hosts}, start the SSH server as root with \`systemctl start sshd\`. If it is already running, check its \
port, and check that \`ip address\` shows the address in {file}.`,
      zh: "在 {hosts} 上用 root 运行 systemctl start sshd。如果它已在运行，请核对它的端口，并确认 ip address 显示的地址与 {file} 里的一致。",
    },
  },
  unresolved: {
    reason: { en: "the host name cannot be resolved ({codes})", zh: "无法解析这个主机名（{codes}）" },
    advice: {
      en: `Check the spelling of {hosts} in cluster.yaml. If it is correct, add a line "ADDRESS NAME" to {file}; run \`ip \
address\` on a host to see its address.`,
      zh: "检查 cluster.yaml 里 {hosts} 的拼写。如果没有写错，请在 {file} 里加一行“地址 主机名”；地址可以在那台主机上用 ip address 查到。",
    },
  },
  frozen: {
    reason: {
      en: "the connection was accepted, but SSH is not responding",
      zh: "连接已建立，但 SSH 没有响应",
    },
    advice: {
      en: "Resume {hosts} if suspended. If a machine does not respond on its own console either, restart it.",
      zh: "如果 {hosts} 处于挂起状态，请恢复运行；如果它的控制台也没有反应，请重启它。",
    },
  },
} as const satisfies Readonly<Record<string, Readonly<Record<"reason" | "advice", Text>>>>;

/** The parts from which messages about wrong addresses are built. */
export const addressPhrases = {
  thisMachine: { en: "this machine", zh: "本机" },
  hostAt: { en: "{title} at {address}", zh: "{title}（{address}）" },
  fileOn: { en: "{file} on {machines}", zh: "{machines} 上的 {file}" },
  onlyOn: { en: "on {machines}, {detail}", zh: "在 {machines} 上，{detail}" },
  semicolon: { en: "; ", zh: "；" },
  more: { en: "and {count} more", zh: "另有 {count} 处" },
  swapped: { en: "{hosts} have swapped addresses", zh: "{hosts} 互换了地址" },
  missing: { en: "{host} has no entry", zh: "缺少 {host} 的记录" },
  stale: { en: "{host} points to {stale}, but its address is {real}", zh: "{host} 指向 {stale}，但它的地址是 {real}" },
  taken: { en: "{host} points to {stale}, which belongs to {owner}", zh: "{host} 指向 {stale}，但这是 {owner} 的地址" },
  loopback: { en: "{host} points to the loopback address {stale}", zh: "{host} 指向回环地址 {stale}" },
  edit: { en: "On {machines}, edit {file} as root.", zh: "在 {machines} 上用 root 编辑 {file}。" },
  editOnWindows: {
    en: "On {machines}, edit {file} as an administrator.",
    zh: "在 {machines} 上以管理员身份编辑 {file}。",
  },
  replaceEntries: {
    en: "Add {lines}, and remove any other entry for the same name.",
    zh: "写入 {lines}，并删除同名的其他记录。",
  },
  change: { en: "{stale} to {real}", zh: "把 {stale} 改成 {real}" },
  replaceAddresses: { en: "In {file}, change {changes}.", zh: "在 {file} 里{changes}。" },
  swapKeys: {
    en: "Swap the first field, the address, between {first} and {second}.",
    zh: "互换 {first} 和 {second} 这两行的第一个字段（地址）。",
  },
  removeOldKey: {
    en: "If you replaced {host} with a clone, remove its old key with `{removal}`.",
    zh: "如果你用克隆的机器替换了 {host}，请用 `{removal}` 删除其旧密钥。",
  },
  reconnect: {
    en: `Plug in the network cable of {host}, or connect its adapter in the virtual machine's settings. If \`ip \
address\` still shows no address, run \`ifup INTERFACE\` as root.`,
    zh: "插好 {host} 的网线，或在虚拟机设置里连接它的网络适配器。如果 ip address 仍然没有显示地址，请用 root 运行 ifup 网卡名。",
  },
  checkOwnNetwork: {
    en: "Check that {machines} is on the same network as the hosts.",
    zh: "确认 {machines} 已连入各主机所在的网络。",
  },
  findAddress: {
    en: "To find ADDRESS, run `ip address` on that host.",
    zh: "其中的 ADDRESS 可以在那台主机上用 ip address 查到。",
  },
} as const satisfies Catalogue;

/** Returns advice that consists of these sentences, followed by `storm-lab up`. */
export function thenUp(sentences: readonly Text[]) {
  const text = joinTexts([...sentences, { en: "Then run: {0}", zh: "然后运行：{0}" }], { en: " ", zh: "" });
  return { text: tighten(text), commands: ["up"] };
}

/** Chinese has spaces around a host name, but not around 本机, which can stand in its place. */
export function tighten({ en, zh }: Text): Text {
  return { en, zh: zh.replaceAll(/ ?本机(?: (?=\p{Script=Han}))?/gu, "本机") };
}
