/** The texts of findings about ZooKeeper's servers and their files. */
import type { ProblemText } from "../problem-text.ts";

export const zooKeeperTexts = {
  "SL-DOCTOR-ZOO-SAMPLE": {
    what: {
      en: "{file} does not exist; only ZooKeeper's sample file was found",
      zh: "{file} 不存在，只找到 ZooKeeper 自带的示例文件",
    },
    why: {
      en: 'ZooKeeper reads zoo.cfg, not zoo_sample.cfg, so the server does not start and clients get "Connection refused"',
      zh: "ZooKeeper 只读取 zoo.cfg，不读取 zoo_sample.cfg，因此服务器无法启动，客户端会收到 Connection refused",
    },
    hint: { en: "copy zoo_sample.cfg to zoo.cfg", zh: "把 zoo_sample.cfg 复制成 zoo.cfg" },
  },
  "SL-DOCTOR-ZOO-CFG-BROKEN": {
    what: { en: "{problem}", zh: "{problem}" },
    why: { en: "a server cannot start with this zoo.cfg", zh: "服务器无法使用该 zoo.cfg 启动" },
    hint: { en: "correct the reported problem", zh: "请修复所报告的问题" },
  },
  "SL-DOCTOR-ZOO-CFG": {
    what: { en: "{file} and {other} list different servers", zh: "{file} 和 {other} 的服务器列表不同" },
    why: { en: "the server.N lines must be the same on every server", zh: "所有服务器的 server.N 行必须一样" },
    hint: { en: "make the lines identical, then restart the servers", zh: "请将这些行改为一致，然后重启服务器" },
  },
  "SL-DOCTOR-ZK-SHARED": {
    what: { en: "{file} and {other} both set {key}={value}", zh: "{file} 和 {other} 都设置了 {key}={value}" },
    why: {
      en: "the file was copied, but servers on the same machine need separate folders and ports",
      zh: "该文件是复制而来的，但同一台机器上的服务器必须使用不同的文件夹和端口",
    },
    hint: { en: "give each server a different value", zh: "请为每个服务器设置不同的值" },
  },
  "SL-DOCTOR-MYID-MISSING": {
    what: { en: "{file} is missing; it must contain {id}", zh: "缺少 {file}，其内容应为 {id}" },
    why: {
      en: "zoo.cfg lists several servers, and each one uses myid to identify itself",
      zh: "zoo.cfg 中列出了多个服务器，每个服务器通过 myid 确定自己的编号",
    },
    hint: {
      en: "write the N from the server's own server.N line to the file; the file name must not end in .txt",
      zh: "请将本服务器 server.N 行中的 N 写入该文件；文件名不能以 .txt 结尾",
    },
  },
  "SL-DOCTOR-MYID": {
    what: { en: "{file} contains {found} instead of {id}", zh: "{file} 里写的是 {found}，应该是 {id}" },
    why: {
      en: "myid must contain only the number from the server's own server.N line in zoo.cfg",
      zh: "myid 里只写本服务器在 zoo.cfg 中 server.N 那一行的编号",
    },
    hint: { en: "write the number to the file and restart the server", zh: "把编号写进文件，然后重启这台服务器" },
  },
  "SL-DOCTOR-MYID-TWICE": {
    what: { en: "{file} and {other} both contain {found}", zh: "{file} 和 {other} 里都是 {found}" },
    why: {
      en: "two servers with the same id keep pushing each other out of the ensemble",
      zh: "两个服务器用同一个编号会互相争抢，都无法稳定地加入集群",
    },
    hint: {
      en: "give each server the number from its own server.N line",
      zh: "请为每个服务器设置其 server.N 行对应的编号",
    },
  },
  "SL-DOCTOR-ZK-LEADERS": {
    what: {
      en: "{leaders} ZooKeeper servers claim to be the leader",
      zh: "有 {leaders} 台 ZooKeeper 服务器自称 leader",
    },
    why: {
      en: "an ensemble has only one leader, so these servers are not in the same ensemble",
      zh: "一个 ensemble 只有一个 leader，因此这些服务器不属于同一个 ensemble",
    },
    hint: {
      en: "use the same server.N lines in zoo.cfg on all of them",
      zh: "让所有 zoo.cfg 里的 server.N 行完全一样",
    },
  },
  "SL-DOCTOR-ZK-DIVERGED": {
    what: {
      en: "the ZooKeeper server at {server} has other data than the leader",
      zh: "{server} 上的 ZooKeeper 服务器与 leader 的数据不一致",
    },
    why: {
      en: "both are at the same zxid but have different numbers of znodes, as when only some machines are reverted to a snapshot",
      zh: "两者的 zxid 相同，znode 数量却不同；只把部分机器恢复到快照时就会这样",
    },
    hint: {
      en: "stop that server, move its version-2 folders out of dataDir and dataLogDir, and start it again to copy the leader's data",
      zh: "请停止该服务器，把 dataDir 和 dataLogDir 中的 version-2 文件夹移走，再重新启动，它会复制 leader 的数据",
    },
  },
  "SL-DOCTOR-ZK-WILDCARD": {
    what: {
      en: "server.{id} is on 0.0.0.0, which is not the address of another machine",
      zh: "server.{id} 的地址为 0.0.0.0，该地址无法指向其他机器",
    },
    why: {
      en: "0.0.0.0 works only in the line of the server that reads the file",
      zh: "0.0.0.0 只能写在读取这个文件的服务器自己那一行",
    },
    hint: {
      en: "use that server's name or address in the other servers' files",
      zh: "在其他服务器的文件里写这台服务器的名字或地址",
    },
  },
  "SL-DOCTOR-ZK-LOOPBACK": {
    what: {
      en: "this server's host name {host} resolves to {address} on this machine",
      zh: "本服务器的主机名 {host} 在本机解析为 {address}",
    },
    why: {
      en: "it listens for other servers only on that loopback address, so they cannot connect to it",
      zh: "该服务器只在此回环地址上监听，因此其他服务器无法连接",
    },
    hint: {
      en: `on each machine, map its host name to its real address in /etc/hosts or set quorumListenOnAllIPs=true in \
zoo.cfg, then restart`,
      zh: "请在每台机器的 /etc/hosts 中将其主机名映射到实际地址，或在 zoo.cfg 中设置 quorumListenOnAllIPs=true，然后重启",
    },
  },
  "SL-DOCTOR-ZK-CONNECTIONS": {
    what: {
      en: "ZooKeeper server {server} closes new connections immediately",
      zh: "ZooKeeper 服务器 {server} 立刻断开新连接",
    },
    why: {
      en: "this machine has reached the server's maxClientCnxns limit (60 by default), or another program is using the port",
      zh: "本机到该服务器的连接数已达 maxClientCnxns 上限（默认 60），或该端口被其他程序占用",
    },
    hint: {
      en: "raise maxClientCnxns in zoo.cfg and restart the server",
      zh: "请在 zoo.cfg 中调大 maxClientCnxns，然后重启服务器",
    },
  },
  "SL-DOCTOR-ZK-REFUSED": {
    what: {
      en: "ZooKeeper server {server} has refused {refused|connection} since it started",
      zh: "ZooKeeper 服务器 {server} 启动以来拒绝了 {refused} 个连接",
    },
    why: {
      en: "one machine exceeded maxClientCnxns (60 by default); each worker uses one connection",
      zh: "一台机器的连接数超过了 maxClientCnxns（默认 60）；每个 worker 占一个",
    },
    hint: {
      en: "raise maxClientCnxns in zoo.cfg and restart the server",
      zh: "请在 zoo.cfg 中调大 maxClientCnxns，然后重启服务器",
    },
  },
  "SL-DOCTOR-ZK-FSYNC": {
    what: {
      en: "ZooKeeper server {server} takes {syncMs} ms on average to write a change to disk",
      zh: "ZooKeeper 服务器 {server} 每次将修改写入磁盘平均耗时 {syncMs} ms",
    },
    why: {
      en: "the disk is slow or other programs are writing to it; if this gets worse, sessions will expire",
      zh: "磁盘较慢，或有其他程序在写入；如果继续恶化，会话将会过期",
    },
    hint: { en: "put dataLogDir on a dedicated disk", zh: "把 dataLogDir 放到单独的磁盘上" },
  },
  "SL-DOCTOR-ZK-SESSIONS": {
    what: {
      en: "{expired} clients of ZooKeeper server {server} lost their sessions within ten minutes",
      zh: "ZooKeeper 服务器 {server} 的客户端在十分钟内丢失了 {expired} 个会话",
    },
    why: {
      en: "the clients were unresponsive for longer than the timeout because the machine or its disk is overloaded",
      zh: "客户端在会话超时时间内没有响应：机器或磁盘负载过高",
    },
    hint: {
      en: "check CPU, memory and disk usage, then raise storm.zookeeper.session.timeout",
      zh: "请先检查 CPU、内存和磁盘的使用情况，再调大 storm.zookeeper.session.timeout",
    },
  },
  "SL-DOCTOR-ZK-PURGE": {
    what: {
      en: "ZooKeeper has {gigabytes} GB of old files in {folder}",
      zh: "ZooKeeper 在 {folder} 中保留了 {gigabytes} GB 的旧文件",
    },
    why: {
      en: "without autopurge.purgeInterval, ZooKeeper never deletes snapshots or logs, so the disk eventually fills up",
      zh: "未设置 autopurge.purgeInterval 时，ZooKeeper 不会删除快照和日志，最终会写满磁盘",
    },
    hint: {
      en: "set autopurge.purgeInterval=1 in zoo.cfg and restart the server",
      zh: "请在 zoo.cfg 中设置 autopurge.purgeInterval=1，然后重启服务器",
    },
  },
} as const satisfies Readonly<Record<string, ProblemText>>;
