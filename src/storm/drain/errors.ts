/** The errors of a topology that does not come to rest, or cannot save its state. */
import {
  defineError,
  exitCodes,
  quoteTypedArg,
  type StormLabError,
  suggestCommand,
} from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

const savepointNoRestError = defineError({
  code: "SL-SAVEPOINT-NO-REST",
  meaning: {
    en: "The topology did not finish its pending work, so no savepoint was written. It is still running.",
    zh: "topology 未能处理完在途的工作，因此未写入 savepoint。topology 仍在正常运行。",
  },
  hint: {
    en: "Check the reported components. A bolt may be holding tuples without acking them. Use --timeout to allow more time.",
    zh: "请检查错误中提到的组件。可能有 bolt 一直持有 tuple 而不 ack。可用 --timeout 延长等待时间。",
  },
  exitCode: exitCodes.refused,
});

/** `silent`: the components with a task that has not responded. `busy`: the others that are not at rest. */
export function noRestError(
  name: string,
  seconds: number,
  silent: readonly string[],
  busy: readonly string[],
): StormLabError {
  const noAnswer = {
    en: `${silent.join(", ")} did not respond; tasks only respond while they are running`,
    zh: `${silent.join("、")} 无响应；task 只有在运行时才会响应`,
  };
  const noRest = {
    en: `${busy.join(", ")} still had work in progress; a bolt may be slow, or may never ack its tuples`,
    zh: `${busy.join("、")} 仍有未完成的工作；可能有 bolt 处理缓慢，或者从不 ack`,
  };
  return savepointNoRestError({
    what: {
      en: `topology "${name}" did not finish its pending work within ${seconds} s, so no savepoint was taken; it is still running`,
      zh: `topology“${name}”未在 ${seconds} 秒内处理完在途的工作，未写入 savepoint；topology 仍在运行`,
    },
    why: silent.length > 0 ? noAnswer : noRest,
    hint: suggestCommand(`storm-lab get-errors ${quoteTypedArg(name)}`),
  });
}

/** For an inactive topology. `silent` lists the components with an unresponsive task. */
export function unopenedTasksError(name: string, silent: readonly string[]): StormLabError {
  return savepointNoRestError({
    what: { en: `no savepoint was written for topology "${name}"`, zh: `未能为 topology“${name}”写入 savepoint` },
    why: {
      en: `${silent.join(", ")} did not respond; a worker that starts in an inactive topology does not open its tasks`,
      zh: `${silent.join("、")} 无响应；在未激活的 topology 中启动的 worker 不会打开其 task`,
    },
    hint: suggestCommand(`storm-lab activate ${quoteTypedArg(name)}`),
  });
}

export const savepointFailedError = defineError({
  code: "SL-SAVEPOINT-FAILED",
  meaning: {
    en: `A savepoint was aborted because a task could not save its state or changed it during the save, or because \
another savepoint is in progress.`,
    zh: "savepoint 已中止：某个 task 无法保存状态或在保存期间修改了状态，或另一个 savepoint 正在进行。",
  },
  hint: { en: "the topology is still running; try again", zh: "topology 仍在正常运行，请重试" },
  exitCode: exitCodes.refused,
  describe: (name: string, why: Text) => ({
    what: { en: `no savepoint was written for topology "${name}"`, zh: `未能为 topology“${name}”写入 savepoint` },
    why,
  }),
});

export const interrupted: Text = { en: "the command was interrupted", zh: "命令被中断了" };
