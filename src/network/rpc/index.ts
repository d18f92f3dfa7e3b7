/** Serves and calls Storm's services over framed Thrift. */

export type { CallOptions } from "./client-connection.ts";
export { clusterIdKey, fetchClusterId } from "./cluster-id.ts";
export { type Calls, connectThrift, type ThriftClient } from "./connect.ts";
export type { CallerConnection } from "./incoming-call.ts";
export {
  hostsWithoutJavaKey,
  keepsProgressKey,
  newestOlderJavaKey,
  nodeSystemsKey,
  noJavaReasonKey,
  oldestJavaKey,
  ownNimbusKey,
  workerKindKey,
} from "./own-nimbus.ts";
export { encodeRefusedCall } from "./refused-call.ts";
export { type Handlers, serveThrift, type ThriftServer } from "./serve.ts";
export type { ServerLimits } from "./server-limits.ts";
