/** Wraps an error from user code in an error that identifies the component and the source line. */

import {
  bugError,
  defineError,
  type ErrorFactory,
  type ErrorOccurrence,
  exitCodes,
  failedInputHint,
  getErrorMessage,
  getFailedInput,
  isStormLabError,
  StormLabError,
} from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { toShortageError } from "../../runtime/index.ts";
import { type ComponentFailure, getUserCodeScope, type UserCodeScope } from "../executor/index.ts";
import type { ComponentNames } from "../topology/index.ts";
import { findErrorOrigin, findMistakeHint, listUserFrames } from "../user-code/index.ts";

/** Returns the error that ended the run. Without `names`, the component is identified by its id. */
export function componentError(
  { componentId, taskId, thrown }: ComponentFailure,
  names?: ComponentNames,
): StormLabError {
  return userCodeError(
    componentFailedError,
    { componentId: names?.getName(componentId) ?? componentId, taskIds: [taskId] },
    thrown,
    (where, kind, message, trace) => ({
      ...describeFailure(where, kind, message, trace),
      hint: findMistakeHint(thrown) ??
        findBatchHint(thrown) ?? {
          en: "fix the component; to fail only the tuple, throw FailedException in a basic bolt or call collector.fail",
          zh: "请修复该组件；如果只想让当前 tuple 失败，可在 basic bolt 中抛出 FailedException，或调用 collector.fail",
        },
    }),
  );
}

/**
 * Wraps an uncaught error from user code, such as from a timer, or returns null if storm-lab caused it. Call it
 * synchronously from Node's handler, so that the task is still known.
 */
export function uncaughtError(thrown: unknown): StormLabError | null {
  const scope = getUserCodeScope();
  const by = findErrorOrigin(thrown) ?? (scope !== null || !(thrown instanceof Error) ? "user-code" : "storm-lab");
  if (by === "storm-lab") return null;
  return userCodeError(componentFailedError, scope ?? "module", thrown, (where, kind, message, trace) => ({
    ...describeFailure(where, kind, message, trace),
    hint: {
      en: "catch the error where it is thrown, because no other code is waiting for this callback or promise",
      zh: "请在抛出处捕获该错误，因为没有其他代码在等待此回调或 promise",
    },
  }));
}

/**
 * Returns the error that ends a worker process. Anything but a StormLabError or a resource shortage is a bug in
 * storm-lab.
 */
export function toWorkerError(thrown: unknown): StormLabError {
  const known = isStormLabError(thrown) ? thrown : toShortageError(thrown);
  if (known !== null) return known;
  const frames = thrown instanceof Error ? (thrown.stack ?? "").split("\n").slice(1, 6) : [];
  return bugError({
    what: {
      en: `a worker process failed: ${getErrorMessage(thrown)}`,
      zh: `worker 进程出错：${getErrorMessage(thrown)}`,
    },
    why: { en: "this is a bug in storm-lab", zh: "这是 storm-lab 的 bug" },
    hint: {
      en: "run the command again with --verbose and include the output in a bug report",
      zh: "请加上 --verbose 重新运行，并在报告 bug 时附上输出",
    },
    trace: frames.map((line) => line.trim()),
    cause: thrown,
  });
}

/** Wraps a non-fatal error that a component passed to `reportError`. */
export function reportedError(
  { componentId, taskId, thrown }: ComponentFailure,
  names?: ComponentNames,
): StormLabError {
  return userCodeError(
    componentReportedError,
    { componentId: names?.getName(componentId) ?? componentId, taskIds: [taskId] },
    thrown,
    (where, kind, message, trace) => ({
      what: { en: `${where.en} reported ${kind}: ${message}`, zh: `${where.zh}报告了 ${kind}：${message}` },
      why: {
        en: trace.length > 0 ? `the error was created ${trace[0]}` : "the component called reportError",
        zh: trace.length > 0 ? `错误产生的位置：${trace[0]}` : "组件调用了 reportError",
      },
      hint: findBatchHint(thrown) ?? {
        en: "the run will continue; check the component's code for the cause",
        zh: "运行将继续；请在组件代码中排查原因",
      },
    }),
  );
}

type DescribeError = (where: Text, kind: string, message: string, trace: readonly string[]) => ErrorOccurrence;

function describeFailure(where: Text, kind: string, message: string, trace: readonly string[]): ErrorOccurrence {
  return {
    what: { en: `${where.en} threw ${kind}: ${message}`, zh: `${where.zh}抛出了 ${kind}：${message}` },
    why: {
      en: trace.length > 0 ? `the error was thrown ${trace[0]}` : "the stack trace does not include any of your code",
      zh: trace.length > 0 ? `抛出的位置：${trace[0]}` : "调用栈里没有你的代码",
    },
  };
}

function userCodeError(
  create: ErrorFactory,
  scope: UserCodeScope,
  thrown: unknown,
  describe: DescribeError,
): StormLabError {
  const where = describeScope(scope);
  const trace = listUserFrames(thrown);
  const details = scope !== "module" && scope.taskIds.length === 1 ? { taskId: String(scope.taskIds[0]) } : {};
  // A storm-lab error that user code triggered, such as an invalid emit, already has a message and a cause.
  if (isStormLabError(thrown)) {
    const { code, messages, exitCode } = thrown;
    const what = { en: `${where.en}: ${thrown.message}`, zh: `${where.zh}：${messages.what.zh}` };
    return new StormLabError({
      code,
      ...messages,
      what: addFailedInput(what, thrown),
      exitCode,
      trace,
      details,
      cause: thrown,
    });
  }
  const kind = thrown instanceof Error ? thrown.name : typeof thrown;
  const parts = describe(where, kind, getErrorMessage(thrown), trace);
  const what = addFailedInput(parts.what, thrown);
  return create({ ...parts, what, exitCode: exitCodes.refused, trace, details, cause: thrown });
}

function addFailedInput(what: Text, thrown: unknown): Text {
  const input = getFailedInput(thrown);
  return input === undefined ? what : { en: `${what.en} (${input.en})`, zh: `${what.zh}（${input.zh}）` };
}

function findBatchHint(thrown: unknown): Text | null {
  return getFailedInput(thrown) === undefined ? null : failedInputHint;
}

export function describeScope(scope: UserCodeScope): Text {
  if (scope === "module") return { en: "the topology code", zh: "topology 的代码" };
  const { componentId, taskIds } = scope;
  return {
    en: `component "${componentId}" (${taskIds.length === 1 ? "task" : "one of tasks"} ${taskIds.join(", ")})`,
    zh: `组件“${componentId}”（task ${taskIds.join(", ")}${taskIds.length === 1 ? "" : " 之一"}）`,
  };
}

const componentFailedError = defineError({
  code: "SL-COMPONENT-FAILED",
  meaning: {
    en: "A spout or bolt threw an error, or its promise was rejected. On a cluster, the worker exits; in local mode, the run stops.",
    zh: "spout 或 bolt 抛出了错误，或其 promise 被拒绝。在集群上，worker 会退出；在本地模式下，运行会停止。",
  },
  hint: {
    en:
      "Fix the component. To fail only the tuple, throw FailedException in a basic bolt or call collector.fail. To " +
      "skip a record in Trident, catch the error and emit nothing.",
    zh: "请修复该组件。如果只想让当前 tuple 失败，可在 basic bolt 中抛出 FailedException，或调用 collector.fail。要在 Trident 中跳过一条记录，请捕获错误且不发出任何 tuple。",
  },
});

const componentReportedError = defineError({
  code: "SL-COMPONENT-REPORTED",
  meaning: {
    en: "A spout or bolt reported an error with reportError. The run continues.",
    zh: "spout 或 bolt 用 reportError 报告了一个错误。运行会继续。",
  },
  hint: { en: "Look for the cause in the component's code.", zh: "在组件的代码里查找原因。" },
});
