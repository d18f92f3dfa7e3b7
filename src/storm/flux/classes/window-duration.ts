/** Implements `BaseWindowedBolt$Duration`, which Flux files construct from a number and a Java time unit. */
import { Duration } from "../../stateful/index.ts";

const msByUnit = { MILLISECONDS: 1, SECONDS: 1000, MINUTES: 60_000, HOURS: 3_600_000, DAYS: 86_400_000 } as const;

export function isTimeUnit(value: unknown): value is keyof typeof msByUnit {
  return typeof value === "string" && Object.hasOwn(msByUnit, value);
}

export class WindowDuration extends Duration {
  constructor(value: number, unit: keyof typeof msByUnit) {
    super(value * msByUnit[unit]);
  }
}
