/** The errors of a component's process. */

import {
  defineError,
  escapeControls,
  exitCodes,
  getErrorMessage,
  quoteTypedArg,
  suggest,
  truncateText,
} from "../../platform/base/index.ts";
import { isAbsolute, join } from "../../platform/base/paths.ts";
import type { Text } from "../../platform/i18n/index.ts";

/** Identifies a process in error messages by its command and pid. */
export interface ProcessName {
  readonly command: readonly string[];
  /** Null until the process has started. */
  readonly pid: number | null;
}

/** Long arguments are truncated, because an argument may be an entire inline script. */
const argLengthMax = 60;

export function formatArgs({ command }: ProcessName): string[] {
  return command.map((arg) => escapeControls(truncateText(arg, argLengthMax)));
}

function formatSubprocess(name: ProcessName): string {
  const commandLine = formatArgs(name).join(" ");
  return name.pid === null ? commandLine : `${commandLine} (pid ${name.pid})`;
}

export const cannotStartError = defineError({
  code: "SL-MULTILANG-START",
  meaning: {
    en: "The process of a spout or bolt could not be started: its program or its working directory does not exist.",
    zh: "无法启动 spout 或 bolt 的进程：找不到程序，或找不到它的工作目录。",
  },
  hint: {
    en: "Install the interpreter on every node; put the scripts into the folder `resources` beside the topology's file.",
    zh: "在每个节点上安装解释器；把脚本放进 topology 文件旁边的 `resources` 文件夹。",
  },
  exitCode: exitCodes.refused,
  describe: (name: ProcessName, directory: string, hasDirectory: boolean, cause: unknown) => {
    const why = hasDirectory
      ? {
          en: `${name.command[0]} is not on this machine's PATH, or may not be run: ${getErrorMessage(cause)}`,
          zh: `本机的 PATH 中没有 ${name.command[0]}，或者不允许运行它：${getErrorMessage(cause)}`,
        }
      : { en: `its working directory ${directory} does not exist`, zh: `它的工作目录 ${directory} 不存在` };
    const hint = hasDirectory
      ? { en: "install it on every node where workers run", zh: "在每个运行 worker 的节点上安装它" }
      : {
          en: "create a folder `resources` beside the topology's file and put the scripts there",
          zh: "在 topology 文件旁边建一个 `resources` 文件夹，把脚本放进去",
        };
    const what = { en: `${formatSubprocess(name)} cannot be started`, zh: `无法启动 ${formatSubprocess(name)}` };
    return {
      what,
      why,
      hint,
      cause,
    };
  },
});

/** `last` is the last message from standard error or the `error` command, or empty if there was none. */
export const processEndedError = defineError({
  code: "SL-MULTILANG-ENDED",
  meaning: {
    en: "The process of a spout or bolt exited unexpectedly. The worker is restarted.",
    zh: "spout 或 bolt 的进程结束了，而 topology 还需要它。worker 会重新启动。",
  },
  hint: { en: "Read its last output in the worker's log.", zh: "在 worker 的日志里查看它最后的输出。" },
  exitCode: exitCodes.refused,
  describe: (name: ProcessName, status: string, last: string) => ({
    what: { en: `${formatSubprocess(name)} ended: ${status}`, zh: `${formatSubprocess(name)} 结束了：${status}` },
    why:
      last === ""
        ? { en: "it printed no reason", zh: "它没有说明原因" }
        : { en: `its last message: ${last}`, zh: `它的最后一条消息：${last}` },
    hint: {
      en: `correct ${getScriptPath(name)}; the worker's log has all its messages`,
      zh: `改正 ${getScriptPath(name)}；worker 的日志里有它的全部消息`,
    },
  }),
});

/** `topologyName`: null in a local run. */
export const processTimeoutError = defineError({
  code: "SL-MULTILANG-SILENT",
  meaning: {
    en: "The process of a spout or bolt has sent nothing for longer than `topology.subprocess.timeout.secs`.",
    zh: "spout 或 bolt 的进程没有应答的时间超过了 `topology.subprocess.timeout.secs`。",
  },
  hint: {
    en: "Make it respond to each tuple sooner, or raise the timeout.",
    zh: "缩短每个 tuple 的处理时间，或调大这个超时。",
  },
  exitCode: exitCodes.refused,
  describe: (name: ProcessName, seconds: number, awaited: string, topologyName: string | null) => {
    const key = "topology.subprocess.timeout.secs";
    const longer = Math.ceil(4 * seconds);
    const command =
      topologyName === null ? null : `storm-lab rebalance ${quoteTypedArg(topologyName)} -w 0 -c ${key}=${longer}`;
    const entry = `"${key}": ${longer}`;
    return {
      what: {
        en: `subprocess heartbeat timeout: ${formatSubprocess(name)} has sent nothing for ${seconds} s`,
        zh: `subprocess heartbeat timeout：${formatSubprocess(name)} 已有 ${seconds} 秒没有任何消息`,
      },
      why: {
        en: `it hangs, or needs more time for ${awaited}`,
        zh: "它卡住了，或者需要更长的处理时间",
      },
      hint: {
        en: `make it answer sooner, or give it more time: ${command ?? `put ${entry} into the topology's conf`}`,
        zh: `让它更快地应答，或给它更多时间：${command ?? `在 topology 的配置里写上 ${entry}`}`,
        commands: command === null ? [] : [command],
      },
    };
  },
});

export const tooLargeError = defineError({
  code: "SL-MULTILANG-MEMORY",
  meaning: {
    en: "The process of a spout or bolt uses more memory than `storm-lab.subprocess.memory.max.mb` allows.",
    zh: "spout 或 bolt 的进程占用的内存超过了 `storm-lab.subprocess.memory.max.mb`。",
  },
  hint: { en: "Look for a memory leak, or raise the limit.", zh: "检查是否有内存泄漏，或调大这个上限。" },
  exitCode: exitCodes.refused,
  describe: (name: ProcessName, bytes: number, bytesMax: number) => {
    const [mb, mbMax] = [bytes, bytesMax].map((each) => Math.round(each / 1024 / 1024));
    return {
      what: {
        en: `${formatSubprocess(name)} holds ${mb} MB of memory`,
        zh: `${formatSubprocess(name)} 占用了 ${mb} MB 内存`,
      },
      why: {
        en: `it may use at most ${mbMax} MB; it has a memory leak, or really needs more`,
        zh: `不允许超过 ${mbMax} MB：它有内存泄漏，或者确实需要更多`,
      },
      hint: {
        en: "correct it, or raise storm-lab.subprocess.memory.max.mb in the topology's conf",
        zh: "修好它，或在 topology 的配置里调大 storm-lab.subprocess.memory.max.mb",
      },
    };
  },
});

export const invalidOutputError = defineError({
  code: "SL-MULTILANG-NOISE",
  meaning: {
    en: "Something other than a message came from a component's standard output.",
    zh: "组件的标准输出里有协议消息以外的内容。",
  },
  hint: { en: "Print to standard error, or send a multilang log message.", zh: "打印到标准错误，或用协议写日志。" },
  exitCode: exitCodes.refused,
  describe: (name: ProcessName, text: string, reason: string) => ({
    what: {
      en: `${formatSubprocess(name)} printed text that is not a message: ${escapeControls(text)}`,
      zh: `${formatSubprocess(name)} 输出的不是协议消息：${escapeControls(text)}`,
    },
    why: {
      en: `it may write only messages of the protocol to standard output (${reason})`,
      zh: `它的标准输出只能用于协议（${reason}）`,
    },
    hint: suggest(
      {
        en: "print to standard error, or log; try in the topology's folder: {0}",
        zh: "打印到标准错误，或用协议写日志；在 topology 的文件夹里试试：{0}",
      },
      `storm-lab doctor multilang ${quoteTypedArg(getScriptPath(name))}`,
    ),
  }),
});

export const noHandshakeError = defineError({
  code: "SL-MULTILANG-HANDSHAKE",
  meaning: {
    en: "The process of a spout or bolt did not send its pid, which must be its first message.",
    zh: "spout 或 bolt 的进程没有发送自己的 pid；它的第一条消息必须是 pid。",
  },
  hint: {
    en: "`storm-lab doctor multilang FILE` runs the handshake and shows the output.",
    zh: "`storm-lab doctor multilang FILE` 会试一次握手，并显示收到的内容。",
  },
  exitCode: exitCodes.refused,
  describe: (name: ProcessName, got: string) => ({
    what: {
      en: `${formatSubprocess(name)} did not send its pid: ${got}`,
      zh: `${formatSubprocess(name)} 没有发送它的 pid：${got}`,
    },
    why: {
      en: 'a component must answer the first message with {"pid": …}',
      zh: '组件收到第一条消息后，必须先回答 {"pid": …}',
    },
    hint: suggest(
      { en: "in the folder of the topology's file: {0}", zh: "在 topology 文件所在的文件夹里：{0}" },
      `storm-lab doctor multilang ${quoteTypedArg(getScriptPath(name))}`,
    ),
  }),
});

export const wrongMessageError = defineError({
  code: "SL-MULTILANG-MESSAGE",
  meaning: {
    en: "A component's process sent an invalid message, such as the ack of a tuple that it does not have.",
    zh: "组件的进程发来一条无效的消息，例如 ack 了一个它没有收到的 tuple。",
  },
  hint: {
    en: "Ack or fail each tuple once, and anchor only to tuples that are not acked yet.",
    zh: "每个 tuple 只 ack 或 fail 一次；只锚定到还没有 ack 的 tuple。",
  },
  exitCode: exitCodes.refused,
  describe: (name: ProcessName, what: Text) => ({
    what: { en: `${formatSubprocess(name)} ${what.en}`, zh: `${formatSubprocess(name)} ${what.zh}` },
    why: {
      en: "a component must ack or fail each tuple once, and anchor only to tuples that are not acked or failed yet",
      zh: "组件对每个 tuple 只能 ack 或 fail 一次，并且只能锚定到还没有 ack 或 fail 的 tuple",
    },
    hint: {
      en: 'correct the component; the protocol is Storm\'s "Multi-Language Protocol"',
      zh: "改正这个组件；协议见 Storm 的“Multi-Language Protocol”",
    },
  }),
});

export const unknownSerializerError = defineError({
  code: "SL-MULTILANG-SERIALIZER",
  meaning: {
    en: "`topology.multilang.serializer` names a serializer that storm-lab does not have.",
    zh: "`topology.multilang.serializer` 指定了不支持的序列化方式。",
  },
  hint: {
    en: "remove topology.multilang.serializer from the conf, and let the script speak JSON",
    zh: "从配置里删掉 topology.multilang.serializer，让脚本使用 JSON",
  },
  exitCode: exitCodes.usage,
  describe: (className: string) => ({
    what: {
      en: `topology.multilang.serializer is ${className}, but storm-lab does not know this class`,
      zh: `topology.multilang.serializer 是 ${className}，但 storm-lab 不认识这个类`,
    },
    why: {
      en: "storm-lab supports JSON, the default, and any class named MessagePackSerializer",
      zh: "storm-lab 支持默认的 JSON，以及任何名为 MessagePackSerializer 的类",
    },
  }),
});

/**
 * Returns the script's path relative to the topology's folder. The program runs in `resources`, and its options come
 * before the script.
 */
function getScriptPath({ command: [program = "", ...args] }: ProcessName): string {
  const script = args.find((arg) => !arg.startsWith("-")) ?? program;
  return isAbsolute(script) ? script : join("resources", script);
}
