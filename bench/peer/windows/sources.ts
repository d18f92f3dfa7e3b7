/** The events of a query as a stream of Trident: from the generators, or from Kafka. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type ITridentSpout, KafkaTridentSpoutOpaque, type Stream, type TridentTopology } from "storm-lab/trident";
import { adFields, adRate, blockSize, createAdEvent, createNexmarkEvent, nexmarkFields } from "./events.ts";
import { halfFile, type Query } from "./query.ts";

/** As many as Flink's parallelism, and as the topic's partitions. */
export const tasks = 2;

/** The stream has the fields of the events. Behind Kafka it also has `partition`. */
export function addEvents(topology: TridentTopology, query: Query, folder: string): Stream<string> {
  const markHalf = () => writeFileSync(join(folder, halfFile), "");
  if (query.broker === undefined)
    return topology.newStream("events", createSpout(query, markHalf)).parallelismHint(tasks);
  const spout = new KafkaTridentSpoutOpaque({
    bootstrapServers: query.broker,
    topics: ["ads"],
    maxPollRecords: query.batchSize,
  });
  const halfOffset = query.events / tasks / 2;
  return topology
    .newStream("events", spout)
    .parallelismHint(tasks)
    .map(
      (record) => {
        const partition = record.getNumber(1);
        if (partition === 0 && Number(record.getValue(2)) === halfOffset) markHalf();
        const { user, page, ad, adType, eventType, time, ip } = JSON.parse(record.getString(4)) as Record<
          string,
          unknown
        >;
        return [user, page, ad, adType, eventType, time, ip, partition];
      },
      [...adFields, "partition"],
    );
}

function createSpout({ name, events, batchSize, startMs }: Query, markHalf: () => void): ITridentSpout<null> {
  const size = batchSize * tasks;
  const batches = Math.ceil(events / size);
  const createEvent = name === "yahoo" ? createAdEvent : createNexmarkEvent;
  let isExhausted = false;
  return {
    componentKind: "trident-spout",
    guarantee: "transactional",
    getOutputFields: () => (name === "yahoo" ? adFields : nexmarkFields),
    getCoordinator: () => ({
      isReady: (txid) => {
        isExhausted = txid > batches;
        // A batch can begin when its last event exists.
        return !isExhausted && (startMs === undefined || Date.now() >= startMs + (txid * size * 1000) / adRate);
      },
      isExhausted: () => isExhausted,
      initializeTransaction: () => null,
      success: (txid) => {
        if (txid === batches >> 1) markHalf();
      },
    }),
    getEmitter: (_streamId, _conf, { thisTaskIndex }) => ({
      emitBatch: ({ txid }, _metadata, collector) => {
        const end = Math.min(events, txid * size);
        for (let first = (txid - 1) * size + blockSize * thisTaskIndex; first < end; first += blockSize * tasks)
          for (let index = first; index < first + blockSize; index++) collector.emit(createEvent(index));
      },
    }),
  };
}
