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
      `no changes were made. Restore ${files.en} from a backup or, if the ensemble still has a quorum without this ` +
      "server, move its version-2 folders elsewhere so that it copies all data from the other servers",
    zh: `未做任何更改。请从备份恢复${files.zh}；如果除本服务器外仍有过半的服务器正常工作，也可以移走其 version-2 文件夹，让它从其他服务器同步全部数据`,
  };
}

const zkLogDamagedError = defineError({
  code: "SL-ZK-LOG-DAMAGED",
  meaning: {
    en:
      "A transaction log is damaged in the middle, or transactions are missing between files. Unlike a torn final " +
      "write, this cannot be repaired automatically. Nothing on disk was changed.",
    zh: "事务日志的中间损坏了，或两个文件之间缺少事务。只有末尾没写完的记录才能自动修复。磁盘上的数据没有改动。",
  },
  hint: {
    en:
      "Restore the file from a backup. Alternatively, if the ensemble still has a quorum without this server, move its " +
      "version-2 folders elsewhere so that it copies all data from the other servers.",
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
      zh: `缺少 ${after} 和 ${next} 之间的事务；后续日志位于 ${path}`,
    },
    why: {
      en: "a log file was deleted or truncated, or the snapshot that covered it was deleted",
      zh: "日志文件被删除或截断，或涵盖这些事务的快照已被删除",
    },
    hint: restoreOr({ en: "the log.* and snapshot.* files", zh: "所有 log.* 和 snapshot.* 文件" }),
  });
}

export const misplacedFileError = defineError({
  code: "SL-ZK-FOLDERS",
  meaning: {
    en:
      "The snapshot folder contains logs, or the log folder contains snapshots. dataDir or dataLogDir was changed " +
      "after the server had run, so the server would start without part of its data.",
    zh: "快照的文件夹里有事务日志，或日志的文件夹里有快照：服务器运行过之后 dataDir 或 dataLogDir 被改过，这样启动会缺少一部分数据。",
  },
  hint: {
    en: "Restore the previous settings, or move the files to the folders that the settings now specify.",
    zh: "把这两个配置项改回原来的值，或把文件移到它们现在指定的文件夹。",
  },
  exitCode: exitCodes.preflight,
  describe: (path: string, message: string, key: string) => ({
    what: verbatim(`${message}: ${path}`),
    why: {
      en: "dataLogDir or dataDir was changed after the server had run; without the files in the old folder, data would be lost",
      zh: "服务器运行之后 dataLogDir 或 dataDir 被修改过；缺少旧文件夹中的文件会导致数据丢失",
    },
    hint: {
      en: `set ${key} to the folder that contains the files, or move all files of this kind to ${key}/version-2`,
      zh: `把 ${key} 设为这些文件所在的位置，或把这类文件全部移到 ${key}/version-2`,
    },
  }),
});

/** Where the oldest log begins: at the very first transaction, at the first one of a later epoch, or anywhere else. */
export type LogStart = "first" | "epoch" | "later";

const zkNoSnapshotError = defineError({
  code: "SL-ZK-NO-SNAPSHOT",
  meaning: {
    en: "The data folder contains transaction logs but no readable snapshot. ZooKeeper 3.4 often leaves a folder in this state.",
    zh: "有事务日志，却没有可读的快照；ZooKeeper 3.4 留下的文件夹常常是这样。",
  },
  hint: {
    en: `If ZooKeeper 3.4 wrote the folder, start once with snapshot.trust.empty=true. Otherwise restore the snapshot.* \
files, or data will be lost.`,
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
    en: "ZooKeeper 3.4 does not write a snapshot at startup; with later versions, this means that the snapshots were deleted",
    zh: "ZooKeeper 3.4 启动时不写快照；如果是更高版本，则说明快照已被删除",
  };
  const trust = {
    en: "start once with snapshot.trust.empty=true in zoo.cfg to load only the logs",
    zh: "在 zoo.cfg 里加上 snapshot.trust.empty=true 启动一次，只读取日志",
  };
  const restore = {
    en: `restore the snapshot.* files to ${dataDir}, for example from a backup`,
    zh: `把 snapshot.* 文件放回 ${dataDir}，比如从备份恢复`,
  };
  const texts = {
    first: {
      why: {
        en: `${origin.en}. The logs start at the first transaction, so they contain all data`,
        zh: `${origin.zh}。日志从第一个事务开始，所以里面有全部数据`,
      },
      hint: trust,
    },
    epoch: {
      why: {
        en: `${origin.en}. The logs start at a later epoch, so older data may be missing`,
        zh: `${origin.zh}。日志从较晚的 epoch 开始，更早的数据可能已经丢失`,
      },
      hint: {
        en: `if ZooKeeper 3.4 wrote the folder and no files were deleted, ${trust.en}; otherwise ${restore.en}`,
        zh: `如果该文件夹由 ZooKeeper 3.4 写入且没有文件被删除，请${trust.zh}；否则请${restore.zh}`,
      },
    },
    later: {
      why: {
        en: "the logs do not start at the first transaction, and all snapshots are missing, so the older data is missing too",
        zh: "日志不是从第一个事务开始的，且所有快照均已丢失，因此缺少更早的数据",
      },
      hint: { en: `no changes were made; ${restore.en}`, zh: `未做任何更改；请${restore.zh}` },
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
      en: `none of the snapshots in ${dataDir} can be read: ${names.slice(0, 3).join(", ")}${names.length > 3 ? " …" : ""}`,
      zh: `${dataDir} 里没有能读取的快照：${names.slice(0, 3).join(", ")}${names.length > 3 ? " …" : ""}`,
    },
    why: {
      en: "they are damaged or use a format that storm-lab does not support; starting without them would lose data",
      zh: "快照已损坏，或使用了 storm-lab 不支持的格式；缺少这些快照会导致数据丢失",
    },
    hint: {
      en:
        `no changes were made. The log shows what is wrong with each file. Put undamaged copies in ${dataDir}, or start ` +
        "the ZooKeeper version that wrote them",
      zh: `未做任何更改。各文件的具体问题见日志。请将完好的副本放入 ${dataDir}，或启动写入这些快照的 ZooKeeper 版本`,
    },
  });
}

export const epochError = defineError({
  code: "SL-ZK-EPOCH",
  meaning: {
    en: "The number in the acceptedEpoch file is less than the one in currentEpoch, which never happens in normal operation.",
    zh: "acceptedEpoch 文件里的值小于 currentEpoch，正常运行的服务器不会这样写。",
  },
  hint: {
    en:
      "Restore both files from the same backup. Alternatively, if the ensemble still has a quorum without this server, " +
      "move its version-2 folders elsewhere.",
    zh: "从同一个备份恢复这两个文件。如果除这一台外仍有过半数的服务器正常工作，也可以移走它的 version-2 文件夹。",
  },
  exitCode: exitCodes.refused,
  describe: (accepted: number, current: number) => ({
    what: {
      en: `The accepted epoch, ${accepted} is less than the current epoch, ${current}`,
      zh: `已接受的 epoch ${accepted} 小于当前的 epoch ${current}`,
    },
    why: {
      en: "the acceptedEpoch and currentEpoch files come from different servers or were edited",
      zh: "acceptedEpoch 和 currentEpoch 文件来自不同的服务器，或被修改过",
    },
    hint: restoreOr({ en: "both files", zh: "这两个文件" }),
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
    en: "The server cannot listen on a port because the port requires privileges or the address does not belong to this machine.",
    zh: "服务器无法监听端口：该端口需要特权，或地址不属于本机。",
  },
  hint: {
    en: "Choose a port of 1024 or above and an address that belongs to this machine.",
    zh: "用 1024 以上的端口和本机的地址。",
  },
});

export const zkPortBusyError = defineError({
  code: "SL-ZK-PORT-BUSY",
  meaning: {
    en: "A port that the server must listen on is already in use, often by a previous server instance.",
    zh: "服务器要监听的端口已被占用，常常是先前的服务器还在运行。",
  },
  hint: {
    en: "Stop the other process, or choose another port in zoo.cfg.",
    zh: "请停止占用端口的进程，或在 zoo.cfg 中改用其他端口。",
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
        en: "another server, possibly an earlier ZooKeeper instance, is listening on that port",
        zh: "其他服务器正在监听该端口，可能是之前启动的 ZooKeeper",
      },
      hint: {
        en: `stop that server, or change ${use} in zoo.cfg; run \`${listPortsCommand}\` to find the process`,
        zh: `请停止该服务器，或在 zoo.cfg 中修改 ${use}；运行 \`${listPortsCommand}\` 可查找该进程`,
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
        ? { en: "ports below 1024 require privileges", zh: "1024 以下的端口需要特权" }
        : { en: "the address does not belong to this machine", zh: "这个地址不属于本机" },
    hint:
      code === "EACCES"
        ? { en: `set ${use} in zoo.cfg to 1024 or above`, zh: `在 zoo.cfg 里把 ${use} 设为 1024 或更大` }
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
          en: `myid identifies this machine as server.${serverId}, but ${host} is not one of its addresses`,
          zh: `myid 表明本机是 server.${serverId}，但 ${host} 不是本机的地址`,
        },
    hint: busy
      ? {
          en: "stop the other server, or give each server a unique number in dataDir/myid",
          zh: "请停止另一个服务器，或在 dataDir/myid 中为每个服务器设置不同的编号",
        }
      : {
          en: "correct myid or the host; behind NAT, set quorumListenOnAllIPs=true",
          zh: "请更正 myid 或主机名；如果位于 NAT 之后，请设置 quorumListenOnAllIPs=true",
        },
    exitCode: busy ? exitCodes.conflict : exitCodes.preflight,
    cause: error,
  });
}

const zkDiskFullError = defineError({
  code: "SL-ZK-DISK-FULL",
  meaning: {
    en: "The disk that holds dataDir or dataLogDir is full. The server has stopped, and all acknowledged writes are on disk.",
    zh: "dataDir 或 dataLogDir 所在的磁盘已满。服务器已停止，已确认的写入均已保存到磁盘。",
  },
  hint: {
    en: "free up some space, set autopurge.purgeInterval=1 and start the server again; acknowledged writes are safe",
    zh: "请释放磁盘空间，设置 autopurge.purgeInterval=1，然后重新启动服务器；已确认的写入不会丢失",
  },
  exitCode: exitCodes.refused,
  describe: (path: string, operation: Text, error: FsError) => ({
    what: {
      en: `no space left on the disk that holds ${path} while ${operation.en}`,
      zh: `${operation.zh}时，${path} 所在的磁盘空间不足`,
    },
    why: {
      en: "the disk has filled up; logs and snapshots are kept until they are purged",
      zh: "磁盘已被占满；日志和快照在清理之前会一直保留",
    },
    cause: error,
  }),
});

const zkDiskAccessError = defineError({
  code: "SL-ZK-DISK-ACCESS",
  meaning: {
    en: "The server does not have permission to write to its data folders.",
    zh: "服务器没有数据文件夹的写权限。",
  },
  hint: {
    en: "start the server as the owner of dataDir and dataLogDir, or change their owner",
    zh: "以 dataDir 和 dataLogDir 的所有者身份启动服务器，或修改它们的所有者",
  },
  exitCode: exitCodes.preflight,
  describe: ({ path, operation, code, error }: { path: string; operation: Text; code: string; error: FsError }) => ({
    what: {
      en: `cannot write to ${path} while ${operation.en} (${code})`,
      zh: `${operation.zh}时无法写入 ${path}（${code}）`,
    },
    why: { en: "the folder belongs to another user or is read-only", zh: "这个文件夹属于另一个用户，或者是只读的" },
    cause: error,
  }),
});

const zkDiskError = defineError({
  code: "SL-ZK-DISK",
  meaning: {
    en: "The operating system could not read or write the data folders. The error message shows why.",
    zh: "操作系统拒绝读写数据文件夹；原因写在错误信息里。",
  },
  hint: {
    en: "check the disk and its file system, which hold the acknowledged writes",
    zh: "请检查磁盘及其文件系统；已确认的写入都保存在该磁盘上",
  },
  exitCode: exitCodes.refused,
  describe: (path: string, operation: Text, error: FsError) => ({
    what: {
      en: `disk error at ${path} while ${operation.en}: ${getErrorMessage(error)}`,
      zh: `${operation.zh}时，磁盘在 ${path} 处出错：${getErrorMessage(error)}`,
    },
    why: { en: "the operating system refused the operation", zh: "操作系统拒绝了这个操作" },
    cause: error,
  }),
});
