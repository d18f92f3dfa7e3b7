/** The bytes that ZooKeeper servers exchange, on the election port and on the quorum port. */
export {
  anonymousObserver,
  encodeInitialMessage,
  parseAddress,
  readInitialMessage,
} from "./initial-message.ts";
export { decodeNotification, encodeNotification, maxNotificationBytes, notificationStates } from "./notification.ts";
export {
  decodeForwardedRequest,
  decodeInt,
  decodeLearnerInfo,
  decodeRevalidateResponse,
  decodeTouchedSessions,
  encodeForwardedRequest,
  encodeInt,
  encodeLearnerInfo,
  encodeRevalidateResponse,
  encodeTouchedSessions,
  type TouchedSession,
  zabProtocolVersion,
} from "./payloads.ts";
export { encodeQuorumPacket, getPacketName, packetType, type QuorumPacket } from "./quorum-packet.ts";
export { QuorumStream } from "./quorum-stream.ts";
