/** Sums the statistics of a component's executors for one window, by stream. */
import type { ExecutorSummary, GlobalStreamId } from "../../../../platform/wire/thrift/index.ts";

export interface StreamNumbers {
  readonly emitted: ReadonlyMap<string, number>;
  readonly transferred: ReadonlyMap<string, number>;
  readonly spout: {
    readonly acked: ReadonlyMap<string, number>;
    readonly failed: ReadonlyMap<string, number>;
    readonly completeMs: ReadonlyMap<string, number>;
  };
  /** The counts by input stream. */
  readonly bolt: {
    readonly acked: readonly InputNumber[];
    readonly failed: readonly InputNumber[];
    readonly executed: readonly InputNumber[];
    readonly processMs: readonly InputNumber[];
    readonly executeMs: readonly InputNumber[];
  };
}

export interface InputNumber extends GlobalStreamId {
  readonly value: number;
}

export function streamNumbers(executors: readonly ExecutorSummary[], window: string): StreamNumbers {
  const stats = executors.flatMap((each) => (each.stats === undefined ? [] : [each.stats]));
  const spouts = stats.flatMap(({ specific }) => specific.spout ?? []);
  const bolts = stats.flatMap(({ specific }) => specific.bolt ?? []);
  const spoutAcked = spouts.map(({ acked }) => acked.get(window) ?? new Map<string, number>());
  const acked = bolts.map((each) => keyByInput(each.acked.get(window)));
  const executed = bolts.map((each) => keyByInput(each.executed.get(window)));
  return {
    emitted: sumByKey(stats.map(({ emitted }) => emitted.get(window) ?? new Map())),
    transferred: sumByKey(stats.map(({ transferred }) => transferred.get(window) ?? new Map())),
    spout: {
      acked: sumByKey(spoutAcked),
      failed: sumByKey(spouts.map(({ failed }) => failed.get(window) ?? new Map())),
      completeMs: averageByKey(
        spouts.map((each) => each.complete_ms_avg.get(window) ?? new Map()),
        spoutAcked,
      ),
    },
    bolt: {
      acked: toInputNumbers(sumByKey(acked)),
      failed: toInputNumbers(sumByKey(bolts.map(({ failed }) => keyByInput(failed.get(window))))),
      executed: toInputNumbers(sumByKey(executed)),
      processMs: toInputNumbers(
        averageByKey(
          bolts.map((each) => keyByInput(each.process_ms_avg.get(window))),
          acked,
        ),
      ),
      executeMs: toInputNumbers(
        averageByKey(
          bolts.map((each) => keyByInput(each.execute_ms_avg.get(window))),
          executed,
        ),
      ),
    },
  };
}

type Numbers = ReadonlyMap<string, number>;

function sumByKey(all: readonly Numbers[]): Map<string, number> {
  const sum = new Map<string, number>();
  for (const numbers of all) for (const [key, value] of numbers) sum.set(key, (sum.get(key) ?? 0) + value);
  return sum;
}

/** Combines averages, weighted by `counts`. */
function averageByKey(all: readonly Numbers[], counts: readonly Numbers[]): Map<string, number> {
  const weighed = all.map(
    (numbers, at) => new Map([...numbers].map(([key, ms]) => [key, ms * (counts[at]?.get(key) ?? 0)])),
  );
  const total = sumByKey(counts);
  return new Map([...sumByKey(weighed)].map(([key, sum]) => [key, sum === 0 ? 0 : sum / (total.get(key) ?? 1)]));
}

/** Keys the values by component id and stream id, joined with a newline because no id contains one. */
function keyByInput(pairs: readonly (readonly [GlobalStreamId, number])[] | undefined): Map<string, number> {
  return new Map((pairs ?? []).map(([{ componentId, streamId }, value]) => [`${componentId}\n${streamId}`, value]));
}

function toInputNumbers(numbers: Numbers): InputNumber[] {
  return [...numbers].map(([key, value]) => {
    const [componentId = "", streamId = ""] = key.split("\n");
    return { componentId, streamId, value };
  });
}
