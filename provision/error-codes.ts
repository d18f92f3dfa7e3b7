/** The codes of this module's errors. */
import type { ErrorCodes } from "../src/platform/base/index.ts";

export const provisionErrorCodes: ErrorCodes = {
  "SL-INIT-FOLDER": {
    meaning: "init cannot write its file: the folder is not there, or may not be written to.",
    hint: "Name another file with --file.",
    zh: { meaning: "init 无法写出文件：文件夹不存在，或没有写权限。", hint: "用 --file 换一个文件。" },
  },
  "SL-CLUSTER-FILE-EXISTS": {
    meaning: "The file that init should write exists already.",
    hint: "Use the file as it is, or name another one with --file.",
    zh: { meaning: "init 要写的文件已经存在。", hint: "直接使用它，或用 --file 换一个文件名。" },
  },
  "SL-CLUSTER-FILE": {
    meaning: "A cluster file is not valid YAML, has an unknown key, or has a wrong value for a key.",
    hint: "Correct the line that is named. `storm-lab init --non-interactive --file other.yaml` writes a file that explains every key.",
    zh: {
      meaning: "集群文件不是合法的 YAML、含有未知的配置项，或某个配置项的值不合法。",
      hint: "改正出错的那一行；storm-lab init --non-interactive --file other.yaml 会写出一份带注释的文件。",
    },
  },
  "SL-CLUSTER-FILE-MISSING": {
    meaning: "The cluster file that was named is not there.",
    hint: "Write one with storm-lab init, or leave --file out: up then makes a cluster of the default size.",
    zh: {
      meaning: "指定的集群文件不存在。",
      hint: "用 storm-lab init 写一份，或去掉 --file：up 会创建一个默认规模的集群。",
    },
  },
  "SL-CLUSTER-SCHEDULER": {
    meaning: "The file that storm.scheduler names cannot be read, or it imports a file beside it.",
    hint: "Correct the path, and keep the scheduler in one file. `storm-lab up --scheduler default` goes back to Storm's scheduler.",
    zh: {
      meaning: "storm.scheduler 指定的文件读不到，或它 import 了旁边的文件。",
      hint: "改正路径，并把调度器写在一个文件里。storm-lab up --scheduler default 可以换回 Storm 的调度器。",
    },
  },
  "SL-CLUSTER-NONE": {
    meaning: "This machine does not have the cluster that you named.",
    hint: "`storm-lab clusters` lists the clusters. `storm-lab up` makes one.",
    zh: { meaning: "本机没有指定的集群。", hint: "storm-lab clusters 列出已有的集群；storm-lab up 创建一个。" },
  },
  "SL-CLUSTER-WHICH": {
    meaning: "There are several clusters on this machine, and the command does not say which one is meant.",
    hint: "Name it with --cluster, or set STORM_LAB_CLUSTER.",
    zh: {
      meaning: "本机有多个集群，命令没有说明是哪一个。",
      hint: "用 --cluster 指定名字，或设置 STORM_LAB_CLUSTER。",
    },
  },
  "SL-CLUSTER-BUSY": {
    meaning: "Another command is changing the cluster.",
    hint: "Wait until it has ended. A command that was killed leaves no lock behind: the next one takes it over.",
    zh: { meaning: "另一个命令正在修改这个集群。", hint: "等它结束。被杀掉的命令不会留下锁：下一个命令会接管。" },
  },
  "SL-CLUSTER-OTHER": {
    meaning: "The nimbus at this address belongs to another cluster. The command has changed nothing there.",
    hint: "Start your own cluster on other ports: `storm-lab up --ports free`.",
    zh: {
      meaning: "这个地址上的 nimbus 属于另一个集群。命令没有改动那里的任何东西。",
      hint: "在别的端口上启动你自己的集群：storm-lab up --ports free。",
    },
  },
  "SL-CLUSTER-ELSEWHERE": {
    meaning: "Two computers share the cluster's folder, and the cluster runs on the other one.",
    hint: "Use the cluster on that computer. For a cluster on this one, set STORM_LAB_HOME to a folder of its own.",
    zh: {
      meaning: "两台电脑共用这个集群的文件夹，而集群运行在另一台上。",
      hint: "请在那台电脑上使用这个集群。要在本机创建集群，请把 STORM_LAB_HOME 设为单独的文件夹。",
    },
  },
  "SL-CLUSTER-FOLDER": {
    meaning: "The folder of a cluster cannot be written: permissions, a full disk, or a file in its place.",
    hint: "Choose another folder with STORM_LAB_HOME, or correct what the error names.",
    zh: {
      meaning: "集群的文件夹无法写入：没有权限、磁盘已满，或已有同名的文件。",
      hint: "用 STORM_LAB_HOME 换一个文件夹，或解决错误信息里指出的问题。",
    },
  },
  "SL-CLUSTER-FOREIGN": {
    meaning: "A host in cluster.yaml belongs to another cluster of the same name. Nothing was changed.",
    hint: "Correct the host's address. If both clusters should use it, give yours another name and other ports.",
    zh: {
      meaning: "cluster.yaml 里的一台主机属于另一个同名的集群。没有做任何改动。",
      hint: "改正这台主机的地址。如果两个集群确实要共用它，请给你的集群换一个名字和一段端口。",
    },
  },
  "SL-FIREWALL": {
    meaning: "The firewall rules for Apache's daemons could not be changed.",
    hint: "This needs iptables, and root or sudo without a password. Run firewall.sh in the cluster's folder with sudo.",
    zh: {
      meaning: "无法修改 Apache 守护进程的防火墙规则。",
      hint: "这需要 iptables，以及 root 或免密码的 sudo。请用 sudo 运行集群文件夹里的 firewall.sh。",
    },
  },
  "SL-CLUSTER-MOVED": {
    meaning:
      "The cluster file changes the cluster's target, home or engine, or the order of its hosts. The data would not move along.",
    hint: "Change the file back, or give the new cluster another name.",
    zh: {
      meaning: "集群文件里的 target、home、engine 或主机顺序与现有集群不同，而数据不会随之迁移。",
      hint: "改回原来的写法，或给新集群换一个名字。",
    },
  },
  "SL-CLUSTER-SYSTEM": {
    meaning:
      "This kind of cluster cannot run on this system. Containers need Linux, and Apache's daemons do not run on Windows.",
    hint: "Use target: processes with engine: storm-lab, or hosts over SSH. Or run storm-lab in WSL 2 or another Linux.",
    zh: {
      meaning: "这种集群不能在本系统上运行。容器需要 Linux，Apache 的守护进程不能在 Windows 上运行。",
      hint: "改用 target: processes 和 engine: storm-lab，或通过 SSH 使用主机；也可以在 WSL 2 或其他 Linux 里运行 storm-lab。",
    },
  },
  "SL-CLUSTER-TARGET": {
    meaning: "The cluster has no node, role or process of this name.",
    hint: "`storm-lab ps` shows every process with its node and role.",
    zh: { meaning: "集群里没有叫这个名字的节点、角色或进程。", hint: "storm-lab ps 列出每个进程及其节点和角色。" },
  },
  "SL-CONTAINER-ENGINE": {
    meaning: "The nodes need containers, but neither Docker nor Podman answers on this machine.",
    hint: "Start Docker (sudo systemctl start docker) or install it; set DOCKER_HOST to use an engine elsewhere.",
    zh: {
      meaning: "节点要在容器里运行，但本机的 Docker 和 Podman 都没有应答。",
      hint: "启动 Docker（sudo systemctl start docker）或安装它；DOCKER_HOST 可以指定别处的引擎。",
    },
  },
  "SL-CONTAINER-IMAGE": {
    meaning: "The engine does not have the image that cluster.yaml names, or the image lacks bash or another tool.",
    hint: "Pull or build the image, or remove the key containers.image.",
    zh: {
      meaning: "容器引擎里没有 cluster.yaml 指定的镜像，或者镜像里缺少 bash 等工具。",
      hint: "下载或构建这个镜像，或删除 containers.image 这个键。",
    },
  },
  "SL-CONTAINER-MOUNT": {
    meaning: "A folder that cluster.yaml mounts into the containers does not exist, or its place there is taken.",
    hint: "Create it, or correct its paths in containers.mounts.",
    zh: {
      meaning: "cluster.yaml 要挂载到容器里的文件夹不存在，或它在容器里的位置已被占用。",
      hint: "创建它，或改正 containers.mounts 里的路径。",
    },
  },
  "SL-CONTAINER-PORT": {
    meaning: "A node's container needs a port of this machine, but the port is taken.",
    hint: "Choose other ports with `storm-lab up --ports free`, or end the other program or cluster.",
    zh: {
      meaning: "节点容器要用的本机端口已被占用。",
      hint: "用 storm-lab up --ports free 换端口，或结束占用端口的程序或集群。",
    },
  },
  "SL-CONTAINER-PROGRAM": {
    meaning:
      "The container image cannot be built: this machine lacks storm-lab's executable, or a library or tool that it needs.",
    hint: "Containers are made on Linux, from the executable storm-lab; install what the error names.",
    zh: {
      meaning: "无法构建容器镜像：本机缺少 storm-lab 可执行文件，或缺少它需要的库或工具。",
      hint: "镜像要在 Linux 上用 storm-lab 可执行文件构建；请安装错误信息里指出的库或工具。",
    },
  },
  "SL-CONTAINER-REFUSED": {
    meaning: "The container engine refused a request. The error shows its answer.",
    hint: "Correct what the answer names, such as a full disk, an unsupported limit, or a name that is in use.",
    zh: {
      meaning: "容器引擎拒绝了某个操作，错误信息里附有它的原始输出。",
      hint: "解决它指出的问题：磁盘已满、不支持某项资源限制，或资源正被占用。",
    },
  },
  "SL-DAEMON-ENDED": {
    meaning:
      "A daemon ended while the cluster was coming up: its configuration, its ports or its data do not allow it to run.",
    hint: "Read the end of the log that is named.",
    zh: { meaning: "集群启动时有守护进程退出了：它的配置、端口或数据有问题。", hint: "查看错误信息里那份日志的末尾。" },
  },
  "SL-FAULT-APACHE": {
    meaning: "storm-lab cannot cut or slow the connections between Apache's own programs in this cluster.",
    hint: "Freeze the node instead: storm-lab fault pause NODE; between hosts, fault partition works for all programs.",
    zh: {
      meaning: "在这个集群里，storm-lab 无法切断或延迟 Apache 程序之间的连接。",
      hint: "改为冻结节点：storm-lab fault pause NODE；在多台主机之间，fault partition 对所有程序都有效。",
    },
  },
  "SL-HOST-BUSY": {
    meaning:
      "A host accepts the login but starts no program: its SSH server allows no more sessions at once, or no commands.",
    hint: "Look at MaxSessions and ForceCommand in its sshd_config, and at the shell of the user.",
    zh: {
      meaning: "可以登录主机，但无法运行程序：它的 SSH 服务器的会话数已达上限，或禁止运行命令。",
      hint: "看看它的 sshd_config 里的 MaxSessions 和 ForceCommand，以及那个用户的 shell。",
    },
  },
  "SL-HOST-FILE": {
    meaning: "A file or folder cannot be written on a host: permissions, a full disk, or a damaged transfer.",
    hint: "Correct what the error names. Files that have arrived are not sent again.",
    zh: {
      meaning: "主机上无法写入文件或文件夹：没有权限、磁盘满了，或传输中损坏。",
      hint: "解决错误信息里指出的问题；已经传过去的部分不会再传。",
    },
  },
  "SL-HOST-FORWARD": {
    meaning:
      "storm-lab reaches a cluster through SSH port forwarding, but a jump host or a host of the cluster does not allow it.",
    hint: "Set AllowTcpForwarding yes in the sshd_config of the host that is named, and look at PermitOpen there.",
    zh: {
      meaning: "连接集群要经过跳板机或集群里的某台主机，但它的 SSH 服务器不允许端口转发。",
      hint: "在错误信息里指出的那台主机的 sshd_config 里设置 AllowTcpForwarding yes，并看看 PermitOpen。",
    },
  },
  "SL-HOST-INTERRUPTED": {
    meaning: "Ctrl-C interrupted the work on a host. The commands that ran there for it were ended.",
    hint: "Run the same command again: it goes on where it was.",
    zh: { meaning: "主机上的操作被 Ctrl-C 中断，相关的进程已经结束。", hint: "再运行同一条命令：会从中断处继续。" },
  },
  "SL-HOST-JUMPS": {
    meaning: "The jump hosts for a host form a circle: each can be reached only through another one.",
    hint: "Correct ProxyJump in ~/.ssh/config.",
    zh: { meaning: "跳板机的配置形成了循环，无法到达目标主机。", hint: "改正 ~/.ssh/config 里的 ProxyJump。" },
  },
  "SL-HOST-KEY-CHANGED": {
    meaning: "A host's key differs from the one in known_hosts, or was revoked. Nothing was sent to it.",
    hint: "Ask the host's administrator. If the new key is right, remove the old one with the ssh-keygen command that is shown.",
    zh: {
      meaning: "主机密钥与已知的不一致，或已被吊销。storm-lab 没有向这台主机发送任何内容。",
      hint: "请向主机的管理员核实。如果新密钥无误，用显示的 ssh-keygen 命令从 known_hosts 删除旧密钥。",
    },
  },
  "SL-HOST-KEY-UNKNOWN": {
    meaning: "A host is not in known_hosts, and you have not confirmed its host key.",
    hint: "Compare the fingerprint with what ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub says on the host itself.",
    zh: {
      meaning: "首次连接这台主机，它的主机密钥还没有经过确认。",
      hint: "在主机上运行 ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub，与显示的指纹核对。",
    },
  },
  "SL-HOST-LOGIN": {
    meaning: "A host refused every key and password that was tried.",
    hint: "Name the right user and key, or put your public key there with ssh-copy-id.",
    zh: {
      meaning: "主机拒绝了试过的所有密钥和密码。",
      hint: "指定正确的用户名和密钥，或用 ssh-copy-id 把你的公钥复制到主机。",
    },
  },
  "SL-HOST-LOST": {
    meaning: "The connection to a host broke during a command.",
    hint: "Run the same command again when the host answers.",
    zh: { meaning: "在主机上执行操作时，连接断开了。", hint: "等主机应答后再运行同一条命令。" },
  },
  "SL-HOST-OWN-KEY": {
    meaning: "Login without a password needs an SSH key of yours; there is none, and none could be made.",
    hint: "Make one with ssh-keygen -t ed25519.",
    zh: {
      meaning: "免密码登录需要你自己的 SSH 密钥；现在没有，也没能生成。",
      hint: "用 ssh-keygen -t ed25519 生成一个。",
    },
  },
  "SL-HOST-UNREACHABLE": {
    meaning:
      "A host cannot be reached by SSH: its name or address is wrong, its SSH server is down, or the network fails.",
    hint: "Check whether ssh USER@HOST works from this machine.",
    zh: {
      meaning: "无法与主机建立 SSH 连接：主机名、地址、SSH 服务器或网络有问题。",
      hint: "看看从本机运行 ssh 用户名@主机 能否成功。",
    },
  },
  "SL-STATE-LOSS": {
    meaning:
      "The command would or may lose the state of a running topology, or leave it behind on a host. Nothing was changed.",
    hint: "Save the state with `storm-lab savepoint NAME`. Then add --accept-state-loss to the command.",
    zh: {
      meaning: "这条命令会丢失运行中的 topology 的状态，或把它留在某台主机上；也可能是无法查明这一点。没有做任何改动。",
      hint: "用 `storm-lab savepoint NAME` 保存状态，然后在命令后加上 --accept-state-loss。",
    },
  },
  "SL-HOST-LEFT": {
    meaning: "A command could not reach a host. It has done its work on the others, and that host is as it was.",
    hint: "Run the command again when the host is back. If it never comes back, run `storm-lab down --forget`.",
    zh: {
      meaning: "命令连不上某台主机。其他主机上的工作已经完成，那台主机保持原样。",
      hint: "主机恢复后再运行同一条命令；如果它不会再回来，运行 storm-lab down --forget。",
    },
  },
  "SL-HOST-PROGRAM": {
    meaning: "storm-lab on a host of the cluster ended without an answer, or could not read its logs.",
    hint: "Run `storm-lab up`: it installs the right version there. If the error comes again, read the program's output.",
    zh: {
      meaning: "集群某台主机上的 storm-lab 没有应答就结束了，或者读不了那里的日志。",
      hint: "运行 storm-lab up，它会在主机上安装正确的版本；如果仍然失败，请查看程序的输出。",
    },
  },
  "SL-DAEMON-RUNS": {
    meaning: "The daemon's pid file names a process that still runs.",
    hint: "Let that process run, or end it first. To run two daemons side by side, give each its own pid file.",
    zh: {
      meaning: "守护进程的 pid 文件里记录的进程还在运行。",
      hint: "不必重复启动；确实要重启，就先结束那个进程。同时运行的守护进程要使用不同的 pid 文件。",
    },
  },
  "SL-PORT-BUSY": {
    meaning: "A port that a daemon needs is taken by another program.",
    hint: "Choose other ports with storm-lab up --ports free, or end the other program.",
    zh: {
      meaning: "守护进程需要的端口被别的程序占用了。",
      hint: "用 storm-lab up --ports free 换端口，或结束那个程序。",
    },
  },
  "SL-PORTS-TAKEN": {
    meaning: "No block of free ports was found.",
    hint: "End other clusters, or name the first port of a block with storm-lab up --ports 40000.",
    zh: {
      meaning: "找不到一整段空闲的端口。",
      hint: "停止其他集群，或用 storm-lab up --ports 40000 指定端口段的起始端口。",
    },
  },
  "SL-UP-DEADLINE": {
    meaning: "The processes of a cluster run, but the cluster was not ready within half a minute.",
    hint: "Read the logs of its nodes; they say what each daemon waits for.",
    zh: {
      meaning: "集群的进程都在运行，但过了半分钟集群仍未就绪。",
      hint: "看各节点的日志，里面写着每个守护进程在等什么。",
    },
  },
  "SL-UP-INTERRUPTED": {
    meaning: "storm-lab up was interrupted, and has undone its changes.",
    hint: "Run it again.",
    zh: { meaning: "up 被中断；已经做的都撤销了。", hint: "再运行一次。" },
  },
  "SL-ZK-ENSEMBLE-NONE": {
    meaning: "The folder holds no ensemble, or not the server that was named.",
    hint: "Write one with storm-lab zookeeper ensemble --servers 3, or name the right folder with --dir.",
    zh: {
      meaning: "文件夹里没有 ZooKeeper 集群（ensemble），或没有指定的那台服务器。",
      hint: "用 storm-lab zookeeper ensemble --servers 3 创建一个，或用 --dir 指定正确的文件夹。",
    },
  },
  "SL-ZK-ENSEMBLE-EXISTS": {
    meaning:
      "The folder holds an ensemble with other servers or other ports; it may hold data, so it is left as it is.",
    hint: "Start it with storm-lab zookeeper ensemble start, or choose another folder with --dir.",
    zh: {
      meaning: "文件夹里已有一个服务器数或端口不同的 ZooKeeper 集群；其中可能有数据，所以没有改动。",
      hint: "用 storm-lab zookeeper ensemble start 启动它，或用 --dir 换一个文件夹。",
    },
  },
  "SL-ZK-ENSEMBLE-START": {
    meaning: "A server ended while it started: its configuration, its ports or its data do not allow it to run.",
    hint: "Read the end of zk-cluster/800N/logs/zookeeper.out.",
    zh: {
      meaning: "一台服务器启动时就退出了：它的配置、端口或数据有问题。",
      hint: "看 zk-cluster/800N/logs/zookeeper.out 的末尾。",
    },
  },
  "SL-ZK-ENSEMBLE-QUORUM": {
    meaning: "The servers run, but no majority of them agrees on a leader.",
    hint: "Read zk-cluster/800N/logs/zookeeper.out of each server.",
    zh: {
      meaning: "服务器都在运行，但没有选出得到过半数支持的 leader。",
      hint: "查看每台服务器的 zk-cluster/800N/logs/zookeeper.out。",
    },
  },
  "SL-PATH-TAKEN": {
    meaning: "Your ~/.local/bin or ~/bin has a file storm-lab that `storm-lab path add` has not written.",
    hint: "Keep that program, or move it away and run `storm-lab path add` again.",
    zh: {
      meaning: "你的 ~/.local/bin 或 ~/bin 里有一个 storm-lab 文件，它不是 storm-lab path add 写的。",
      hint: "保留那个程序，或者把它移走后再运行 storm-lab path add。",
    },
  },
};
