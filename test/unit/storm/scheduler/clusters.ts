/** Builds small clusters for scheduler tests, and formats their schedules as text. */

import assert from "node:assert/strict";
import type { Text } from "../../../../src/platform/i18n/index.ts";
import type {
  ClusterSnapshot,
  ComponentDetails,
  ExistingWorker,
  SupervisorDetails,
  TopologyDetails,
} from "../../../../src/storm/scheduler/index.ts";
import type { Schedule } from "../../../../src/storm/scheduler/snapshot.ts";
import { topologyDefaults } from "../../../../src/storm/topology/index.ts";

export const noAssignments: ReadonlyMap<string, readonly ExistingWorker[]> = new Map();

/** `ports` is the number of ports, from 6700 on. */
export function supervisor(id: string, ports: number, more: Partial<SupervisorDetails> = {}): SupervisorDetails {
  const resources = { "memory.mb": 4096, "cpu.pcore.percent": 400 };
  return { id, host: `host-${id}`, ports: Array.from({ length: ports }, (_, i) => 6700 + i), resources, ...more };
}

/** Makes a chain of components with these numbers of executors, each with one task. */
export function topology(
  id: string,
  numWorkers: number,
  parallelism: readonly number[],
  more: Partial<TopologyDetails> = {},
): TopologyDetails {
  let task = 1;
  const components = parallelism.map((count, index): ComponentDetails => {
    const executors = Array.from({ length: count }, () => [task, task++] as const);
    const inputs = index === 0 ? [] : [{ componentId: toLetter(index - 1), shuffle: true }];
    return { id: toLetter(index), kind: index === 0 ? "spout" : "bolt", executors, inputs, conf: {} };
  });
  const conf = {
    ...topologyDefaults,
    "topology.component.resources.onheap.memory.mb": 128,
    "topology.component.cpu.pcore.percent": 10,
    "topology.worker.max.heap.size.mb": 768,
  };
  return { id, name: id, owner: "ann", numWorkers, components, conf, launchTimeSecs: 0, ...more };
}

/** Returns the snapshot for the next round. */
export function applySchedule(snapshot: ClusterSnapshot, { assignments }: Schedule): ClusterSnapshot {
  return { supervisors: snapshot.supervisors, topologies: snapshot.topologies, assignments };
}

/** Shows each topology in one line: its status, then each worker with its executors. */
export function formatSchedule({ assignments, status }: Schedule): string {
  return [...status]
    .map(([id, { message }]) => {
      const workers = (assignments.get(id) ?? []).map(
        ({ slot, executors }) => `  ${slot.node}:${slot.port} ${executors.map(formatRange).join(" ")}\n`,
      );
      assertTranslated(message);
      return `${id}: ${message.en}\n${workers.join("")}`;
    })
    .join("");
}

function formatRange([first, last]: readonly [number, number]): string {
  return first === last ? `${first}` : `${first}-${last}`;
}

function toLetter(index: number): string {
  return String.fromCharCode(97 + index);
}

/** The Chinese status must have the same numbers as the English one. */
function assertTranslated({ en, zh }: Text): void {
  const listNumbers = (text: string) => (text.match(/\d+/g) ?? []).sort();
  assert.match(zh, /\p{Script=Han}/u);
  assert.deepEqual(listNumbers(zh), listNumbers(en));
}
