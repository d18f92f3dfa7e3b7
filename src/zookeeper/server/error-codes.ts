/** The codes of a server's errors, each with its meaning and the way out. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const zooKeeperServerErrorCodes: ErrorCodes = {
  "SL-ZK-CONFIG-READ": {
    meaning:
      "The server's configuration file is not there or cannot be read. ZooKeeper ships zoo_sample.cfg and reads zoo.cfg.",
    hint: "Copy zoo_sample.cfg to zoo.cfg, or name another file with --config.",
    zh: {
      meaning: "服务器的配置文件不存在或读不了。ZooKeeper 自带的是 zoo_sample.cfg，读取的是 zoo.cfg。",
      hint: "把 zoo_sample.cfg 复制为 zoo.cfg，或用 --config 指定别的文件。",
    },
  },
  "SL-ZK-CONFIG-MISSING": {
    meaning: "A key that the server cannot do without is not in zoo.cfg.",
    hint: "Add the line that the message shows.",
    zh: { meaning: "zoo.cfg 里缺少服务器必需的配置项。", hint: "加上错误信息里显示的那一行。" },
  },
  "SL-ZK-CONFIG-VALUE": {
    meaning: "A key of zoo.cfg has a value of the wrong kind or outside its range.",
    hint: "Correct the value; the administrator's guide of Apache ZooKeeper lists them.",
    zh: {
      meaning: "zoo.cfg 里某个配置项的值类型不对，或超出范围。",
      hint: "改正这个值；Apache ZooKeeper 的管理员指南里有说明。",
    },
  },
  "SL-ZK-CONFIG-UNKNOWN": {
    meaning: "A key of zoo.cfg is not one of ZooKeeper's; ZooKeeper would silently do nothing with it.",
    hint: "Correct its spelling or remove the line.",
    zh: {
      meaning: "zoo.cfg 里有未知的配置项；ZooKeeper 会直接忽略它，不给任何提示。",
      hint: "改正拼写，或去掉这一行。",
    },
  },
  "SL-ZK-CONFIG-REFUSED": {
    meaning: "A key of zoo.cfg asks for something that this server does not do, such as encryption.",
    hint: "Remove the line, or run Apache ZooKeeper where it is needed.",
    zh: {
      meaning: "zoo.cfg 的某个配置项启用了这个服务器不支持的功能，例如加密。",
      hint: "去掉这一行；确实需要这个功能就改用 Apache ZooKeeper。",
    },
  },
  "SL-ZK-CONFIG-SERVER": {
    meaning: "A server.N line is malformed, or two of them claim the same address and port.",
    hint: "Write server.N=host:quorumPort:electionPort, with ports of its own for every server on one machine.",
    zh: {
      meaning: "server.N 那一行写得不对，或有两行用了同一个地址和端口。",
      hint: "写成 server.N=主机:quorum端口:选举端口；同一台机器上的每台服务器都要有自己的端口。",
    },
  },
  "SL-ZK-CONFIG-WINDOWS-PATH": {
    meaning: "A folder in zoo.cfg is a Windows path, and the server does not run on Windows.",
    hint: "Write a path of this machine.",
    zh: { meaning: "zoo.cfg 里的文件夹是 Windows 路径，而服务器不在 Windows 上运行。", hint: "写成本机的路径。" },
  },
  "SL-ZK-MYID": {
    meaning:
      "The file myid in dataDir is missing, or its number is on no server line: the server cannot know which one it is.",
    hint: "Write the server's number into dataDir/myid.",
    zh: {
      meaning: "dataDir 里没有 myid 文件，或它的编号不在任何 server 行里：服务器不知道自己是哪一台。",
      hint: "把这台服务器的编号写进 dataDir/myid。",
    },
  },
  "SL-ZK-PORT-BUSY": {
    meaning: "A port that the server must listen on is in use, often by an earlier server.",
    hint: "Stop the other process, or choose another port in zoo.cfg.",
    zh: {
      meaning: "服务器要监听的端口已被占用，常常是先前的服务器还在运行。",
      hint: "结束那个进程，或在 zoo.cfg 里换一个端口。",
    },
  },
  "SL-ZK-PORT": {
    meaning: "The server may not listen on a port: it needs privileges, or the address is not this machine's.",
    hint: "Choose a port from 1024 up and an address of this machine.",
    zh: {
      meaning: "服务器不能在这个端口上监听：需要特权，或这不是本机的地址。",
      hint: "用 1024 以上的端口和本机的地址。",
    },
  },
  "SL-ZK-LOG-DAMAGED": {
    meaning:
      "A transaction log is damaged in its middle, or transactions are missing between files. A torn last write is repaired " +
      "by itself, but this damage is not. Nothing on disk was changed.",
    hint:
      "Restore the file from a backup. Or, if a majority of the ensemble works without this server, move its version-2 folders " +
      "aside: it then copies all data from the others.",
    zh: {
      meaning: "事务日志的中间损坏了，或两个文件之间缺少事务。只有末尾没写完的记录才能自动修复。磁盘上的数据没有改动。",
      hint: "从备份恢复这个文件。如果除这一台外仍有过半数的服务器正常工作，也可以移走它的 version-2 文件夹，让它从其他服务器同步。",
    },
  },
  "SL-ZK-NO-SNAPSHOT": {
    meaning: "The data folder has transaction logs, but no readable snapshot. ZooKeeper 3.4 often leaves a folder so.",
    hint: "If ZooKeeper 3.4 wrote it, set snapshot.trust.empty=true for one start. Else put the snapshot.* files back, or data is lost.",
    zh: {
      meaning: "有事务日志，却没有可读的快照；ZooKeeper 3.4 留下的文件夹常常是这样。",
      hint: "如果是 ZooKeeper 3.4 写的，设置 snapshot.trust.empty=true 启动一次；否则把 snapshot.* 文件放回原处，不然会丢失数据。",
    },
  },
  "SL-ZK-FOLDERS": {
    meaning:
      "There are logs in the folder of snapshots, or snapshots in that of logs: dataDir or dataLogDir was changed after the " +
      "server had run, and it would start without part of its data.",
    hint: "Set the keys as they were, or move the files to where the keys point.",
    zh: {
      meaning:
        "快照的文件夹里有事务日志，或日志的文件夹里有快照：服务器运行过之后 dataDir 或 dataLogDir 被改过，这样启动会缺少一部分数据。",
      hint: "把这两个配置项改回原来的值，或把文件移到它们现在指定的文件夹。",
    },
  },
  "SL-ZK-EPOCH": {
    meaning:
      "The number in the file acceptedEpoch is less than the one in currentEpoch. No server writes them that way.",
    hint:
      "Restore both from one backup. Or, if a majority of the ensemble works without this server, move its version-2 folders " +
      "aside.",
    zh: {
      meaning: "acceptedEpoch 文件里的值小于 currentEpoch，正常运行的服务器不会这样写。",
      hint: "从同一个备份恢复这两个文件。如果除这一台外仍有过半数的服务器正常工作，也可以移走它的 version-2 文件夹。",
    },
  },
  "SL-ZK-DISK-FULL": {
    meaning: "The disk of dataDir or dataLogDir is full. The server stopped; what it acknowledged is on disk.",
    hint: "Free space, set autopurge.purgeInterval=1, start the server again.",
    zh: {
      meaning: "dataDir 或 dataLogDir 所在的磁盘满了。服务器已停止；它确认过的数据都在磁盘上。",
      hint: "清理磁盘，设置 autopurge.purgeInterval=1，再启动服务器。",
    },
  },
  "SL-ZK-DISK-ACCESS": {
    meaning: "The server may not write its data folders.",
    hint: "Start it as their owner, or change the owner.",
    zh: { meaning: "服务器没有权限写它的数据文件夹。", hint: "以文件夹所有者的身份启动它，或更改所有者。" },
  },
  "SL-ZK-DISK": {
    meaning: "The operating system refused to read or write the data folders; the message says why.",
    hint: "Look at the disk and its file system.",
    zh: { meaning: "操作系统拒绝读写数据文件夹；原因写在错误信息里。", hint: "检查磁盘和文件系统。" },
  },
};
