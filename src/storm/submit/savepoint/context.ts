/** Defines what taking and restoring a savepoint need, and what they report. */
import type { Runtime } from "../../../runtime/index.ts";
import type { NimbusClient } from "../../client/index.ts";
import { TransactionalZnodes } from "../../cluster-state/index.ts";
import { getTransactionalSettings, type StormConf } from "../../conf/index.ts";
import type { TransactionalState } from "../../topology/index.ts";

export interface SavepointContext {
  readonly runtime: Runtime;
  readonly client: NimbusClient;
  /** The cluster's nodes below `transactional.zookeeper.root`. */
  readonly transactional: TransactionalState;
  /** Ends the work with an error. The client must not have this signal, since it cleans up afterwards. */
  readonly signal: AbortSignal;
  readonly onProgress: (progress: SavepointProgress) => void;
}

export type SavepointProgress =
  /** These components are not at rest yet, or have not answered. */
  | { readonly step: "pausing"; readonly components: readonly string[] }
  /** The tasks have saved or loaded so many entries. */
  | { readonly step: "saving" | "loading"; readonly entries: number }
  /** So much has gone from the cluster into the file, or the other way. */
  | { readonly step: "downloading" | "uploading"; readonly bytes: number; readonly totalBytes: number };

/** `conf`: the client's, which says where ZooKeeper is. It connects when it is first used. */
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
