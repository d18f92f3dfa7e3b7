/** Deliberate cluster bugs. The test plants each one in the running code, and the simulation must detect it. */

import type { Assignment } from "../../../../src/platform/wire/thrift/index.ts";
import { ClusterState } from "../../../../src/storm/cluster-state/index.ts";
import { BlacklistScheduler } from "../../../../src/storm/scheduler/index.ts";

export interface PlantedBug {
  readonly name: string;
  /** The invariant that the bug must violate. */
  readonly breaks: string;
  /** Puts the bug into the code, and returns a function that removes it. */
  readonly plant: () => () => void;
}

export const plantedBugs: readonly PlantedBug[] = [
  {
    name: "a nimbus that writes without the fence",
    breaks: "one-writer",
    plant: () => replace(ClusterState, "createLeaderWrites", withoutFence),
  },
  {
    name: "a scheduler that assigns one slot twice",
    breaks: "one-owner-per-slot",
    plant: () => replace(BlacklistScheduler, "schedule", assignSlotTwice),
  },
  {
    name: "supervisors and workers that use stale assignments",
    breaks: "killed-stays-killed",
    plant: plantOldAssignments,
  },
  {
    name: "a nimbus that does not clean up",
    breaks: "nothing-left",
    plant: () => replace(ClusterState, "createLeaderWrites", withoutCleaning),
  },
  {
    name: "a nimbus that accepts a topology and does not store it",
    breaks: "responses-match-state",
    plant: plantForgetting,
  },
];

type Class<T> = { readonly prototype: T };
type Method<T, K extends keyof T> = T[K] extends (...args: infer A) => infer R ? (this: T, ...args: A) => R : never;

function replace<T, K extends keyof T>(of: Class<T>, name: K, wrap: (inner: Method<T, K>) => Method<T, K>): () => void {
  const inner = of.prototype[name];
  of.prototype[name] = wrap(inner as Method<T, K>) as T[K];
  return () => {
    of.prototype[name] = inner;
  };
}

/** Writes with any session, even when the leader's own node is gone. */
function withoutFence(inner: Method<ClusterState, "createLeaderWrites">): Method<ClusterState, "createLeaderWrites"> {
  return function () {
    return inner.call(this, { barrier: undefined } as never);
  };
}

function withoutCleaning(
  inner: Method<ClusterState, "createLeaderWrites">,
): Method<ClusterState, "createLeaderWrites"> {
  return function (leadership) {
    const doNothing = () => Promise.resolve();
    return Object.assign(inner.call(this, leadership), { removeWorkerData: doNothing, removeBlob: doNothing });
  };
}

/** Plants a bug: a topology whose name was used before is accepted, but not stored. */
function plantForgetting(): () => void {
  let seen = new Set<string>();
  return replace(
    ClusterState,
    "createLeaderWrites",
    (inner) =>
      function (leadership) {
        const writes = inner.call(this, leadership);
        const { createStorm } = writes;
        const createOrForget: typeof createStorm = (id, base) => {
          // Topology number 1 means that a new simulated cluster has started.
          if (/-1-\d+$/.test(id)) seen = new Set();
          if (seen.has(base.name)) return Promise.resolve(true);
          seen.add(base.name);
          return createStorm.call(writes, id, base);
        };
        return Object.assign(writes, { createStorm: createOrForget });
      },
  );
}

function assignSlotTwice(inner: Method<BlacklistScheduler, "schedule">): Method<BlacklistScheduler, "schedule"> {
  return function (snapshot) {
    const schedule = inner.call(this, snapshot);
    const [first, second] = schedule.assignments;
    const slot = first?.[1][0]?.slot;
    const [moved, ...rest] = second?.[1] ?? [];
    if (second === undefined || slot === undefined || moved === undefined) return schedule;
    return { ...schedule, assignments: new Map([...schedule.assignments, [second[0], [{ ...moved, slot }, ...rest]]]) };
  };
}

/** Plants a bug: a nimbus that is not the leader never forgets an assignment that it has read. */
function plantOldAssignments(): () => void {
  const nimbuses = new WeakSet<ClusterState>();
  const remembered = new WeakMap<ClusterState, Map<string, Assignment>>();
  const getMemory = (state: ClusterState) => {
    const memory = remembered.get(state) ?? new Map<string, Assignment>();
    remembered.set(state, memory);
    return memory;
  };
  const undo = [
    replace(
      ClusterState,
      "joinLeaderLatch",
      (inner) =>
        function (options) {
          nimbuses.add(this);
          return inner.call(this, options);
        },
    ),
    replace(
      ClusterState,
      "getAssignments",
      (inner) =>
        async function (watch) {
          const found = await inner.call(this, watch);
          const memory = getMemory(this);
          for (const [id, assignment] of found) if (assignment !== null) memory.set(id, assignment);
          return nimbuses.has(this) ? found : new Map([...found, ...memory]);
        },
    ),
    replace(
      ClusterState,
      "getAssignment",
      (inner) =>
        async function (id, watch) {
          const found = await inner.call(this, id, watch);
          const memory = getMemory(this);
          if (found !== null) memory.set(id, found);
          return nimbuses.has(this) ? found : (memory.get(id) ?? null);
        },
    ),
  ];
  return () => {
    for (const each of undo) each();
  };
}
