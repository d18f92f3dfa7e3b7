/**
 * Checks the stored positions of a Java topology's Trident streams. Storm keeps them under the stream's name alone, and
 * for ever, so a new topology with a tutorial's "spout1" would resume where an unrelated one has stopped.
 */

import { incompatibleStateError, wouldLoseStateError } from "../../../../platform/base/index.ts";
import {
  hasLastingTridentState,
  listMemoryMapStates,
  type StormTopology,
} from "../../../../platform/wire/thrift/index.ts";
import type { TransactionalState } from "../../../topology/index.ts";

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
  readonly acceptsLoss: boolean;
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

/** Returns the streams whose positions must be deleted. Throws SL-STATE-MISMATCH and SL-STATE-LOSS. */
export function checkStreams(facts: StreamFacts): string[] {
  const { name, topology, streams, dropped, running, startsOver, acceptsLoss } = facts;
  const isLasting = hasLastingTridentState(topology);
  const isInMemory = listMemoryMapStates(topology).length > 0;
  const resets = isInMemory && startsOver;
  const started = streams.filter(({ hasPosition }) => hasPosition);
  for (const stream of started) {
    const owner = stream.owner ?? name;
    const isForeign = owner !== name;
    if (isForeign && running.includes(owner)) throw foreignStreamError(name, stream.name, owner, false, isLasting);
    if (resets || acceptsLoss) continue;
    if (isForeign) throw foreignStreamError(name, stream.name, owner, !startsOver, isLasting);
    if (isInMemory) throw emptyStateError(name, stream.name, isLasting);
  }
  const added = streams.find(({ owner, hasPosition }) => owner !== name && !hasPosition);
  if (added !== undefined && dropped.length > 0 && isLasting && !startsOver && !acceptsLoss)
    throw renamedStreamError(name, dropped, added.name);
  return resets ? started.map((stream) => stream.name) : [];
}

/** A state in a database must start over with its stream, because it holds the old stream's transaction ids. */
const emptyState = {
  en: "store the state under a new key or in an empty table, and add --accept-state-loss",
  zh: "把状态存到新的 key 或空表中，并加上 --accept-state-loss",
};

function adviseRename(stream: string, isLasting: boolean) {
  const state = isLasting ? { en: `, ${emptyState.en}`, zh: `，${emptyState.zh}` } : { en: "", zh: "" };
  return {
    en: `to read from the beginning, give newStream("${stream}", …) a name that you haven't used before${state.en}`,
    zh: `如需从头读取，请给 newStream("${stream}", …) 换一个没用过的名称${state.zh}`,
  };
}

const resume = {
  en: "to resume from the stored position, only add --accept-state-loss",
  zh: "如需从已保存的位置继续，只需加上 --accept-state-loss",
};

function foreignStreamError(name: string, stream: string, owner: string, canResume: boolean, isLasting: boolean) {
  const rename = adviseRename(stream, isLasting);
  return incompatibleStateError({
    what: {
      en: `topology "${name}" was not submitted, because stream "${stream}" would skip what topology "${owner}" has read`,
      zh: `未提交 topology“${name}”，因为流“${stream}”会跳过 topology“${owner}”已读取的数据`,
    },
    why: {
      en: "Trident stores a stream's position in ZooKeeper under the stream's name, without the topology's name",
      zh: "Trident 在 ZooKeeper 中按流的名称保存读取位置，不区分 topology",
    },
    hint: canResume ? { en: `${rename.en}; ${resume.en}`, zh: `${rename.zh}；${resume.zh}` } : rename,
  });
}

function renamedStreamError(name: string, dropped: readonly string[], stream: string) {
  const earlier = dropped.map((each) => `"${each}"`);
  return incompatibleStateError({
    what: {
      en: `topology "${name}" was not submitted, because its state may still hold the results of stream ${earlier.join(" or ")}`,
      zh: `未提交 topology“${name}”，因为其状态中可能还保存着流 ${earlier.join(" 或 ")} 的结果`,
    },
    why: {
      en: `the new stream "${stream}" starts again at batch 1, so such a state would count the input twice or crash the worker`,
      zh: `新的流“${stream}”会从第 1 个批次重新开始，这样的状态会重复计数，或导致 worker 崩溃`,
    },
    hint: {
      en: `to resume, keep the stream's name; to start over, ${emptyState.en}`,
      zh: `如需继续，请保留流原来的名称；如需从头开始，请${emptyState.zh}`,
    },
  });
}

function emptyStateError(name: string, stream: string, isLasting: boolean) {
  const rename = adviseRename(stream, isLasting);
  return wouldLoseStateError({
    what: {
      en: `topology "${name}" was not submitted, because its MemoryMapState would start out empty`,
      zh: `未提交 topology“${name}”，因为其 MemoryMapState 的初始内容将为空`,
    },
    why: {
      en: `stream "${stream}" resumes where it stopped and does not reread earlier tuples`,
      zh: `流“${stream}”会从上次停止的位置继续，不会重新读取之前的 tuple`,
    },
    hint: { en: `${rename.en}; ${resume.en}`, zh: `${rename.zh}；${resume.zh}` },
  });
}
