/** Defines the contexts and the events of drains and savepoints. */
import type { Text } from "../../platform/i18n/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { NimbusClient } from "../client/index.ts";
import { TransactionalZnodes } from "../cluster-state/index.ts";
import { getTransactionalSettings, type StormConf } from "../conf/index.ts";
import type { TransactionalState } from "../topology/index.ts";

export interface DrainContext {
  readonly runtime: Runtime;
  readonly client: NimbusClient;
  /** Without it, a TypeScript topology is judged by its statistics, like a Java topology. */
  readonly savepoints?: SavepointContext | undefined;
  readonly signal: AbortSignal;
  readonly onEvent: (event: DrainEvent) => void;
}

export type DrainEvent =
  /** The topology is finishing its pending tuples before its workers are stopped. */
  | { readonly type: "draining"; readonly name: string }
  /** It still had pending tuples when that time ran out. */
  | { readonly type: "undrained"; readonly name: string }
  | { readonly type: "warning"; readonly text: Text };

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
