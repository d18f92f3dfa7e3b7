/**
 * On the election port, servers send each other their votes. The layout is format version 2 of ZooKeeper's
 * FastLeaderElection: 48 bytes and the configuration's text. The shorter forms of older servers can be read, too.
 */

/** A state is encoded as its index in this list. */
export const notificationStates = ["LOOKING", "FOLLOWING", "LEADING", "OBSERVING"] as const;

export interface NotificationMessage {
  /** An index of `notificationStates`. */
  readonly state: number;
  readonly leader: bigint;
  readonly zxid: bigint;
  readonly electionEpoch: bigint;
  readonly peerEpoch: bigint;
  /** storm-lab writes 2. Version 1 has no configuration; 0 stands for the forms without this field. */
  readonly version: number;
  /** The lines `server.N=…` and `version=<hex>`; empty when the sender's form has none. */
  readonly config: string;
}

/** The maximum notification size. A larger frame closes the connection. */
export const maxNotificationBytes = 524_288;

const formatVersion = 2;
const fixedBytes = 44;

/** Returns the message with its length in front. */
export function encodeNotification(message: Omit<NotificationMessage, "version">): Uint8Array {
  const config = new TextEncoder().encode(message.config);
  const bytes = new Uint8Array(4 + fixedBytes + config.length);
  const view = new DataView(bytes.buffer);
  view.setInt32(0, fixedBytes + config.length);
  view.setInt32(4, message.state);
  view.setBigInt64(8, message.leader);
  view.setBigInt64(16, message.zxid);
  view.setBigInt64(24, message.electionEpoch);
  view.setBigInt64(32, message.peerEpoch);
  view.setInt32(40, formatVersion);
  view.setInt32(44, config.length);
  bytes.set(config, 48);
  return bytes;
}

/** Decodes a payload without its length prefix. Returns null if it is malformed; ZooKeeper ignores such messages. */
export function decodeNotification(payload: Uint8Array): NotificationMessage | null {
  if (payload.length < 28) return null;
  const view = new DataView(payload.buffer, payload.byteOffset, payload.length);
  const zxid = view.getBigInt64(12);
  const common = {
    state: view.getInt32(0),
    leader: view.getBigInt64(4),
    zxid,
    electionEpoch: view.getBigInt64(20),
  };
  if (payload.length < 40) return { ...common, peerEpoch: BigInt.asUintN(32, zxid >> 32n), version: 0, config: "" };
  const peerEpoch = view.getBigInt64(28);
  if (payload.length < 44) return { ...common, peerEpoch, version: 0, config: "" };
  const version = view.getInt32(36);
  if (version < 2) return { ...common, peerEpoch, version, config: "" };
  const length = view.getInt32(40);
  if (length < 0 || length > payload.length - fixedBytes) return null;
  const config = new TextDecoder().decode(payload.subarray(fixedBytes, fixedBytes + length));
  return { ...common, peerEpoch, version, config };
}
