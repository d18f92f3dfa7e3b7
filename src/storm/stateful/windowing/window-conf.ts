/**
 * Reads a component's windows from its conf, under Storm's keys. Source of the rules:
 * WindowedBoltExecutor of Storm 2.8.
 */
import { type Conf, readWatermarkIntervalMs, watermarkIntervalKey } from "../../topology/index.ts";
import { invalidWindowError, windowLimitError } from "../errors.ts";
import { Count, Duration } from "./window-length.ts";
import type { WindowShape } from "./windows.ts";

export const windowKeys = {
  lengthCount: "topology.bolts.window.length.count",
  lengthMs: "topology.bolts.window.length.duration.ms",
  slideCount: "topology.bolts.window.sliding.interval.count",
  slideMs: "topology.bolts.window.sliding.interval.duration.ms",
  lateStream: "topology.bolts.late.tuple.stream",
  lagMs: "topology.bolts.tuple.timestamp.max.lag.ms",
  watermarkMs: watermarkIntervalKey,
} as const;

/** Storm's default. */
const lagMsDefault = 0;

const timeOutKey = "topology.message.timeout.secs";
const pendingKey = "topology.max.spout.pending";
const msPerSecond = 1000;

/** Throws SL-WINDOW and SL-WINDOW-LIMIT. */
export function readWindowShape(conf: Conf): WindowShape {
  const length = countOrDuration(conf[windowKeys.lengthCount], conf[windowKeys.lengthMs]);
  if (length === null)
    throw invalidWindowError({ en: "no window is configured for a windowed bolt", zh: "窗口 bolt 未配置窗口" });
  const slide = countOrDuration(conf[windowKeys.slideCount], conf[windowKeys.slideMs]) ?? Count.of(1);
  const sum = (kind: typeof Count | typeof Duration) =>
    [length, slide].reduce((total, part) => total + (part instanceof kind ? part.value : 0), 0);
  const timeOutSecs = conf["topology.enable.message.timeouts"] === false ? null : conf[timeOutKey];
  const keptMs = sum(Duration);
  if (typeof timeOutSecs === "number" && keptMs > timeOutSecs * msPerSecond)
    throw windowLimitError(`${keptMs / msPerSecond} s`, timeOutKey, `${timeOutSecs} s`, addRoom(keptMs / msPerSecond));
  const pendingMax = conf[pendingKey];
  const kept = sum(Count);
  if (typeof pendingMax === "number" && kept > pendingMax)
    throw windowLimitError(`${kept} tuples`, pendingKey, String(pendingMax), addRoom(kept));
  return { length, slide };
}

export function readEventTimeConf(conf: Conf) {
  return {
    lagMs: (conf[windowKeys.lagMs] as number | null | undefined) ?? lagMsDefault,
    watermarkMs: readWatermarkIntervalMs(conf),
  };
}

/** A limit that only just fits leaves the other components no time and no tuples. */
function addRoom(needed: number): number {
  return Math.ceil(2 * needed);
}

function countOrDuration(count: unknown, ms: unknown): Count | Duration | null {
  if (count !== null && count !== undefined) return Count.of(count as number);
  if (ms === null || ms === undefined) return null;
  if (ms === 0)
    throw invalidWindowError({
      en: "the window length or sliding interval is 0 ms",
      zh: "窗口的长度或滑动间隔是 0 ms",
    });
  return Duration.of(ms as number);
}
