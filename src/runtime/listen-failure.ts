/** Tells why listening on a port has failed. Only some failures mean that the port is busy. This code is pure. */
import type { Text } from "../platform/i18n/index.ts";
import { NetError } from "./runtime.ts";

/** Returns true if another port would help. Windows reports a reserved or exclusively held port as EACCES. */
export function isPortTaken(error: unknown): boolean {
  return error instanceof NetError && (error.code === "EADDRINUSE" || error.code === "EACCES");
}

const unresolved = { en: "the machine cannot resolve this host name", zh: "这台机器无法解析这个主机名" };
const reasons: Readonly<Record<string, Text>> = {
  EADDRINUSE: { en: "another process is using the port", zh: "端口被另一个进程占用" },
  EACCES: {
    en: "the port is reserved, or this user is not allowed to use it",
    zh: "端口已被保留，或者当前用户无权使用它",
  },
  EADDRNOTAVAIL: {
    en: "the address, or the address that the name resolves to, does not belong to this machine",
    zh: "这个地址（或这个名字解析出的地址）不属于这台机器",
  },
  ENOTFOUND: unresolved,
  EAI_AGAIN: unresolved,
};

/** Returns the cause of an error of `Net.listen`, or says that it is unknown. */
export function describeListenFailure(error: unknown): Text {
  return (error instanceof NetError && reasons[error.code]) || { en: "the cause is unknown", zh: "原因不明" };
}

/** The advice for a failure that another port would not cure. */
export const checkAddressHint: Text = {
  en: "compare the address in the configuration and the hosts file with the output of `ip address` on this machine",
  zh: "请将配置和 hosts 文件中的地址与本机 `ip address` 的输出进行核对",
};
