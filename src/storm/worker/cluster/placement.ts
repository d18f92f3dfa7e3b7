/**
 * Reads from an assignment what one worker needs: its executors, and the other workers with their addresses and tasks.
 * This code is pure.
 */
import { defineError, exitCodes } from "../../../platform/base/index.ts";
import type { Assignment } from "../../../platform/wire/thrift/index.ts";
import { formatAddress } from "../../../runtime/index.ts";
import type { ExecutorRange } from "../../executor/index.ts";

/** A worker's place: a supervisor's id and one of its ports. */
export interface Slot {
  readonly node: string;
  readonly port: number;
}

export type Placement = Readonly<ReturnType<typeof computePlacement>>;

/** Throws SL-PEER-NUMBER. */
export function computePlacement(assignment: Assignment, own: Slot) {
  const slots = new Map<number, string>();
  const tasks = new Map<number, number[]>();
  const addresses = new Map<number, string>();
  const executors: ExecutorRange[] = [];
  for (const [[first = 0, last = 0], { node, port: ports }] of assignment.executor_node_port) {
    for (const port of ports) {
      const number = toPeerNumber({ node, port });
      const slot = `${node}:${port}`;
      const other = slots.get(number) ?? slot;
      if (other !== slot) throw peerNumberClashError(slot, other);
      slots.set(number, slot);
      addresses.set(number, toTcpAddress(assignment.node_host.get(node) ?? node, port));
      const tasksHere = tasks.get(number) ?? [];
      tasks.set(number, tasksHere);
      for (let taskId = first; taskId <= last; taskId++) tasksHere.push(taskId);
      if (node === own.node && port === own.port) executors.push([first, last]);
    }
  }
  for (const tasksHere of tasks.values()) tasksHere.sort((a, b) => a - b);
  return {
    /** The host name of this worker's node in the assignment. */
    host: assignment.node_host.get(own.node) ?? own.node,
    /** This worker's executors, sorted by task id. Empty if the slot is no longer assigned. */
    executors: executors.sort(([a], [b]) => a - b),
    /** The tasks of every worker, by the workers' numbers. */
    tasks,
    /** The address `tcp://host:port` of every worker, by number. */
    addresses,
  };
}

/**
 * Returns a worker's number on the wire. All peers compute the same number, even after a reassignment:
 * 31 bits of FNV-1a over `node:port`, which V8 keeps as a small integer.
 */
export function toPeerNumber({ node, port }: Slot): number {
  let hash = 0x811c9dc5;
  for (const byte of Buffer.from(`${node}:${port}`)) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash >>> 1;
}

/** Counts the topology's workers that share the machine of this one, itself included. */
export function countWorkersOnHost({ addresses }: Placement, worker: number): number {
  const parseHost = (address = ""): string => address.replace(/:\d+$/, "").replace(/\/\/127\..*/, "//localhost");
  return [...addresses.values()].filter((address) => parseHost(address) === parseHost(addresses.get(worker))).length;
}

export function hasSameExecutors(a: readonly ExecutorRange[], b: readonly ExecutorRange[]): boolean {
  return a.length === b.length && a.every(([first, last], index) => first === b[index]?.[0] && last === b[index]?.[1]);
}

export function toTcpAddress(host: string, port: number): string {
  return `tcp://${formatAddress(host, port)}`;
}

const peerNumberClashError = defineError({
  code: "SL-PEER-NUMBER",
  meaning: {
    en: "Two workers of a topology have the same number, which is a hash of their node and port.",
    zh: "topology 的两个 worker 编号相同；编号由节点和端口算出。",
  },
  hint: {
    en: "change a slot port of one of the two supervisors, or rebalance the topology",
    zh: "请修改其中一个 supervisor 的 slot 端口，或对 topology 执行 rebalance",
  },
  exitCode: exitCodes.conflict,
  describe: (slot: string, other: string) => ({
    what: {
      en: `the workers at ${slot} and ${other} have the same number`,
      zh: `${slot} 和 ${other} 上的 worker 编号相同`,
    },
    why: {
      en: "a worker's number is a hash of its node and port, and these two hashes collide",
      zh: "worker 的编号是其节点和端口的哈希值，而这两个哈希值发生了冲突",
    },
  }),
});
