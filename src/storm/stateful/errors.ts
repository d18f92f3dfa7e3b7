/** Defines the errors for invalid window configurations. */

import { defineError, exitCodes, type StormLabError, windowError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

/** `what` describes the problem with the window. */
export function invalidWindowError(what: Text): StormLabError {
  return windowError({
    what,
    why: {
      en: "a windowed bolt needs a window; its length and slide are numbers of tuples or durations, and must be whole numbers above 0",
      zh: "窗口 bolt 需要一个窗口；窗口的长度和滑动间隔是 tuple 个数或时长，必须是大于 0 的整数",
    },
    hint: {
      en: "give the bolt a window such as .withWindow(Duration.seconds(10), Duration.seconds(5)), or .withTumblingWindow(Count.of(100))",
      zh: "给 bolt 一个窗口，比如 .withWindow(Duration.seconds(10), Duration.seconds(5)) 或 .withTumblingWindow(Count.of(100))",
    },
  });
}

/** `window` is a length such as `15000 ms`. */
export const windowLimitError = defineError({
  code: "SL-WINDOW-LIMIT",
  meaning: {
    en: "A window keeps its tuples longer than `topology.message.timeout.secs`, or more of them than `topology.max.spout.pending`.",
    zh: "窗口保留 tuple 的时间超过 `topology.message.timeout.secs`，或者数量超过 `topology.max.spout.pending`。",
  },
  hint: {
    en: "Raise that key in the topology's conf, or make the window smaller.",
    zh: "在 topology 的配置里调大这个配置项，或把窗口改小。",
  },
  exitCode: exitCodes.usage,
  describe: (window: string, key: string, limit: string) => ({
    what: {
      en: `the window's length and slide are ${window} together, and ${key} is ${limit}`,
      zh: `窗口的长度加滑动间隔是 ${window}，而 ${key} 是 ${limit}`,
    },
    why: {
      en: "a tuple is acked when it leaves its last window; until then it would time out, or block its spout",
      zh: "tuple 离开最后一个窗口时才会 ack：在那之前它就会超时，或者阻塞 spout",
    },
    hint: {
      en: `raise ${key} in the topology's conf, or make the window smaller`,
      zh: `在 topology 的配置里调大 ${key}，或把窗口改小`,
    },
  }),
});

export function lateWithoutTimeError(): StormLabError {
  return windowError({
    what: {
      en: "a windowed bolt has a stream for late tuples, but its tuples have no time of their own",
      zh: "窗口 bolt 设置了迟到 tuple 的 stream，但它的 tuple 没有自己的时间",
    },
    why: { en: "without such a time no tuple can be late", zh: "没有这样的时间，tuple 就不可能迟到" },
    hint: {
      en: 'specify the field with the tuple\'s time: .withTimestampField("ts")',
      zh: '指明哪个字段是 tuple 的时间：.withTimestampField("ts")',
    },
  });
}

export const invalidTimestampError = defineError({
  code: "SL-WINDOW-TIMESTAMP",
  meaning: {
    en: "A tuple for a window by event time has no time, or its time is not a number.",
    zh: "事件时间窗口收到的 tuple 没有时间戳，或时间戳不是数字。",
  },
  hint: {
    en: "name the right field in withTimestampField, or let withTimestampExtractor return a number",
    zh: "在 withTimestampField 里写上正确的字段，或让 withTimestampExtractor 返回数字",
  },
  exitCode: exitCodes.refused,
  describe: (component: string, got: unknown) => ({
    what: {
      en: `the time of a tuple of "${component}" is ${String(got)}`,
      zh: `“${component}”的一个 tuple 的时间是 ${String(got)}`,
    },
    why: {
      en: "a window by event time needs the time of each tuple in milliseconds, as Date.now() returns it",
      zh: "按事件时间划分的窗口需要每个 tuple 的时间，单位是毫秒，和 Date.now() 的返回值一样",
    },
  }),
});
