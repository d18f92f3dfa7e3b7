/** The errors of windows and joins in event time. */
import { defineError, exitCodes, type StormLabError, writeJson } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

const tridentWindowError = defineError({
  code: "SL-TRIDENT-WINDOW",
  meaning: {
    en: "windowAggregate or persistentJoin was given an unsupported option, aggregator or stream.",
    zh: "传给 windowAggregate 或 persistentJoin 的选项、aggregator 或 stream 不受支持。",
  },
  hint: {
    en: 'pass options such as { timeField: "time", length: Duration.seconds(10) }',
    zh: '请传入形如 { timeField: "time", length: Duration.seconds(10) } 的选项',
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
      en: `invalid options for ${operation}: { ${given.join(", ")} }`,
      zh: `${operation} 的选项无效：{ ${given.join(", ")} }`,
    },
    why: {
      en: `expected ${listed.join(" or ")}, optionally with allowedLateness, partitionFields, idleTimeout and rewindTo`,
      zh: `应为 ${listed.join(" 或 ")}；可选项有 allowedLateness、partitionFields、idleTimeout 和 rewindTo`,
    },
  });
}

export function badOptionError(option: string, shown: string): StormLabError {
  return tridentWindowError({
    what: { en: `invalid value for option ${option}: ${shown}`, zh: `选项 ${option} 的值无效：${shown}` },
    why: {
      en: `the value must be a Duration; a length, slide, session gap or time to live must be greater than 0, and the \
slide must not exceed the length`,
      zh: "该值必须是 Duration；长度、滑动间隔、会话间隔和存活时间必须大于 0，且滑动间隔不能超过长度",
    },
  });
}

export function badDateError(shown: string): StormLabError {
  return tridentWindowError({
    what: { en: `invalid value for option rewindTo: ${shown}`, zh: `选项 rewindTo 的值无效：${shown}` },
    why: { en: "the value must be a date string", zh: "该值必须是日期字符串" },
    hint: { en: 'use a format such as "2026-03-02T08:01:00Z"', zh: '请写成 "2026-03-02T08:01:00Z" 这样的形式' },
  });
}

export function noCombinerError(): StormLabError {
  return tridentWindowError({
    what: {
      en: "windowAggregate requires a CombinerAggregator and a single name for its result",
      zh: "windowAggregate 需要一个 CombinerAggregator 和一个结果字段名",
    },
    why: {
      en: "a window does not store tuples, only partial results that it combines later",
      zh: "窗口不保存 tuple，只保存部分结果，之后再把它们合并",
    },
    hint: {
      en: 'pass an aggregator with init, combine and zero, as in: [], new Count(), ["count"]',
      zh: '请传入实现了 init、combine 和 zero 的 aggregator，例如：[], new Count(), ["count"]',
    },
  });
}

export function notInnerJoinError(): StormLabError {
  return tridentWindowError({
    what: {
      en: "persistentJoin supports only an inner join of two streams",
      zh: "persistentJoin 只能对两个 stream 做内连接",
    },
    why: {
      en: "it emits a pair as soon as both tuples have arrived, and emits nothing for an unmatched tuple",
      zh: "两侧的 tuple 都到达后会立即发出配对结果；未配对的 tuple 不产生结果",
    },
    hint: {
      en: "pass two sides without a type; to join a third stream, join it with the result",
      zh: "请传入两个不带 type 的输入；如有第三个 stream，可再与结果进行 join",
    },
  });
}

export function otherKeysError(left: readonly string[], right: readonly string[]): StormLabError {
  return tridentWindowError({
    what: {
      en: `persistentJoin was given the keys (${left.join(", ")}) and (${right.join(", ")})`,
      zh: `persistentJoin 两侧的 key 分别为（${left.join(", ")}）和（${right.join(", ")}）`,
    },
    why: { en: "keys with different numbers of fields are never equal", zh: "字段数不同的 key 永远不会相等" },
    hint: { en: "give both sides the same number of keyFields", zh: "请让两个输入的 keyFields 数量相同" },
  });
}

export function noSuchInputError(input: unknown): StormLabError {
  return tridentWindowError({
    what: { en: `lateStream has no input ${String(input)}`, zh: `lateStream 没有编号为 ${String(input)} 的输入` },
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
      en: `stream "${streamId}" is partitioned, but an event-time operation has no fields that identify a tuple's partition`,
      zh: `stream“${streamId}”有多个分区，但事件时间的操作无法从字段得知 tuple 来自哪个分区`,
    },
    why: {
      en: "event time must be tracked per partition; otherwise a fast partition makes a slow partition's tuples late",
      zh: "必须分别跟踪每个分区的时间，否则较快的分区会导致较慢分区的 tuple 迟到",
    },
    hint: {
      en: `keep the "topic" and "partition" fields, or list other fields in partitionFields; partitionFields: [] tracks a \
single time for all partitions`,
      zh: '请保留字段 "topic" 和 "partition"，或在 partitionFields 里写上别的字段；partitionFields: [] 让所有分区共用一个时间',
    },
  });
}

export const badTimeError = defineError({
  code: "SL-TRIDENT-TIME",
  meaning: {
    en: "A tuple passed to windowAggregate or persistentJoin has no timestamp, or its timestamp is not a number of milliseconds.",
    zh: "windowAggregate 或 persistentJoin 收到的 tuple 没有时间戳，或时间戳不是毫秒数。",
  },
  hint: {
    en: "convert the timestamp first, for example with Date.parse(text), and filter out tuples that have none",
    zh: "请先转换时间，比如用 Date.parse(text)，并过滤掉没有时间的 tuple",
  },
  exitCode: exitCodes.refused,
  describe: (field: string, time: unknown) => {
    const shown = typeof time === "string" ? writeJson(time) : `${String(time)}${typeof time === "bigint" ? "n" : ""}`;
    return {
      what: {
        en: `field "${field}" of a tuple is ${shown}, which is not a timestamp`,
        zh: `某个 tuple 的字段“${field}”为 ${shown}，不是有效的时间戳`,
      },
      why: {
        en: "timeField must refer to a timestamp in milliseconds, as returned by Date.now()",
        zh: "timeField 指定的字段必须是毫秒数，和 Date.now() 的返回值一样",
      },
    };
  },
});

const journalError = defineError({
  code: "SL-TRIDENT-JOURNAL",
  meaning: {
    en: "The state of windowAggregate or persistentJoin is not opaque, was written for different windows, or is incomplete.",
    zh: "windowAggregate 或 persistentJoin 的状态不是 opaque 状态、对应的窗口配置不同，或数据不完整。",
  },
  hint: {
    en: "use an opaque state; to change the windows, give the stream and the state new names",
    zh: "请使用 opaque 状态；要换用别的窗口，请给 stream 和状态都换个名字",
  },
  exitCode: exitCodes.refused,
});

export function notOpaqueError(guarantee: unknown): StormLabError {
  return journalError({
    what: {
      en: `an event-time operation was given a state with the guarantee "${String(guarantee)}"`,
      zh: `传给事件时间操作的状态的保证级别为“${String(guarantee)}”`,
    },
    why: {
      en: "a replay needs the windows as they were before the batch, and only an opaque state preserves them",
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
      en: `the state was written for ${stored}, but the topology now uses ${own}`,
      zh: `状态是按 ${stored} 写入的，而 topology 现在使用 ${own}`,
    },
    why: {
      en: "its partial results cannot be redistributed to different windows or keys",
      zh: "已有的部分结果无法重新分配到其他窗口或 key",
    },
    hint: { en: `restore the previous options; ${newNames.en}`, zh: `请恢复原来的选项；${newNames.zh}` },
  });
}

export function missingEntryError(): StormLabError {
  return journalError({
    what: {
      en: "the state of an event-time operation is missing part of an earlier batch",
      zh: "事件时间操作的状态缺少之前某个批次的部分数据",
    },
    why: {
      en: "another program deleted it from the database, or a newer worker has taken over the state",
      zh: "该数据已被其他程序从数据库中删除，或状态已被新的 worker 接管",
    },
    hint: {
      en: `if the error recurs, restore a backup of the database; ${newNames.en}`,
      zh: `如果错误再次出现，请从备份恢复数据库；${newNames.zh}`,
    },
  });
}
