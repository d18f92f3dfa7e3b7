/** The texts of findings about a cluster's machines. The machine's name is printed before them. */
import type { ProblemText } from "../problem-text.ts";

export const preflightTexts = {
  "SL-DOCTOR-HOST-SYSTEM": {
    what: {
      en: "the host runs {kernel} on {processor}, but the program is built for Linux on {wanted}",
      zh: "该主机的系统是 {processor} 上的 {kernel}，而程序是为 {wanted} 上的 Linux 构建的",
    },
    why: {
      en: "each executable supports only one operating system and processor architecture",
      zh: "每个可执行文件只支持一种操作系统和处理器架构",
    },
    hint: {
      en: "to build for ARM, run `npm run build:binary -- --for linux-arm64` and set STORM_LAB_EXECUTABLE to the result",
      zh: "请运行 `npm run build:binary -- --for linux-arm64` 构建 ARM 版本，并通过 STORM_LAB_EXECUTABLE 指定该文件",
    },
  },
  "SL-DOCTOR-HOST-KERNEL": {
    what: {
      en: "the host runs Linux {release}, but storm-lab needs {needed} or newer",
      zh: "该主机的内核为 Linux {release}，而 storm-lab 需要 {needed} 或更高版本",
    },
    why: {
      en: "Node does not run on kernels as old as the one in CentOS 6",
      zh: "Node 无法在 CentOS 6 这么旧的内核上运行",
    },
    hint: { en: "use a machine with CentOS 7 or later", zh: "请换用 CentOS 7 或更新系统的机器" },
  },
  "SL-DOCTOR-HOST-HOME": {
    what: {
      en: "cannot install and run a program in {home} ({problem})",
      zh: "无法在 {home} 中安装并运行程序（{problem}）",
    },
    why: {
      en: "the folder belongs to another user, or its disk is full, read-only or mounted with noexec",
      zh: "文件夹属于别的用户，或磁盘已满、只读、以 noexec 挂载",
    },
    hint: { en: "set `home` in cluster.yaml to a different folder", zh: "请将 cluster.yaml 中的 home 设为其他文件夹" },
  },
  "SL-DOCTOR-NETWORK-DISK": {
    what: {
      en: "{home} is on a network file system ({type}), where ZooKeeper can time out and SQLite files can be corrupted",
      zh: "{home} 位于网络文件系统（{type}）上，ZooKeeper 可能超时，SQLite 文件可能损坏",
    },
    why: {
      en: "ZooKeeper waits for the file server on every write, and SQLite needs reliable file locks",
      zh: "ZooKeeper 每次写入都要等待文件服务器，而 SQLite 需要可靠的文件锁",
    },
    hint: {
      en: "use a folder on a local disk: set STORM_LAB_HOME for a local cluster, or `home` in cluster.yaml for hosts",
      zh: "改用本地磁盘上的文件夹：本机集群设置 STORM_LAB_HOME，主机上的集群设置 cluster.yaml 里的 home",
    },
  },
  "SL-DOCTOR-HOST-LOOPBACK": {
    what: {
      en: "{name} resolves to the loopback address {address} on that host",
      zh: "{name} 在该主机上解析为回环地址 {address}",
    },
    why: {
      en: "other machines cannot reach a daemon that listens on a loopback address",
      zh: "守护进程监听在回环地址上时，其他机器无法连接它",
    },
    hint: {
      en: "in cluster.yaml, use the host's name, or the address that `ip address` shows on it",
      zh: "在 cluster.yaml 里写主机名，或者写该主机上 ip address 显示的地址",
    },
  },
  "SL-DOCTOR-HOST-SHARED": {
    what: { en: "several hosts use the address {address}", zh: "多台主机使用了同一地址 {address}" },
    why: {
      en: "the hosts connect to each other by their names in cluster.yaml, and a forwarded port works only for SSH",
      zh: "主机之间用 cluster.yaml 里的名字互相访问，而转发的端口只能用于 SSH",
    },
    hint: {
      en: "use the hosts' internal names, and set HostName and Port for each name in ~/.ssh/config",
      zh: "请改用主机的内网名称，并在 ~/.ssh/config 中为每个名称配置 HostName 和 Port",
    },
  },
  "SL-DOCTOR-OLD-ADDRESS": {
    what: {
      en: "{process} is listening on {address}, an old address of its machine",
      zh: "{process} 正在监听 {address}，这是其所在机器的旧地址",
    },
    why: {
      en: "the machine has a new address from DHCP or /etc/hosts, and other machines cannot reach the old one",
      zh: "该机器的地址已变更（DHCP 重新分配，或修改了 /etc/hosts），其他机器无法连接旧地址",
    },
    hint: {
      en: "make sure that the machine's name resolves to its new address, then restart the daemon",
      zh: "确认这台机器的名字指向新地址，然后重启这个守护进程",
    },
  },
  "SL-DOCTOR-HOST-FOREIGN": {
    what: {
      en: "{name} resolves to {address}, which is not an address of that machine",
      zh: "{name} 解析为 {address}，但该地址不属于这台机器",
    },
    why: {
      en: "a daemon can listen only on an address of its own machine, not on one that is forwarded to it (NAT)",
      zh: "守护进程只能监听本机的地址，不能监听经过转发（NAT）的地址",
    },
    hint: {
      en: "list the hosts by the addresses that `ip address` shows on them",
      zh: "请在 hosts 中使用各主机上 `ip address` 显示的地址",
    },
  },
  "SL-DOCTOR-HOST-REFUSED": {
    what: {
      en: "the other hosts reject {node} because it connects from {address}",
      zh: "其他主机拒绝了 {node}，因为其连接来自 {address}",
    },
    why: {
      en: "the cluster allows only the addresses that its host names resolve to, and this host has an additional one",
      zh: "集群只允许各主机名对应的地址，而这台主机还有别的地址",
    },
    hint: {
      en: "run `storm-lab allow ADDRESS` to allow the address",
      zh: "运行 `storm-lab allow ADDRESS` 允许该地址连接",
    },
  },
  "SL-DOCTOR-OLD-ALLOW-LIST": {
    what: { en: "{host} still accepts connections from {sources}", zh: "{host} 仍接受来自 {sources} 的连接" },
    why: {
      en: "the host was off when these sources were removed from the allow list",
      zh: "从允许列表中移除这些来源时，该主机处于关机状态",
    },
    hint: {
      en: "run `storm-lab allow ADDRESS --remove` to update this host too",
      zh: "运行 `storm-lab allow ADDRESS --remove` 同步更新该主机",
    },
  },
  "SL-DOCTOR-HOST-SSH-MODES": {
    what: { en: "other users can write to {paths}", zh: "其他用户可以写入 {paths}" },
    why: {
      en: "by default, the SSH server then ignores your keys and asks for a password",
      zh: "默认情况下，SSH 服务会因此忽略你的密钥，转而要求输入密码",
    },
    hint: {
      en: "run this on the host: chmod go-w ~ && chmod -R go-rwx ~/.ssh",
      zh: "请在该主机上运行：chmod go-w ~ && chmod -R go-rwx ~/.ssh",
    },
  },
  "SL-DOCTOR-HOST-CLOCK": {
    what: {
      en: "the host's clock differs from this machine's by {seconds} s",
      zh: "该主机的时钟与本机相差 {seconds} 秒",
    },
    why: {
      en: "the clocks of these machines are not synchronized, so log timestamps will not match",
      zh: "这些机器的时钟未同步，日志中的时间戳将不一致",
    },
    hint: { en: "enable NTP on every machine", zh: "在每台机器上启用 NTP 校时" },
  },
} as const satisfies Readonly<Record<string, ProblemText>>;
