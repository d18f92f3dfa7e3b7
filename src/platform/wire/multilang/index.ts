/**
 * Storm's multilang protocol, by which a spout or bolt can be a process in any language: its messages and their bytes.
 */
import type { Codec } from "./codec.ts";

export { type Codec, MalformedMessageError, type MessageReader, type MessageWriter } from "./codec.ts";
export { jsonCodec } from "./json.ts";
export {
  type ChildMessage,
  type Handshake,
  type HandshakeContext,
  type HandshakeGrouping,
  heartbeatStream,
  logLevels,
  type SpoutCommand,
  type TupleMessage,
} from "./messages.ts";

/** Loads MessagePack only when it is used. */
export async function loadMsgpackCodec(): Promise<Codec> {
  return (await import("./msgpack.ts")).msgpackCodec;
}
