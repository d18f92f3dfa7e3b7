/** These components answer DRPC calls inside a topology. LocalDRPC does so without a server. */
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
