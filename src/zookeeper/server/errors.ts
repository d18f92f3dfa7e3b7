/** The fatal errors of a ZooKeeper server: startup, configuration and disk errors. */

import {
  defineError,
  type ExitCode,
  exitCodes,
  getErrorMessage,
  listPortsCommand,
  type StormLabError,
  verbatim,
} from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { FsError, NetError, toShortageError } from "../../runtime/index.ts";

/** Returns the recovery hint. It never suggests deleting data, because a standalone server has no other copy. */
function restoreOr(files: Text): Text {
  return {
    en:
      `nothing was changed: restore ${files.en} from a backup; or, while a majority of its ensemble works without this server, ` +
      "move its version-2 folders away: the server then copies all data from the others",
    zh:
      `没有做任何改动：从备份恢复${files.zh}；或者，如果没有这个服务器时 ensemble 仍有过半在工作，` +
      "把它的 version-2 文件夹移走：它会从其他服务器复制全部数据",
  };
}

const zkLogDamagedError = defineError({
  code: "SL-ZK-LOG-DAMAGED",
  meaning: {
    en:
      "A transaction log is damaged in its middle, or transactions are missing between files. A torn last write is repaired " +
      "by itself, but this damage is not. Nothing on disk was changed.",
    zh: "事务日志的中间损坏了，或两个文件之间缺少事务。只有末尾没写完的记录才能自动修复。磁盘上的数据没有改动。",
  },
  hint: {
    en:
      "Restore the file from a backup. Or, if a majority of the ensemble works without this server, move its version-2 folders " +
      "aside: it then copies all data from the others.",
    zh: "从备份恢复这个文件。如果除这一台外仍有过半数的服务器正常工作，也可以移走它的 version-2 文件夹，让它从其他服务器同步。",
  },
  exitCode: exitCodes.refused,
});

export function damagedLogError(path: string, offset: number, reason: string): StormLabError {
  return zkLogDamagedError({
    what: {
      en: `transaction log ${path} is damaged at byte ${offset}: ${reason}`,
      zh: `事务日志 ${path} 在第 ${offset} 字节处损坏：${reason}`,
    },
    why: {
      en: "valid transactions follow the damage, so the server would lose acknowledged writes if it started",
      zh: "损坏处之后还有有效的事务，如果服务器启动，就会丢失已确认的写入",
    },
    hint: restoreOr({ en: "the file", zh: "这个文件" }),
  });
}

export function missingTransactionsError(path: string, after: string, next: string): StormLabError {
  return zkLogDamagedError({
    what: {
      en: `the transactions between ${after} and ${next} are missing; the log continues in ${path}`,
      zh: `缺少 ${after} 和 ${next} 之间的事务；日志在 ${path} 里继续`,
    },
    why: {
      en: "somebody removed or truncated a log file, or removed the snapshot that covered it",
      zh: "有人删除或截断了日志文件，或删除了涵盖它的快照",
    },
    hint: restoreOr({ en: "the log.* and snapshot.* files", zh: "所有 log.* 和 snapshot.* 文件" }),
  });
}

export const misplacedFileError = defineError({
  code: "SL-ZK-FOLDERS",
  meaning: {
    en:
      "There are logs in the folder of snapshots, or snapshots in that of logs: dataDir or dataLogDir was changed after the " +
      "server had run, and it would start without part of its data.",
    zh: "快照的文件夹里有事务日志，或日志的文件夹里有快照：服务器运行过之后 dataDir 或 dataLogDir 被改过，这样启动会缺少一部分数据。",
  },
  hint: {
    en: "Set the keys as they were, or move the files to where the keys point.",
    zh: "把这两个配置项改回原来的值，或把文件移到它们现在指定的文件夹。",
  },
  exitCode: exitCodes.preflight,
  describe: (path: string, message: string, key: string) => ({
    what: verbatim(`${message}: ${path}`),
    why: {
      en: "dataLogDir or dataDir was changed after the server had run; without the files in the old folder, data would be lost",
      zh: "服务器运行过之后，dataLogDir 或 dataDir 被改了；没有旧文件夹里的文件，数据就会丢失",
    },
    hint: {
      en: `set ${key} to where the files are, or move all files of this kind into ${key}/version-2`,
      zh: `把 ${key} 设为这些文件所在的位置，或把这类文件全部移到 ${key}/version-2`,
    },
  }),
});

/** Where the oldest log begins: at the very first transaction, at the first one of a later epoch, or anywhere else. */
export type LogStart = "first" | "epoch" | "later";

const zkNoSnapshotError = defineError({
  code: "SL-ZK-NO-SNAPSHOT",
  meaning: {
    en: "The data folder has transaction logs, but no readable snapshot. ZooKeeper 3.4 often leaves a folder in this state.",
    zh: "有事务日志，却没有可读的快照；ZooKeeper 3.4 留下的文件夹常常是这样。",
  },
  hint: {
    en: "If ZooKeeper 3.4 wrote it, set snapshot.trust.empty=true for one start. Otherwise put the snapshot.* files back, or data is lost.",
    zh: "如果是 ZooKeeper 3.4 写的，设置 snapshot.trust.empty=true 启动一次；否则把 snapshot.* 文件放回原处，不然会丢失数据。",
  },
  exitCode: exitCodes.refused,
});

/**
 * The error for logs without a snapshot, which is common with ZooKeeper 3.4 because it takes none at startup. Source:
 * ZOOKEEPER-3056, and a run of 3.4.14.
 */
export function noSnapshotError(dataDir: string, start: LogStart): StormLabError {
  const origin = {
    en: "ZooKeeper 3.4 writes no snapshot at its start; with later versions, somebody has removed the snapshots",
    zh: "ZooKeeper 3.4 启动时不写快照；如果是之后的版本，就是有人删掉了快照",
  };
  const trust = {
    en: "add the line snapshot.trust.empty=true to zoo.cfg for one start, to read only the logs",
    zh: "在 zoo.cfg 里加上 snapshot.trust.empty=true 启动一次，只读取日志",
  };
  const restore = {
    en: `put the snapshot.* files back into ${dataDir}, for example from a backup`,
    zh: `把 snapshot.* 文件放回 ${dataDir}，比如从备份恢复`,
  };
  const texts = {
    first: {
      why: {
        en: `${origin.en}. The logs begin with the first transaction, so they hold all data`,
        zh: `${origin.zh}。日志从第一个事务开始，所以里面有全部数据`,
      },
      hint: trust,
    },
    epoch: {
      why: {
        en: `${origin.en}. The logs begin with a later epoch, so older data may be missing`,
        zh: `${origin.zh}。日志从较晚的 epoch 开始，更早的数据可能已经丢失`,
      },
      hint: {
        en: `if ZooKeeper 3.4 wrote the folder and nobody removed files, ${trust.en}; else ${restore.en}`,
        zh: `如果文件夹是 ZooKeeper 3.4 写的，也没有人删过文件，就${trust.zh}；否则${restore.zh}`,
      },
    },
    later: {
      why: {
        en: "the logs do not begin with the first transaction. All snapshots are missing, and with them all older data",
        zh: "日志不是从第一个事务开始的。所有快照都不见了，更早的数据也随之丢失",
      },
      hint: { en: `nothing was changed: ${restore.en}`, zh: `没有做任何改动：${restore.zh}` },
    },
  };
  return zkNoSnapshotError({
    what: {
      en: `No snapshot found in ${dataDir}, but there are log entries. Something is broken!`,
      zh: `${dataDir} 里有日志，却没有快照（No snapshot found）`,
    },
    ...texts[start],
  });
}

export function unreadableSnapshotsError(dataDir: string, names: readonly string[]): StormLabError {
  return zkNoSnapshotError({
    what: {
      en: `no snapshot in ${dataDir} can be read: ${names.slice(0, 3).join(", ")}${names.length > 3 ? " …" : ""}`,
      zh: `${dataDir} 里没有能读取的快照：${names.slice(0, 3).join(", ")}${names.length > 3 ? " …" : ""}`,
    },
    why: {
      en: "they are damaged, or have a format that storm-lab does not know; without them data would be lost",
      zh: "它们损坏了，或者 storm-lab 不认识它们的格式；没有它们，数据就会丢失",
    },
    hint: {
      en:
        `nothing was changed. The log says what is wrong with each file. Put undamaged copies into ${dataDir}, ` +
        "or start the ZooKeeper version that wrote them",
      zh: `没有做任何改动。日志里写了每个文件的问题。把完好的副本放进 ${dataDir}，或启动写下它们的那个 ZooKeeper 版本`,
    },
  });
}

export const epochError = defineError({
  code: "SL-ZK-EPOCH",
  meaning: {
    en: "The number in the file acceptedEpoch is less than the one in currentEpoch. No server writes them that way.",
    zh: "acceptedEpoch 文件里的值小于 currentEpoch，正常运行的服务器不会这样写。",
  },
  hint: {
    en:
      "Restore both from one backup. Or, if a majority of the ensemble works without this server, move its version-2 folders " +
      "aside.",
    zh: "从同一个备份恢复这两个文件。如果除这一台外仍有过半数的服务器正常工作，也可以移走它的 version-2 文件夹。",
  },
  exitCode: exitCodes.refused,
  describe: (accepted: number, current: number) => ({
    what: {
      en: `The accepted epoch, ${accepted} is less than the current epoch, ${current}`,
      zh: `已接受的 epoch ${accepted} 小于当前的 epoch ${current}`,
    },
    why: {
      en: "the files acceptedEpoch and currentEpoch come from different servers or were edited",
      zh: "文件 acceptedEpoch 和 currentEpoch 来自不同的服务器，或者被人编辑过",
    },
    hint: restoreOr({ en: "both", zh: "这两个文件" }),
  }),
});

/** Explains an error of the disk, and returns every other error unchanged. */
export function diskError(error: unknown, operation: Text): unknown {
  if (!(error instanceof FsError)) return error;
  const { code, path } = error;
  if (code === "ENOSPC") {
    return zkDiskFullError(path, operation, error);
  }
  if (code === "EACCES" || code === "EPERM" || code === "EROFS") {
    return zkDiskAccessError({ path, operation, code, error });
  }
  const shortage = toShortageError(error);
  if (shortage !== null) return shortage;
  return zkDiskError(path, operation, error);
}

const zkPortError = defineError({
  code: "SL-ZK-PORT",
  meaning: {
    en: "The server may not listen on a port: it needs privileges, or the address is not this machine's.",
    zh: "服务器不能在这个端口上监听：需要特权，或这不是本机的地址。",
  },
  hint: { en: "Choose a port from 1024 up and an address of this machine.", zh: "用 1024 以上的端口和本机的地址。" },
});

export const zkPortBusyError = defineError({
  code: "SL-ZK-PORT-BUSY",
  meaning: {
    en: "A port that the server must listen on is in use, often by an earlier server.",
    zh: "服务器要监听的端口已被占用，常常是先前的服务器还在运行。",
  },
  hint: {
    en: "Stop the other process, or choose another port in zoo.cfg.",
    zh: "结束那个进程，或在 zoo.cfg 里换一个端口。",
  },
});

export function portError(error: unknown, port: number, use: string, exitCode: ExitCode = exitCodes.conflict): unknown {
  if (!(error instanceof NetError)) return error;
  const { code } = error;
  if (code === "EADDRINUSE") {
    return zkPortBusyError({
      what: {
        en: `port ${port} (${use}) is in use: Address already in use`,
        zh: `端口 ${port}（${use}）已被占用：Address already in use`,
      },
      why: {
        en: "another server, perhaps an earlier ZooKeeper, listens there",
        zh: "另一个服务器在那里监听，可能是先前的 ZooKeeper",
      },
      hint: {
        en: `stop it, or set another ${use} in zoo.cfg; \`${listPortsCommand}\` names the process`,
        zh: `停止它，或在 zoo.cfg 里另设一个 ${use}；${listPortsCommand} 可以找到那个进程`,
      },
      exitCode,
      cause: error,
    });
  }
  return zkPortError({
    what: {
      en: `cannot listen on port ${port} (${use}): ${getErrorMessage(error)}`,
      zh: `无法监听端口 ${port}（${use}）：${getErrorMessage(error)}`,
    },
    why:
      code === "EACCES"
        ? { en: "ports below 1024 need privileges", zh: "1024 以下的端口需要特权" }
        : { en: "the address does not belong to this machine", zh: "这个地址不属于本机" },
    hint:
      code === "EACCES"
        ? { en: `set ${use} in zoo.cfg to 1024 or more`, zh: `在 zoo.cfg 里把 ${use} 设为 1024 或更大` }
        : {
            en: `set ${addressKeys[use] ?? "the host of its server line"} in zoo.cfg to an address of this machine, such as 127.0.0.1`,
            zh: `在 zoo.cfg 里把 ${addressKeys[use] ?? "server 行的主机"} 设为本机的地址，比如 127.0.0.1`,
          },
    exitCode,
    cause: error,
  });
}

/** Maps each port setting to its address setting. */
const addressKeys: Readonly<Record<string, string>> = {
  clientPort: "clientPortAddress",
  "admin.serverPort": "admin.serverAddress",
};

/** The error for an election port that cannot be opened. */
export function electionPortError(error: unknown, host: string, port: number, serverId: number): unknown {
  if (!(error instanceof NetError)) return error;
  const busy = error.code === "EADDRINUSE";
  const create = busy ? zkPortBusyError : zkPortError;
  return create({
    what: busy
      ? {
          en: `port ${port} (election port of server.${serverId}) is in use: Address already in use`,
          zh: `端口 ${port}（server.${serverId} 的选举端口）已被占用：Address already in use`,
        }
      : {
          en: `cannot listen on ${host}:${port} (election port of server.${serverId}): ${getErrorMessage(error)}`,
          zh: `无法在 ${host}:${port}（server.${serverId} 的选举端口）上监听：${getErrorMessage(error)}`,
        },
    why: busy
      ? {
          en: `this server is already running, or another one also has ${serverId} in its myid`,
          zh: `这个服务器已经在运行，或者另一个服务器的 myid 也是 ${serverId}`,
        }
      : {
          en: `myid says that this machine is server.${serverId}, but ${host} is not an address of this machine`,
          zh: `myid 说本机是 server.${serverId}，但 ${host} 不是本机的地址`,
        },
    hint: busy
      ? {
          en: "stop the other one, or give each server its own number in dataDir/myid",
          zh: "停止另一个，或在 dataDir/myid 里给每个服务器不同的编号",
        }
      : {
          en: "correct myid or the host; behind address translation set quorumListenOnAllIPs=true",
          zh: "改正 myid 或主机名；在地址转换之后运行时，设置 quorumListenOnAllIPs=true",
        },
    exitCode: busy ? exitCodes.conflict : exitCodes.preflight,
    cause: error,
  });
}

const zkDiskFullError = defineError({
  code: "SL-ZK-DISK-FULL",
  meaning: {
    en: "The disk of dataDir or dataLogDir is full. The server stopped; what it acknowledged is on disk.",
    zh: "dataDir 或 dataLogDir 所在的磁盘满了。服务器已停止；它确认过的数据都在磁盘上。",
  },
  hint: {
    en: "free some space, set autopurge.purgeInterval=1, and start the server again; acknowledged writes are safe",
    zh: "腾出一些空间，设置 autopurge.purgeInterval=1，再重新启动服务器；已确认的写入是安全的",
  },
  exitCode: exitCodes.refused,
  describe: (path: string, operation: Text, error: FsError) => ({
    what: {
      en: `no space left on the disk of ${path} while ${operation.en}`,
      zh: `${operation.zh}时，${path} 所在的磁盘没有空间了`,
    },
    why: {
      en: "logs and snapshots are kept until they are purged, and something filled the disk",
      zh: "日志和快照在被清理之前会一直保留，而有东西占满了磁盘",
    },
    cause: error,
  }),
});

const zkDiskAccessError = defineError({
  code: "SL-ZK-DISK-ACCESS",
  meaning: { en: "The server may not write its data folders.", zh: "服务器没有权限写它的数据文件夹。" },
  hint: {
    en: "start the server as the owner of dataDir and dataLogDir, or change their owner",
    zh: "以 dataDir 和 dataLogDir 的所有者身份启动服务器，或修改它们的所有者",
  },
  exitCode: exitCodes.preflight,
  describe: ({ path, operation, code, error }: { path: string; operation: Text; code: string; error: FsError }) => ({
    what: {
      en: `cannot write ${path} while ${operation.en} (${code})`,
      zh: `${operation.zh}时无法写入 ${path}（${code}）`,
    },
    why: { en: "the folder belongs to another user or is read-only", zh: "这个文件夹属于另一个用户，或者是只读的" },
    cause: error,
  }),
});

const zkDiskError = defineError({
  code: "SL-ZK-DISK",
  meaning: {
    en: "The operating system refused to read or write the data folders; the message says why.",
    zh: "操作系统拒绝读写数据文件夹；原因写在错误信息里。",
  },
  hint: {
    en: "check the disk and its file system; acknowledged writes are on it",
    zh: "检查磁盘和它的文件系统；已确认的写入都在上面",
  },
  exitCode: exitCodes.refused,
  describe: (path: string, operation: Text, error: FsError) => ({
    what: {
      en: `the disk failed at ${path} while ${operation.en}: ${getErrorMessage(error)}`,
      zh: `${operation.zh}时，磁盘在 ${path} 处出错：${getErrorMessage(error)}`,
    },
    why: { en: "the operating system refused the operation", zh: "操作系统拒绝了这个操作" },
    cause: error,
  }),
});
