/** All texts of the wizard. */
import { scriptExtension } from "../../platform/base/index.ts";
import {
  type Catalogue,
  createTranslator,
  type Language,
  type Translator,
  type ValueArgs,
} from "../../platform/i18n/index.ts";

export type WizardTranslator = Translator<typeof texts>;

export function getWizardTranslator(language: Language, ascii: boolean): WizardTranslator {
  const t = createTranslator(texts, language);
  if (!ascii) return t;
  const translate = <Key extends keyof typeof texts>(key: Key, ...values: ValueArgs<(typeof texts)[Key]>) =>
    t(key, ...values)
      .replaceAll("…", "...")
      .replaceAll("×", "x");
  return Object.assign(translate, { language });
}

const texts = {
  title: { en: "A new Storm cluster", zh: "新建一个 Storm 集群" },
  titleEdit: { en: "The cluster of {file}", zh: "{file} 里的集群" },
  progress: { en: "question {number} of {total}", zh: "第 {number} 题，共 {total} 题" },
  keysText: {
    en: "enter: accept   esc: back   ?: help   Ctrl-C: later",
    zh: "回车：确定   esc：上一题   ?：帮助   Ctrl-C：以后再说",
  },
  keysChoice: {
    en: "arrows: choose   enter: accept   esc: back   ?: help   Ctrl-C: later",
    zh: "方向键：选择   回车：确定   esc：上一题   ?：帮助   Ctrl-C：以后再说",
  },
  other: { en: "something else …", zh: "其他……" },
  scripts: {
    en: "The scripts start-all and stop-all are in {folder} on this machine.",
    zh: "一键脚本 start-all 和 stop-all 在本机的 {folder} 里。",
  },
  offerLabs: { en: "Continue to the labs in the dashboard?", zh: "现在打开仪表盘，开始做实验吗？" },
  sameAs: { en: "the same as", zh: "等同于命令" },
  file: { en: "cluster.yaml", zh: "cluster.yaml" },
  footprint: {
    en: "{processes} processes, about {idle} MB; up to {full} MB with a worker in every slot",
    zh: "{processes} 个进程，约 {idle} MB 内存；每个 slot 都有 worker 时最多约 {full} MB",
  },
  memoryByMachine: {
    en: "Memory, idle to full of Java workers: {machines}. Your own commands add about {commands} MB.",
    zh: "内存（从空闲到跑满 Java worker）：{machines}。你自己的命令还要约 {commands} MB。",
  },
  footprintShort: { en: "about {idle} to {full} MB", zh: "约 {idle} 到 {full} MB" },
  memoryShort: { en: "{free} MB of memory are free now", zh: "目前空闲内存为 {free} MB" },
  filesShort: {
    en: "each process can open only {limit} files: ulimit -n 4096 raises the limit",
    zh: "每个进程最多只能打开 {limit} 个文件：可用 ulimit -n 4096 调高",
  },

  targetAsk: { en: "Where does it run?", zh: "集群运行在哪里？" },
  targetShort: { en: "where", zh: "位置" },
  targetProcesses: { en: "on this machine", zh: "本机" },
  targetProcessesNote: {
    en: "All nodes run on this computer. This is best for learning.",
    zh: "所有节点都在这台电脑上：最适合学习。",
  },
  targetSsh: { en: "on hosts over SSH", zh: "通过 SSH 连接的多台主机" },
  targetSshNote: {
    en: "Each node is a separate machine: node1, node2, node3.",
    zh: "每个节点是一台单独的机器：node1、node2、node3。",
  },
  targetContainers: { en: "in containers of this machine", zh: "本机的容器" },
  targetContainersNote: {
    en: "Each node is a container of Docker or Podman. The first start downloads its tools.",
    zh: "每个节点是一个容器，使用 Docker 或 Podman。第一次启动时会下载容器里的工具。",
  },
  targetHelp: {
    en: "The commands are the same everywhere. Hosts need only Linux and an SSH server: up installs storm-lab there.",
    zh: "在哪里命令都一样。主机只要有 Linux 和 SSH 服务器，不用预装 storm-lab：up 会带过去。",
  },

  hostsAsk: { en: "Which hosts?", zh: "有哪些主机？" },
  hostsShort: { en: "hosts", zh: "主机" },
  hostsHelp: {
    en: "Write node1 first: name, user@name or user@name:port, with commas. The rest comes from ~/.ssh/config. Each login is tested now.",
    zh: "node1 写在最前面：主机名、用户@主机名 或 用户@主机名:端口，用逗号隔开。没写的部分取自 ~/.ssh/config。现在就会逐个试着登录。",
  },
  hostsFault: {
    en: "write names or addresses, such as node1,student@node2,192.168.1.13:2222",
    zh: "请写主机名或 IP 地址，例如 node1,student@node2,192.168.1.13:2222",
  },
  hostsTwice: {
    en: "{host} is in the list twice, but each node must be a separate machine",
    zh: "{host} 写了两次：每个节点须是单独的机器",
  },

  hostsTrying: { en: "Logging in to {hosts} …", zh: "正在登录 {hosts}……" },
  hostFault: { en: "{what}: {why}. Try: {hint}", zh: "{what}：{why}。办法：{hint}" },

  newKeysAsk: {
    en: "These machines are new to you. Are they the right ones?",
    zh: "首次连接这些机器。确认是它们吗？",
  },
  newKeysYes: { en: "yes, save their keys", zh: "是，记住它们的密钥" },
  newKeysYesNote: { en: "The keys are written into known_hosts, as ssh does.", zh: "和 ssh 一样，写入 known_hosts。" },
  newKeysNo: { en: "no", zh: "不是" },
  newKeysHelp: {
    en: "Run ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub on the machine itself. It must print the same fingerprint.",
    zh: "在那台机器上运行 ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub 可看到它的指纹，两者应当一致。",
  },

  keysAsk: { en: "How should storm-lab log in?", zh: "storm-lab 怎么登录？" },
  keysMissing: { en: "None of your keys works for {hosts}.", zh: "你的密钥都无法登录 {hosts}。" },
  keysOtherUser: {
    en: "To log in as another user, press Esc and write user@name.",
    zh: "要用别的用户登录，请按 Esc，然后写成 用户@主机名。",
  },
  keysSetUp: { en: "copy my key there: it asks for the password once", zh: "把我的公钥复制过去：只问一次密码" },
  keysSetUpNote: {
    en: "Then you log in without a password. It does what ssh-keygen and ssh-copy-id do.",
    zh: "以后就可以免密登录：相当于 ssh-keygen 加 ssh-copy-id。",
  },
  keysPassword: { en: "use the password each time", zh: "每次都用密码" },
  keysPasswordNote: {
    en: "Every command asks for it, once for each host. It is not saved.",
    zh: "每条命令都会问，每台主机问一次；密码不会保存在任何地方。",
  },
  keysHelp: {
    en: "It adds a line to ~/.ssh/authorized_keys there, so that you can log in from this machine. The line stays there after down.",
    zh: "在那边的 ~/.ssh/authorized_keys 里加一行，从本机就能直接登录。down 之后它仍保留，手工 ssh 也能用。",
  },
  keysSecret: { en: "enter: accept   esc: back", zh: "回车：确定   esc：返回" },
  passwordOf: { en: "Password of {of}:", zh: "{of} 的密码：" },
  passwordWrong: {
    en: "the password was refused. For another user, press Esc and write user@node1",
    zh: "密码被拒绝。要换一个用户，请按 Esc，再写成 用户@node1",
  },
  passphraseOf: { en: "Passphrase of {of}:", zh: "{of} 的口令：" },

  firewallTrying: { en: "Checking whether the hosts can connect to each other …", zh: "正在检查主机能否互相连接……" },
  firewallAsk: { en: "Have you opened the firewall?", zh: "防火墙已经放行了吗？" },
  firewallAgain: { en: "yes: check again", zh: "已经放行：再检查一次" },
  firewallAgainNote: { en: "Run the command in a second terminal first.", zh: "请先在另一个终端里运行这条命令。" },
  firewallSkip: { en: "not yet: continue", zh: "还没有：先继续" },
  firewallSkipNote: { en: "The cluster cannot start while its ports are blocked.", zh: "端口被拦截时，集群无法启动。" },
  firewallHelp: {
    en: "The command opens nothing to other machines. If you cannot become root, send it to the administrator.",
    zh: "这条命令不会对其他机器开放任何端口。如果你没有 root 权限，请把它发给管理员。",
  },

  namesAsk: { en: "Should storm-lab add the hosts' names to /etc/hosts?", zh: "要把主机的名字写入 /etc/hosts 吗？" },
  namesMissing: { en: "On {hosts} these lines are missing in /etc/hosts:", zh: "{hosts} 的 /etc/hosts 里缺少这些行：" },
  namesByHand: {
    en: "On {hosts} these lines are missing in /etc/hosts, and only root may write them there:",
    zh: "{hosts} 的 /etc/hosts 里缺少这些行，只有 root 能写：",
  },
  namesWrite: { en: "write them", zh: "写进去" },
  namesWriteNote: {
    en: "The lines end with # storm-lab, so that you can find them again.",
    zh: "行尾带 # storm-lab 标记，方便以后查找。",
  },
  namesAgain: { en: "I have added them: check again", zh: "已经加好了：再检查一次" },
  namesAgainNote: { en: "Add them as root on each of these hosts.", zh: "请在这些主机上用 root 加入。" },
  namesTrying: {
    en: "Checking whether the hosts can resolve each other's names …",
    zh: "正在检查主机能否互相解析名字……",
  },
  namesLeave: { en: "do not change /etc/hosts", zh: "不改 /etc/hosts" },
  namesLeaveNote: {
    en: "If you write addresses instead of names, the hosts need no names.",
    zh: "用 IP 地址填写的主机不需要名字。",
  },
  namesNeeded: {
    en: "The cluster cannot start without them: daemons find each other by these names.",
    zh: "没有它们集群启动不了：守护进程之间用这些名字通信。",
  },
  namesHelp: {
    en: "You can also write the same lines by hand, with vi /etc/hosts.",
    zh: "也可以用 vi /etc/hosts 手工写入同样的行。",
  },

  homeAsk: { en: "Which folder should it use there?", zh: "放在那里的哪个文件夹？" },
  homeShort: { en: "folder", zh: "文件夹" },
  homeNote: {
    en: "It holds the program and the clusters.",
    zh: "程序和集群都放在这里。",
  },
  homeHelp: {
    en: "The folder is the same on every host. Many courses use /export/server. Without root, choose one in your home folder.",
    zh: "每台主机上都一样。/export/server 是常用的位置；不是 root 时可用自己的主目录。",
  },
  homeTyped: { en: "An absolute path, the same on every host:", zh: "绝对路径，每台主机都一样：" },
  homeFault: { en: "write an absolute path with plain letters only", zh: "请写绝对路径，只用普通字符" },
  homeRefused: { en: "you may not write to {home} on {node}", zh: "你没有写入 {node} 上 {home} 的权限" },

  nameAsk: { en: "What is the cluster called?", zh: "集群叫什么名字？" },
  nameShort: { en: "name", zh: "名称" },
  nameHelp: {
    en: "You can have several clusters. Commands choose one with --cluster NAME. The name has 1 to 32 of a-z, 0-9 and -.",
    zh: "多个集群可以并存，靠名称区分（--cluster 名称），名称也是其文件夹名。可用 a-z、0-9 和 -，1 到 32 个字符。",
  },
  nameFault: {
    en: "a name is 1 to 32 of a-z, 0-9 and -, and begins with a letter or a digit",
    zh: "名称须为 1 到 32 个字符，只用 a-z、0-9 和 -，并以字母或数字开头",
  },
  nameTaken: {
    en: "the cluster {name} already exists: choose another name (storm-lab down --cluster {name} removes the old one)",
    zh: "集群 {name} 已经存在：请换一个名称（storm-lab down --cluster {name} 可将其删除）",
  },

  sizesAsk: { en: "How large is it?", zh: "集群多大？" },
  sizesShort: { en: "size", zh: "规模" },
  sizesLabel: {
    en: "ZooKeeper {zookeeper}, nimbus {nimbus}, supervisors {supervisors} x {slots|slot}",
    zh: "ZooKeeper {zookeeper}，nimbus {nimbus}，supervisor {supervisors} × {slots} 个 slot",
  },
  sizesTyped: {
    en: "ZooKeeper, nimbus, supervisors x slots, such as 3 1 2x4:",
    zh: "ZooKeeper、nimbus、supervisor x slot，例如 3 1 2x4：",
  },
  sizesHelp: {
    en: "ZooKeeper needs a majority: with 3 servers one may die, with 5 two. With two nimbuses, one may die. Each slot runs one worker.",
    zh: "ZooKeeper 须有多数存活：3 台可坏 1 台，5 台可坏 2 台。两个 nimbus 中一个挂了，另一个接替。每个 slot 运行一个 worker 进程。",
  },
  sizesFault: {
    en: "write ZooKeeper servers (1-9), nimbuses (1-5), supervisors (0-32) x slots (1-50), such as 3 1 2x4",
    zh: "请依次写 ZooKeeper 数（1-9）、nimbus 数（1-5）、supervisor 数（0-32）x slot 数（1-50），例如 3 1 2x4",
  },
  sizesHosts: {
    en: "you have {hosts|host}, but this needs {needed}: one for nimbus, and one for each supervisor",
    zh: "有 {hosts} 台主机，而这需要 {needed} 台：一台给 nimbus，每个 supervisor 一台",
  },
  sizesNimbus: {
    en: "write 1 nimbus: two nimbuses of Apache Storm need two machines",
    zh: "只能有一个 nimbus：两个 Apache Storm 的 nimbus 需要两台机器",
  },

  paceAsk: { en: "How soon are dead processes replaced?", zh: "进程挂掉后多久补上？" },
  paceShort: { en: "pace", zh: "节奏" },
  paceClassroom: { en: "classroom: within seconds", zh: "classroom：几秒之内" },
  paceClassroomNote: {
    en: "The timeouts are shorter than Storm's, so you can watch a worker come back.",
    zh: "超时比 Storm 的短，方便在课堂上看 worker 恢复。",
  },
  paceStorm: { en: "storm: Storm's own timeouts", zh: "storm：Storm 自己的超时" },
  paceStormNote: { en: "It takes half a minute or more, as in production.", zh: "和生产环境一样：半分钟以上。" },
  paceHelp: {
    en: "Storm waits 30 seconds or more before it declares a silent worker dead. classroom writes shorter timeouts into each storm.yaml.",
    zh: "worker 没有心跳时，Storm 要等 30 秒以上才认为它崩溃了。课堂上这太久了；classroom 会在每个 storm.yaml 里写入较短的超时。",
  },

  portsAsk: { en: "Which ports?", zh: "使用哪些端口？" },
  portsShort: { en: "ports", zh: "端口" },
  portsAuto: { en: "automatic: classic if they are free", zh: "自动：优先使用 classic 端口" },
  portsAutoNote: {
    en: "If another cluster or program uses them, this one gets a free block.",
    zh: "如果已被其他集群或程序占用，就改用一段空闲端口。",
  },
  portsFree: { en: "a separate block of free ports", zh: "单独的一段空闲端口" },
  portsFreeNote: {
    en: "This leaves the classic ports for another cluster, or for Apache Storm.",
    zh: "把 classic 端口留给其他集群或 Apache Storm。",
  },
  portsClassic: { en: "classic: 2181, 6627, 6700, 8080 …", zh: "classic：2181、6627、6700、8080……" },
  portsClassicNote: {
    en: "These are the default ports of Storm and ZooKeeper.",
    zh: "Storm 和 ZooKeeper 的默认端口。",
  },
  portsBlock: { en: "{from} to {to}: a separate block", zh: "{from} 到 {to}：单独的一段端口" },
  portsBlockNote: {
    en: "These ports are free now. Use them for a second cluster, or beside Apache Storm.",
    zh: "目前空闲；适合第二个集群，或与 Apache Storm 并存。",
  },
  portsTyped: {
    en: "The first port of a block of 200, or classic:",
    zh: "端口段（200 个端口）的起始端口，或 classic：",
  },
  portsHelp: {
    en: "Books and courses use classic. Two clusters cannot share ports, so give the second one a block. Each port is tested now.",
    zh: "classic 就是书上常见的端口。两个集群不能共用端口：给第二个集群单独一段。现在就会逐个检查端口。",
  },
  portsFault: {
    en: "write auto, classic, free, or a number from {from} to {to}",
    zh: "请写 auto、classic、free，或 {from} 到 {to} 之间的数字",
  },
  portBusy: { en: "port {port} ({use}) is taken", zh: "{daemon} 的端口 {port} 已被占用" },
  portBusyByOther: {
    en: "port {port} ({use}) is taken by process {pid} ({command})",
    zh: "{daemon} 的端口 {port} 已被进程 {pid}（{command}）占用",
  },
  portBusyBy: {
    en: "port {port} ({use}) is taken by {holder} of the cluster {cluster}",
    zh: "{daemon} 的端口 {port} 已被集群 {cluster} 的 {holder} 占用",
  },

  extrasAsk: { en: "What else should run?", zh: "还要运行什么？" },
  extrasShort: { en: "extras", zh: "附加" },
  extrasSeveral: { en: "{others} and {last}", zh: "{others} 和 {last}" },
  extrasComma: { en: ", ", zh: "、" },
  extrasNone: { en: "neither", zh: "都不要" },
  extrasHelp: {
    en: "The UI shows the cluster in a browser. DRPC passes function calls to a topology. Kafka, Redis and MySQL run on node1.",
    zh: "UI 在浏览器里显示集群。DRPC 把函数调用交给 topology。Kafka、Redis 和 MySQL 运行在 node1 上。",
  },

  allowAsk: { en: "Who else may see the web page?", zh: "还有谁可以看网页？" },
  allowShort: { en: "others", zh: "其他人" },
  allowNobody: { en: "nobody", zh: "没有别人" },
  allowNobodyNote: {
    en: "You reach the cluster through SSH. storm-lab allow lets others in later.",
    zh: "你通过 SSH 连接集群。以后可以用 storm-lab allow 允许别人连接。",
  },
  allowAll: { en: "everybody in the network", zh: "网络里的所有人" },
  allowAllNote: {
    en: "They can read the page and the logs, and call DRPC functions.",
    zh: "他们可以看网页和日志，也可以调用 DRPC 函数。",
  },
  allowTyped: {
    en: "Names, addresses or ranges, such as 192.168.1.0/24:",
    zh: "主机名、地址或网段，例如 192.168.1.0/24：",
  },
  allowHelp: {
    en: "The cluster accepts only its own hosts and this list. These machines get the UI, the logs and DRPC. They cannot submit anything.",
    zh: "集群只接受自己的主机和这个列表。列表里的机器可以使用 UI、日志和 DRPC，但不能提交 topology。",
  },
  allowFault: {
    en: "write names, addresses or ranges with commas, such as 192.168.1.0/24,teacher",
    zh: "请写用逗号隔开的主机名、地址或网段，例如 192.168.1.0/24,teacher",
  },

  endingAsk: { en: "This is the plan. What now?", zh: "方案如下。接下来？" },
  endingShort: { en: "then", zh: "然后" },
  endingUp: { en: "save it and start the cluster", zh: "保存并启动集群" },
  endingUpNote: {
    en: "This takes some seconds. storm-lab down removes the cluster.",
    zh: "需要几秒钟；storm-lab down 会全部删除。",
  },
  endingChange: { en: "save it and change the cluster", zh: "保存并修改集群" },
  endingChangeNote: {
    en: "It restarts only what changes, and asks before it stops anything.",
    zh: "只重启有改动的部分；停止任何进程之前都会先问。",
  },
  endingSaveOnlyNote: { en: "It writes only the file. The cluster does not change.", zh: "只写文件，集群保持原样。" },
  endingSave: { en: "save it", zh: "只保存" },
  endingSaveNote: {
    en: `It writes cluster.yaml, start-all${scriptExtension} and stop-all${scriptExtension}, and starts nothing.`,
    zh: `写出 cluster.yaml、start-all${scriptExtension} 和 stop-all${scriptExtension}，不启动任何进程。`,
  },
  endingPrint: { en: "only print cluster.yaml", zh: "只打印 cluster.yaml" },
  endingPrintNote: { en: "Nothing is written.", zh: "不写任何文件。" },
  endingHelp: {
    en: `start-all${scriptExtension} starts the same daemons without storm-lab up. stop-all${scriptExtension} stops them.`,
    zh: `start-all${scriptExtension} 不经 storm-lab up，直接启动同样的守护进程；stop-all${scriptExtension} 停止它们。`,
  },
  choiceFault: { en: "{text} is not one of the choices", zh: "{text} 不在可选项中" },

  planNode: { en: "node", zh: "节点" },
  planRuns: { en: "runs", zh: "运行" },
  serverAsk: {
    en: "{title} already runs at {address}. Use it?",
    zh: "{address} 上已经有 {title} 在运行。要使用它吗？",
  },
  serverYes: { en: "Yes, use my own server", zh: "是，使用我自己的服务器" },
  serverYesNote: {
    en: "Topologies and labs use it. storm-lab never stops or empties it.",
    zh: "topology 和实验会使用它。storm-lab 绝不会停止或清空它。",
  },
  serverNo: { en: "No", zh: "否" },
  serverNoNote: {
    en: "While it has that port, storm-lab cannot start another {title}.",
    zh: "只要它占着那个端口，storm-lab 就无法再启动一个 {title}。",
  },
  serverPassword: { en: "The password of {title} (Enter if it has none)", zh: "{title} 的密码（没有就直接按 Enter）" },
  serverKeepAsk: {
    en: "The cluster uses your {title} at {address}. Keep it?",
    zh: "集群使用你在 {address} 上的 {title}。要继续使用吗？",
  },
  serverRemoveNote: { en: "Only its entry in cluster.yaml is removed.", zh: "只会删除它在 cluster.yaml 里的那一项。" },
  serverRetype: { en: "Type the password again", zh: "重新输入密码" },
  serverLoginFailed: {
    en: "The login to {title} at {address} has failed. What now?",
    zh: "登录 {address} 上的 {title} 失败。怎么办？",
  },
  serverAnyway: { en: "Continue anyway", zh: "仍然继续" },
  serverAnywayNote: {
    en: "You can set user and password under services in cluster.yaml.",
    zh: "可以在 cluster.yaml 的 services 里设置 user 和 password。",
  },
  resumeAsk: { en: "You have answers from last time. Continue with them?", zh: "上次的回答还在。接着来吗？" },
  resumeYes: { en: "continue", zh: "接着来" },
  resumeYesNote: { en: "You continue at the question where you stopped.", zh: "从上次停下的那一题继续。" },
  resumeNo: { en: "start over", zh: "重新开始" },
  resumeNoNote: { en: "Your answers from last time are deleted.", zh: "上次的回答将被丢弃。" },
  resumeHelp: {
    en: "If you press Ctrl-C, your answers are saved, and you can use them next time.",
    zh: "按 Ctrl-C 时，已有的回答会保存下来，下次可以继续使用。",
  },
  kept: { en: "Your answers are saved for the next time.", zh: "你的回答已保留，下次可以接着来。" },
  wrote: { en: "wrote {file}", zh: "已写入 {file}" },
  next: { en: "next", zh: "下一步" },
  or: { en: "or", zh: "或者" },
} as const satisfies Catalogue;
