import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { getKafkaClients, type KafkaReader, replaceKafkaClients } from "../../../src/connectors/index.ts";
import { pause } from "../../../src/runtime/index.ts";
import { type Aggregator, KafkaTridentSpoutOpaque, TridentTopology } from "../../../src/trident/index.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";

/**
 * Reads one partition that starts with `backlog` records and receives `rate` more per second. From offset `slowFrom`
 * on, records are processed one at a time, and each takes `recordMs`.
 */
async function run({ backlog = 0, rate = 0, recordMs = 0, slowFrom = 0, value = "", forMs = 5000, conf = {} }) {
  const cluster = new VirtualCluster();
  const { clock, timers } = cluster.runtime;
  const startMs = clock.monotonicMs();
  const seen = { requests: 0, records: 0, distinct: 0, waitMs: 0 };
  const getEnd = () => backlog + Math.floor(((clock.monotonicMs() - startMs) * rate) / 1000);
  const respond = async <T>(response: T) => {
    seen.requests++;
    await pause(timers, 1);
    return response;
  };
  const reader: KafkaReader = {
    listPartitions: () => respond([{ topic: "t", partition: 0, leader: 1 }]),
    listOffsets: (which) => respond(new Map([["t-0", which === "latest" ? getEnd() : 0]])),
    fetch: async (_leader, [position]) => {
      const { offset } = position!;
      for (let ms = 0; ms < 500 && offset >= getEnd(); ms += 5) await pause(timers, 5);
      const next = Math.min(getEnd(), offset + 4000);
      const records = Array.from({ length: next - offset }, (_, at) => ({ offset: offset + at, key: null, value }));
      return respond([{ ...position!, kind: "records", records, next, isAtEnd: next === getEnd(), isBlocked: false }]);
    },
    fetchCommitted: async () => new Map(),
    commit: async () => {},
    close: async () => {},
  };
  replaceKafkaClients(cluster.runtime, { ...getKafkaClients(cluster.runtime), openReader: async () => reader });
  const topology = new TridentTopology();
  let freeMs = 0;
  const sizes = new Map<number, number>();
  const countBatch: Aggregator<{ txid: number; size: number }> = {
    init: (txid) => ({ txid, size: 0 }),
    aggregate: (batch) => void batch.size++,
    complete: ({ txid, size }) => void sizes.set(txid, size),
  };
  topology
    .newStream("t", new KafkaTridentSpoutOpaque({ bootstrapServers: "none", topics: ["t"] }))
    .each(
      ["offset"],
      (tuple, collector) => {
        collector.emit([]);
        const nowMs = clock.monotonicMs();
        seen.records++;
        if (tuple.getNumber(0) === seen.distinct) seen.distinct++;
        seen.waitMs += nowMs - startMs - ((tuple.getNumber(0) + 1) * 1000) / rate;
        if (tuple.getNumber(0) < slowFrom) return undefined;
        freeMs = Math.max(freeMs, nowMs) + recordMs;
        return recordMs === 0 || seen.records % 50 !== 0 ? undefined : pause(timers, freeMs - nowMs).then(() => {});
      },
      [],
    )
    .partitionAggregate([], countBatch, []);
  await cluster.submit(topology.build(), conf);
  await cluster.world.run({ forMs });
  return { ...seen, sizes: [...sizes.values()] };
}

describe("KafkaTridentSpoutOpaque with its defaults, in virtual time", () => {
  it("reads a backlog without pauses, each record once", async () => {
    const { records, distinct } = await run({ backlog: 200_000 });
    assert.deepEqual([records, distinct], [200_000, 200_000]);
  });

  for (const rate of [3, 5000, 25_000])
    it(`keeps latency low at ${rate} records a second`, async (test) => {
      const { records, distinct, waitMs } = await run({ rate });
      test.diagnostic(`mean wait: ${Math.round(waitMs / records)} ms`);
      assert.equal(records, distinct);
      assert.ok(waitMs / records < 70);
    });

  it("gets through a backlog at 15 ms a record", async () => {
    const { records, distinct } = await run({ backlog: 6000, recordMs: 15, forMs: 120_000 });
    assert.deepEqual([records, distinct], [6000, 6000]);
  });

  for (const [what, pending, isReplayed] of [
    ["waits for a batch that takes longer than the timeout", 1, false],
    ["replans the batches that have timed out behind such a batch", 3, true],
  ] as const)
    it(what, async () => {
      const conf = { "topology.max.spout.pending": pending, "topology.message.timeout.secs": 3 };
      const { records, sizes } = await run({ backlog: 20_000, slowFrom: 5000, recordMs: 2, forMs: 90_000, conf });
      assert.equal(records > 20_000, isReplayed);
      assert.equal(
        sizes.reduce((sum, size) => sum + size),
        20_000,
      );
    });

  it("keeps a batch within 128 MiB", async () => {
    const { sizes } = await run({ backlog: 200, value: "x".repeat(1024 * 1024) });
    assert.deepEqual(sizes, [128, 72]);
  });

  it("respects the user's size and interval, even if they equal Storm's defaults", async () => {
    const conf = { "topology.trident.batch.emit.interval.millis": 500, "topology.spout.max.batch.size": 700 };
    assert.deepEqual((await run({ backlog: 200_000, forMs: 1800, conf })).sizes, [700, 700, 700, 700]);
  });

  it("polls an idle broker rarely", async (test) => {
    const { requests } = await run({ forMs: 10_000 });
    test.diagnostic(`${requests} requests in 10 s`);
    assert.ok(requests < 50);
  });
});
