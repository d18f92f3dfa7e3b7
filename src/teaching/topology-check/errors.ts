/** The errors of a check. */
import { defineError, exitCodes, quoteTypedArg, type StormLabError, suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { Child, Overrun } from "../../runtime/index.ts";

const stoppedError = defineError({
  code: "SL-CHECK-STOPPED",
  meaning: {
    en: "The process in which check runs the topology has exited, or does not respond.",
    zh: "check 用来运行 topology 的进程结束了，或者没有应答。",
  },
  hint: suggest({ en: "see its output with: {0}", zh: "查看它的输出：{0}" }, "storm-lab local FILE"),
  exitCode: exitCodes.refused,
  describe: (what: Text, why: Text) => ({ what, why }),
});

export function workerEndedError({ signal, code }: Awaited<Child["exited"]>, lastLine = ""): StormLabError {
  const how = signal ?? `exit code ${code}`;
  const detail = lastLine === "" ? "" : `: ${lastLine}`;
  return stoppedError(
    {
      en: `the process that runs the topology has ended (${how})${detail}`,
      zh: `运行 topology 的进程结束了（${how}）${detail}`,
    },
    {
      en: "the topology's code calls process.exit, or takes too much memory",
      zh: "topology 的代码调用了 process.exit，或者占用了太多内存",
    },
  );
}

export const silentProcess = {
  en: "the process that runs the topology does not respond",
  zh: "运行 topology 的进程没有应答",
};

/**
 * Creates the error for an operation that exceeded its time limit. User code is blamed only if it got enough CPU time.
 */
export function overrunError(what: Text, overrun: Overrun): StormLabError {
  if (overrun === "starved") return unfinishedError(what);
  const why = {
    busy: {
      en: "it keeps computing, although it has had enough processor time; look for an endless loop",
      zh: "它已经得到足够的 CPU 时间，却还在不停地计算；找找有没有死循环",
    },
    idle: {
      en: "it uses no processor time, so the code waits for something that does not come",
      zh: "它没有使用 CPU，说明代码在等一个一直没有到来的东西",
    },
  }[overrun];
  return stoppedError(what, why);
}

export const unfinishedError = defineError({
  code: "SL-CHECK-UNFINISHED",
  meaning: {
    en: "check has reached a time limit, and nothing shows that the topology is the cause. There is no verdict.",
    zh: "check 达到了时间限制，但没有迹象表明是 topology 的问题，所以没有结论。",
  },
  hint: {
    en: "close other programs, and run the same command again; on a slow machine, set STORM_LAB_TIMEOUT_FACTOR to 3",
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
  return unfinishedError({ en: "a run did not end in time", zh: "有一次运行没有按时结束" });
}

export const outsideRefusedError = defineError({
  code: "SL-CHECK-OUTSIDE",
  meaning: {
    en: "The topology uses a socket, a database or a program. check would repeat its side effects in each run, so it asks first.",
    zh: "这个 topology 会用到 socket、数据库或其他程序。check 每次运行都会重复这些操作，所以先询问你。",
  },
  hint: {
    en: "let it use a test database, and add --yes to the same command",
    zh: "让它使用测试用的数据库，再在同一条命令后加上 --yes",
  },
  exitCode: exitCodes.usage,
  describe: (outside: readonly string[]) => ({
    what: {
      en: `the topology was not checked, because its code uses external systems: ${outside.join(", ")}`,
      zh: `没有检查这个 topology，因为它的代码会访问外部：${outside.join("、")}`,
    },
    why: {
      en: "check runs it many times, and would repeat all of its writes",
      zh: "check 会运行它很多次，它对外部的每次写入都会重复",
    },
  }),
});

/** `functions` are the topology's DRPC functions. `unknownName` is a called function that is not among them. */
export const noCallsError = defineError({
  code: "SL-CHECK-CALLS",
  meaning: {
    en: "A DRPC topology gets no calls, or a call names a function that the topology does not have.",
    zh: "DRPC topology 没有得到调用，或者某个调用的函数不在这个 topology 里。",
  },
  hint: {
    en: 'Give each call as --call "FUNCTION ARGUMENT", or as a line of the file given to --calls.',
    zh: '用 --call "函数 参数" 给出每个调用，或者把它们逐行写进 --calls 后面的文件。',
  },
  exitCode: exitCodes.usage,
  describe: (functions: readonly string[], unknownName: string | undefined) => {
    const [example] = functions;
    const option = `--call ${quoteTypedArg(`${example} hello`)}`;
    return {
      what:
        unknownName === undefined
          ? { en: `the DRPC function ${example} has no calls`, zh: `DRPC 函数 ${example} 没有调用` }
          : {
              en: `the topology has no DRPC function ${unknownName}`,
              zh: `这个 topology 没有 DRPC 函数 ${unknownName}`,
            },
      why: {
        en: "check calls the functions of a topology by itself, and needs their names and arguments",
        zh: "check 自己调用 topology 的函数，所以需要函数名和参数",
      },
      hint:
        example === undefined
          ? { en: "leave out --call and --calls", zh: "去掉 --call 和 --calls" }
          : {
              en: `add a call to the same command, such as ${option}`,
              zh: `在同一条命令里加上一个调用，比如 ${option}`,
            },
    };
  },
});
