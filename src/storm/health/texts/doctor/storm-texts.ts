/** The texts of findings about Storm's daemons and storm.yaml. */
import type { ProblemText } from "../problem-text.ts";

export const stormTexts = {
  "SL-DOCTOR-REFUSED": {
    what: {
      en: "a connection from {address} to port {ports} was refused within the last hour",
      zh: "最近一小时内，来自 {address} 对端口 {ports} 的连接被拒绝",
    },
    why: {
      en: "the address is not a cluster host and is not on the allow list",
      zh: "这个地址既不是集群的主机，也不在允许列表里",
    },
    hint: {
      en: "no action is needed unless you recognize the machine; run `storm-lab allow` to see who can connect",
      zh: "除非你知道该机器的来源，否则无需处理；运行 `storm-lab allow` 查看允许列表",
    },
  },
  "SL-DOCTOR-ZNODE": {
    what: { en: "{what}", zh: "{what}" },
    why: {
      en: "the znode was written manually or by a newer Storm version; nimbus, supervisors and workers ignore it",
      zh: "该 znode 是手动写入的，或由更高版本的 Storm 写入；nimbus、supervisor 和 worker 会忽略它",
    },
    hint: {
      en: "run `storm-lab zk get PATH` to see its content; remove it with `storm-lab zk delete PATH` only if it was written manually",
      zh: "运行 `storm-lab zk get PATH` 查看其内容；仅当它是手动写入的，才用 `storm-lab zk delete PATH` 删除",
    },
  },
  "SL-DOCTOR-SUPERVISOR-ID": {
    what: {
      en: "the supervisors on {name} and {other} have the same id",
      zh: "{name} 和 {other} 的 supervisor 的 id 相同",
    },
    why: {
      en: `storm.local.dir is shared or was copied, for example by cloning a machine, so nimbus sees one supervisor and \
the two keep replacing each other`,
      zh: "storm.local.dir 是共用的或复制而来的（例如克隆虚拟机），nimbus 会将两者视为同一个 supervisor，导致它们不断互相取代",
    },
    hint: {
      en: "set storm.local.dir to a separate folder for one of them, then restart it",
      zh: "请为其中一个 supervisor 的 storm.local.dir 指定单独的文件夹，然后重启",
    },
  },
  "SL-DOCTOR-STORM-YAML": {
    what: {
      en: "{key} differs between the storm.yaml files of {name} and {other}",
      zh: "{name} 与 {other} 的 storm.yaml 中 {key} 不一致",
    },
    why: {
      en: "all daemons and workers in a cluster must use the same ZooKeeper, root path and DRPC servers",
      zh: "同一个集群的守护进程和 worker 必须使用相同的 ZooKeeper、根路径和 DRPC 服务器",
    },
    hint: {
      en: "use the same value, then restart the daemons and workers",
      zh: "请改为相同的值，然后重启守护进程和 worker",
    },
  },
  "SL-DOCTOR-YAML-BROKEN": {
    what: { en: "{problem}", zh: "{problem}" },
    why: { en: "this prevents nimbus or all daemons from starting", zh: "这会导致 nimbus 或所有守护进程无法启动" },
    hint: { en: "correct the reported line", zh: "请更正报错的行" },
  },
  "SL-DOCTOR-YAML-KEY": {
    what: {
      en: "{key} is not a Storm configuration key; did you mean {guess}?",
      zh: "{key} 不是 Storm 配置项；是否应为 {guess}？",
    },
    why: {
      en: "Storm ignores unknown keys, so the value has no effect",
      zh: "Storm 会忽略未知的配置项，因此该值不会生效",
    },
    hint: { en: "correct the key, then restart the daemons", zh: "请更正该配置项，然后重启守护进程" },
  },
  "SL-DOCTOR-NAME": {
    what: {
      en: "{key} refers to {host}, which this machine cannot resolve",
      zh: "本机无法解析 {key} 指定的主机 {host}",
    },
    why: { en: "the name is not in the hosts file or in DNS", zh: "hosts 文件和 DNS 里都没有这个名字" },
    hint: {
      en: "correct the name, or add it to /etc/hosts on every machine",
      zh: "改正这个名字，或者把它加到每台机器的 /etc/hosts 里",
    },
  },
  "SL-DOCTOR-LOOPBACK": {
    what: {
      en: "{key} refers to {host}, which resolves to this machine ({address})",
      zh: "{key} 指定的 {host} 解析为 {address}，即本机",
    },
    why: {
      en: "the cluster has other machines, and any of them that also resolves this name to a loopback address will connect to itself",
      zh: "集群中还有其他机器；将该名称同样解析为回环地址的机器会连接到自身",
    },
    hint: {
      en: "use the machine's network address, both here and in /etc/hosts",
      zh: "请在此处和 /etc/hosts 中都使用该机器的网络地址",
    },
  },
  "SL-DOCTOR-LOOPBACK-DEFAULT": {
    what: {
      en: "{key} is not set and defaults to {host}, which is this machine",
      zh: "未设置 {key}，其默认值为 {host}，即本机",
    },
    why: {
      en: "the cluster has other machines, and on each of them the default points to that machine itself",
      zh: "集群中还有其他机器，而默认值在每台机器上都指向其自身",
    },
    hint: {
      en: "set the key to the machine's network name or address",
      zh: "请添加该配置项，并设为对应机器的网络名称或地址",
    },
  },
  "SL-DOCTOR-ZK-UNREACHABLE": {
    what: { en: "ZooKeeper is not responding at {servers}", zh: "{servers} 上的 ZooKeeper 无响应" },
    why: {
      en: "ZooKeeper is not running, has no quorum or has reached maxClientCnxns, or storm.zookeeper.servers is wrong",
      zh: "ZooKeeper 未运行、可用服务器未过半或连接数已达 maxClientCnxns，或 storm.zookeeper.servers 配置有误",
    },
    hint: {
      en: "start ZooKeeper first, then nimbus; run `storm-lab doctor zoo.cfg` to check ZooKeeper in detail",
      zh: "请先启动 ZooKeeper，再启动 nimbus；运行 `storm-lab doctor zoo.cfg` 可详细检查 ZooKeeper",
    },
  },
  "SL-DOCTOR-ZK-ROOT": {
    what: { en: "{root} does not exist in ZooKeeper at {servers}", zh: "{servers} 上的 ZooKeeper 中不存在 {root}" },
    why: {
      en: "nimbus has never run against this ZooKeeper, or its storm.yaml has a different storm.zookeeper.root",
      zh: "尚无 nimbus 使用过该 ZooKeeper，或 nimbus 的 storm.yaml 中 storm.zookeeper.root 的值不同",
    },
    hint: { en: "start nimbus, or correct the key", zh: "启动 nimbus，或改正这个配置项" },
  },
  "SL-DOCTOR-ZK-ROOT-REFUSED": {
    what: {
      en: "ZooKeeper at {servers} rejects writes under {root}",
      zh: "{servers} 上的 ZooKeeper 不允许在 {root} 下面写入",
    },
    why: {
      en: "the ACL allows only other users, but Storm stores all of its state there and needs write access",
      zh: "ACL 只授权给了其他用户，而 Storm 的所有状态都保存在该路径下，必须有写权限",
    },
    hint: {
      en: "restore the permissions of world:anyone in that ACL, or choose a different storm.zookeeper.root",
      zh: "请在该 ACL 中恢复 world:anyone 的权限，或改用其他 storm.zookeeper.root",
    },
  },
  "SL-DOCTOR-SKEW": {
    what: {
      en: "the clock on {host} differs from the ZooKeeper leader's by {seconds} s",
      zh: "{host} 的时钟和 ZooKeeper leader 的时钟差 {seconds} 秒",
    },
    why: {
      en: "the clocks of these machines are not synchronized, so times in the logs and the UI will not match",
      zh: "这些机器的时钟未同步，日志和 UI 中的时间将不一致",
    },
    hint: { en: "enable NTP on every machine", zh: "在每台机器上启用 NTP 校时" },
  },
  "SL-DOCTOR-RESTORE-UNVERIFIED": {
    what: {
      en: 'could not finish restoring topology "{topology}": {error}',
      zh: "未能完成 topology“{topology}”的恢复：{error}",
    },
    why: {
      en: "a restore is complete only when the nimbus leader has every blob that the topology needs",
      zh: "只有 nimbus leader 有了 topology 需要的每个 blob，恢复才算完成",
    },
    hint: {
      en: "run `storm-lab doctor` to see the remaining problems",
      zh: "运行 `storm-lab doctor` 查看尚未解决的问题",
    },
  },
  "SL-DOCTOR-NIMBUS-NAME": {
    what: {
      en: "the nimbus leader {host}:{port} cannot be reached from this machine ({problem})",
      zh: "本机无法连接 nimbus leader {host}:{port}（{problem}）",
    },
    why: {
      en: "clients ask a seed for the leader and then connect to the name that the leader registered, which this machine cannot reach",
      zh: "客户端先向 seed 查询 leader，再连接 leader 注册的主机名，而本机无法访问该主机名",
    },
    hint: {
      en: "on that nimbus, set storm.local.hostname to a name that every machine can resolve, then restart it",
      zh: "请在该 nimbus 上将 storm.local.hostname 设为所有机器都能解析的名称，然后重启",
    },
  },
  "SL-DOCTOR-DRPC": {
    what: {
      en: "a DRPC server is running, but refuses connections to {place}, its drpc.invocations.port",
      zh: "DRPC 服务器正在运行，但其 drpc.invocations.port（{place}）拒绝连接",
    },
    why: { en: "topologies fetch their calls from this port", zh: "topology 通过该端口获取调用" },
    hint: {
      en: "use the same drpc.invocations.port on every machine, and check the server's firewall",
      zh: "请在每台机器上使用相同的 drpc.invocations.port，并检查该服务器的防火墙",
    },
  },
  "SL-DOCTOR-DRPC-TIMEOUT": {
    what: {
      en: "drpc.request.timeout.secs ({callSecs}) is less than topology.message.timeout.secs ({messageSecs})",
      zh: "drpc.request.timeout.secs（{callSecs}）小于 topology.message.timeout.secs（{messageSecs}）",
    },
    why: {
      en: "a slow call times out while its topology is still processing it",
      zh: "较慢的调用会在 topology 仍在处理时超时",
    },
    hint: {
      en: "set drpc.request.timeout.secs to the larger value",
      zh: "请将 drpc.request.timeout.secs 设为两者中较大的值",
    },
  },
  "SL-DOCTOR-WORKER-LOOP": {
    what: {
      en: "workers on {slot} have exited {count|time} recently: {error}",
      zh: "{slot} 上的 worker 最近退出了 {count} 次：{error}",
    },
    why: {
      en: "an error crashes the worker, and its supervisor restarts it each time",
      zh: "worker 因错误退出，supervisor 每次都重新启动它",
    },
    hint: {
      en: "fix the reported error; if it is in the topology code, kill the topology and submit it again",
      zh: "请修复所报告的错误；如果问题出在 topology 代码中，请终止 topology 后重新提交",
    },
  },
} as const satisfies Readonly<Record<string, ProblemText>>;
