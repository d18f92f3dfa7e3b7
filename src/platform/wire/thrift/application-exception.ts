/** TApplicationException, which a Thrift server returns when it cannot or will not execute a call. */

import { defineError, exitCodes } from "../../base/index.ts";
import type { Text } from "../../i18n/index.ts";
import type { ThriftReader } from "./reader.ts";
import { optional, struct } from "./struct.ts";
import { i32, string } from "./types.ts";
import type { ThriftWriter } from "./writer.ts";

const numbers = {
  UNKNOWN: 0,
  UNKNOWN_METHOD: 1,
  INVALID_MESSAGE_TYPE: 2,
  WRONG_METHOD_NAME: 3,
  BAD_SEQUENCE_ID: 4,
  MISSING_RESULT: 5,
  INTERNAL_ERROR: 6,
  PROTOCOL_ERROR: 7,
  INVALID_TRANSFORM: 8,
  INVALID_PROTOCOL: 9,
  UNSUPPORTED_CLIENT_TYPE: 10,
} as const;

export type ApplicationExceptionKind = keyof typeof numbers;

export type ApplicationError = ReturnType<typeof applicationError>;

export function applicationError(kind: ApplicationExceptionKind, message: string) {
  const error = thriftApplicationError(kind, message);
  return Object.assign(error, { kind, serverMessage: message });
}

export function isApplicationError(error: unknown, kind?: ApplicationExceptionKind): error is ApplicationError {
  return thriftApplicationError.is(error) && "kind" in error && (kind === undefined || error.kind === kind);
}

export function writeApplicationException(writer: ThriftWriter, kind: ApplicationExceptionKind, message: string): void {
  body.write(writer, { message, type: numbers[kind] });
}

export function readApplicationException(reader: ThriftReader): ApplicationError {
  const { message = "", type } = body.read(reader);
  return applicationError(kinds.find((kind) => numbers[kind] === type) ?? "UNKNOWN", message);
}

const kinds = Object.keys(numbers) as ApplicationExceptionKind[];
const body = struct("TApplicationException", { message: optional(1, string), type: optional(2, i32) });

/** Explanations for the kinds that have a more specific cause than a server failure. */
const causes: Partial<Record<ApplicationExceptionKind, Text>> = {
  UNKNOWN_METHOD: {
    en: "This server or server version does not support this call.",
    zh: "该服务器或其当前版本不支持此调用",
  },
  MISSING_RESULT: { en: "The server returned no result for this call.", zh: "服务器未返回此调用的结果" },
  PROTOCOL_ERROR: { en: "The server could not read the arguments.", zh: "服务器无法读取参数" },
};

const otherVersion = {
  en: "Check the server version, and check that the port belongs to the right daemon.",
  zh: "检查服务器的版本，并确认这个端口属于正确的守护进程",
};

const thriftApplicationError = defineError({
  code: "SL-THRIFT-APPLICATION",
  meaning: {
    en: "A Thrift server could not run a call (TApplicationException).",
    zh: "服务器无法执行调用，返回了 Thrift 异常（TApplicationException）。",
  },
  hint: { en: "Check the server's log around the time of the error.", zh: "请查看出错时间前后的服务器日志。" },
  exitCode: exitCodes.refused,
  describe: (kind: ApplicationExceptionKind, message: string) => ({
    what: {
      en: `The server returned ${kind}: ${message === "" ? "(no message)" : message}.`,
      zh: `服务器返回了 ${kind}：${message === "" ? "无详细信息" : message}`,
    },
    why: causes[kind] ?? { en: "The server failed with an unexpected error.", zh: "服务器遇到了意外的错误" },
    hint:
      kind === "UNKNOWN_METHOD"
        ? otherVersion
        : { en: "Check the server's log around the time of the error.", zh: "请查看出错时间前后的服务器日志" },
  }),
});
