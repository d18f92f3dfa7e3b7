/** ZooKeeper's wire format: the jute codec, the records and codes of the client protocol, and transactions. */

export { type ClientReplies, type MultiResult, readReply } from "./client-replies.ts";
export {
  type AddWatchMode,
  type ClientOp,
  type ClientRequest,
  type CreateRequest,
  encodeConnect,
  encodeRequest,
  findFixedXid,
  type MultiOperation,
  type MultiReadOperation,
  type WatcherType,
  type WatchPaths,
} from "./client-requests.ts";
export * from "./codes.ts";
export { defaultMaxBufferBytes, JuteError, JuteReader, JuteUnderflow, JuteWriter } from "./jute.ts";
export * from "./records.ts";
export * from "./server-requests.ts";
export {
  decodeProposal,
  encodeProposal,
  type Proposal,
  type SessionId,
  type Txn,
  type TxnHeader,
  type TxnOf,
  type Zxid,
} from "./txn.ts";
