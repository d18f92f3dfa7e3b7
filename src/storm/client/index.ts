/** Exports typed clients for the daemons of a storm-lab or Apache Storm cluster. */
export { type BlobDownload, downloadBlob } from "./blob-download.ts";
export {
  discardBlobs,
  hasLocalBlobStore,
  listBlobKeys,
  listBlobs,
  listMissingBlobs,
  openBlobMeta,
  parseAcl,
  writeBlob,
} from "./blob-store.ts";
export { keepBlob } from "./blob-upload.ts";
export { clusterEventTexts } from "./cluster-events.ts";
export { benchmarkDRPC, type DRPCBenchmarkReport } from "./drpc-benchmark.ts";
export { callFunction } from "./drpc-call.ts";
export {
  DRPCClient,
  type DRPCClientOptions,
  type DRPCServerAddress,
  drpcPort,
  drpcProxyVariable,
  type ExecuteOptions,
  listDrpcServers,
} from "./drpc-client.ts";
export { type DRPCCounts, fetchDrpcCounts } from "./drpc-counts.ts";
export { listDrpcFunctions } from "./drpc-functions.ts";
export { openDrpcProxy } from "./drpc-proxy.ts";
export { completesTestCall, fetchDrpcStatus, isServed } from "./drpc-status.ts";
export {
  detectEngine,
  type Engine,
  fetchClusterConf,
  fetchJavaEngineInfo,
  fetchNodeSystems,
  hasJavaWorkers,
  isOutdatedCluster,
} from "./engine.ts";
export { type UploadProgress, uploadFile } from "./file-upload.ts";
export { exchangeHttp } from "./http-exchange.ts";
export { listTridentNodes } from "./java-labels.ts";
export { getField, type JavaValue, listItems, listReachable, listStrings, parseJavaObject } from "./java-objects.ts";
export {
  ComponentNameCache,
  fetchComponentNames,
  nameComponents,
} from "./name-components.ts";
export { type LeaderAddress, type NimbusCalls, NimbusClient, type NimbusClientOptions } from "./nimbus-client.ts";
export { translateException } from "./nimbus-exceptions.ts";
export { requireOnlyTopology } from "./only-topology.ts";
export { formatShortNumber, getEdgeKey, Rates } from "./rates.ts";
export { findNodeName, formatSlot, type NamedNode } from "./slot-names.ts";
export {
  buildUiPath,
  UiClient,
  type UiClientOptions,
  type UiLogText,
  type UiRequestOptions,
} from "./ui-client.ts";
export type { UiEventStream, UiStreamListener } from "./ui-event-stream.ts";
export type * from "./ui-responses.ts";
export { applyClusterEvent, emptyUiSnapshot, type UiSnapshot, type UiSnapshotTopology } from "./ui-snapshot.ts";
export { getFirstVersion, stormSupports, zooKeeperSupports } from "./versions.ts";
