/** The texts of findings about the machine itself. */
import type { ProblemText } from "../problem-text.ts";

export const ownMachineTexts = {
  "SL-DOCTOR-NODE": {
    what: { en: "the Node version is {version}", zh: "Node 版本是 {version}" },
    why: { en: "storm-lab requires Node 26 or later", zh: "storm-lab 需要 Node 26 或更新的版本" },
    hint: {
      en: "run `npm ci --include=optional` to install Node 26, or install it yourself",
      zh: "运行 `npm ci --include=optional` 安装 Node 26，或自行安装",
    },
  },
  "SL-DOCTOR-LIBC": {
    what: {
      en: "{library} is missing, and this build of storm-lab does not include it",
      zh: "缺少 {library}，且当前构建的 storm-lab 未包含该库",
    },
    why: {
      en: "Node and ZeroMQ need glibc 2.28 and its companion libraries, which Alpine (musl) and older systems do not have",
      zh: "Node 和 ZeroMQ 需要 glibc 2.28 及其配套的库，Alpine（musl）和较旧的系统不满足此要求",
    },
    hint: { en: "use Debian 10, Ubuntu 20.04 or newer", zh: "请使用 Debian 10、Ubuntu 20.04 或更新的系统" },
  },
  "SL-DOCTOR-JAVA": {
    what: { en: "Java was not found", zh: "未找到 Java" },
    why: {
      en: "the cluster runs Apache's servers, which need Java; java was not found in JAVA_HOME, on the PATH or in a login shell",
      zh: "集群运行的 Apache 服务器需要 Java，但在 JAVA_HOME、PATH 和登录 shell 中均未找到 java",
    },
    hint: {
      en: "run `storm-lab up` in a terminal to download it, or unpack JDK 17 (25 for Storm 3) into ~/.jdks on that machine",
      zh: "请在终端中运行 `storm-lab up` 自动下载，或将 JDK 17（Storm 3 需要 25）解压到该机器的 ~/.jdks",
    },
  },
  "SL-DOCTOR-JAVA-OLD": {
    what: {
      en: "Java {version} is installed, but {storm} requires Java {needed}",
      zh: "Java 的版本是 {version}，而 {storm} 需要 Java {needed}",
    },
    why: { en: "older Java versions cannot load its classes", zh: "较旧版本的 Java 无法加载其中的类" },
    hint: {
      en: "run `storm-lab up` in a terminal to download it, or unpack that JDK into ~/.jdks on that machine. You can keep the old Java",
      zh: "请在终端中运行 `storm-lab up` 自动下载，或将所需的 JDK 解压到该机器的 ~/.jdks。旧版 Java 可以保留",
    },
  },
  "SL-DOCTOR-JAVA-NEW": {
    what: {
      en: "Java {version} is installed, but Apache Storm 2.8.0 and earlier require Java {needed}",
      zh: "Java 的版本是 {version}，而 Apache Storm 2.8.0 及更早的版本需要 Java {needed}",
    },
    why: {
      en: "they call Subject.getSubject, which fails on Java 23 and later",
      zh: "这些版本会调用 Subject.getSubject，而该方法在 Java 23 及更高版本上会抛出异常",
    },
    hint: {
      en: "run `storm-lab up` in a terminal to download it, or unpack that JDK into ~/.jdks on that machine. You can keep the new Java",
      zh: "请在终端中运行 `storm-lab up` 自动下载，或将所需的 JDK 解压到该机器的 ~/.jdks。新版 Java 可以保留",
    },
  },
  "SL-DOCTOR-STALE-JAVA": {
    what: {
      en: "{process} has not detected Java {version} on its machine, so no Java topologies are assigned to it",
      zh: "{process} 尚未检测到所在机器上的 Java {version}，因此不会被分配 Java topology",
    },
    why: {
      en: "a supervisor searches the usual folders every 30 seconds but keeps the JAVA_HOME and PATH that it was started with",
      zh: "supervisor 每 30 秒查找一次常见的安装位置，但它的 JAVA_HOME 和 PATH 还是启动时的值",
    },
    hint: { en: "restart the supervisor", zh: "重启这个 supervisor" },
  },
  "SL-DOCTOR-MAVEN-SETTINGS": {
    what: { en: "{path} has an error on line {line}: {problem}", zh: "{path} 的第 {line} 行有错误：{problem}" },
    why: {
      en: "Maven rejects these settings, and storm-lab cannot download jars with them",
      zh: "Maven 会拒绝这样的设置，storm-lab 也不会用它下载 jar",
    },
    hint: { en: "correct or remove the file", zh: "请更正或删除该文件" },
  },
  "SL-DOCTOR-MEMORY": {
    what: { en: "only {available} MB of memory is available{needs}", zh: "可用内存只剩 {available} MB{needs}" },
    why: {
      en: "a default-sized cluster needs about 1 GB; with less, the system kills processes",
      zh: "默认规模的集群大约需要 1 GB 内存；不够时系统会杀掉进程",
    },
    hint: {
      en: "close other programs, or start a smaller cluster with `storm-lab up --supervisors 1 --zookeeper 1`",
      zh: "请关闭其他程序，或用 `storm-lab up --supervisors 1 --zookeeper 1` 启动较小的集群",
    },
  },
  "SL-DOCTOR-OPEN-FILES": {
    what: { en: "the open file limit per process is {limit}", zh: "一个进程最多只能打开 {limit} 个文件" },
    why: {
      en: "each connection counts as a file; a nimbus or ZooKeeper server with many clients needs several thousand",
      zh: "每个连接都会占用一个文件描述符；客户端较多的 nimbus 或 ZooKeeper 服务器需要数千个",
    },
    hint: {
      en: "run `ulimit -n 65536` in the shell that starts the cluster",
      zh: "请在启动集群的 shell 中运行 `ulimit -n 65536`",
    },
  },
  "SL-DOCTOR-TEMP": {
    what: {
      en: "cannot write to the temporary folder {path} ({problem})",
      zh: "临时文件夹 {path} 无法写入（{problem}）",
    },
    why: {
      en: "TMPDIR points to a folder that does not exist or belongs to another user, or its disk is full",
      zh: "TMPDIR 指向的文件夹不存在、属于其他用户，或磁盘已满",
    },
    hint: { en: "set TMPDIR to a folder that you own", zh: "请将 TMPDIR 设为属于你的文件夹" },
  },
  "SL-DOCTOR-HOST-NAME": {
    what: {
      en: "this machine's host name, {name}, cannot be resolved ({problem})",
      zh: "无法解析本机的主机名 {name}（{problem}）",
    },
    why: {
      en: "daemons advertise this host name to each other unless storm.local.hostname is set",
      zh: "未设置 storm.local.hostname 时，守护进程会将该主机名通告给其他守护进程",
    },
    hint: {
      en: "add the name to /etc/hosts, or set storm.local.hostname in storm.yaml",
      zh: "请将该主机名添加到 /etc/hosts，或在 storm.yaml 中设置 storm.local.hostname",
    },
  },
  "SL-DOCTOR-CLOCK": {
    what: { en: "this machine's clock shows {time}", zh: "本机时钟是 {time}" },
    why: {
      en: "the clock was never set or its battery is dead, so uptimes and timeouts will be wrong",
      zh: "时钟从未校准，或主板电池没电：运行时间和超时都会出错",
    },
    hint: { en: "set the clock, or enable NTP", zh: "校准时钟，或启用 NTP" },
  },
  "SL-DOCTOR-PORT": {
    what: {
      en: "port {port} on {host} ({use}) is already in use by {holder}",
      zh: "{host} 的端口 {port}（{use}）被 {holder} 占用",
    },
    why: {
      en: "another cluster, Apache Storm, ZooKeeper or a leftover process is listening on that port",
      zh: "其他集群、Apache Storm、ZooKeeper 或残留进程正在监听该端口",
    },
    hint: {
      en: "stop that program, or run `storm-lab up --ports free` to use other ports",
      zh: "请停止该程序，或运行 `storm-lab up --ports free` 改用其他端口",
    },
  },
  "SL-DOCTOR-PID-FILE": {
    what: {
      en: "a pid file refers to process {pid}, which no longer exists",
      zh: "pid 文件中记录的进程 {pid} 已不存在",
    },
    why: {
      en: "the daemon was killed and is no longer part of the cluster",
      zh: "对应的守护进程已被杀掉，且已不属于该集群",
    },
    hint: { en: "run `storm-lab doctor --fix` to remove the file", zh: "运行 `storm-lab doctor --fix` 删除该文件" },
  },
  "SL-DOCTOR-PROCESS-LEFT": {
    what: {
      en: 'process {pid} belongs to cluster "{cluster}", whose folder no longer exists',
      zh: "进程 {pid} 属于集群“{cluster}”，但该集群的文件夹已不存在",
    },
    why: {
      en: "the folder was deleted manually while the cluster was running",
      zh: "集群还在运行时，文件夹被手工删除了",
    },
    hint: { en: "kill the process by its pid", zh: "请按进程号杀掉该进程" },
  },
  "SL-DOCTOR-ADMIN-PORT": {
    what: {
      en: "port {port} on {host} ({use}) is already in use by a ZooKeeper admin server",
      zh: "{host} 的端口 {port}（{use}）被 ZooKeeper 的管理服务器占用",
    },
    why: {
      en: "Apache ZooKeeper opens its admin server on port 8080, which the Storm UI also uses",
      zh: "Apache ZooKeeper 默认打开 8080 作为管理端口，而 Storm UI 用的也是 8080",
    },
    hint: {
      en: "set admin.enableServer=false or a different admin.serverPort in its zoo.cfg, then restart it",
      zh: "请在其 zoo.cfg 中设置 admin.enableServer=false 或修改 admin.serverPort，然后重启 ZooKeeper",
    },
  },
  "SL-DOCTOR-CLUSTER-FILE": {
    what: { en: 'cannot read cluster "{cluster}": {problem}', zh: "无法读取集群“{cluster}”：{problem}" },
    why: {
      en: "its cluster.yaml became invalid after a manual edit, or it was created by a different version of storm-lab",
      zh: "其 cluster.yaml 在手动修改后出现错误，或该集群由其他版本的 storm-lab 创建",
    },
    hint: {
      en: "correct the reported line, or use the version that created the cluster",
      zh: "请更正报错的行，或使用创建该集群的版本",
    },
  },
} as const satisfies Readonly<Record<string, ProblemText>>;
