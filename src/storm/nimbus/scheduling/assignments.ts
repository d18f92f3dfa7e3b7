/** Turns a scheduler's decision into the Assignment that all daemons read, and compares assignments. */

import type { Assignment, NodeInfo, WorkerResources } from "../../../platform/wire/thrift/index.ts";
import type { AssignedWorker } from "../../scheduler/index.ts";
import { formatExecutor } from "../heartbeats.ts";
import { formatSlotName, getPort } from "../stats/executor-heartbeats.ts";
import type { Executor } from "../system-topology.ts";
import { listWorkers } from "./cluster-view.ts";

export interface AssignmentInput {
  readonly workers: readonly AssignedWorker[];
  readonly before: Assignment | null;
  readonly findHost: (node: string) => string | undefined;
  readonly nowSecs: number;
  readonly codeDirectory: string;
  readonly owner: string | undefined;
}

/**
 * An executor keeps its start time only if its worker's executors are unchanged, because otherwise the worker restarts.
 */
export function buildAssignment({
  workers,
  before,
  findHost,
  nowSecs,
  codeDirectory,
  owner,
}: AssignmentInput): Assignment {
  const unchanged = new Set(before === null ? [] : listWorkerSignatures(before));
  const starts = new Map(
    (before?.executor_start_time_secs ?? []).map(([[first = 0, last = 0], secs]) => [
      formatExecutor([first, last]),
      secs,
    ]),
  );
  const placed = workers
    .flatMap((worker) => worker.executors.map((executor) => ({ executor, worker })))
    .sort((a, b) => a.executor[0] - b.executor[0]);
  const getStartSecs = (executor: Executor, worker: AssignedWorker): number => {
    const start = starts.get(formatExecutor(executor));
    return start !== undefined && unchanged.has(toSignature(worker.slot, worker.executors)) ? start : nowSecs;
  };
  const nodes = [...new Set(workers.map(({ slot }) => slot.node))].sort();
  return {
    master_code_dir: codeDirectory,
    node_host: new Map(nodes.map((node) => [node, findHost(node) ?? before?.node_host.get(node) ?? node])),
    executor_node_port: placed.map(({ executor, worker }) => [executor, toNodeInfo(worker)]),
    executor_start_time_secs: placed.map(({ executor, worker }) => [executor, getStartSecs(executor, worker)]),
    worker_resources: workers.map((worker) => [toNodeInfo(worker), toWorkerResources(worker)]),
    total_shared_off_heap: new Map(),
    ...(owner === undefined ? {} : { owner }),
  };
}

/** Compares two assignments, ignoring the order of entries. */
export function isSameAssignment(a: Assignment, b: Assignment): boolean {
  return canonicalize(a) === canonicalize(b);
}

/** Returns the supervisors that must be notified of the change. */
export function findChangedNodes(before: Assignment | null, after: Assignment | null): Set<string> {
  const had = new Set(before === null ? [] : listWorkerSignatures(before));
  const has = new Set(after === null ? [] : listWorkerSignatures(after));
  const different = [...[...had].filter((each) => !has.has(each)), ...[...has].filter((each) => !had.has(each))];
  return new Set(different.map((each) => (JSON.parse(each) as [string])[0]));
}

/** Returns a text such as `6700 and 6701 on node1`, for the log. */
export function describeAssignment({ executor_node_port, node_host }: Assignment): string {
  const ports = new Map<string, Set<number>>();
  for (const [, slot] of executor_node_port) {
    const host = node_host.get(slot.node) ?? slot.node;
    ports.set(host, (ports.get(host) ?? new Set()).add(getPort(slot)));
  }
  const hostPorts = [...ports].map(([host, each]) => `${host} ${[...each].sort((a, b) => a - b).join(" ")}`).sort();
  return hostPorts.length === 0 ? "no slot" : hostPorts.join(", ");
}

function listWorkerSignatures(assignment: Assignment): string[] {
  return listWorkers(assignment).map(({ slot, executors }) => toSignature(slot, executors));
}

function toSignature({ node, port }: { readonly node: string; readonly port: number }, executors: readonly Executor[]) {
  return JSON.stringify([node, port, ...executors.map(formatExecutor).sort()]);
}

function toNodeInfo({ slot }: AssignedWorker): NodeInfo {
  return { node: slot.node, port: new Set([slot.port]) };
}

function toWorkerResources({ resources }: AssignedWorker): WorkerResources {
  return {
    mem_on_heap: resources.memOnHeap,
    mem_off_heap: resources.memOffHeap,
    cpu: resources.cpu,
    shared_mem_on_heap: resources.sharedMemOnHeap,
    shared_mem_off_heap: resources.sharedMemOffHeap,
    resources: new Map(Object.entries(resources.resources)),
    shared_resources: new Map(),
  };
}

function canonicalize(assignment: Assignment): string {
  const { node_host, executor_node_port, executor_start_time_secs, worker_resources, owner } = assignment;
  const sortEntries = (entries: readonly unknown[]) => entries.map((entry) => JSON.stringify(entry)).sort();
  const formatSlot = (info: NodeInfo) => formatSlotName(info.node, getPort(info));
  return JSON.stringify([
    sortEntries([...node_host]),
    sortEntries(executor_node_port.map(([executor, info]) => [executor, formatSlot(info)])),
    sortEntries([...executor_start_time_secs]),
    sortEntries(
      worker_resources.map(([info, { mem_on_heap, mem_off_heap, cpu }]) => [
        formatSlot(info),
        mem_on_heap,
        mem_off_heap,
        cpu,
      ]),
    ),
    owner ?? null,
  ]);
}
