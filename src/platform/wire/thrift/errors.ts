/** The Thrift codec has two errors: bytes that are no valid Thrift, and values that do not fit. */
import { StormLabError, truncateText } from "../../base/index.ts";

/** `where` is the struct and field, such as `StormBase.status`; "" where no struct has begun. */
export function thriftBytesError(where: string, detail: string): StormLabError {
  return new StormLabError({
    code: "SL-THRIFT-BYTES",
    what: `Bytes cannot be read as Thrift: ${where === "" ? "" : `${where}: `}${detail}.`,
    why: "The data is not in Thrift's binary protocol, or is incomplete.",
    hint: "Check which program wrote it. It must be compatible with Storm 2.8.",
  });
}

export function thriftValueError(where: string, detail: string): StormLabError {
  return new StormLabError({
    code: "SL-THRIFT-VALUE",
    what: `A value cannot be written as Thrift: ${where === "" ? "" : `${where}: `}${detail}.`,
    why: "The program made a value that its own description of Storm's structs does not allow.",
    hint: "This is a mistake in storm-lab. Report it with the command that led to it.",
  });
}

/** Shows any value in an error, shortened. */
export function describeValue(value: unknown): string {
  return truncateText(typeof value === "string" ? JSON.stringify(value) : String(value), shownLengthMax);
}

const shownLengthMax = 60;
