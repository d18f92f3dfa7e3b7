/** The texts of findings about a cluster that somebody has built by hand from Apache's programs. */
import type { ProblemText } from "../problem-text.ts";

export const handBuiltTexts = {
  "SL-DOCTOR-INBOUND": {
    what: {
      en: "a firewall on this machine cannot be detected locally; to check for one, also run the doctor on {host}",
      zh: "无法在本机检测本机的防火墙；请再到 {host} 上运行一次 doctor",
    },
    why: { en: "firewalls do not block a machine's connections to itself", zh: "防火墙不拦截本机连向自己的连接" },
    hint: {
      en: "run `storm-lab doctor` on another machine in the cluster",
      zh: "请在集群的另一台机器上运行 `storm-lab doctor`",
    },
  },
  "SL-DOCTOR-FIREWALLD": {
    what: {
      en: "firewalld is running on this machine and blocks port {ports} unless you have allowed access",
      zh: "本机正在运行 firewalld；如未手动开放，端口 {ports} 会被拦截",
    },
    why: {
      en: "by default, firewalld allows only SSH. Whether it blocks the cluster can be checked only from another machine",
      zh: "firewalld 默认只放行 SSH。集群的连接是否被拦截，只能从其他机器上检测",
    },
    hint: {
      en: "run `storm-lab doctor` on another machine in the cluster",
      zh: "请在集群的另一台机器上运行 `storm-lab doctor`",
    },
  },
  "SL-DOCTOR-FOLDER-DENIED": {
    what: {
      en: "you do not have write access to {blocker}, which {key} requires",
      zh: "当前用户无权写入 {blocker}，而 {key} 需要使用该位置",
    },
    why: {
      en: "the folder is read-only or belongs to another user, so a daemon that you start cannot store its files",
      zh: "这个文件夹是只读的或属于其他用户，你启动的守护进程无法在里面保存文件",
    },
    hint: {
      en: "as root, create the configured folder if necessary and make yourself its owner with `chown -R`, or choose another folder",
      zh: "请以 root 身份用 `chown -R` 将配置的文件夹的所有者改为当前用户（不存在则先创建），或改用其他文件夹",
    },
  },
  "SL-DOCTOR-LAUNCHER": {
    what: {
      en: "the scripts in {folder} need {program}, which was not found",
      zh: "{folder} 里的脚本需要 {program}，但没有找到",
    },
    why: {
      en: "the program is not installed, or PATH or JAVA_HOME does not point to it",
      zh: "这个程序没有安装，或者 PATH、JAVA_HOME 没有指向它",
    },
    hint: {
      en: "install the program, or correct the variable in your profile and log in again",
      zh: "安装这个程序；或者在 profile 里改正变量，然后重新登录",
    },
  },
  "SL-DOCTOR-FAILED": {
    what: { en: "{process} failed on this machine: {error}", zh: "本机的 {process} 因错误而退出：{error}" },
    why: { en: "the log of its last run ends with this error", zh: "最近一次运行的日志以该错误结尾" },
    hint: { en: "fix the error, then start the daemon again", zh: "解决这个错误，然后重新启动守护进程" },
  },
  "SL-DOCTOR-STARTING": {
    what: {
      en: 'some workers of topology "{topology}" have not started yet',
      zh: "topology“{topology}”还有 worker 未启动",
    },
    why: {
      en: "workers take a few seconds to start; if one fails to start, nimbus takes two minutes to notice",
      zh: "启动需要几秒钟；如果 worker 启动失败，nimbus 要两分钟后才会发现",
    },
    hint: {
      en: "if this persists, run `storm-lab doctor` on the supervisor machines",
      zh: "如果问题持续存在，请在各 supervisor 所在的机器上运行 `storm-lab doctor`",
    },
  },
  "SL-DOCTOR-FILE-CHANGED": {
    what: {
      en: "{file} was changed after these daemons started: {daemons}",
      zh: "{file} 在这些守护进程启动之后被修改过：{daemons}",
    },
    why: {
      en: "daemons read their configuration only at startup, so they are still using the old one",
      zh: "守护进程只在启动时读取配置，所以它用的还是旧配置",
    },
    hint: { en: "restart these daemons once the file is correct", zh: "确认文件无误后，重启这些守护进程" },
  },
  "SL-DOCTOR-WRONG-SERVER": {
    what: { en: "{setting}, but {daemon} is running at {place}", zh: "{setting}，但 {daemon} 实际运行在 {place}" },
    why: {
      en: "programs that read this file look for the daemon in the wrong place",
      zh: "读取这个文件的程序会到错误的地方去找这个守护进程",
    },
    hint: {
      en: "correct the key, then restart the daemons that read the file",
      zh: "改正这个配置项，然后重启读取这个文件的守护进程",
    },
  },
  "SL-DOCTOR-NIMBUS-SETTING": {
    what: {
      en: "{key} is {own} here, but the nimbus on {host} is running with {other}",
      zh: "这里的 {key} 是 {own}，但 {host} 上的 nimbus 用的是 {other}",
    },
    why: {
      en: "daemons can find each other only if they use the same ZooKeeper and the same root path",
      zh: "守护进程必须使用同一个 ZooKeeper 和同一个根路径，才能找到彼此",
    },
    hint: {
      en: "use the same value on every machine, then restart the daemons whose file you changed",
      zh: "在每台机器上使用相同的值，然后重启改过文件的守护进程",
    },
  },
  "SL-DOCTOR-DRPC-UNSET": {
    what: { en: "drpc.servers is not set in {file}", zh: "{file} 里没有设置 drpc.servers" },
    why: {
      en: "workers use this key to find the DRPC servers; unless the topology sets it, its DRPC spout fails",
      zh: "worker 通过该配置项查找 DRPC 服务器；除非 topology 自行设置，否则 DRPC spout 会出错",
    },
    hint: {
      en: "list the DRPC servers in drpc.servers on every machine, restart nimbus, then kill and resubmit the DRPC topologies",
      zh: "在每台机器的 drpc.servers 里列出 DRPC 服务器，重启 nimbus，再终止并重新提交 DRPC topology",
    },
  },
  "SL-DOCTOR-REGISTERED-NAME": {
    what: {
      en: "a {daemon} is registered as {host}, which this machine cannot resolve",
      zh: "某个 {daemon} 注册的主机名为 {host}，但本机无法解析",
    },
    why: {
      en: "clients and workers connect to the name that a daemon registered, even if storm.yaml contains its address",
      zh: "即使 storm.yaml 里写的是地址，客户端和 worker 连接的仍是守护进程注册的名字",
    },
    hint: {
      en: "add the name to /etc/hosts on every machine, or correct storm.local.hostname on that daemon's machine",
      zh: "在每台机器的 /etc/hosts 里加上这个名字，或者改正那台机器的 storm.local.hostname",
    },
  },
  "SL-DOCTOR-REGISTERED-LOOPBACK": {
    what: {
      en: "a {daemon} is registered as {host}, so other machines cannot reach it",
      zh: "某个 {daemon} 注册的主机名为 {host}，其他机器因此无法连接",
    },
    why: {
      en: `its machine uses this host name, lists its own name on the 127.0.0.1 line of /etc/hosts, or sets \
storm.local.hostname to this name`,
      zh: "该机器使用了此主机名，或 /etc/hosts 将其主机名写在了 127.0.0.1 所在的行，或 storm.local.hostname 设为了此名称",
    },
    hint: {
      en: "on that machine, correct /etc/hosts or set storm.local.hostname to its network name, then restart the daemon",
      zh: "在那台机器上改正 /etc/hosts，或把 storm.local.hostname 设为它在网络里的名字；然后重启守护进程",
    },
  },
  "SL-DOCTOR-SAME-NAME": {
    what: {
      en: "{count} supervisors have registered the same slots under the name {host}",
      zh: "有 {count} 个 supervisor 用 {host} 这个名字注册了相同的 slot",
    },
    why: {
      en: "a cloned machine kept its host name or storm.local.hostname, or a supervisor's id changed in the last 30 seconds",
      zh: "复制出来的机器沿用了原来的主机名或 storm.local.hostname；或者某个 supervisor 在 30 秒内刚换了 id",
    },
    hint: {
      en: "give each machine a unique host name and storm.local.hostname, then restart its supervisor",
      zh: "请为每台机器设置唯一的主机名和 storm.local.hostname，然后重启其 supervisor",
    },
  },
  "SL-DOCTOR-LOCAL-HOSTNAME": {
    what: {
      en: "{source} is {host}, but {address} is not an address of this machine",
      zh: "{source} 是 {host}，但 {address} 不是本机的地址",
    },
    why: {
      en: "this machine's daemons register under that name, so clients and workers connect to that address instead",
      zh: "本机的守护进程会用这个名字注册，客户端和 worker 就会连到那个地址去",
    },
    hint: {
      en: "unless the address is forwarded to this machine, correct the name or /etc/hosts, then restart the daemons",
      zh: "除非这个地址会转发到本机，否则请改正这个名字或 /etc/hosts；然后重启守护进程",
    },
  },
  "SL-DOCTOR-NO-SUPERVISOR": {
    what: { en: "no supervisor is registered in ZooKeeper", zh: "ZooKeeper 里没有注册任何 supervisor" },
    why: {
      en: "without a supervisor there are no slots, so topologies get no workers",
      zh: "没有 supervisor 就没有 slot，topology 也就分不到 worker",
    },
    hint: {
      en: "run `storm supervisor` on the worker machines; if you already have, run `storm-lab doctor` there",
      zh: "请在工作节点上运行 `storm supervisor`；如果已经运行，请在这些节点上运行 `storm-lab doctor`",
    },
  },
  "SL-DOCTOR-VERSIONS": {
    what: {
      en: "the supervisor on {host} runs Storm {own}, but nimbus runs Storm {version}",
      zh: "{host} 上的 supervisor 是 Storm {own}，而 nimbus 是 Storm {version}",
    },
    why: {
      en: "different versions of Storm may use incompatible data formats",
      zh: "不同版本的 Storm 的数据格式可能不兼容",
    },
    hint: { en: "install the same version on every machine", zh: "在每台机器上安装相同的版本" },
  },
  "SL-DOCTOR-MYID-CLONED": {
    what: {
      en: "{file} contains {found}, but server.{found} is another machine ({host}); this machine is server.{id}",
      zh: "{file} 里写的是 {found}，但 server.{found} 是另一台机器（{host}）；本机是 server.{id}",
    },
    why: {
      en: "each machine needs the number from its own server.N line, but a cloned machine inherits the original's number",
      zh: "每台机器必须使用其对应的 server.N 行的编号，而克隆出的机器沿用了原机器的编号",
    },
    hint: {
      en: "write this machine's number to the file, then restart ZooKeeper",
      zh: "把本机的编号写进这个文件，然后重启 ZooKeeper",
    },
  },
  "SL-DOCTOR-ZK-ADDRESS": {
    what: {
      en: "myid identifies this machine as server.{id}, but {host} is not one of its addresses",
      zh: "myid 表明本机是 server.{id}，但 {host} 不是本机的地址",
    },
    why: {
      en: "a server listens for its peers at the address in its own server.N line, and it cannot listen on another machine's address",
      zh: "服务器在其 server.N 行指定的地址上等待其他服务器连接，但无法监听不属于本机的地址",
    },
    hint: {
      en: `compare the output of \`ip address\` with /etc/hosts and zoo.cfg; behind NAT, set quorumListenOnAllIPs=true. \
Then restart ZooKeeper`,
      zh: "请将 `ip address` 的输出与 /etc/hosts 和 zoo.cfg 核对；如果位于 NAT 之后，请设置 quorumListenOnAllIPs=true。然后重启 ZooKeeper",
    },
  },
  "SL-DOCTOR-ZK-STANDALONE": {
    what: {
      en: "ZooKeeper on {host} is running standalone, not as a member of the ensemble",
      zh: "{host} 上的 ZooKeeper 以单机模式运行，没有加入集群",
    },
    why: {
      en: "it was started without the server.N lines, so it keeps separate data that the other servers never see",
      zh: "该服务器启动时没有 server.N 配置，因此单独保存数据，不与其他服务器同步",
    },
    hint: {
      en: "put the same server.N lines in zoo.cfg on every machine, then restart that server",
      zh: "在每台机器的 zoo.cfg 里写上相同的 server.N 行，然后重启那台服务器",
    },
  },
  "SL-DOCTOR-ZK-MISMATCH": {
    what: {
      en: "this zoo.cfg lists {listed}, but ZooKeeper on {host} is running as {running}",
      zh: "这个 zoo.cfg 写的是 {listed}，但 {host} 上的 ZooKeeper 实际是 {running}",
    },
    why: {
      en: "the server.N lines differ between the machines, or that machine has the wrong myid",
      zh: "各台机器的 server.N 行不一致，或者那台机器的 myid 不对",
    },
    hint: {
      en: "use the same server.N lines everywhere, check each myid, and restart the servers that you changed",
      zh: "让所有机器使用相同的 server.N 行，检查每个 myid，再重启改动过的服务器",
    },
  },
  "SL-DOCTOR-ZK-PID-FILE": {
    what: {
      en: "{file} refers to process {pid}, which is not ZooKeeper",
      zh: "{file} 里记录的进程 {pid} 不是 ZooKeeper",
    },
    why: {
      en: 'the file is left over from a reboot or a clone, so zkServer.sh reports "already running" and does not start the server',
      zh: "这个文件是重启或克隆之前留下的，zkServer.sh 因此提示 already running，却不会启动服务器",
    },
    hint: { en: "delete the file, then start ZooKeeper", zh: "删除这个文件，然后启动 ZooKeeper" },
  },
  "SL-DOCTOR-ZK-ELECTION": {
    what: {
      en: "ZooKeeper on {host} is running but refuses connections to election port {port} of server.{id}",
      zh: "{host} 上的 ZooKeeper 正在运行，但 server.{id} 的选举端口 {port} 拒绝连接",
    },
    why: {
      en: "its myid or /etc/hosts makes it listen on another address, the server.N lines differ, or a firewall is rejecting the port",
      zh: "myid 或 /etc/hosts 导致其监听了其他地址，或各机器的 server.N 行不一致，或防火墙拒绝了该端口",
    },
    hint: {
      en: "to find out which, run `storm-lab doctor` on that machine",
      zh: "要确定具体原因，请在该机器上运行 `storm-lab doctor`",
    },
  },
} as const satisfies Readonly<Record<string, ProblemText>>;
