/**
 * Recognizes common beginner mistakes from the Storm 2.8 exceptions they cause, and explains each in one sentence. This
 * code is pure.
 */
import { defineError, exitCodes, findErrorLocation, pluralize, prefixLocation } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { ClassFile } from "../bridge/class-file.ts";
import { exceptionRules } from "./exception-rules.ts";
import { type JavaException, readJavaException } from "./java-exception.ts";
import type { Mistake, Rule } from "./mistake-rule.ts";
import { type Declaration, outlineProgram, type ProgramOutline } from "./program-outline.ts";
import { directAdvice, setupRules } from "./setup-rules.ts";
import { addTickHint, originRules } from "./tuple-origin-rules.ts";

export const javaMistakeError = defineError({
  code: "SL-JAVA-MISTAKE",
  meaning: {
    en: "A Java topology has a common mistake, such as a missing declare or a misspelt field.",
    zh: "Java topology 里有一个常见的错误，例如漏写了 declare，或写错了字段名。",
  },
  hint: {
    en: "Fix the reported line. Add --verbose to see the full Java stack trace.",
    zh: "请修复报错的行。加上 --verbose 可查看完整的 Java 调用栈。",
  },
  exitCode: exitCodes.refused,
});

/** Explains a wrong use of Storm, or returns undefined. `frame` is the program's innermost stack frame. */
export function findStormMistake(
  chain: readonly JavaException[],
  frame: string | undefined,
  ownClasses: readonly ClassFile[],
): Mistake | undefined {
  return applyRules([...rules, ...originRules, ...setupRules], chain, frame, ownClasses);
}

/**
 * Explains one of Java's own common exceptions, such as a NullPointerException. Returns undefined unless the program's
 * `frame` threw it, directly or through a JDK call.
 */
export function findJavaMistake(chain: readonly JavaException[], frame: string | undefined): Mistake | undefined {
  const cause = chain.at(-1);
  if (cause === undefined || frame === undefined || listNonJdkFrames(cause)[0] !== frame) return undefined;
  return applyRules(exceptionRules, [cause], frame, []);
}

/** Explains the stack trace that a worker has reported, in the words of a local run, or returns undefined. */
export function explainTrace(trace: string): Mistake | undefined {
  const chain = readJavaException(trace);
  const site = findErrorLocation(trace);
  const frame = chain
    .toReversed()
    .flatMap(({ frames }) => frames)
    .find((each) => each.endsWith(`(${site})`));
  return findStormMistake(chain, frame, []) ?? findJavaMistake(chain, frame);
}

/** Returns the first mistake that a rule recognizes. Its `what` begins with the file and line, if they are known. */
function applyRules(
  candidates: readonly Rule[],
  chain: readonly JavaException[],
  frame: string | undefined,
  ownClasses: readonly ClassFile[],
): Mistake | undefined {
  const [, className = "", thrownAt] = /^(.*)\.[^.]+\((?:(.+:\d+)|.*)\)$/.exec(frame ?? "") ?? [];
  for (const exception of chain) {
    const text = [`${exception.type}: ${exception.message}`, ...listNonJdkFrames(exception)].join("\n");
    for (const { pattern, describe } of candidates) {
      const groups = pattern.exec(text)?.slice(1);
      if (groups === undefined) continue;
      const { site = thrownAt, what, why, hint } = describe(groups, outlineProgram(ownClasses), className);
      return { what: prefixLocation(site, what), why, hint };
    }
  }
  return undefined;
}

function listNonJdkFrames({ frames }: JavaException): string[] {
  return frames.filter((frame) => !/^(java|jdk|sun)\./.test(frame));
}

const fieldAdvice = {
  why: { en: "a tuple has only the fields that its sender declares", zh: "tuple 只有发送方声明过的字段" },
  hint: {
    en: "use the same name here and in the sender's new Fields(…); field names are case-sensitive",
    zh: "这里和发送方的 new Fields(…) 要写同一个名字，注意区分大小写",
  },
};

const rules: readonly Rule[] = [
  {
    pattern: /Component: \[(.+?)\] subscribes from non-existent stream: \[(.+?)\] of component \[(.+?)\]/,
    describe: ([bolt = "", stream = "", source = ""], outline) =>
      explainOtherStream(outline, bolt, stream, source) ?? {
        site:
          (stream === "default" ? findDeclaration(outline, source)?.site : undefined) ??
          findGroupingSite(outline, bolt, source),
        what:
          stream === "default"
            ? {
                en: `"${source}" does not call declare, but "${bolt}" reads from it`,
                zh: `“${source}”没有调用 declare，而“${bolt}”要读取它的输出`,
              }
            : {
                en: `"${bolt}" reads stream "${stream}", which "${source}" does not declare`,
                zh: `“${bolt}”要读取 stream“${stream}”，而“${source}”没有声明它`,
              },
        why: { en: "a bolt can read only declared streams", zh: "bolt 只能读取声明过的 stream" },
        hint: adviseDeclare(stream),
      },
  },
  {
    pattern: /^IllegalArgumentException: Unknown stream ID: (.+)\norg\.apache\.storm\.daemon\.Task\./,
    describe: ([stream = ""], outline, className) =>
      explainEmitOnOtherStream(outline, className, stream) ?? {
        what:
          stream === "default"
            ? {
                en: "this component emits a tuple but does not call declare",
                zh: "这个组件发出了 tuple，却没有调用 declare",
              }
            : {
                en: `this component emits on stream "${stream}", which it does not declare`,
                zh: `这个组件向 stream“${stream}”发出了 tuple，却没有声明它`,
              },
        why: {
          en: "Storm 1 dropped such tuples, but Storm 2 rejects them",
          zh: "Storm 1 会丢弃这样的 tuple，Storm 2 会报错",
        },
        hint: adviseDeclare(stream),
      },
  },
  {
    pattern: /Component: \[(.+?)\] subscribes from non-existent component \[(.+?)\]/,
    describe: ([bolt = "", source = ""], outline) => {
      const ids = [...new Set(outline.components.map(({ id }) => id))];
      const list = ids.includes(undefined) || ids.includes(source) ? "" : ids.join(", ");
      return {
        site: findGroupingSite(outline, bolt, source),
        what: {
          en: `"${bolt}" reads from "${source}", but that component does not exist${list && `; available components: ${list}`}`,
          zh: `“${bolt}”要读取“${source}”，但该组件不存在${list && `；现有组件：${list}`}`,
        },
        why: {
          en: "a grouping specifies the component that the bolt reads from",
          zh: "grouping 用于指定 bolt 要读取的组件",
        },
        hint: {
          en: "use the name that was passed to setSpout or setBolt, or add that component",
          zh: "请使用 setSpout 或 setBolt 中指定的名称，或添加该组件",
        },
      };
    },
  },
  {
    pattern: /Component: \[(.+?)\] subscribes from stream: .* of component \[(.+?)\].* non-existent fields: \[(.+?)\]/,
    describe: ([bolt = "", source = "", field = ""], outline) => ({
      site: findGroupingSite(outline, bolt, source),
      what: describeMissingField(field, listFields(outline, [source], field)),
      ...fieldAdvice,
    }),
  },
  {
    pattern: /Component: \[(.+?)\] and stream \[.+?\] of component \[(.+?)\]: a direct stream requires /,
    describe: ([bolt = "", source = ""], outline) => ({
      site: findGroupingSite(outline, bolt, source),
      what: {
        en: `the grouping of "${bolt}" does not match the stream of "${source}": only one of them is direct`,
        zh: `“${bolt}”的 grouping 和“${source}”的 stream 不匹配：只有一方是 direct`,
      },
      ...directAdvice,
    }),
  },
  {
    pattern: /^IllegalArgumentException: (.+) does not exist\norg\.apache\.storm\.tuple\.Fields\./,
    describe: ([field = ""], outline, className) => {
      const inputs = outline.components.filter((each) => each.className === className).flatMap((each) => each.inputs);
      const sources = inputs.map(({ names }) => names[0] ?? "");
      const isDeclared = sources.some((id) => findDeclaration(outline, id)?.fields.includes(field));
      const what = describeMissingField(field, listFields(outline, sources, field));
      if (isDeclared) return { what, ...otherInputAdvice };
      return { what, ...fieldAdvice, hint: addTickHint(fieldAdvice.hint, sources.length === 0) };
    },
  },
  {
    pattern: /^IllegalArgumentException: Trying to select non-existent field: '(.+)' from .*<\[(.*)\]>/,
    describe: ([field = "", fields = ""]) => ({ what: describeMissingField(field, fields), ...fieldAdvice }),
  },
  {
    pattern:
      /^IllegalArgumentException: Tuple created with wrong number of fields\. Expected (\d+) fields but got (\d+)/,
    describe: ([declared, emitted]) => ({
      what: {
        en: `this component emits ${pluralize(Number(emitted), "value")} but declares ${pluralize(Number(declared), "field")}`,
        zh: `这个组件发出了 ${emitted} 个值，却声明了 ${declared} 个字段`,
      },
      why: { en: "each value in a tuple must have exactly one field name", zh: "tuple 里的每个值都对应一个字段名" },
      hint: {
        en: "pass the same number of arguments to new Values(…) and new Fields(…)",
        zh: "请确保 new Values(…) 和 new Fields(…) 的参数个数相同",
      },
    }),
  },
  {
    pattern:
      /^\w*IndexOutOfBoundsException: Index (\S+) out of bounds for length (\d+)\n\S+\.TupleImpl\.get\w+(?<!ByField)\(/,
    describe: ([index, length]) => ({
      what: {
        en: `this line reads index ${index}, but the tuple has ${pluralize(Number(length), "value")}`,
        zh: `这一行读取下标 ${index}，但 tuple 只有 ${length} 个值`,
      },
      why: { en: "indexes start at 0", zh: "第一个值的下标是 0" },
      hint: addTickHint(
        { en: "check the index against the sender's new Values(…)", zh: "对照发送方的 new Values(…) 检查下标" },
        length === "1",
      ),
    }),
  },
  {
    // An Integer read as a Long is excluded, because a change in Storm 2 may be the cause.
    pattern:
      /^ClassCastException: (?!.*Integer cannot .*\.Long\b)class \S*?(\w+) cannot be cast .*\n\S+\.TupleImpl\.(get\w+)\(/,
    describe: ([type, method]) => ({
      what: { en: `${method} was called on a value of type ${type}`, zh: `${method} 读到的值是 ${type} 类型` },
      why: { en: "a tuple does not convert its values", zh: "tuple 不会转换值的类型" },
      hint: addTickHint(
        { en: "read the value as the type that the sender emits", zh: "发送方发出什么类型，就按什么类型读取" },
        type === "Integer",
      ),
    }),
  },
  {
    pattern:
      /^NullPointerException: Cannot invoke "[\w.]+\.storm\.[\w.]+OutputCollector\..* because "(this\.\w+)" is null/,
    describe: ([field]) => ({
      what: {
        en: `${field} is null because it was not set in open or prepare`,
        zh: `${field} 是 null，因为 open 或 prepare 没有给它赋值`,
      },
      why: { en: "Storm passes in the collector only once", zh: "Storm 只传入一次 collector" },
      hint: {
        en: `add this line to open or prepare: ${field} = collector;`,
        zh: `请在 open 或 prepare 中添加：${field} = collector;`,
      },
    }),
  },
  {
    pattern: /^IllegalStateException: (?:Spout|Bolt) '(.+)' contains a non-serializable field of type ([^\s,]+)/,
    describe: ([id = "", type = ""], outline) => explainUnserializable(outline, id, type),
  },
  {
    pattern: /^IllegalArgumentException: (?:Spout|Bolt) has already been declared for id (.+)/,
    describe: ([id]) => ({
      what: { en: `another component is already named "${id}"`, zh: `已存在名为“${id}”的组件` },
      why: { en: "groupings refer to components by name", zh: "grouping 通过名称查找组件" },
      hint: { en: "give this component a different name", zh: "请为该组件改用其他名称" },
    }),
  },
];

const otherInputAdvice = {
  why: {
    en: "this tuple is a tick tuple or comes from another of the bolt's inputs",
    zh: "这个 tuple 是 tick，或来自这个 bolt 的另一个输入",
  },
  hint: {
    en: "check TupleUtils.isTick(tuple) or tuple.getSourceComponent() first",
    zh: "请先用 TupleUtils.isTick(tuple) 或 tuple.getSourceComponent() 判断来源",
  },
};

/** Explains a grouping on an undeclared stream. Returns undefined unless the source is known to declare others. */
function explainOtherStream(
  outline: ProgramOutline,
  bolt: string,
  stream: string,
  source: string,
): Mistake | undefined {
  const streams = findDeclaration(outline, source)?.streams ?? [];
  if (streams.length === 0 || streams.includes(stream)) return undefined;
  const call = `.shuffleGrouping("${source}", "${streams[0]}")`;
  return {
    site: findGroupingSite(outline, bolt, source),
    what: {
      en: `"${bolt}" reads stream "${stream}", but "${source}" declares only these streams: ${streams.join(", ")}`,
      zh: `“${bolt}”要读取 stream“${stream}”，而“${source}”只声明了这些 stream：${streams.join(", ")}`,
    },
    why: defaultStreamRule,
    hint: {
      en: `use a declared stream in the grouping, as in ${call}, or make "${source}" declare and emit on "${stream}"`,
      zh: `在 grouping 里写上已声明的 stream，例如 ${call}；或者让“${source}”声明 stream“${stream}”并向它发出 tuple`,
    },
  };
}

/** Like `explainOtherStream`, for an emit in the class `className`. */
function explainEmitOnOtherStream(outline: ProgramOutline, className: string, stream: string): Mistake | undefined {
  const streams = outline.declarations.find((each) => each.className === className)?.streams ?? [];
  if (streams.length === 0 || streams.includes(stream)) return undefined;
  const call = `emit("${streams[0]}", …)`;
  const declare = adviseDeclare(stream);
  return {
    what: {
      en: `this component emits on stream "${stream}" but declares only these streams: ${streams.join(", ")}`,
      zh: `这个组件向 stream“${stream}”发出了 tuple，却只声明了这些 stream：${streams.join(", ")}`,
    },
    why: defaultStreamRule,
    hint: {
      en: `use a declared stream, as in ${call}, or ${declare.en}`,
      zh: `写上已声明的 stream，例如 ${call}；或者${declare.zh}`,
    },
  };
}

const defaultStreamRule = {
  en: 'a stream must be declared before it is used, and a call without a stream id uses the stream "default"',
  zh: "stream 要先声明才能使用；不写 stream id 的调用用的是 stream“default”",
};

/** Names the field that holds the value, if the component's constructor assigns a value of exactly this type. */
function explainUnserializable({ components, assignments }: ProgramOutline, id: string, type: string): Mistake {
  const component = components.find((each) => each.id === id);
  const assignment = assignments.find((each) => each.className === component?.className && each.type === type);
  const why = { en: "Storm sends a copy of each component to the workers", zh: "Storm 要把每个组件的副本发给 worker" };
  const what = {
    en: `"${id}" holds a ${type}, which is not serializable`,
    zh: `“${id}”持有一个无法序列化的 ${type}`,
  };
  // The compiler adds the fields `this$0` for the outer object, and `val$name` for a captured variable.
  if (assignment === undefined || assignment.field.includes("$")) {
    const isInner = assignment?.field.startsWith("this$") === true;
    const hint = isInner
      ? {
          en: "an inner class holds a reference to its outer object, so make the component a static nested class",
          zh: "内部类会持有外部类的对象，请把这个组件改成 static 的嵌套类",
        }
      : { en: "create that object in open or prepare", zh: "改为在 open 或 prepare 里创建这个对象" };
    return { site: component?.site, what, why, hint };
  }
  const { field, site } = assignment;
  return {
    site,
    what: {
      en: `field "${field}" of "${id}" holds a ${type}, which is not serializable`,
      zh: `“${id}”的成员变量“${field}”是 ${type} 类型，无法序列化`,
    },
    why,
    hint: {
      en: `declare ${field} as transient and not final, and assign it in open or prepare`,
      zh: `把 ${field} 声明为 transient（不要加 final），并改在 open 或 prepare 里给它赋值`,
    },
  };
}

function adviseDeclare(stream: string): Text {
  const call = stream === "default" ? "declare(" : `declareStream("${stream}", `;
  const line = `declarer.${call}new Fields(…));`;
  return {
    en: `declare the stream in the sender's declareOutputFields: ${line}`,
    zh: `在发送方的 declareOutputFields 里写上：${line}`,
  };
}

/** Describes access to a missing field. `list` names the declared fields, and is empty if they are unknown. */
function describeMissingField(field: string, list: string): Text {
  return {
    en: `the tuple has no field "${field}"${list && `; the declared fields are: ${list}`}`,
    zh: `tuple 里没有字段“${field}”${list && `；已声明的字段：${list}`}`,
  };
}

/** Lists the fields of these components, each with its class. If any is unknown, lists the fields of all components. */
function listFields(outline: ProgramOutline, sources: readonly string[], missing: string): string {
  const known = sources.flatMap((id) => findDeclaration(outline, id) ?? []);
  const isKnown = known.length > 0 && known.length === sources.length;
  return [...new Set(isKnown ? known : outline.declarations)]
    .filter(({ fields }) => fields.length > 0 && !fields.includes(missing))
    .map(({ className, fields }) => `${fields.join(", ")} (${className.split(/[.$]/).at(-1)})`)
    .join("; ");
}

function findDeclaration({ components, declarations }: ProgramOutline, id: string): Declaration | undefined {
  const component = components.find((each) => each.id === id);
  return declarations.find(({ className }) => className === component?.className);
}

function findGroupingSite({ components }: ProgramOutline, bolt: string, source: string): string | undefined {
  return components.find(({ id }) => id === bolt)?.inputs.find(({ names }) => names[0] === source)?.site;
}
