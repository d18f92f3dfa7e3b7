/** The collector inside a CoordinatedBolt counts the tuples that are emitted and acked for each id. */
import type { OutputCollector, Tuple } from "../topology/index.ts";

export interface CollectorListener {
  onEmit(id: unknown, tasks: readonly number[]): void;
  onAck(tuple: Tuple): void;
  onFail(tuple: Tuple): void;
}

/** Any signature of `emit` and `emitDirect`; the values are always the last argument. */
type Emit = (first: unknown, second?: unknown, third?: unknown) => readonly number[];
type EmitDirect = (taskId: number, first: unknown, second?: unknown, third?: unknown) => void;

export function createCoordinatedCollector(collector: OutputCollector, listener: CollectorListener): OutputCollector {
  const emit = collector.emit.bind(collector) as Emit;
  const emitDirect = collector.emitDirect.bind(collector) as EmitDirect;
  return {
    emit: (first: unknown, second?: unknown, third?: unknown) => {
      const tasks = emit(first, second, third);
      listener.onEmit(getBatchId(third ?? second ?? first), tasks);
      return tasks;
    },
    emitDirect: (taskId: number, first: unknown, second?: unknown, third?: unknown) => {
      emitDirect(taskId, first, second, third);
      listener.onEmit(getBatchId(third ?? second ?? first), [taskId]);
    },
    ack: (tuple) => listener.onAck(tuple),
    fail: (tuple) => listener.onFail(tuple),
    resetTimeout: (tuple) => collector.resetTimeout(tuple),
    reportError: (error) => collector.reportError(error),
  };
}

/** Returns the batch id, which is the first value of a tuple. */
function getBatchId(values: unknown): unknown {
  return (values as readonly unknown[])[0];
}
