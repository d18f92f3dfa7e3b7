/**
 * Exports the components that serve DRPC calls in a topology, and LocalDRPC, which replaces the server in local runs.
 */
export { DRPCSpout } from "./drpc-spout.ts";
export { KeyedFairBolt } from "./keyed-fair-bolt.ts";
export {
  type LinearBolt,
  LinearDRPCInputDeclarer,
  LinearDRPCTopologyBuilder,
} from "./linear-drpc-topology-builder.ts";
export { LocalDRPC, type LocalDRPCOptions } from "./local-drpc.ts";
export { ResultSenders } from "./result-senders.ts";
export { ReturnResults } from "./return-results.ts";
