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
    zh: "请检查写入数据的程序，该程序必须与 Storm 2.8 兼容",
  },
  describe: (where: string, detail: string) => ({
    what: {
      en: `Cannot decode the data as Thrift: ${where === "" ? "" : `${where}: `}${detail}.`,
      zh: `无法按 Thrift 格式解码数据：${where === "" ? "" : `${where}: `}${detail}`,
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
    en: "A value does not match its Thrift field: it is missing, has the wrong type, or is out of range.",
    zh: "值与 Thrift 字段不匹配：值缺失、类型错误或超出范围。",
  },
  hint: {
    en: "This is a bug in storm-lab. Please report it, including the command that caused it.",
    zh: "这是 storm-lab 的 bug。请连同引发它的命令一起报告给我们",
  },
  describe: (where: string, detail: string) => ({
    what: {
      en: `Cannot encode a value as Thrift: ${where === "" ? "" : `${where}: `}${detail}.`,
      zh: `无法将值编码为 Thrift：${where === "" ? "" : `${where}: `}${detail}`,
    },
    why: {
      en: "The program produced a value that does not match its definition of Storm's structs.",
      zh: "程序生成的值不符合其 Storm 结构体定义",
    },
  }),
});

/** Shows any value in an error, shortened. */
export function describeValue(value: unknown): string {
  return truncateText(typeof value === "string" ? JSON.stringify(value) : String(value), shownLengthMax);
}

const shownLengthMax = 60;
