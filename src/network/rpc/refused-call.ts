/**
 * Rejects the first call of a client that is not on the allow list. Stock clients show the message of a
 * TApplicationException.
 */

import {
  type MessageHead,
  messageType,
  readMessageHead,
  ThriftReader,
  ThriftWriter,
  writeApplicationException,
  writeMessageHead,
} from "../../platform/wire/thrift/index.ts";
import { describeRefusal, type Refusal } from "../../runtime/index.ts";

const frameHeadBytes = 4;

/** Encodes the rejection for the first bytes of a connection. Returns null unless they contain a full call header. */
export function encodeRefusedCall(request: Buffer, refusal: Refusal): Uint8Array | null {
  const head = readHead(request);
  if (head === null) return null;
  const writer = new ThriftWriter();
  writer.i32(0);
  writeMessageHead(writer, messageType.exception, head.name, head.sequenceId);
  writeApplicationException(writer, "UNKNOWN", describeRefusal(refusal).en);
  writer.patchI32(0, writer.length - frameHeadBytes);
  return writer.flush(0);
}

function readHead(request: Buffer): MessageHead | null {
  const reader = new ThriftReader();
  reader.reset(request.subarray(frameHeadBytes));
  try {
    return readMessageHead(reader);
  } catch {
    return null;
  }
}
