/**
 * The timeouts and delays of a run. Virtual time costs nearly nothing, so the simulator waits much longer than real
 * processes do.
 */

export interface Timing {
  /** A spout has ended when it has been silent for this long. */
  readonly silenceMs: number;
  /** How long to wait for a spout to replay a failed message. */
  readonly replayMs: number;
  /** The length of each pause of a `slow` input. */
  readonly slowPauseMs: number;
  /** The longest pause of an `irregular` input. */
  readonly irregularPauseMs: number;
  /** A paused run is at rest after this long without a spout event. */
  readonly restMs: number;
  /** The delay between the end of the input and closing the windows, so that the watermark can advance first. */
  readonly releaseMs: number;
  /** The delay between a fault and the kill, in which the worker flushes its emits and acks. */
  readonly killDelayMs: number;
  /** How often the driver checks whether the run has ended. */
  readonly pollMs: number;
  /** The run timeout, not counting the time spent waiting for tuples to time out. */
  readonly runMsMax: number;
}

export const virtualTiming: Timing = {
  silenceMs: 20_000,
  replayMs: 130_000,
  slowPauseMs: 13_000,
  irregularPauseMs: 1500,
  restMs: 5000,
  releaseMs: 2000,
  killDelayMs: 100,
  pollMs: 1000,
  runMsMax: 3_600_000,
};

export const realTiming: Timing = {
  silenceMs: 1500,
  replayMs: 5000,
  slowPauseMs: 300,
  irregularPauseMs: 100,
  restMs: 500,
  releaseMs: 1200,
  killDelayMs: 200,
  pollMs: 100,
  runMsMax: 120_000,
};
