/**
 * Explains exceptions caused by behaviour changes between Storm 1 and 2. They occur when storm-lab cannot detect that
 * code is old, and so does not emulate Storm 1. This code is pure.
 */
import type { Text } from "../../platform/i18n/index.ts";
import type { JavaException } from "./java-exception.ts";

interface Change {
  readonly type: string;
  /** Matches the exception's message, or else its first frame. */
  readonly pattern: RegExp;
  /** Matches the stack frames, one per line, because the message alone is ambiguous. */
  readonly thrownAt: RegExp;
  readonly why: Text;
  readonly hint: Text;
}

const changes: readonly Change[] = [
  {
    type: "ClassCastException",
    pattern: /java\.lang\.Integer cannot be cast to (class )?java\.lang\.Long/,
    thrownAt: /^(?!org\.apache\.storm\.executor\.)\S+\.(open|prepare)\(/,
    why: {
      en: "open or prepare casts an Integer to Long; Storm 1 read every integer in the configuration as a Long, but Storm 2 does not",
      zh: "open 或 prepare 把 Integer 强制转换成 Long；Storm 1 把 conf 里的整数都读成 Long，Storm 2 不是这样",
    },
    hint: {
      en: "replace the cast with ((Number) value).longValue()",
      zh: "把强制转换改成 ((Number) value).longValue()",
    },
  },
  {
    type: "ClassCastException",
    pattern: /java\.lang\.Integer cannot be cast to (class )?java\.lang\.Long/,
    thrownAt: /^org\.apache\.storm\.\S+\.getLong/,
    why: {
      en: "getLong was called on an Integer value. Since Storm 2, small numbers from a Python bolt are also Integers",
      zh: "getLong 读到的值是 Integer。从 Storm 2 起，Python bolt 发出的较小整数也是 Integer",
    },
    hint: {
      en: "replace getLong with ((Number) tuple.getValue(index)).longValue()",
      zh: "把 getLong 改成 ((Number) tuple.getValue(index)).longValue()",
    },
  },
  {
    type: "ClassCastException",
    pattern: /java\.lang\.Integer cannot be cast to (class )?java\.lang\.Long/,
    thrownAt: /^org\.apache\.storm\.multilang\.JsonSerializer\.readShellMsg/,
    why: {
      en: "the script emitted directly to a task, but unlike Storm 1, this version of Storm cannot read the task id",
      zh: "脚本直接向某个 task 发出了 tuple，但与 Storm 1 不同，当前版本的 Storm 无法读取其中的 task id",
    },
    hint: {
      en: "emit to a non-direct stream, and select the task with a fields grouping or a custom grouping",
      zh: "改用非 direct 的 stream，并通过 fields grouping 或自定义 grouping 来选择 task",
    },
  },
  {
    type: "UnsupportedOperationException",
    pattern: /Collections\$Unmodifiable(Collection|List)\./,
    thrownAt: /^.*\n\S+\.execute\(/,
    why: {
      en: "execute modifies an unmodifiable list; Storm 1 allowed changes to getValues(), but local mode in Storm 2 does not",
      zh: "execute 修改了一个不允许修改的列表；Storm 1 允许修改 tuple 的 getValues()，Storm 2 的本地模式不允许",
    },
    hint: {
      en: "modify a copy instead: new ArrayList<>(tuple.getValues())",
      zh: "请改为修改副本：new ArrayList<>(tuple.getValues())",
    },
  },
];

/** Returns advice if a change in Storm 2 caused the exception, and otherwise undefined. */
export function adviseStorm2Change({ type, message, frames }: JavaException): Pick<Change, "why" | "hint"> | undefined {
  const isChange = (change: Change) =>
    change.type === type &&
    change.pattern.test(message || (frames[0] ?? "")) &&
    change.thrownAt.test(frames.join("\n"));
  return changes.find(isChange);
}
