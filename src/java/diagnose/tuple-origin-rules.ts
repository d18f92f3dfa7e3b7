/** Recognizes a tick, or a tuple of another stream, that a bolt reads as its usual input. See MissingField.java. */
import type { Text } from "../../platform/i18n/index.ts";
import type { Rule } from "./mistake-rule.ts";

const skipTicks = "if (TupleUtils.isTick(tuple)) return;";

export const originRules: readonly Rule[] = [
  {
    pattern: /^IllegalArgumentException: (.+) does not exist in a tick tuple\n/,
    describe: ([field]) => ({
      what: {
        en: `this line reads field "${field}" from a tick tuple, which carries no data`,
        zh: `这一行从 tick tuple 里读取字段“${field}”，但 tick tuple 不带数据`,
      },
      why: {
        en: "topology.tick.tuple.freq.secs makes Storm send tick tuples to execute along with regular tuples",
        zh: "设置了 topology.tick.tuple.freq.secs 之后，execute 除了普通的 tuple，还会收到 tick tuple",
      },
      hint: {
        en: `handle or skip tick tuples at the start of execute: ${skipTicks}`,
        zh: `在 execute 的开头处理或跳过 tick tuple：${skipTicks}`,
      },
    }),
  },
  {
    pattern:
      /^IllegalArgumentException: (.+) does not exist in stream \[(.+)\] of \[(.+)\], but in stream \[(.+)\] of \[(.+)\]\n/,
    describe: ([field, stream = "", source = "", otherStream = "", other = ""]) => {
      const origin = describeStream(source, stream);
      const owner = describeStream(other, otherStream);
      return {
        what: {
          en: `the tuple has no field "${field}": it comes from ${origin.en}, and the field is declared by ${owner.en}`,
          zh: `tuple 里没有字段“${field}”：它来自${origin.zh}，而声明这个字段的是${owner.zh}`,
        },
        why: { en: "each stream has its own fields", zh: "每个 stream 都有自己的字段" },
        hint: {
          en: `read a field that "${source}" declares, or correct the grouping. \
With several inputs, check getSourceComponent() and getSourceStreamId() first`,
          zh: `改为读取“${source}”声明的字段，或者改正 grouping。有多个输入时，先用 getSourceComponent() 和 getSourceStreamId() 判断来源`,
        },
      };
    },
  },
];

/** Adds advice on ticks if the exception would look the same for a tick tuple, whose only value is an Integer. */
export function addTickHint(hint: Text, mayBeTick: boolean): Text {
  if (!mayBeTick) return hint;
  return {
    en: `${hint.en}. If the bolt receives tick tuples, start execute with: ${skipTicks}`,
    zh: `${hint.zh}。如果这个 bolt 会收到 tick tuple，请在 execute 的开头写上：${skipTicks}`,
  };
}

function describeStream(component: string, stream: string): Text {
  if (stream === "default") return { en: `"${component}"`, zh: `“${component}”` };
  return { en: `"${component}" (stream "${stream}")`, zh: `“${component}”（stream“${stream}”）` };
}
