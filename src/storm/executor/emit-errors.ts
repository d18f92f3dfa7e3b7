/** Defines the errors for invalid emits. */
import { defineError, emitValuesError, exitCodes, pluralize, type StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { isSystemId } from "../topology/index.ts";
import type { StreamInfo } from "./plan.ts";

export function wrongValuesError(stream: StreamInfo, values: unknown): StormLabError {
  const fields = stream.fields.names;
  const given = describeWrongValues(values, fields);
  const what = {
    en: `stream "${stream.streamId}" of "${stream.componentId}" was given ${given.en}`,
    zh: `“${stream.componentId}”的 stream“${stream.streamId}”${given.zh}`,
  };
  return emitValuesError({
    what,
    why:
      fields.length === 0
        ? { en: "the stream declares no fields", zh: "该 stream 未声明任何字段" }
        : { en: `the stream declares: ${fields.join(", ")}`, zh: `该 stream 声明的字段：${fields.join(", ")}` },
    hint: Array.isArray(values)
      ? {
          en: "emit one value for each declared field; null is allowed, but undefined is not",
          zh: "请为每个已声明的字段提供一个值；可以是 null，但不能是 undefined",
        }
      : { en: "pass the values as a single list: emit([a, b])", zh: "请将所有值放在一个列表中：emit([a, b])" },
  });
}

function describeWrongValues(values: unknown, fields: readonly string[]): Text {
  if (!Array.isArray(values)) {
    const kind = values === undefined ? "undefined" : `a ${typeof values}`;
    return { en: `${kind} instead of a list of values`, zh: `收到的是 ${typeof values}，而不是值的列表` };
  }
  if (values.length !== fields.length)
    return {
      en: `${pluralize(values.length, "value")} for ${pluralize(fields.length, "field")}`,
      zh: `有 ${fields.length} 个字段，却收到了 ${values.length} 个值`,
    };
  const field = fields[[...values].indexOf(undefined)];
  return { en: `undefined for its field "${field}"`, zh: `的字段“${field}”收到的是 undefined` };
}

export const unknownStreamError = defineError({
  code: "SL-EMIT-STREAM",
  meaning: {
    en: "A component emitted on a stream that it does not declare.",
    zh: "组件向未声明的 stream 发出了 tuple。",
  },
  hint: { en: "Declare the stream in declareOutputFields.", zh: "请在 declareOutputFields 中声明该 stream。" },
  exitCode: exitCodes.refused,
  describe: (streamId: string, known: readonly string[]) => {
    const declared = known.filter((id) => !isSystemId(id)).join(", ");
    return {
      what: {
        en: `a tuple was emitted on stream "${streamId}", which the component does not declare`,
        zh: `在 stream“${streamId}”上发出了 tuple，但组件没有声明这个 stream`,
      },
      why: { en: `declared streams: ${declared || "none"}`, zh: `已声明的 stream：${declared || "无"}` },
      hint: {
        en:
          `if "${streamId}" is a value, pass all values as a single list: emit(["${streamId}", …]); otherwise declare the ` +
          "stream or correct its id",
        zh: `如果“${streamId}”是一个值，把所有值放进一个列表：emit(["${streamId}", …])；否则声明这个 stream，或改正它的 id`,
      },
    };
  },
});

const emitDirectError = defineError({
  code: "SL-EMIT-DIRECT",
  meaning: {
    en: `\`emit\` was called on a direct stream, or \`emitDirect\` was called with a task that does not subscribe to the \
stream with a direct grouping.`,
    zh: "对 direct stream 调用了普通的 emit，或者 emitDirect 指定的 task 没有用 direct grouping 订阅这个 stream。",
  },
  hint: {
    en: "Declare the stream as direct, subscribe with directGrouping, and call emitDirect with a task id from context.getComponentTasks.",
    zh: "把 stream 声明为 direct，用 directGrouping 订阅，再调用 emitDirect；task id 从 context.getComponentTasks 得到。",
  },
  exitCode: exitCodes.refused,
});

export function directEmitError(info: StreamInfo, targets: Iterable<number>, taskId: number): StormLabError {
  const tasks = [...targets].join(", ");
  const why = info.direct
    ? {
        en: `tasks subscribed with a direct grouping: ${tasks || "none"}`,
        zh: `通过 direct grouping 订阅该 stream 的 task：${tasks || "无"}`,
      }
    : { en: "the stream is not declared as direct", zh: "该 stream 未声明为 direct" };
  return emitDirectError({
    what: {
      en: `emitDirect on stream "${info.streamId}" of "${info.componentId}" cannot send to task ${taskId}`,
      zh: `“${info.componentId}”的 stream“${info.streamId}”上的 emitDirect 无法发给 task ${taskId}`,
    },
    why,
    hint: {
      en: "declare the stream as direct, subscribe with directGrouping, and get the task ids from context.getComponentTasks",
      zh: "把 stream 声明为 direct，用 directGrouping 订阅，并从 context.getComponentTasks 获取 task id",
    },
  });
}

export function plainEmitError({ streamId, componentId }: StreamInfo): StormLabError {
  return emitDirectError({
    what: {
      en: `component "${componentId}" called emit on direct stream "${streamId}"`,
      zh: `组件“${componentId}”对 direct stream“${streamId}”调用了 emit`,
    },
    why: {
      en: "a tuple on a direct stream needs a target task, which only emitDirect can specify",
      zh: "direct stream 上的 tuple 必须通过 emitDirect 指定目标 task",
    },
    hint: {
      en: "call emitDirect with a task id from context.getComponentTasks, or use a non-direct stream with a different grouping",
      zh: "请使用 context.getComponentTasks 返回的 task id 调用 emitDirect，或改用非 direct 的 stream 和其他 grouping",
    },
  });
}

export const emitClosedError = defineError({
  code: "SL-EMIT-CLOSED",
  meaning: {
    en: "A component emitted a tuple after cleanup or close, because an asynchronous operation that it started was still running.",
    zh: "组件在 cleanup 或 close 之后仍在发出 tuple：它启动的异步任务没有停止。",
  },
  hint: {
    en: "Stop timers, streams and promises in cleanup (bolt) or close (spout).",
    zh: "在 cleanup（bolt）或 close（spout）里停止定时器、流和 promise。",
  },
  exitCode: exitCodes.refused,
  describe: (taskId: number) => ({
    what: { en: `task ${taskId} emitted a tuple after it was closed`, zh: `task ${taskId} 在关闭之后发出了 tuple` },
    why: {
      en: "one of the component's timers, promises or threads was still running after cleanup or close",
      zh: "cleanup 或 close 之后，组件的定时器、promise 或线程还在运行",
    },
    hint: { en: "stop them in cleanup (bolt) or close (spout)", zh: "在 cleanup（bolt）或 close（spout）里停止它们" },
  }),
});
