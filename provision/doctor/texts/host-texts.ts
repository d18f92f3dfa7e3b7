/** The texts of findings about a cluster's machines. The machine's name is printed before them. */
import type { DoctorText } from "./doctor-text.ts";

export const hostTexts = {
  "SL-DOCTOR-HOST-SYSTEM": {
    what: {
      en: "the host runs {kernel} on {processor}, but the program is built for Linux on {wanted}",
      zh: "系统是 {processor} 上的 {kernel}，而程序是给 {wanted} 上的 Linux 的",
    },
    why: { en: "the executable runs on only one operating system and processor", zh: "程序是单个文件，只适合一种机器" },
    hint: {
      en: "npm run build:binary -- --for linux-arm64   builds it for ARM; name that file in STORM_LAB_EXECUTABLE",
      zh: "npm run build:binary -- --for linux-arm64 可生成 ARM 版本，用 STORM_LAB_EXECUTABLE 指明",
    },
  },
  "SL-DOCTOR-HOST-KERNEL": {
    what: {
      en: "the host runs Linux {release}, but storm-lab needs {needed} or newer",
      zh: "它的内核是 Linux {release}，而 storm-lab 需要 {needed} 或更新版本",
    },
    why: {
      en: "Node cannot run on a kernel as old as that of CentOS 6",
      zh: "Node 无法在 CentOS 6 这么旧的内核上运行",
    },
    hint: { en: "use a machine with CentOS 7 or a newer system", zh: "请换用 CentOS 7 或更新系统的机器" },
  },
  "SL-DOCTOR-HOST-LIBRARY": {
    what: {
      en: "the host lacks {library}, and this build of storm-lab does not include it",
      zh: "它没有 {library}，而这个 storm-lab 构建时也没有带上",
    },
    why: {
      en: "the libraries for older systems could not be downloaded when the executable was built",
      zh: "构建可执行文件时，没能下载旧系统所需的库",
    },
    hint: {
      en: "npm run build:binary   in storm-lab's sources tries the download again",
      zh: "在 storm-lab 的源码目录中运行 npm run build:binary，会重新尝试下载",
    },
  },
  "SL-DOCTOR-HOST-HOME": {
    what: {
      en: "cannot install and run a program in {home} ({problem})",
      zh: "无法把程序放到 {home} 并在那里运行（{problem}）",
    },
    why: {
      en: "the folder belongs to another user, or its disk is full, read-only or mounted with noexec",
      zh: "文件夹属于别的用户，或磁盘已满、只读、以 noexec 挂载",
    },
    hint: { en: "set home in cluster.yaml to another folder", zh: "在 cluster.yaml 的 home 里写另一个文件夹" },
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
      en: "use a folder on a local disk: set STORM_LAB_HOME for a local cluster, or home in cluster.yaml for hosts",
      zh: "改用本地磁盘上的文件夹：本机集群设置 STORM_LAB_HOME，主机上的集群设置 cluster.yaml 里的 home",
    },
  },
  "SL-DOCTOR-HOST-MEMORY": {
    what: {
      en: "{available} MB of memory are free; this host's node needs {idle} MB, and {full} MB with a worker in every slot",
      zh: "可用内存 {available} MB；它承担的部分需要 {idle} MB，每个 slot 都有 worker 时需要 {full} MB",
    },
    why: { en: "the system kills processes when memory runs out", zh: "内存不够时系统会杀掉进程" },
    hint: {
      en: "give the machine more memory, or set fewer slots in cluster.yaml",
      zh: "给机器加内存，或在 cluster.yaml 里减少 slot",
    },
  },
  "SL-DOCTOR-HOST-LOOPBACK": {
    what: {
      en: "{name} stands for the loopback address {address} there",
      zh: "{name} 在那里指的是回环地址 {address}",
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
    what: { en: "several hosts are called {address}", zh: "有多台主机都写成了 {address}" },
    why: {
      en: "the hosts connect to each other by their names in cluster.yaml, and a forwarded port works only for SSH",
      zh: "主机之间用 cluster.yaml 里的名字互相访问，而转发的端口只能用于 SSH",
    },
    hint: {
      en: "use the hosts' internal names, and give each name its HostName and Port in ~/.ssh/config",
      zh: "改用主机之间互相认识的名字，并在 ~/.ssh/config 里为每个名字写上 HostName 和 Port",
    },
  },
  "SL-DOCTOR-OLD-ADDRESS": {
    what: {
      en: "{process} listens at {address}, an old address of its machine",
      zh: "{process} 监听在 {address}，这是它的机器的旧地址",
    },
    why: {
      en: "the machine has a new address, from DHCP or in /etc/hosts; other machines cannot reach the old one",
      zh: "这台机器换了地址（DHCP 重新分配，或改了 /etc/hosts）；别的机器连不上旧地址",
    },
    hint: {
      en: "make sure that the machine's name resolves to its new address, then restart the daemon",
      zh: "确认这台机器的名字指向新地址，然后重启这个守护进程",
    },
  },
  "SL-DOCTOR-HOST-FOREIGN": {
    what: {
      en: "{name} is {address}, which is not an address of that machine",
      zh: "{name} 是 {address}，但这不是那台机器自己的地址",
    },
    why: {
      en: "a daemon can listen only on an address of its own machine, and not on one that is forwarded to it (NAT)",
      zh: "守护进程只能监听本机的地址，不能监听经过转发（NAT）的地址",
    },
    hint: {
      en: "name the hosts by the addresses that ip address shows on them",
      zh: "用各主机上 ip address 显示的地址来写 hosts",
    },
  },
  "SL-DOCTOR-HOST-REFUSED": {
    what: {
      en: "the other hosts refuse {node}, because it connects from {address}",
      zh: "其他主机拒绝了 {node}，因为它是从 {address} 连过去的",
    },
    why: {
      en: "the cluster allows only the addresses that its hosts' names resolve to, and this host has another one",
      zh: "集群只允许各主机名对应的地址，而这台主机还有别的地址",
    },
    hint: { en: "storm-lab allow ADDRESS   allows the address", zh: "storm-lab allow 地址   允许它连接" },
  },
  "SL-DOCTOR-OLD-ALLOW-LIST": {
    what: { en: "{host} still accepts {sources}", zh: "{host} 仍然接受 {sources}" },
    why: {
      en: "the host was off when these sources were removed from the allow list",
      zh: "把它们从允许列表里去掉时，这台主机没有开机",
    },
    hint: {
      en: "storm-lab allow ADDRESS --remove   updates this host too",
      zh: "storm-lab allow 地址 --remove   让这台主机也拒绝它",
    },
  },
  "SL-DOCTOR-HOST-SSH-MODES": {
    what: { en: "other users can write to {paths}", zh: "其他用户可以写入 {paths}" },
    why: {
      en: "by default, the SSH server then ignores your keys and asks for a password",
      zh: "默认情况下，SSH 服务会因此忽略你的密钥，转而要求输入密码",
    },
    hint: {
      en: "run this on the host:   chmod go-w ~ && chmod -R go-rwx ~/.ssh",
      zh: "在那台主机上运行：   chmod go-w ~ && chmod -R go-rwx ~/.ssh",
    },
  },
  "SL-DOCTOR-HOST-CLOCK": {
    what: { en: "the host's clock differs from this machine's by {seconds} s", zh: "它的时钟和本机差 {seconds} 秒" },
    why: {
      en: "the clocks of these machines are not synchronized: log timestamps will not match",
      zh: "这些机器没有校时：日志里的时间对不上",
    },
    hint: { en: "let NTP set the clock on every machine", zh: "在每台机器上启用 NTP 校时" },
  },
} as const satisfies Readonly<Record<string, DoctorText>>;
