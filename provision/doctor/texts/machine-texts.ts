/** The texts of findings about the machine itself. */
import type { DoctorText } from "./doctor-text.ts";

export const machineTexts = {
  "SL-DOCTOR-NODE": {
    what: { en: "Node is {version}", zh: "Node 版本是 {version}" },
    why: { en: "storm-lab runs on Node 24 or newer", zh: "storm-lab 需要 Node 24 或更新的版本" },
    hint: {
      en: "npm ci --include=optional   installs Node 24; or install it yourself",
      zh: "运行 npm ci --include=optional 会自动带上，或自行安装 Node 24",
    },
  },
  "SL-DOCTOR-LIBC": {
    what: { en: "the C library is {version}", zh: "C 库是 {version}" },
    why: {
      en: "the binaries of ZeroMQ and Node need glibc 2.28 or newer; Alpine (musl) and older systems lack it",
      zh: "ZeroMQ 和 Node 的二进制文件需要 glibc 2.28 或更新版本；musl（Alpine）和旧系统没有",
    },
    hint: { en: "use Debian 10, Ubuntu 20.04 or newer", zh: "请使用 Debian 10、Ubuntu 20.04 或更新的系统" },
  },
  "SL-DOCTOR-JAVA": {
    what: { en: "there is no Java", zh: "没有 Java" },
    why: {
      en: "the cluster runs Apache's servers, which need Java; java was not found in JAVA_HOME, on the PATH or in a login shell",
      zh: "集群里有 Apache 自己的服务器，它们是 Java 程序；JAVA_HOME、PATH 和登录环境都找不到 java",
    },
    hint: {
      en: "storm-lab up   on a terminal downloads it; or unpack JDK 17 (25 for Storm 3) into ~/.jdks on that machine",
      zh: "在终端里运行 storm-lab up 会下载它；也可以把 JDK 17（Storm 3 需要 25）解压到那台机器的 ~/.jdks",
    },
  },
  "SL-DOCTOR-JAVA-OLD": {
    what: {
      en: "Java is version {version}, and {storm} needs Java {needed}",
      zh: "Java 的版本是 {version}，而 {storm} 需要 Java {needed}",
    },
    why: { en: "an older Java cannot read its classes", zh: "更旧的 Java 读不了它的类" },
    hint: {
      en: "storm-lab up   on a terminal downloads it; or unpack that JDK into ~/.jdks on that machine. The old Java can stay",
      zh: "在终端里运行 storm-lab up 会下载它；也可以把所需的 JDK 解压到那台机器的 ~/.jdks。旧的 Java 可以保留",
    },
  },
  "SL-DOCTOR-STALE-JAVA": {
    what: {
      en: "{process} has not found the Java {version} of its machine, so it gets no Java topology",
      zh: "{process} 还没有发现它的机器上的 Java {version}，所以分不到 Java topology",
    },
    why: {
      en: "a supervisor searches the usual folders every 30 seconds, but keeps the JAVA_HOME and PATH that it was started with",
      zh: "supervisor 每 30 秒查找一次常见的安装位置，但它的 JAVA_HOME 和 PATH 还是启动时的值",
    },
    hint: { en: "restart the supervisor", zh: "重启这个 supervisor" },
  },
  "SL-DOCTOR-MAVEN-SETTINGS": {
    what: { en: "{path} has a mistake in line {line}: {problem}", zh: "{path} 的第 {line} 行有错误：{problem}" },
    why: {
      en: "Maven refuses such settings, and storm-lab downloads no jars with them",
      zh: "Maven 会拒绝这样的设置，storm-lab 也不会用它下载 jar",
    },
    hint: { en: "correct the file, or remove it", zh: "改正这个文件，或删除它" },
  },
  "SL-DOCTOR-MEMORY": {
    what: { en: "{available} MB of memory are free", zh: "可用内存只剩 {available} MB" },
    why: {
      en: "a cluster of the usual size takes about 1 GB; with less, the system kills processes",
      zh: "默认规模的集群大约需要 1 GB 内存；不够时系统会杀掉进程",
    },
    hint: {
      en: "close other programs, or start a smaller cluster: storm-lab up --supervisors 1 --zookeeper 1",
      zh: "关闭其他程序，或启动小一点的集群：storm-lab up --supervisors 1 --zookeeper 1",
    },
  },
  "SL-DOCTOR-OPEN-FILES": {
    what: { en: "a process may open {limit} files", zh: "一个进程最多只能打开 {limit} 个文件" },
    why: {
      en: "each connection counts as a file; a nimbus or ZooKeeper server with many clients needs several thousand",
      zh: "每个连接都占一个；客户端多的 nimbus 或 ZooKeeper 服务器需要几千个",
    },
    hint: {
      en: "ulimit -n 65536 in the shell that starts the cluster",
      zh: "在启动集群的 shell 里运行 ulimit -n 65536",
    },
  },
  "SL-DOCTOR-DISK": {
    what: { en: "{free} MB are free below {path}", zh: "{path} 所在磁盘只剩 {free} MB" },
    why: {
      en: "ZooKeeper writes every change to disk, and workers write logs: both exit when the disk is full",
      zh: "ZooKeeper 先把每次修改写盘再应答，worker 要写日志：磁盘满了两者都会停",
    },
    hint: {
      en: "free some space, or set STORM_LAB_HOME to another disk; storm-lab clusters   lists the clusters",
      zh: "清理磁盘，或把 STORM_LAB_HOME 设到别的磁盘；storm-lab clusters 列出现有的集群",
    },
  },
  "SL-DOCTOR-TEMP": {
    what: {
      en: "the folder for temporary files, {path}, cannot be written ({problem})",
      zh: "临时文件夹 {path} 无法写入（{problem}）",
    },
    why: {
      en: "TMPDIR names a folder that does not exist or belongs to another user, or its disk is full",
      zh: "TMPDIR 指向的文件夹不存在、属于别人，或磁盘已满",
    },
    hint: { en: "set TMPDIR to a folder of your own", zh: "把 TMPDIR 设为自己的文件夹" },
  },
  "SL-DOCTOR-HOST-NAME": {
    what: {
      en: "the name of this machine, {name}, does not resolve ({problem})",
      zh: "本机名 {name} 无法解析（{problem}）",
    },
    why: {
      en: "daemons send each other their host name, which defaults to this name if storm.local.hostname is not set",
      zh: "守护进程互相告知主机名；没有 storm.local.hostname 时用的就是它",
    },
    hint: {
      en: "add the name to /etc/hosts, or set storm.local.hostname in storm.yaml",
      zh: "把它写进 /etc/hosts，或在 storm.yaml 里设置 storm.local.hostname",
    },
  },
  "SL-DOCTOR-CLOCK": {
    what: { en: "this machine's clock shows {time}", zh: "本机时钟是 {time}" },
    why: {
      en: "the clock was never set, or its battery is dead, so uptimes and timeouts are wrong",
      zh: "时钟从未校准，或主板电池没电：运行时间和超时都会出错",
    },
    hint: { en: "set the clock, or let NTP do so", zh: "校准时钟，或启用 NTP" },
  },
  "SL-DOCTOR-PORT": {
    what: {
      en: "port {port} on {host} for {use} is taken by {holder}",
      zh: "{host} 的端口 {port}（{use}）被 {holder} 占用",
    },
    why: {
      en: "another cluster, Apache Storm or ZooKeeper, or a leftover process listens there",
      zh: "那里有另一个集群、Apache Storm 或 ZooKeeper，或残留的进程在监听",
    },
    hint: {
      en: "stop that program, or use other ports: storm-lab up --ports free",
      zh: "结束那个程序，或换端口：storm-lab up --ports free",
    },
  },
  "SL-DOCTOR-PID-FILE": {
    what: { en: "a pid file names process {pid}, which is gone", zh: "pid 文件里的进程 {pid} 已经不在了" },
    why: {
      en: "its daemon was killed, and the cluster has no such daemon any more",
      zh: "它的守护进程被杀掉了，而且集群里已经没有这个守护进程",
    },
    hint: { en: "storm-lab doctor --fix   removes it", zh: "storm-lab doctor --fix 会删除它" },
  },
  "SL-DOCTOR-PROCESS-LEFT": {
    what: {
      en: "process {pid} belongs to the cluster {cluster}, whose folder is gone",
      zh: "进程 {pid} 属于集群 {cluster}，但它的文件夹已经没有了",
    },
    why: { en: "the folder was removed by hand while the cluster ran", zh: "集群还在运行时，文件夹被手工删除了" },
    hint: { en: "kill the process by its pid", zh: "按进程号结束它" },
  },
  "SL-DOCTOR-ADMIN-PORT": {
    what: {
      en: "port {port} on {host} for {use} is taken by a ZooKeeper's admin server",
      zh: "{host} 的端口 {port}（{use}）被 ZooKeeper 的管理服务器占用",
    },
    why: {
      en: "Apache ZooKeeper opens 8080 for administration, which is also the port of Storm's UI",
      zh: "Apache ZooKeeper 默认打开 8080 作为管理端口，而 Storm UI 用的也是 8080",
    },
    hint: {
      en: "write admin.enableServer=false into its zoo.cfg, or another admin.serverPort, and restart it",
      zh: "在它的 zoo.cfg 里写 admin.enableServer=false，或换一个 admin.serverPort，然后重启它",
    },
  },
  "SL-DOCTOR-UNCHECKED": {
    what: { en: "{subject} could not be checked: {problem}", zh: "{subject} 没能检查：{problem}" },
    why: { en: "the request was refused or timed out", zh: "请求被拒绝，或没有及时得到应答" },
    hint: {
      en: "when the machine is less busy, run again: storm-lab doctor",
      zh: "等机器不忙时再运行一次 storm-lab doctor",
    },
  },
  "SL-DOCTOR-CLUSTER-FILE": {
    what: { en: "the cluster {cluster} cannot be read: {problem}", zh: "集群 {cluster} 读不了：{problem}" },
    why: {
      en: "its cluster.yaml was edited by hand and is wrong now, or another version of storm-lab has created it",
      zh: "它的 cluster.yaml 被手工改错了，或者它是另一个版本的 storm-lab 创建的",
    },
    hint: {
      en: "correct the reported line, or use the version that has created the cluster",
      zh: "改正指出的那一行，或者使用创建这个集群的那个版本",
    },
  },
} as const satisfies Readonly<Record<string, DoctorText>>;
