/**
 * Keeps each stateful Java bolt attached to its stored state. Storm names a task's state `COMPONENT-TASKID`, and task
 * ids shift whenever a component is added, renamed or resized. This code is pure.
 */

import {
  getGroupingName,
  javaMemoryProvider,
  listStatefulBolts,
  type StormTopology,
} from "../../../../platform/wire/thrift/index.ts";
import { mapSubmittedTasks } from "../../../nimbus/index.ts";
import { isRenamed } from "../../../stateful/identity/index.ts";
import type { Conf } from "../../../topology/index.ts";
import type { JavaLoss } from "./java-loss.ts";

/** The task ids in the names of a bolt's states. */
export interface StoredBolt {
  readonly id: string;
  readonly firstTask: number;
  readonly tasks: number;
  /** How its inputs are divided among its tasks, such as `fields(word)`. Default: unknown. */
  readonly groupings?: readonly string[];
  /** True if the topology no longer has this bolt. Its ids are never used again, because its state is outdated. */
  readonly isDropped?: boolean;
}

/** What the cluster records about the states of one topology name. */
export interface BoltRecord {
  /** The state provider's class. */
  readonly provider: string;
  readonly bolts: readonly StoredBolt[];
}

export interface BoltFacts {
  readonly name: string;
  /** The bolts with the task ids that nimbus will give them. */
  readonly submitted: BoltRecord | null;
  /** The records of all topology names, including this one. */
  readonly records: ReadonlyMap<string, BoltRecord>;
}

const providerKey = "topology.state.provider";
const pinnedProvider = "stormlab.bridge.PinnedStateProvider";

/** Returns null if no bolt stores a state. `conf` is the cluster's conf, overridden by the topology's. */
export function describeBolts(topology: StormTopology, conf: Conf): BoltRecord | null {
  const provider = conf[providerKey] ?? javaMemoryProvider;
  const ids = listStatefulBolts(topology);
  if (typeof provider !== "string" || provider === javaMemoryProvider || ids.length === 0) return null;
  const components = [...mapSubmittedTasks(conf, topology).values()];
  const bolts = ids.map((id) => ({
    id,
    firstTask: components.indexOf(id) + 1,
    tasks: components.filter((each) => each === id).length,
    groupings: listGroupings(topology, id),
  }));
  return { provider, bolts };
}

/**
 * Returns the topology's new record, and the settings for PinnedStateProvider.java if any id has shifted. Returns null
 * if the topology stores no state. Each of `losses` is a bolt that starts empty.
 */
export function pinBolts(
  facts: BoltFacts,
): { readonly record: BoltRecord; readonly conf: Conf; readonly losses: JavaLoss[] } | null {
  const { name, submitted, records } = facts;
  if (submitted === null) return null;
  const { provider } = submitted;
  const sameStore = [...records].filter(([, record]) => record.provider === provider);
  const stored = sameStore.find(([owner]) => owner === name)?.[1].bolts ?? [];
  const findNext = (old: StoredBolt) => submitted.bolts.find(({ id }) => id === old.id);
  const continues = (old: StoredBolt) =>
    old.isDropped !== true && findNext(old)?.tasks === old.tasks && !isRegrouped(old, findNext(old));
  const losses = stored
    .filter((old) => old.isDropped !== true && !continues(old))
    .map((old) => describeLostState(old, findNext(old)));
  const bolts = submitted.bolts.map((bolt) => {
    const old = stored.find((each) => each.id === bolt.id && continues(each));
    if (old !== undefined) return { ...bolt, firstTask: old.firstTask };
    const taken = sameStore.flatMap(([owner, record]) =>
      record.bolts.filter(({ id }) => id === bolt.id).map((each) => ({ ...each, owner })),
    );
    const shared = taken.find((each) => overlaps(each, bolt));
    if (shared === undefined) return bolt;
    if (shared.owner !== name) losses.push(describeSharedState(bolt.id, shared.owner));
    return { ...bolt, firstTask: taken.reduce((end, each) => Math.max(end, each.firstTask + each.tasks), 0) };
  });
  const dropped = stored.filter((old) => !continues(old)).map((old) => ({ ...old, isDropped: true }));
  const shifted = bolts.filter(({ firstTask }, index) => firstTask !== submitted.bolts[index]?.firstTask);
  const conf = {
    [providerKey]: pinnedProvider,
    "storm-lab.state.provider": provider,
    "storm-lab.state.first.tasks": Object.fromEntries(shifted.map(({ id, firstTask }) => [id, firstTask])),
  };
  return { record: { provider, bolts: [...bolts, ...dropped] }, conf: shifted.length === 0 ? {} : conf, losses };
}

function listGroupings({ bolts }: StormTopology, id: string): string[] {
  return (bolts.get(id)?.common.inputs ?? [])
    .filter(([{ streamId }]) => streamId !== "$checkpoint")
    .map(([, grouping]) => `${getGroupingName(grouping)}(${grouping.fields?.join(", ") ?? ""})`);
}

function isRegrouped(old: StoredBolt, next: StoredBolt | undefined): boolean {
  return old.tasks > 1 && isRenamed(old.groupings ?? [], next?.groupings ?? []);
}

function overlaps(a: StoredBolt, b: StoredBolt): boolean {
  return a.firstTask < b.firstTask + b.tasks && b.firstTask < a.firstTask + a.tasks;
}

function describeLostState({ id, tasks, groupings }: StoredBolt, next: StoredBolt | undefined): JavaLoss {
  const what = { en: `the state of bolt "${id}" would be lost`, zh: `bolt“${id}”的状态会丢失` };
  if (next === undefined)
    return { what, advice: { en: `to keep it, keep the name "${id}"`, zh: `如需保留，请保留名称“${id}”` } };
  const advice =
    next.tasks === tasks
      ? {
          en: `to keep it, restore the grouping ${groupings?.join(", ")}`,
          zh: `如需保留，请恢复原来的 grouping ${groupings?.join("、")}`,
        }
      : {
          en: `to keep it, call setNumTasks(${tasks}) on the bolt`,
          zh: `如需保留，请对该 bolt 调用 setNumTasks(${tasks})`,
        };
  return { what, advice };
}

/** Storm stores a state under the bolt's name and task id, without the topology's name. */
function describeSharedState(id: string, owner: string): JavaLoss {
  return {
    what: {
      en: `bolt "${id}" would start empty, although topology "${owner}" has stored a state under that name`,
      zh: `bolt“${id}”将从空状态开始，而 topology“${owner}”已用该名称保存过状态`,
    },
    advice: {
      en: `to continue that state, name the topology "${owner}"`,
      zh: `如需沿用该状态，请把 topology 命名为“${owner}”`,
    },
    isMismatch: true,
  };
}
