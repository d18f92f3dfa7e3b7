/** Reads and writes the data field of quorum packets, with a pair of functions for each packet type. */
import { JuteReader, JuteWriter } from "../jute.ts";

/** The data of FOLLOWERINFO and OBSERVERINFO: the server that joins. */
export interface LearnerInfo {
  readonly sid: bigint;
  readonly protocolVersion: number;
  readonly configVersion: bigint;
}

/** The protocol of ZooKeeper 3.4 and later. Older learners are refused. */
export const zabProtocolVersion = 0x10000;

export function encodeLearnerInfo(info: LearnerInfo): Buffer {
  return new JuteWriter(20).long(info.sid).int(info.protocolVersion).long(info.configVersion).take();
}

/** Servers before 3.5 send fewer fields; missing ones read as 0. */
export function decodeLearnerInfo(data: Buffer): LearnerInfo {
  const reader = new JuteReader(data);
  const sid = reader.long();
  const protocolVersion = reader.remaining >= 4 ? reader.int() : 0;
  const configVersion = reader.remaining >= 8 ? reader.long() : 0n;
  return { sid, protocolVersion, configVersion };
}

/**
 * Encodes the data of LEADERINFO (the protocol version) or ACKEPOCH (the learner's current epoch, or −1 if it had
 * already accepted the new epoch).
 */
export function encodeInt(value: number): Buffer {
  return new JuteWriter(4).int(value).take();
}

export function decodeInt(data: Buffer): number {
  return new JuteReader(data).int();
}

/** A session and its timeout, as in PING replies and REVALIDATE requests. */
export interface TouchedSession {
  readonly sessionId: bigint;
  readonly timeoutMs: number;
}

const touchedBytes = 12;

export function encodeTouchedSessions(sessions: Iterable<TouchedSession>): Buffer {
  const writer = new JuteWriter();
  for (const session of sessions) writer.long(session.sessionId).int(session.timeoutMs);
  return writer.take();
}

export function decodeTouchedSessions(data: Buffer): TouchedSession[] {
  const reader = new JuteReader(data);
  const sessions: TouchedSession[] = [];
  while (reader.remaining >= touchedBytes) sessions.push({ sessionId: reader.long(), timeoutMs: reader.int() });
  return sessions;
}

export function encodeRevalidateResponse(sessionId: bigint, valid: boolean): Buffer {
  return new JuteWriter(9).long(sessionId).boolean(valid).take();
}

export function decodeRevalidateResponse(data: Buffer): { readonly sessionId: bigint; readonly valid: boolean } {
  const reader = new JuteReader(data);
  return { sessionId: reader.long(), valid: reader.boolean() };
}

/** The data of REQUEST: a client's write on its way to the leader. */
export interface ForwardedRequest {
  readonly sessionId: bigint;
  readonly cxid: number;
  readonly type: number;
  /** The client's bytes without their header. */
  readonly body: Buffer;
}

export function encodeForwardedRequest(request: ForwardedRequest): Buffer {
  const writer = new JuteWriter(16 + request.body.length);
  return writer.long(request.sessionId).int(request.cxid).int(request.type).raw(request.body).take();
}

export function decodeForwardedRequest(data: Buffer): ForwardedRequest {
  const reader = new JuteReader(data);
  return { sessionId: reader.long(), cxid: reader.int(), type: reader.int(), body: reader.rest() };
}
