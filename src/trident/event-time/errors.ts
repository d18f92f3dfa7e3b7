/** The errors of windows and joins in event time. */
import { defineError, exitCodes, type StormLabError, writeJson } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

const tridentWindowError = defineError({
  code: "SL-TRIDENT-WINDOW",
  meaning: {
    en: "windowAggregate or persistentJoin has an option, an aggregator or a stream that it cannot work with.",
    zh: "windowAggregate 或 persistentJoin 得到了它无法使用的选项、aggregator 或 stream。",
  },
  hint: {
    en: 'give it options such as { timeField: "time", length: Duration.seconds(10) }',
    zh: '请给出 { timeField: "time", length: Duration.seconds(10) } 这样的选项',
  },
  exitCode: exitCodes.usage,
});

/** The error for an invalid combination of options. `forms` lists the valid combinations. */
export function mixedOptionsError(
  operation: string,
  given: readonly string[],
  forms: readonly (readonly string[])[],
): StormLabError {
  const listed = forms.map((form) => `{ timeField, ${form.join(", ")} }`);
  return tridentWindowError({
    what: {
      en: `${operation} cannot work with the options { ${given.join(", ")} }`,
      zh: `${operation} 不能使用选项 { ${given.join(", ")} }`,
    },
    why: {
      en: `it takes ${listed.join(" or ")}; allowedLateness, partitionFields, idleTimeout and rewindTo may be added`,
      zh: `它接受 ${listed.join(" 或 ")}；还可以加上 allowedLateness、partitionFields、idleTimeout 和 rewindTo`,
    },
  });
}

export function badOptionError(option: string, shown: string): StormLabError {
  return tridentWindowError({
    what: { en: `the option ${option} cannot be ${shown}`, zh: `选项 ${option} 不能是 ${shown}` },
    why: {
      en: "it must be a Duration; a length, slide, session gap or time to live is above 0, and the slide is at most the length",
      zh: "它必须是 Duration；长度、滑动间隔、会话间隔和存活时间必须大于 0，滑动间隔不能超过长度",
    },
  });
}

export function badDateError(shown: string): StormLabError {
  return tridentWindowError({
    what: { en: `the option rewindTo cannot be ${shown}`, zh: `选项 rewindTo 不能是 ${shown}` },
    why: { en: "it must be a date string", zh: "它必须是写成字符串的日期" },
    hint: { en: 'write it like "2026-03-02T08:01:00Z"', zh: '请写成 "2026-03-02T08:01:00Z" 这样的形式' },
  });
}

export function noCombinerError(): StormLabError {
  return tridentWindowError({
    what: {
      en: "windowAggregate needs a CombinerAggregator, and one name for its result",
      zh: "windowAggregate 需要一个 CombinerAggregator，以及它的结果的一个名字",
    },
    why: {
      en: "a window keeps no tuples, but partial results that it combines later",
      zh: "窗口不保存 tuple，只保存部分结果，之后再把它们合并",
    },
    hint: {
      en: 'give an aggregator with init, combine and zero, as in: [], new Count(), ["count"]',
      zh: '请给出带 init、combine 和 zero 的 aggregator，例如：[], new Count(), ["count"]',
    },
  });
}

export function notInnerJoinError(): StormLabError {
  return tridentWindowError({
    what: {
      en: "persistentJoin makes only an inner join of two streams",
      zh: "persistentJoin 只能对两个 stream 做内连接",
    },
    why: {
      en: "it emits a pair as soon as it has both tuples, and nothing for a tuple without a partner",
      zh: "两个 tuple 都到了，它就发出这一对；没有配对的 tuple 不产生结果",
    },
    hint: {
      en: "give it two sides without a type; join a third stream with the result",
      zh: "请给出两个不带 type 的输入；第三个 stream 可以再和结果做 join",
    },
  });
}

export function otherKeysError(left: readonly string[], right: readonly string[]): StormLabError {
  return tridentWindowError({
    what: {
      en: `persistentJoin got the keys (${left.join(", ")}) and (${right.join(", ")})`,
      zh: `persistentJoin 得到的 key 分别是（${left.join(", ")}）和（${right.join(", ")}）`,
    },
    why: { en: "keys with different numbers of fields are never equal", zh: "字段数不同的 key 永远不会相等" },
    hint: { en: "give both sides the same number of keyFields", zh: "请让两个输入的 keyFields 数量相同" },
  });
}

export function noSuchInputError(input: unknown): StormLabError {
  return tridentWindowError({
    what: { en: `lateStream has no input ${String(input)}`, zh: `lateStream 没有输入 ${String(input)}` },
    why: {
      en: "windowAggregate has one input, and persistentJoin has two",
      zh: "windowAggregate 有一个输入，persistentJoin 有两个",
    },
    hint: {
      en: "call lateStream() for the first input, and lateStream(1) for the second side of a join",
      zh: "第一个输入用 lateStream()，join 的第二个输入用 lateStream(1)",
    },
  });
}

export function unknownPartitionsError(streamId: string): StormLabError {
  return tridentWindowError({
    what: {
      en: `the stream "${streamId}" has partitions, but an event-time operation has no fields that identify a tuple's partition`,
      zh: `stream“${streamId}”有多个分区，但事件时间的操作无法从字段得知 tuple 来自哪个分区`,
    },
    why: {
      en: "each partition needs its own time, or a fast one makes the tuples of a slow one late",
      zh: "每个分区都需要自己的时间，否则快的分区会让慢的分区的 tuple 迟到",
    },
    hint: {
      en: 'keep the fields "topic" and "partition", or name others in partitionFields; partitionFields: [] uses one time for all',
      zh: '请保留字段 "topic" 和 "partition"，或在 partitionFields 里写上别的字段；partitionFields: [] 让所有分区共用一个时间',
    },
  });
}

export const badTimeError = defineError({
  code: "SL-TRIDENT-TIME",
  meaning: {
    en: "A tuple for windowAggregate or persistentJoin has no time, or its time is not a number of milliseconds.",
    zh: "windowAggregate 或 persistentJoin 收到的 tuple 没有时间，或者时间不是毫秒数。",
  },
  hint: {
    en: "convert the time first, as with Date.parse(text), and filter out the tuples without one",
    zh: "请先转换时间，比如用 Date.parse(text)，并过滤掉没有时间的 tuple",
  },
  exitCode: exitCodes.refused,
  describe: (field: string, time: unknown) => {
    const shown = typeof time === "string" ? writeJson(time) : `${String(time)}${typeof time === "bigint" ? "n" : ""}`;
    return {
      what: {
        en: `the field "${field}" of a tuple is ${shown}, which is not a timestamp`,
        zh: `一个 tuple 的字段“${field}”是 ${shown}，这不是时间`,
      },
      why: {
        en: "timeField must name a number of milliseconds, as Date.now() returns it",
        zh: "timeField 指定的字段必须是毫秒数，和 Date.now() 的返回值一样",
      },
    };
  },
});

const journalError = defineError({
  code: "SL-TRIDENT-JOURNAL",
  meaning: {
    en: "The state of windowAggregate or persistentJoin is not opaque, was written for other windows, or has lost a part.",
    zh: "windowAggregate 或 persistentJoin 的状态不是 opaque 的、是为别的窗口写的，或者丢失了一部分。",
  },
  hint: {
    en: "use an opaque state; for other windows, give the stream and the state new names",
    zh: "请使用 opaque 状态；要换用别的窗口，请给 stream 和状态都换个名字",
  },
  exitCode: exitCodes.refused,
});

export function notOpaqueError(guarantee: unknown): StormLabError {
  return journalError({
    what: {
      en: `an operation in event time got a state with the guarantee "${String(guarantee)}"`,
      zh: `事件时间的操作得到的状态，其保证是“${String(guarantee)}”`,
    },
    why: {
      en: "a replay must find the windows as they were before the batch, and only an opaque state keeps that",
      zh: "重发时必须找回这个批次之前的窗口，而只有 opaque 状态保存了它们",
    },
    hint: {
      en: "use ChangelogMapStateFactory or MemoryMapStateFactory, or DatabaseMapStateFactory without its third argument",
      zh: "请使用 ChangelogMapStateFactory、MemoryMapStateFactory，或不带第三个参数的 DatabaseMapStateFactory",
    },
  });
}

const newNames: Text = {
  en: "to start over, give the stream and the state new names",
  zh: "要从头开始，请给 stream 和状态都换个名字",
};

export function otherShapeError(stored: string, own: string): StormLabError {
  return journalError({
    what: {
      en: `a state was written for ${stored}, and the topology now has ${own}`,
      zh: `状态是为 ${stored} 写的，而 topology 现在是 ${own}`,
    },
    why: {
      en: "its partial results cannot be divided among other windows or keys",
      zh: "它的部分结果无法分到别的窗口或别的 key",
    },
    hint: { en: `use the earlier options again; ${newNames.en}`, zh: `请恢复原来的选项；${newNames.zh}` },
  });
}

export function missingEntryError(): StormLabError {
  return journalError({
    what: {
      en: "the state of an operation in event time lacks a part of an earlier batch",
      zh: "事件时间的操作的状态缺少之前某个批次的一部分",
    },
    why: {
      en: "another program has removed it from the database, or a newer worker has taken the state over",
      zh: "别的程序把它从数据库里删除了，或者更新的 worker 已经接管了这个状态",
    },
    hint: {
      en: `if the error recurs, restore a backup of the database; ${newNames.en}`,
      zh: `如果错误再次出现，请恢复数据库的副本；${newNames.zh}`,
    },
  });
}
