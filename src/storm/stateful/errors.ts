/** The errors of impossible windows. */
import { exitCodes, StormLabError } from "../../platform/base/index.ts";

/** `what`: what is wrong with the window. */
export function invalidWindowError(what: string): StormLabError {
  return new StormLabError({
    code: "SL-WINDOW",
    what,
    why: "a windowed bolt needs a window; its length and slide are numbers of tuples or durations, and must be whole numbers above 0",
    hint: "give the bolt a window such as .withWindow(Duration.seconds(10), Duration.seconds(5)), or .withTumblingWindow(Count.of(100))",
    exitCode: exitCodes.usage,
  });
}

/** `window`: a length such as `15000 ms`. */
export function windowLimitError(window: string, key: string, limit: string): StormLabError {
  return new StormLabError({
    code: "SL-WINDOW-LIMIT",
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
    exitCode: exitCodes.usage,
  });
}

export function lateWithoutTimeError(): StormLabError {
  return new StormLabError({
    code: "SL-WINDOW",
    what: "a windowed bolt has a stream for late tuples, but its tuples have no time of their own",
    why: "without such a time no tuple can be late",
    hint: 'say which field has the tuple\'s time: .withTimestampField("ts")',
    exitCode: exitCodes.usage,
  });
}

export function invalidTimestampError(component: string, got: unknown): StormLabError {
  return new StormLabError({
    code: "SL-WINDOW-TIMESTAMP",
    what: `the time of a tuple of "${component}" is ${String(got)}`,
    why: "a window by event time needs the time of each tuple in milliseconds, as Date.now() returns it",
    hint: "name the right field in withTimestampField, or let withTimestampExtractor return a number",
    exitCode: exitCodes.refused,
  });
}
