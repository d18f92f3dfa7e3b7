/**
 * Writes what follows the reply header of a write. It depends only on the operation and the result of its transaction.
 */
import { errorCode, type JuteWriter, opCode, type Stat, writeStat } from "../../../platform/wire/zookeeper/index.ts";
import type { ApplyResult } from "../tree/data-tree.ts";

/** Returns the error for the reply header. A failed multi has its errors only in its parts. */
export function getHeaderError(result: ApplyResult): number {
  return result.parts === null ? result.error : errorCode.ok;
}

export function writeResult(writer: JuteWriter, requestType: number, result: ApplyResult): void {
  switch (requestType) {
    case opCode.create:
      writer.ustring(result.path);
      return;
    case opCode.create2:
    case opCode.createContainer:
    case opCode.createTtl:
      writer.ustring(result.path);
      writeResultStat(writer, result.stat);
      return;
    case opCode.setData:
    case opCode.setAcl:
      writeResultStat(writer, result.stat);
      return;
    case opCode.multi:
      writeParts(writer, result.parts ?? []);
      return;
  }
}

function writeResultStat(writer: JuteWriter, stat: Stat | null): void {
  if (stat !== null) writeStat(writer, stat);
}

function writeParts(writer: JuteWriter, parts: readonly ApplyResult[]): void {
  for (const part of parts) {
    if (part.type === opCode.error) {
      writePartHeader(writer, opCode.error, part.error);
      writer.int(part.error);
    } else {
      writePartHeader(writer, toReplyType(part.type), errorCode.ok);
      writeResult(writer, part.type, part);
    }
  }
  writeEndOfParts(writer);
}

/** Containers and TTL nodes get the same reply as create2. */
function toReplyType(type: number): number {
  return type === opCode.createContainer || type === opCode.createTtl ? opCode.create2 : type;
}

export function writePartHeader(writer: JuteWriter, type: number, error: number): void {
  writer.int(type).boolean(false).int(error);
}

export function writeEndOfParts(writer: JuteWriter): void {
  writer.int(-1).boolean(true).int(-1);
}
