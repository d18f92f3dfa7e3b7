/**
 * The messages between the machine that controls a cluster and `storm-lab serve-node` on each host. They travel through
 * the Runtime's typed channel, as JSON lines on the standard streams.
 */

import { readJson, writeJson } from "../../src/platform/base/index.ts";
import { Channel, type Signal } from "../../src/runtime/index.ts";
import type { ServiceCalls, TopicRecord } from "../../src/services/servers.ts";
import type { DesiredFile } from "../../src/software/index.ts";
import type { ProbeRequest, ProbeResponse } from "../../src/storm/topology/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import type { LaunchRecord } from "../machine/launch-daemon.ts";
import type { Plan, PlanStep } from "../plan/actions.ts";
import type { Observed } from "../plan/make-plan.ts";
import type { WatchedDaemon } from "../processes/daemon-watch.ts";
import type { ArchiveSharing } from "../processes/prepare-node-java.ts";
import type { LogSelection, NamedEntry } from "../processes/read-local-logs.ts";
import type { Expectation } from "../processes/verify.ts";
import type { ProcessRow, WorkerReport } from "../site/site.ts";

/** A request to a node. `layout` is the node's part of the cluster or, for `verify`, the whole cluster. */
export type NodeRequest = { readonly layout: ClusterLayout } & (
  | { readonly operation: "observe"; readonly files: readonly DesiredFile[]; readonly folders: readonly string[] }
  | { readonly operation: "up" | "down"; readonly plan: Plan }
  | { readonly operation: "verify"; readonly expectation: Expectation }
  | { readonly operation: "checkDaemons"; readonly watched: readonly WatchedDaemon[] }
  | { readonly operation: "list" }
  | ({ readonly operation: "logs" } & LogSelection)
  | { readonly operation: "results"; readonly topologyId: string }
  | { readonly operation: "examine"; readonly withFiles: boolean }
  | { readonly operation: "probe"; readonly address: string; readonly request: ProbeRequest }
  | { readonly operation: "service"; readonly method: keyof ServiceCalls; readonly args: readonly unknown[] }
  | {
      readonly operation: "send";
      readonly topic: string;
      readonly rate: number | null;
      readonly lines: readonly string[];
    }
  | { readonly operation: "read"; readonly topic: string; readonly follow: boolean }
  | { readonly operation: "java"; readonly sharing: ArchiveSharing }
  | { readonly operation: "engine"; readonly engine: ClusterSpec["engine"] }
  | { readonly operation: "requireRestartable" | "start" | "stop"; readonly rows: readonly ProcessRow[] }
  | { readonly operation: "signal"; readonly rows: readonly ProcessRow[]; readonly signal: Signal }
);

export interface NodeResponses {
  observe: SerializedObserved;
  up: readonly LaunchRecord[];
  down: null;
  verify: null;
  checkDaemons: readonly WatchedDaemon[];
  list: readonly ProcessRow[];
  logs: null;
  results: readonly WorkerReport[];
  /** Opaque here, because only the doctor interprets this value. */
  examine: unknown;
  probe: ProbeResponse;
  /** The return value of the called service method. */
  service: unknown;
  send: number;
  read: null;
  java: null;
  engine: null;
  requireRestartable: readonly never[];
  start: readonly string[];
  stop: readonly string[];
  signal: readonly string[];
}

/** What a request reports before its response. */
export type NodeEvent = { readonly step: PlanStep } | { readonly record: TopicRecord } | NamedEntry;

export interface NodeServer {
  /** `id` identifies the request in its events and in `cancel`. */
  handle(id: number, request: NodeRequest): Promise<unknown>;
  cancel(id: number): void;
}

export interface NodeClient {
  onEvent(id: number, event: NodeEvent): void;
  /** The server has answered every request that it began, and exits without reading another. */
  onIdle(): void;
}

/** Creates one end of the channel. `receive` takes each line from the other end, and ignores what a library prints. */
export function createLineChannel<Remote, Local extends object>(write: (line: string) => void, handlers: Local) {
  let deliver: (message: unknown) => void;
  const channel = new Channel<Remote, Local>({
    send: (message) => write(`${writeJson(message)}\n`),
    onMessage: (handler) => {
      deliver = handler;
    },
  });
  channel.listen(handlers);
  const receive = (line: string): void => {
    try {
      if (line.startsWith('{"stormLab":')) deliver(readJson(line));
    } catch (error) {
      // A process that is killed may leave half a line.
      channel.close(error);
    }
  };
  return { channel, receive };
}

/** Turns maps and sets into lists, since JSON has neither. */
export function serializeObserved({ running, workers, files, folders, software, ...plain }: Observed) {
  return {
    running: [...running],
    workers: [...workers],
    files: [...files],
    folders: [...folders],
    software: [...software],
    ...plain,
  };
}

type SerializedObserved = ReturnType<typeof serializeObserved>;

export function deserializeObserved({ folders, software, ...plain }: SerializedObserved): Observed {
  return {
    ...plain,
    running: new Map(plain.running),
    workers: new Map(plain.workers),
    files: new Map(plain.files),
    folders: new Set(folders),
    software: new Set(software),
  };
}
