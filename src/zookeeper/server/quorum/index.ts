/** Runs a server as a member of an ensemble. */
export { formatConfigText } from "./ensemble.ts";
export { QuorumPeer, type QuorumPeerOptions } from "./quorum-peer.ts";
export type { ElectionStatus, ServerState, Vote } from "./vote.ts";
