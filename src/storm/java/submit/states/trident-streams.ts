/**
 * Checks the stored positions of a Java topology's Trident streams. Storm keeps them under the stream's name alone, and
 * for ever, so a new topology with a tutorial's "spout1" would resume where an unrelated one has stopped.
 */

import { incompatibleStateError } from "../../../../platform/base/index.ts";
import type { Text } from "../../../../platform/i18n/index.ts";
import {
  hasLastingTridentState,
  listMemoryMapStates,
  type StormTopology,
} from "../../../../platform/wire/thrift/index.ts";
import type { TransactionalState } from "../../../topology/index.ts";
import type { JavaLoss } from "./java-loss.ts";

export interface StoredStream {
  readonly name: string;
  /** The topology that has last used the stream, or null if none was submitted with storm-lab. */
  readonly owner: string | null;
  readonly hasPosition: boolean;
}

export interface StreamFacts {
  readonly name: string;
  readonly topology: StormTopology;
  readonly streams: readonly StoredStream[];
  /** The streams with a position that a topology of this name has used, and that this one lacks. */
  readonly dropped: readonly string[];
  /** The names of the cluster's topologies. */
  readonly running: readonly string[];
  readonly startsOver: boolean;
}

/** Source: TridentTopology.genSpoutIds and TridentTopologyBuilder.spoutCoordinator. */
const coordinatorPrefix = "$spoutcoord-spout-";

export function listStreams({ bolts }: StormTopology): string[] {
  return [...bolts.keys()].flatMap((id) =>
    id.startsWith(coordinatorPrefix) ? id.slice(coordinatorPrefix.length) : [],
  );
}

export function getOwnerPath(stream: string): string {
  return `${stream}/storm-lab-topology`;
}

/** A spout that keeps no position, such as FixedBatchSpout, stores `null` for each batch. */
export async function readStream(state: TransactionalState, name: string): Promise<StoredStream> {
  const folder = `${name}/coordinator/meta`;
  const batches = await Promise.all((await state.list(folder)).map((txid) => state.get(`${folder}/${txid}`)));
  const hasPosition =
    batches.some((text) => (text ?? "null") !== "null") || (await state.list(`${name}/user`)).length > 0;
  return { name, owner: await state.get(getOwnerPath(name)), hasPosition };
}

/** See `StreamFacts.dropped`. Throws ZooKeeper's errors. */
export async function findDroppedStreams(
  state: TransactionalState,
  name: string,
  kept: readonly string[],
): Promise<string[]> {
  const others = kept.length === 0 ? [] : (await state.list("")).filter((each) => !kept.includes(each));
  const owners = await Promise.all(others.map((each) => state.get(getOwnerPath(each))));
  const own = others.filter((_, index) => owners[index] === name);
  const streams = await Promise.all(own.map((each) => readStream(state, each)));
  return streams.filter(({ hasPosition }) => hasPosition).map((stream) => stream.name);
}

/** `removals` are the streams whose positions must be deleted. Throws SL-STATE-MISMATCH for a stream that is in use. */
export function checkStreams(facts: StreamFacts): { removals: string[]; losses: JavaLoss[] } {
  const { name, topology, streams, dropped, running, startsOver } = facts;
  const isLasting = hasLastingTridentState(topology);
  const isInMemory = listMemoryMapStates(topology).length > 0;
  const started = streams.filter(({ hasPosition }) => hasPosition);
  const losses = started.flatMap((stream): JavaLoss[] => {
    const owner = stream.owner ?? name;
    const advice = adviseRename(stream.name, isLasting);
    if (owner === name) return isInMemory ? [{ what: describeEmptyState(stream.name), advice }] : [];
    const what = describeForeignStream(stream.name, owner);
    if (running.includes(owner)) throw incompatibleStateError({ what, why: sharedNames, hint: advice });
    return [{ what, advice, isMismatch: true }];
  });
  if (isInMemory && startsOver) return { removals: started.map((stream) => stream.name), losses: [] };
  const added = streams.find(({ owner, hasPosition }) => owner !== name && !hasPosition);
  if (added !== undefined && dropped.length > 0 && isLasting && !startsOver)
    losses.push(describeRenamedStream(dropped, added.name));
  return { removals: [], losses };
}

/** A state in a database must start over with its stream, because it holds the old stream's transaction ids. */
const emptyState = {
  en: "store the state under a new key or in an empty table, and add --accept-state-loss",
  zh: "把状态存到新的 key 或空表中，并加上 --accept-state-loss",
};

function adviseRename(stream: string, isLasting: boolean): Text {
  const state = isLasting ? { en: `, ${emptyState.en}`, zh: `，${emptyState.zh}` } : { en: "", zh: "" };
  return {
    en: `to read from the beginning, give newStream("${stream}", …) a name that you haven't used before${state.en}`,
    zh: `如需从头读取，请给 newStream("${stream}", …) 换一个没用过的名称${state.zh}`,
  };
}

const sharedNames: Text = {
  en: "Trident stores a stream's position in ZooKeeper under the stream's name, without the topology's name",
  zh: "Trident 在 ZooKeeper 中按流的名称保存读取位置，不区分 topology",
};

function describeForeignStream(stream: string, owner: string): Text {
  return {
    en: `stream "${stream}" would skip what topology "${owner}" has read`,
    zh: `流“${stream}”会跳过 topology“${owner}”已读取的数据`,
  };
}

function describeEmptyState(stream: string): Text {
  return {
    en: `a MemoryMapState would start out empty, while stream "${stream}" resumes`,
    zh: `MemoryMapState 将从空开始，而流“${stream}”会从上次的位置继续`,
  };
}

function describeRenamedStream(dropped: readonly string[], stream: string): JavaLoss {
  const earlier = dropped.map((each) => `"${each}"`);
  return {
    what: {
      en: `stream "${stream}" would start at batch 1, although its state may hold the results of stream ${earlier.join(" or ")}`,
      zh: `流“${stream}”会从第 1 个批次开始，而其状态中可能还保存着流 ${earlier.join(" 或 ")} 的结果`,
    },
    advice: {
      en: `to resume, keep the stream's name; to start over, ${emptyState.en}`,
      zh: `如需继续，请保留流原来的名称；如需从头开始，请${emptyState.zh}`,
    },
    isMismatch: true,
  };
}
