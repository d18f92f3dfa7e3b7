/** Defines the context and the progress events for taking and restoring a savepoint. */
import type { Runtime } from "../../../runtime/index.ts";
import type { NimbusClient } from "../../client/index.ts";
import { TransactionalZnodes } from "../../cluster-state/index.ts";
import { getTransactionalSettings, type StormConf } from "../../conf/index.ts";
import type { TransactionalState } from "../../topology/index.ts";

export interface SavepointContext {
  readonly runtime: Runtime;
  readonly client: NimbusClient;
  /** The cluster's znodes below `transactional.zookeeper.root`. */
  readonly transactional: TransactionalState;
  /** Aborts the operation with an error. Do not pass this signal to the client, which is still needed for cleanup. */
  readonly signal: AbortSignal;
  readonly onProgress: (progress: SavepointProgress) => void;
}

export type SavepointProgress =
  /** These components are not at rest yet, or have not responded. */
  | { readonly step: "pausing"; readonly components: readonly string[] }
  /** The number of entries that the tasks have saved or loaded. */
  | { readonly step: "saving" | "loading"; readonly entries: number }
  /** The number of bytes transferred between the cluster and the file. */
  | { readonly step: "downloading" | "uploading"; readonly bytes: number; readonly totalBytes: number };

/** `conf` is the client's configuration, with ZooKeeper's address. The connection is opened on first use. */
export function openSavepointContext(
  context: Omit<SavepointContext, "transactional">,
  conf: StormConf,
): SavepointContext & AsyncDisposable {
  const transactional = new TransactionalZnodes(context.runtime, {
    ...getTransactionalSettings(conf),
    skipsSlowServers: true,
  });
  return { ...context, transactional, [Symbol.asyncDispose]: () => transactional.close() };
}
