/** Provides a query's events as a Trident stream with adaptive batch sizes. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { BatchCoordinator, ITridentSpout, Stream, TridentTopology } from "storm-lab/trident";
import { adFields, adRate, blockSize, createAdEvent, createNexmarkEvent, nexmarkFields } from "./events.ts";
import { halfFile, type Query } from "./query.ts";

/** Matches Flink's parallelism. */
export const tasks = 2;

/** The index range of a batch's events. `to` is exclusive. */
interface Range {
  readonly from: number;
  readonly to: number;
  readonly hasBacklog: boolean;
}

/** A batch has the same number of blocks for each task. */
const step = blockSize * tasks;

/** Adds a stream of the query's events to the topology. */
export function addEvents(topology: TridentTopology, query: Query, folder: string): Stream<string> {
  const createEvent = query.name === "yahoo" ? createAdEvent : createNexmarkEvent;
  const half = query.events / 2;
  const spout: ITridentSpout<Range> = {
    componentKind: "trident-spout",
    guarantee: "transactional",
    getOutputFields: () => (query.name === "yahoo" ? adFields : nexmarkFields),
    getCoordinator: () => createCoordinator(query),
    getEmitter: (_streamId, _conf, { thisTaskIndex }) => ({
      emitBatch: (_batch, { from, to }, collector) => {
        const emit = (start: number, end: number) => {
          for (let first = start + blockSize * thisTaskIndex; first < end; first += step)
            for (let index = first; index < first + blockSize; index++) collector.emit(createEvent(index));
        };
        emit(from, Math.min(to, half));
        if (from < half && half <= to) writeFileSync(join(folder, halfFile), "");
        emit(Math.max(from, half), to);
      },
    }),
  };
  return topology.newStream("events", spout).parallelismHint(tasks);
}

/** Creates a coordinator that puts all available events in each batch, up to Trident's limit. */
function createCoordinator({ events, startMs }: Query): BatchCoordinator<Range> {
  const roundDown = (count: number) => Math.floor(count / step) * step;
  const countExisting = () =>
    startMs === undefined ? events : Math.min(events, roundDown(((Date.now() - startMs) * adRate) / 1000));
  let isExhausted = false;
  return {
    isReady: (_txid, previous) => {
      isExhausted = previous?.to === events;
      return (previous?.to ?? 0) < countExisting();
    },
    isExhausted: () => isExhausted,
    initializeTransaction: (_txid, previous, limit) => {
      const from = previous?.to ?? 0;
      const existing = countExisting();
      const to = Math.min(existing, from + Math.max(step, roundDown(limit.records)));
      return { from, to, hasBacklog: to < existing };
    },
    describeBatch: ({ from, to, hasBacklog }) => ({ records: to - from, hasBacklog }),
  };
}
