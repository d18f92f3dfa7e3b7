/** Detects a hanging call in user code, and identifies its component, task, method and line. */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { getUserCodeScope, type UserCodeScope } from "../executor/index.ts";
import { Constants } from "../topology/index.ts";
import { listUserFrames } from "../user-code/index.ts";
import { describeScope } from "./component-error.ts";

export interface Hang {
  /** The component's id, or `__system` for the module that builds the topology. */
  readonly componentId: string;
  /** One sentence, followed by the user's stack frames. */
  readonly text: Text;
  /** True if the call has lasted as long as `storm-lab.executor.hang.secs` allows. */
  readonly isFatal: boolean;
}

/** Capture a deep stack, because the component method that storm-lab called is at the bottom. */
const framesMax = 200;
const framesShownMax = 5;

/**
 * Returns the callback for `startLoopWatchdog`. It calls `onHang` when one call has lasted `afterSecs`, and again
 * whenever this time has doubled, or a minute has passed. Many slow calls in a row do not count as a hang. It also
 * calls `onHang` when a component's call has lasted `fatalSecs`.
 */
export function createHangDetector(
  afterSecs: number,
  onHang: (hang: Hang) => void,
  fatalSecs: () => unknown = () => null,
): (blockedSecs: number) => void {
  let last: { scope: UserCodeScope | null; calls: number | undefined; blockedSecs: number } | null = null;
  let sinceSecs = 0;
  let dueSecs = afterSecs;
  return (blockedSecs) => {
    const scope = getUserCodeScope();
    const calls = scope === "module" ? undefined : scope?.calls;
    const isSameCall = last?.scope === scope && last.calls === calls && last.blockedSecs < blockedSecs;
    if (!isSameCall) {
      sinceSecs = blockedSecs;
      dueSecs = afterSecs;
    }
    last = { scope, calls, blockedSecs };
    const secs = blockedSecs - sinceSecs;
    const isFatal = scope !== "module" && secs >= Number(fatalSecs() ?? Number.POSITIVE_INFINITY);
    if (scope === null || (secs < dueSecs && !isFatal)) return;
    const frames = captureFrames();
    if (frames.length === 0) return;
    dueSecs = secs + Math.min(secs, 60);
    onHang({ ...describeHang(scope, Math.floor(secs), frames), isFatal });
  };
}

/** Returns the error that ends a worker whose call has lasted too long. */
export const hangError = defineError({
  code: "SL-EXECUTOR-HANGS",
  meaning: {
    en: "A call to a spout or bolt took longer than storm-lab.executor.hang.secs allows. The worker exits.",
    zh: "spout 或 bolt 的一次调用超过了 storm-lab.executor.hang.secs 允许的时间。它的 worker 会退出。",
  },
  hint: {
    en: "Look for an infinite loop at the reported line, or raise the limit in the topology configuration.",
    zh: "请检查所示代码行附近是否有死循环，或在 topology 配置中调高该上限。",
  },
  exitCode: exitCodes.refused,
  describe: ({ text }: Hang) => {
    const [en = "", ...trace] = text.en.split("\n    ");
    return {
      what: { en, zh: text.zh.split("\n")[0] ?? "" },
      why: {
        en: "a call must not take longer than storm-lab.executor.hang.secs",
        zh: "这次调用超过了 storm-lab.executor.hang.secs 的限制",
      },
      hint: {
        en: "look for an infinite loop at this line; if the call really needs this long, raise the limit in the topology configuration",
        zh: "请检查该行附近是否有死循环；如果调用确实需要这么长时间，请在 topology 配置中调高该上限",
      },
      trace,
    };
  },
});

function captureFrames(): string[] {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = framesMax;
  const here = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  // Omit the inspector's own frame, which has no file.
  return listUserFrames(here).filter((frame) => !frame.startsWith("at <anonymous>:"));
}

function describeHang(scope: UserCodeScope, secs: number, frames: readonly string[]): Omit<Hang, "isFatal"> {
  const method = /([\w$]+) \(/.exec(frames.at(-1) ?? "")?.[1];
  const lines = frames.slice(0, framesShownMax).map((frame) => `\n    ${frame}`);
  const text = {
    en: `${describeScope(scope).en} has been in ${method ?? "one call"} for ${secs} s${lines.join("")}`,
    zh: `${describeScope(scope).zh}的 ${method ?? "一次调用"} 已经 ${secs} 秒没有返回${lines.join("")}`,
  };
  return { componentId: scope === "module" ? Constants.SYSTEM_COMPONENT_ID : scope.componentId, text };
}
