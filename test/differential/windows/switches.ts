/** Names the allowed differences that model.ts can switch on. */

/** Ids of allowed differences. A mismatch is attributed to the first difference that changes the model's prediction. */
export const modelledDifferences = [
  "left-join-null-key",
  "join-select-blank",
  "watermark-interval",
  "time-before-1970",
  "time-at-watermark",
  "window-order",
  "slide-equal-times",
  "slower-input",
  "window-without-new-tuples",
  "expired-after-pause",
  "window-ack-time",
  "late-tuple-form",
  "failed-result",
] as const;

export type Switches = ReadonlySet<(typeof modelledDifferences)[number]>;
