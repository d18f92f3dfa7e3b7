/** Acks a tuple when its bolt has executed it, and fails it when the bolt has thrown a FailedException. */
import { isPromise } from "../../platform/base/index.ts";
import { isFailedException, type OutputCollector, type Tuple } from "../topology/index.ts";

export function ackWhenExecuted(
  collector: OutputCollector,
  tuple: Tuple,
  executed: void | Promise<void>,
): void | Promise<void> {
  if (!isPromise(executed)) {
    collector.ack(tuple);
    return undefined;
  }
  return executed.then(
    () => collector.ack(tuple),
    (thrown: unknown) => failTuple(collector, tuple, thrown),
  );
}

/** Fails the tuple if `thrown` is a FailedException, and rethrows any other error. */
export function failTuple(collector: OutputCollector, tuple: Tuple, thrown: unknown): void {
  if (!isFailedException(thrown)) throw thrown;
  if (thrown.name === "ReportedFailedException") collector.reportError(thrown);
  collector.fail(tuple);
}
