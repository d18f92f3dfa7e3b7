/** The errors of the Thrift codec: invalid bytes, and values that do not match their type. */
import { defineError, truncateText } from "../../base/index.ts";

/** `where` is the struct and field, such as `StormBase.status`; "" where no struct has begun. */
export const thriftBytesError = defineError({
  code: "SL-THRIFT-BYTES",
  meaning: {
    en: "Data in a znode, in a file or on a connection is not valid Thrift, or is truncated.",
    zh: "znode、文件或连接里的数据不是合法的 Thrift，或被截断了。",
  },
  hint: {
    en: "Check which program wrote it. It must be compatible with Storm 2.8.",
    zh: "检查是哪个程序写的。它必须与 Storm 2.8 兼容",
  },
  describe: (where: string, detail: string) => ({
    what: {
      en: `Bytes cannot be read as Thrift: ${where === "" ? "" : `${where}: `}${detail}.`,
      zh: `无法把这些字节读成 Thrift：${where === "" ? "" : `${where}: `}${detail}`,
    },
    why: {
      en: "The data is not in Thrift's binary protocol, or is incomplete.",
      zh: "数据不是 Thrift 的二进制协议，或者不完整",
    },
  }),
});

export const thriftValueError = defineError({
  code: "SL-THRIFT-VALUE",
  meaning: {
    en: "A value does not fit its Thrift field: it is missing, of another type, or out of range.",
    zh: "要写成 Thrift 的值与字段不符：缺少、类型不对，或超出范围。",
  },
  hint: {
    en: "This is a bug in storm-lab. Report it with the command that led to it.",
    zh: "这是 storm-lab 的 bug。请连同引发它的命令一起报告给我们",
  },
  describe: (where: string, detail: string) => ({
    what: {
      en: `A value cannot be written as Thrift: ${where === "" ? "" : `${where}: `}${detail}.`,
      zh: `无法把一个值写成 Thrift：${where === "" ? "" : `${where}: `}${detail}`,
    },
    why: {
      en: "The program made a value that its own description of Storm's structs does not allow.",
      zh: "程序生成的值不符合它自己对 Storm 结构体的描述",
    },
  }),
});

/** Shows any value in an error, shortened. */
export function describeValue(value: unknown): string {
  return truncateText(typeof value === "string" ? JSON.stringify(value) : String(value), shownLengthMax);
}

const shownLengthMax = 60;
