/** The errors of a server that cannot go on: at its start, in its configuration, or on its disk. */
import {
  type ErrorCode,
  type ExitCode,
  exitCodes,
  getErrorMessage,
  type Hint,
  listPortsCommand,
  StormLabError,
} from "../../platform/base/index.ts";
import { FsError, NetError, toShortageError } from "../../runtime/index.ts";

export function configError(code: ErrorCode, what: string, why: string, hint: string | Hint): StormLabError {
  return new StormLabError({ code, what, why, hint, exitCode: exitCodes.preflight });
}

/** A standalone server has no other copy of its data, so the hint must not suggest to empty anything. */
function restoreOr(what: string): string {
  return (
    `nothing was changed: restore ${what} from a backup; or, while a majority of its ensemble works without this server, ` +
    "move its version-2 folders away: the server then copies all data from the others"
  );
}

export function damagedLogError(path: string, offset: number, reason: string): StormLabError {
  return new StormLabError({
    code: "SL-ZK-LOG-DAMAGED",
    what: `transaction log ${path} is damaged at byte ${offset}: ${reason}`,
    why: "valid transactions follow the damage, so the server would lose acknowledged writes if it started",
    hint: restoreOr("the file"),
    exitCode: exitCodes.refused,
  });
}

export function missingTransactionsError(path: string, after: string, next: string): StormLabError {
  return new StormLabError({
    code: "SL-ZK-LOG-DAMAGED",
    what: `the transactions between ${after} and ${next} are missing; the log goes on in ${path}`,
    why: "somebody removed or cut a log file, or removed the snapshot that covered it",
    hint: restoreOr("the log.* and snapshot.* files"),
    exitCode: exitCodes.refused,
  });
}

export function misplacedFileError(path: string, message: string, key: string): StormLabError {
  return new StormLabError({
    code: "SL-ZK-FOLDERS",
    what: `${message}: ${path}`,
    why: "dataLogDir or dataDir was changed after the server had run; without the files in the old folder, data would be lost",
    hint: `set ${key} to where the files are, or move all files of this kind into ${key}/version-2`,
    exitCode: exitCodes.preflight,
  });
}

/** `isComplete`: the logs begin with the very first transaction. */
export function noSnapshotError(dataDir: string, isComplete: boolean): StormLabError {
  return new StormLabError({
    code: "SL-ZK-NO-SNAPSHOT",
    what: `No snapshot found in ${dataDir}, but there are log entries. Something is broken!`,
    why: isComplete
      ? "every data folder has a snapshot from the start. This one is missing, but the logs hold all data"
      : "every data folder has a snapshot from the start. Here all snapshots are missing, and with them all data older than the logs",
    hint: isComplete
      ? "put the snapshot.* files back, or set snapshot.trust.empty=true for one start, to read only the logs"
      : `nothing was changed: put the snapshot.* files back into ${dataDir}, for example from a backup`,
    exitCode: exitCodes.refused,
  });
}

export function unreadableSnapshotsError(dataDir: string, names: readonly string[]): StormLabError {
  return new StormLabError({
    code: "SL-ZK-NO-SNAPSHOT",
    what: `no snapshot in ${dataDir} can be read: ${names.slice(0, 3).join(", ")}${names.length > 3 ? " …" : ""}`,
    why: "they are damaged, or have a format that storm-lab does not know; without them data would be lost",
    hint:
      `nothing was changed. The log says what is wrong with each file. Put undamaged copies into ${dataDir}, ` +
      "or start the ZooKeeper version that wrote them",
    exitCode: exitCodes.refused,
  });
}

export function epochError(accepted: number, current: number): StormLabError {
  return new StormLabError({
    code: "SL-ZK-EPOCH",
    what: `The accepted epoch, ${accepted} is less than the current epoch, ${current}`,
    why: "the files acceptedEpoch and currentEpoch come from different servers or were edited",
    hint: restoreOr("both"),
    exitCode: exitCodes.refused,
  });
}

/** Explains an error of the disk, and returns every other error unchanged. */
export function diskError(error: unknown, operation: string): unknown {
  if (!(error instanceof FsError)) return error;
  const { code, path } = error;
  if (code === "ENOSPC") {
    return new StormLabError({
      code: "SL-ZK-DISK-FULL",
      what: `no space left on the disk of ${path} while ${operation}`,
      why: "logs and snapshots are kept until they are purged, and something filled the disk",
      hint: "free some space, set autopurge.purgeInterval=1, and start the server again; acknowledged writes are safe",
      exitCode: exitCodes.refused,
      cause: error,
    });
  }
  if (code === "EACCES" || code === "EPERM" || code === "EROFS") {
    return new StormLabError({
      code: "SL-ZK-DISK-ACCESS",
      what: `cannot write ${path} while ${operation} (${code})`,
      why: "the folder belongs to another user or is read-only",
      hint: "start the server as the owner of dataDir and dataLogDir, or change their owner",
      exitCode: exitCodes.preflight,
      cause: error,
    });
  }
  const shortage = toShortageError(error);
  if (shortage !== null) return shortage;
  return new StormLabError({
    code: "SL-ZK-DISK",
    what: `the disk failed at ${path} while ${operation}: ${getErrorMessage(error)}`,
    why: "the operating system refused the operation",
    hint: "check the disk and its file system; acknowledged writes are on it",
    exitCode: exitCodes.refused,
    cause: error,
  });
}

export function portError(error: unknown, port: number, use: string, exitCode: ExitCode = exitCodes.conflict): unknown {
  if (!(error instanceof NetError)) return error;
  const { code } = error;
  if (code === "EADDRINUSE") {
    return new StormLabError({
      code: "SL-ZK-PORT-BUSY",
      what: `port ${port} (${use}) is in use: Address already in use`,
      why: "another server, perhaps an earlier ZooKeeper, listens there",
      hint: `stop it, or set another ${use} in zoo.cfg; \`${listPortsCommand}\` names the process`,
      exitCode,
      cause: error,
    });
  }
  return new StormLabError({
    code: "SL-ZK-PORT",
    what: `cannot listen on port ${port} (${use}): ${getErrorMessage(error)}`,
    why: code === "EACCES" ? "ports below 1024 need privileges" : "the address does not belong to this machine",
    hint:
      code === "EACCES"
        ? `set ${use} in zoo.cfg to 1024 or more`
        : `set ${addressKeys[use] ?? "the host of its server line"} in zoo.cfg to an address of this machine, such as 127.0.0.1`,
    exitCode,
    cause: error,
  });
}

/** The key of the address that belongs to the key of a port. */
const addressKeys: Readonly<Record<string, string>> = {
  clientPort: "clientPortAddress",
  "admin.serverPort": "admin.serverAddress",
};

/** The server's own election port cannot be opened. */
export function electionPortError(error: unknown, host: string, port: number, serverId: number): unknown {
  if (!(error instanceof NetError)) return error;
  const busy = error.code === "EADDRINUSE";
  return new StormLabError({
    code: busy ? "SL-ZK-PORT-BUSY" : "SL-ZK-PORT",
    what: busy
      ? `port ${port} (election port of server.${serverId}) is in use: Address already in use`
      : `cannot listen on ${host}:${port} (election port of server.${serverId}): ${getErrorMessage(error)}`,
    why: busy
      ? `this server runs already, or another one also has ${serverId} in its myid`
      : `myid says that this machine is server.${serverId}, but ${host} is not an address of this machine`,
    hint: busy
      ? "stop the other one, or give each server its own number in dataDir/myid"
      : "correct myid or the host; behind address translation set quorumListenOnAllIPs=true",
    exitCode: busy ? exitCodes.conflict : exitCodes.preflight,
    cause: error,
  });
}
