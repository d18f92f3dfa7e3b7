/** Calls the ports of a cluster, storm-lab's or Apache Storm's, with types. */
export { type BlobDownload, downloadBlob } from "./blob-download.ts";
export { keepBlob } from "./blob-upload.ts";
export { benchmarkDRPC, type DRPCBenchmarkReport } from "./drpc-benchmark.ts";
export {
  DRPCClient,
  type DRPCClientOptions,
  type DRPCServerAddress,
  drpcPort,
  drpcServersOf,
  type ExecuteOptions,
} from "./drpc-client.ts";
export { type DRPCCounts, drpcCounts } from "./drpc-counts.ts";
export { type Engine, engineOf, hasJavaWorkers, javaEngineOf } from "./engine.ts";
export { type UploadProgress, uploadFile } from "./file-upload.ts";
export { exchangeHttp } from "./http-exchange.ts";
export { type LeaderAddress, type NimbusCalls, NimbusClient, type NimbusClientOptions } from "./nimbus-client.ts";
export { edgeKey, Rates, shortNumber } from "./rates.ts";
export type * from "./ui-answers.ts";
export {
  type AskOptions,
  getRefusalStatus,
  UiClient,
  type UiClientOptions,
  type UiLogText,
  uiPath,
} from "./ui-client.ts";
export type { UiEventStream, UiStreamListener } from "./ui-event-stream.ts";
export { emptyUiPicture, pictureAfter, type UiPicture, type UiPicturedTopology } from "./ui-picture.ts";
