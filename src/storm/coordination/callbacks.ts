/** A bolt inside a CoordinatedBolt may implement these callbacks. Source: CoordinatedBolt of Storm 2.8. */

export interface FinishedCallback {
  /** Called when this task has received and acked every tuple of the batch `id`. */
  finishedId(id: unknown): void | Promise<void>;
}

export interface TimeoutCallback {
  /** Called if the batch `id` did not finish within the message timeout. */
  timeoutId(id: unknown): void;
}

export function hasFinishedCallback(bolt: object): bolt is FinishedCallback {
  return typeof (bolt as Partial<FinishedCallback>).finishedId === "function";
}

export function hasTimeoutCallback(bolt: object): bolt is TimeoutCallback {
  return typeof (bolt as Partial<TimeoutCallback>).timeoutId === "function";
}
