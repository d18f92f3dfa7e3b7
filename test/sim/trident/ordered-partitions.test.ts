/**
 * Checks that no tuple is late if each partition is in time order, and that the results match a simple sequential
 * computation. The cases randomize filters, event rates, backlogs, batch sizes, task counts and kills. The idle timeout
 * is far shorter than the time needed to read a backlog.
 */
import assert from "node:assert/strict";
import { it } from "node:test";
import { SeededRandom } from "../../../src/runtime/index.ts";
import {
  FixedBatchSpout,
  type IOpaquePartitionedTridentSpout,
  KafkaTridentSpoutOpaque,
  type Stream,
} from "../../../src/trident/index.ts";
import { drawQuery, queryKinds } from "../../kit/event-time/input.ts";
import type { Event } from "../../kit/event-time/model.ts";
import { drawPartitions, isKept, listExpectedRows } from "../../kit/event-time/ordered-input.ts";
import { eventFields } from "../../kit/event-time/queries.ts";
import { generateSeeds } from "../../kit/index.ts";
import { Topic } from "../../unit/connectors/fake-topic.ts";
import { type Attempt, type RunOptions, runWithKills } from "./event-time-run.ts";

const sources: Record<string, (partitions: readonly Event[][], size: number) => RunOptions["addEvents"]> = {
  Kafka: (partitions) => (topology, runtime) => {
    const toRecord = (event: Event, offset: number): [number, string] => [offset, JSON.stringify(event)];
    new Topic(...partitions.map((events) => events.map(toRecord))).serve(runtime);
    return topology
      .newStream("events", new KafkaTridentSpoutOpaque({ bootstrapServers: "none", topics: ["t"] }))
      .map((tuple) => JSON.parse(tuple.getStringByField("value")) as Event, eventFields);
  },
  "a partitioned spout": (partitions, size) => (topology) => {
    const spout: IOpaquePartitionedTridentSpout<number> = {
      componentKind: "opaque-partitioned-trident-spout",
      getOutputFields: () => eventFields,
      getPartitions: () => Object.keys(partitions),
      emitPartitionBatch: (_transaction, collector, partition, previous) => {
        const from = previous ?? 0;
        for (const event of partitions[Number(partition)]?.slice(from, from + size) ?? []) collector.emit(event);
        return from + size;
      },
    };
    return topology.newStream("events", spout);
  },
  "merged streams": (partitions, size) => (topology) => {
    const streams = partitions.map((own, at) =>
      topology.newStream(`s${at}`, new FixedBatchSpout(eventFields, size, ...own)),
    );
    return topology.merge(...(streams as [Stream, ...Stream[]]));
  },
};

/** Returns the rows of each batch's last attempt. */
function listRows(attempts: readonly Attempt[]): string[] {
  return [...new Map(attempts.map(({ txid, rows }) => [txid, rows])).values()].flat();
}

for (const [name, createSource] of Object.entries(sources))
  for (const kind of queryKinds.filter((each) => each !== "endless-join"))
    it(`no tuple of ${name} is late for ${kind}`, async () => {
      for (const seed of generateSeeds({ smoke: 2 })) {
        const random = new SeededRandom(seed, `${name} ${kind}`);
        const query = { ...drawQuery(random, kind), latenessMs: 0, idleMs: 50 };
        const partitions = drawPartitions(random, query);
        const expected = listExpectedRows(query, partitions);
        const size = 2 + random.below(random.chance(0.7) ? 8 : 60);
        const { attempts } = await runWithKills({
          seed,
          random,
          query,
          conf: random.chance(0.8) ? { "topology.spout.max.batch.size": size } : {},
          addEvents: (...given) => createSource(partitions, size)(...given).filter(({ values }) => isKept(values)),
          isOver: (all) => listRows(all).length >= expected.length || all.at(-1)?.rows.join().includes("late") === true,
        });
        assert.deepEqual(listRows(attempts).sort(), expected, `seed ${seed}`);
      }
    });
