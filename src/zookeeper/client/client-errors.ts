/** Turns every error of a ZooKeeper client into a StormLabError: the protocol's error numbers, and the client's own errors. */

import { exitCodes, StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { errorCode } from "../../platform/wire/zookeeper/index.ts";
import { zooKeeperClientErrorCodes } from "./error-codes.ts";

export type ClientErrorCode = keyof typeof zooKeeperClientErrorCodes;

export function clientError(code: ClientErrorCode, what: Text, cause?: unknown): StormLabError {
  const { meaning, hint, zh, ...rest } = zooKeeperClientErrorCodes[code];
  return new StormLabError({
    code,
    what,
    why: { en: meaning, zh: zh.meaning },
    hint: { en: hint, zh: zh.hint },
    exitCode: exitCodes.refused,
    ...rest,
    cause,
  });
}

/** Returns the error for an `errorCode` of the server. `what` names the call: `create /a`. */
export function serverError(error: number, what: string): StormLabError {
  const code = byNumber.get(error) ?? "SL-ZK-REFUSED";
  return clientError(code, {
    en: `ZooKeeper refused ${what}: ${getErrorName(error)} (${error})`,
    zh: `ZooKeeper 拒绝了 ${what}：${getErrorName(error)}（${error}）`,
  });
}

/** Returns the code for an `errorCode`, for results that contain errors as values. */
export function toClientErrorCode(error: number): ClientErrorCode {
  return byNumber.get(error) ?? "SL-ZK-REFUSED";
}

const byNumber: ReadonlyMap<number, ClientErrorCode> = new Map<number, ClientErrorCode>([
  [errorCode.noNode, "SL-ZK-NO-NODE"],
  [errorCode.nodeExists, "SL-ZK-NODE-EXISTS"],
  [errorCode.notEmpty, "SL-ZK-NOT-EMPTY"],
  [errorCode.badVersion, "SL-ZK-BAD-VERSION"],
  [errorCode.noChildrenForEphemerals, "SL-ZK-EPHEMERAL-CHILDREN"],
  [errorCode.noAuth, "SL-ZK-NO-AUTH"],
  [errorCode.authFailed, "SL-ZK-AUTH-FAILED"],
  [errorCode.invalidAcl, "SL-ZK-INVALID-ACL"],
  [errorCode.badArguments, "SL-ZK-BAD-ARGUMENTS"],
  [errorCode.unimplemented, "SL-ZK-UNIMPLEMENTED"],
  [errorCode.noWatcher, "SL-ZK-NO-WATCHER"],
  [errorCode.quotaExceeded, "SL-ZK-QUOTA"],
  [errorCode.notReadOnly, "SL-ZK-READ-ONLY"],
  [errorCode.throttledOp, "SL-ZK-THROTTLED"],
  [errorCode.sessionMoved, "SL-ZK-SESSION-MOVED"],
  [errorCode.sessionExpired, "SL-ZK-SESSION-EXPIRED"],
  [errorCode.connectionLoss, "SL-ZK-CONNECTION-LOSS"],
]);

function getErrorName(error: number): string {
  return Object.entries(errorCode).find(([, number]) => number === error)?.[0] ?? "an error";
}
