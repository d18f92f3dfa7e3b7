/** Describes one migration: the cluster, its old and new engine, and access to its daemons and its state. */
import { NimbusClient } from "../../src/storm/client/index.ts";
import { type ClusterState, openClusterState, TransactionalZnodes } from "../../src/storm/cluster-state/index.ts";
import { getTransactionalSettings, getZooKeeperSettings } from "../../src/storm/conf/index.ts";
import type { JavaEvent } from "../../src/storm/java/index.ts";
import type { SubmitEvent } from "../../src/storm/submit/index.ts";
import type { TransactionalState } from "../../src/storm/topology/index.ts";
import {
  type ClusterFile,
  type ClusterLayout,
  type ClusterSpec,
  converge,
  createSite,
  type ProvisionContext,
  prepareClient,
  type Site,
  type UpCallbacks,
  type UpOptions,
  type UpResult,
} from "../index.ts";
import type { MigrationStore } from "./migration-store.ts";

export type Engine = ClusterSpec["engine"];

export const titles: Readonly<Record<Engine, string>> = { "storm-lab": "storm-lab", "apache-storm": "Apache Storm" };

/** The progress callbacks of a migration. */
export interface MigrationProgress {
  /**
   * Callbacks for the migration's `up` runs. The migration's other steps use the same signal and progress callbacks.
   */
  readonly up: UpCallbacks;
  /** Called after each `up` run. */
  onUp(result: UpResult): void;
  /** Called while Apache Storm is installed and uploaded for Java topologies. */
  onJavaEvent(event: JavaEvent): void;
  /** Called while a topology is prepared for Apache Storm. */
  onSubmitEvent(event: SubmitEvent): void;
}

/** The operations that a migration performs on the cluster's processes. */
export interface ClusterOperations {
  /** The site of the cluster before the migration. */
  readonly site: Pick<Site, "installsProgram" | "list" | "start" | "stop" | "changeEngine">;
  /** Brings the cluster to the state in `file`. */
  converge(file: ClusterFile, options: UpOptions): Promise<void>;
  /** Opens the cluster with the current storm.yaml of its clients. */
  connect(): Promise<ClusterConnection>;
}

export interface Migration {
  readonly progress: MigrationProgress;
  readonly operations: ClusterOperations;
  readonly context: ProvisionContext;
  readonly name: string;
  /** The cluster before the migration. */
  readonly layout: ClusterLayout;
  /** The engine that has written the state on the nodes. */
  readonly from: Engine;
  readonly to: Engine;
  /** The cluster after the migration. */
  readonly desiredLayout: ClusterLayout;
  /** The cluster.yaml before the migration. */
  readonly formerFile: ClusterFile;
  readonly clusterFile: ClusterFile;
  readonly kept: MigrationStore;
  /** How long pending tuples may take to finish. Default: each topology's message timeout. */
  readonly waitSecs: number | undefined;
  /** False means that states and positions stay where they are. */
  readonly takesSavepoints: boolean;
  /** Whether a topology is allowed to lose its in-memory state. */
  readonly acceptsStateLoss: boolean;
  /** The database to move SQLite states into. Undefined means that they stay in SQLite. */
  readonly stateDatabase: string | undefined;
}

export interface ClusterConnection extends AsyncDisposable {
  readonly client: NimbusClient;
  /** A client for cleanup, whose calls are not aborted by an interrupt. */
  readonly cleanupClient: NimbusClient;
  readonly state: ClusterState;
  readonly transactional: TransactionalState;
}

export function createOperations(
  context: ProvisionContext,
  layout: ClusterLayout,
  progress: MigrationProgress,
): ClusterOperations {
  return {
    site: createSite(context, layout),
    converge: async (file, options) =>
      progress.onUp(await converge(context, layout.spec.name, file, options, progress.up)),
    connect: () => connect(context, layout, progress.up),
  };
}

async function connect(
  context: ProvisionContext,
  layout: ClusterLayout,
  { signal, onWarning }: UpCallbacks,
): Promise<ClusterConnection> {
  const { runtime } = context;
  const conf = await prepareClient(context, layout, onWarning);
  const client = new NimbusClient({ runtime, conf, signal });
  const state = openClusterState(runtime, { ...getZooKeeperSettings(conf), connectionTimeoutMs: connectionTimeoutMs });
  const cleanupClient = new NimbusClient({ runtime, conf });
  const transactional = new TransactionalZnodes(runtime, { ...getTransactionalSettings(conf), connectionTimeoutMs });
  return {
    client,
    cleanupClient,
    state,
    transactional,
    async [Symbol.asyncDispose]() {
      await Promise.all([client.close(), cleanupClient.close(), state.close(), transactional.close()]);
    },
  };
}

/** Newly started ZooKeeper servers must elect a leader first, and Apache's servers start slowly. */
const connectionTimeoutMs = 60_000;
