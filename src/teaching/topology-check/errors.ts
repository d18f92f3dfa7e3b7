/** The errors of a check. */
import { defineError, exitCodes, quoteTypedArg, type StormLabError, suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { Child, Overrun } from "../../runtime/index.ts";

const stoppedError = defineError({
  code: "SL-CHECK-STOPPED",
  meaning: {
    en: "The process in which `check` runs the topology exited or is not responding.",
    zh: "`check` 用于运行 topology 的进程已退出或无响应。",
  },
  hint: suggest({ en: "run `{0}` to see its output", zh: "运行 `{0}` 查看其输出" }, "storm-lab local FILE"),
  exitCode: exitCodes.refused,
  describe: (what: Text, why: Text) => ({ what, why }),
});

export function workerEndedError({ signal, code }: Awaited<Child["exited"]>, lastLine = ""): StormLabError {
  const how = signal ?? `exit code ${code}`;
  const detail = lastLine === "" ? "" : `: ${lastLine}`;
  return stoppedError(
    {
      en: `the process running the topology exited (${how})${detail}`,
      zh: `运行 topology 的进程已退出（${how}）${detail}`,
    },
    {
      en: "the topology code calls process.exit or uses too much memory",
      zh: "topology 的代码调用了 process.exit，或者占用了太多内存",
    },
  );
}

export const silentProcess = {
  en: "the process running the topology is not responding",
  zh: "运行 topology 的进程无响应",
};

/**
 * Creates the error for an operation that exceeded its time limit. User code is blamed only if it got enough CPU time.
 */
export function overrunError(what: Text, overrun: Overrun): StormLabError {
  if (overrun === "starved") return unfinishedError(what);
  const why = {
    busy: {
      en: "it is still busy after using plenty of CPU time; look for an infinite loop",
      zh: "该进程已占用大量 CPU 时间但仍未结束，请检查是否有死循环",
    },
    idle: {
      en: "it is not using any CPU time, so the code is waiting for something that never happens",
      zh: "该进程未占用 CPU，说明代码在等待一个始终未发生的事件",
    },
  }[overrun];
  return stoppedError(what, why);
}

export const unfinishedError = defineError({
  code: "SL-CHECK-UNFINISHED",
  meaning: {
    en: "`check` reached a time limit with no sign that the topology caused it, so there is no verdict.",
    zh: "check 达到了时间限制，但没有迹象表明是 topology 的问题，所以没有结论。",
  },
  hint: {
    en: "close other programs and run the command again; on a slow machine, set STORM_LAB_TIMEOUT_FACTOR to 3",
    zh: "关闭其他程序，再运行同一条命令；机器很慢时，把 STORM_LAB_TIMEOUT_FACTOR 设为 3",
  },
  exitCode: exitCodes.deadline,
  retriable: true,
  describe: ({ en, zh }: Text) => ({
    what: { en: `the check did not finish: ${en}`, zh: `检查没有完成：${zh}` },
    why: {
      en: "this machine may be too busy; this does not mean that the code is wrong",
      zh: "本机可能太忙；这不代表代码有错",
    },
  }),
});

export function lateRunError(): StormLabError {
  return unfinishedError({ en: "a run did not finish in time", zh: "有一次运行没有按时结束" });
}

export const outsideRefusedError = defineError({
  code: "SL-CHECK-OUTSIDE",
  meaning: {
    en: `The topology uses a socket, a database or another program. \`check\` would repeat those side effects on every \
run, so it asks for confirmation first.`,
    zh: "这个 topology 会用到 socket、数据库或其他程序。check 每次运行都会重复这些操作，所以先询问你。",
  },
  hint: {
    en: "point the topology at a test database, then run the command again with --yes",
    zh: "请让 topology 使用测试数据库，然后加上 --yes 重新运行命令",
  },
  exitCode: exitCodes.usage,
  describe: (outside: readonly string[]) => ({
    what: {
      en: `the topology was not checked because its code uses external systems: ${outside.join(", ")}`,
      zh: `未检查该 topology，因为其代码会访问外部系统：${outside.join("、")}`,
    },
    why: {
      en: "`check` runs the topology many times and would repeat all of its writes",
      zh: "`check` 会多次运行该 topology，所有对外写入都会重复执行",
    },
  }),
});

/** `functions` are the topology's DRPC functions. `unknownName` is a called function that is not among them. */
export const noCallsError = defineError({
  code: "SL-CHECK-CALLS",
  meaning: {
    en: "No calls were specified for a DRPC topology, or a call refers to a function that the topology does not have.",
    zh: "未给 DRPC topology 指定调用，或调用的函数在该 topology 中不存在。",
  },
  hint: {
    en: 'Pass each call as --call "FUNCTION ARGUMENT", or as a line in the file passed to --calls.',
    zh: '用 --call "函数 参数" 给出每个调用，或者把它们逐行写进 --calls 后面的文件。',
  },
  exitCode: exitCodes.usage,
  describe: (functions: readonly string[], unknownName: string | undefined) => {
    const [example] = functions;
    const option = `--call ${quoteTypedArg(`${example} hello`)}`;
    return {
      what:
        unknownName === undefined
          ? { en: `no calls were specified for DRPC function ${example}`, zh: `未给 DRPC 函数 ${example} 指定调用` }
          : {
              en: `the topology has no DRPC function ${unknownName}`,
              zh: `这个 topology 没有 DRPC 函数 ${unknownName}`,
            },
      why: {
        en: "`check` calls the topology's functions itself, so it needs their names and arguments",
        zh: "`check` 会自行调用 topology 的函数，因此需要函数名和参数",
      },
      hint:
        example === undefined
          ? { en: "omit --call and --calls", zh: "去掉 --call 和 --calls" }
          : {
              en: `run the command again with a call, such as ${option}`,
              zh: `请加上调用后重新运行命令，例如 ${option}`,
            },
    };
  },
});
