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
    en: "A spout or bolt subprocess could not be started, because its program or working directory does not exist.",
    zh: "无法启动 spout 或 bolt 的进程：找不到程序，或找不到它的工作目录。",
  },
  hint: {
    en: "Install the interpreter on every node, and put the scripts in a `resources` folder next to the topology file.",
    zh: "请在每个节点上安装解释器，并将脚本放入与 topology 文件同级的 `resources` 文件夹。",
  },
  exitCode: exitCodes.refused,
  describe: (name: ProcessName, directory: string, hasDirectory: boolean, cause: unknown) => {
    const why = hasDirectory
      ? {
          en: `${name.command[0]} is not on this machine's PATH or is not executable: ${getErrorMessage(cause)}`,
          zh: `本机的 PATH 中未找到 ${name.command[0]}，或没有执行权限：${getErrorMessage(cause)}`,
        }
      : { en: `working directory ${directory} does not exist`, zh: `工作目录 ${directory} 不存在` };
    const hint = hasDirectory
      ? { en: "install the program on every node that runs workers", zh: "请在每个运行 worker 的节点上安装该程序" }
      : {
          en: "create a `resources` folder next to the topology file and put the scripts in it",
          zh: "请在 topology 文件所在位置创建 `resources` 文件夹，并将脚本放入其中",
        };
    const what = { en: `cannot start ${formatSubprocess(name)}`, zh: `无法启动 ${formatSubprocess(name)}` };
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
    en: "A spout or bolt subprocess exited unexpectedly. The worker is restarted.",
    zh: "spout 或 bolt 的子进程意外退出。worker 将重新启动。",
  },
  hint: {
    en: "Check the worker log for the last output of the subprocess.",
    zh: "请在 worker 日志中查看子进程最后的输出。",
  },
  exitCode: exitCodes.refused,
  describe: (name: ProcessName, status: string, last: string) => ({
    what: { en: `${formatSubprocess(name)} exited: ${status}`, zh: `${formatSubprocess(name)} 已退出：${status}` },
    why:
      last === ""
        ? { en: "the process printed no error message", zh: "进程未输出错误信息" }
        : { en: `last message: ${last}`, zh: `最后一条消息：${last}` },
    hint: {
      en: `fix ${getScriptPath(name)}; see the worker log for its full output`,
      zh: `请修复 ${getScriptPath(name)}；完整输出见 worker 日志`,
    },
  }),
});

/** `topologyName`: null in a local run. */
export const processTimeoutError = defineError({
  code: "SL-MULTILANG-SILENT",
  meaning: {
    en: "A spout or bolt subprocess did not respond within `topology.subprocess.timeout.secs`.",
    zh: "spout 或 bolt 的子进程未在 `topology.subprocess.timeout.secs` 内响应。",
  },
  hint: {
    en: "Reduce the processing time per tuple, or increase the timeout.",
    zh: "请缩短每个 tuple 的处理时间，或调大超时时间。",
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
        zh: `subprocess heartbeat timeout：${formatSubprocess(name)} 已有 ${seconds} 秒未发送任何消息`,
      },
      why: {
        en: `the process is hung or needs more time for ${awaited}`,
        zh: "进程已卡住，或需要更长的处理时间",
      },
      hint: {
        en: `make the process respond faster, or increase the timeout: ${command ?? `set ${entry} in the topology configuration`}`,
        zh: `请加快进程的响应，或调大超时时间：${command ?? `在 topology 配置中设置 ${entry}`}`,
        commands: command === null ? [] : [command],
      },
    };
  },
});

export const tooLargeError = defineError({
  code: "SL-MULTILANG-MEMORY",
  meaning: {
    en: "A spout or bolt subprocess is using more memory than `storm-lab.subprocess.memory.max.mb` allows.",
    zh: "spout 或 bolt 的进程占用的内存超过了 `storm-lab.subprocess.memory.max.mb`。",
  },
  hint: { en: "Look for a memory leak, or raise the limit.", zh: "检查是否有内存泄漏，或调大这个上限。" },
  exitCode: exitCodes.refused,
  describe: (name: ProcessName, bytes: number, bytesMax: number) => {
    const [mb, mbMax] = [bytes, bytesMax].map((each) => Math.round(each / 1024 / 1024));
    return {
      what: {
        en: `${formatSubprocess(name)} is using ${mb} MB of memory`,
        zh: `${formatSubprocess(name)} 占用了 ${mb} MB 内存`,
      },
      why: {
        en: `the limit is ${mbMax} MB; the process either has a memory leak or needs a higher limit`,
        zh: `上限为 ${mbMax} MB；进程存在内存泄漏，或确实需要更多内存`,
      },
      hint: {
        en: "fix the leak, or raise storm-lab.subprocess.memory.max.mb in the topology configuration",
        zh: "请修复内存泄漏，或在 topology 配置中调大 storm-lab.subprocess.memory.max.mb",
      },
    };
  },
});

export const invalidOutputError = defineError({
  code: "SL-MULTILANG-NOISE",
  meaning: {
    en: "A component wrote something other than a protocol message to standard output.",
    zh: "组件的标准输出里有协议消息以外的内容。",
  },
  hint: {
    en: "Print to standard error, or send a multilang log message.",
    zh: "请输出到标准错误，或发送 multilang 的 log 消息。",
  },
  exitCode: exitCodes.refused,
  describe: (name: ProcessName, text: string, reason: string) => ({
    what: {
      en: `${formatSubprocess(name)} printed text that is not a protocol message: ${escapeControls(text)}`,
      zh: `${formatSubprocess(name)} 输出的不是协议消息：${escapeControls(text)}`,
    },
    why: {
      en: `standard output is reserved for protocol messages (${reason})`,
      zh: `标准输出只能用于协议消息（${reason}）`,
    },
    hint: suggest(
      {
        en: "print to standard error or send a log message instead; to test the component, run `{0}` in the topology folder",
        zh: "请改为输出到标准错误或发送 log 消息；可在 topology 文件夹中运行 `{0}` 测试该组件",
      },
      `storm-lab doctor multilang ${quoteTypedArg(getScriptPath(name))}`,
    ),
  }),
});

export const noHandshakeError = defineError({
  code: "SL-MULTILANG-HANDSHAKE",
  meaning: {
    en: "A spout or bolt subprocess did not send its pid, which must be its first message.",
    zh: "spout 或 bolt 的子进程未发送 pid；第一条消息必须是 pid。",
  },
  hint: {
    en: "Run `storm-lab doctor multilang FILE` to test the handshake and see the output.",
    zh: "运行 `storm-lab doctor multilang FILE` 可测试握手并查看输出。",
  },
  exitCode: exitCodes.refused,
  describe: (name: ProcessName, got: string) => ({
    what: {
      en: `${formatSubprocess(name)} did not send its pid: ${got}`,
      zh: `${formatSubprocess(name)} 未发送 pid：${got}`,
    },
    why: {
      en: 'a component must reply to the first message with {"pid": …}',
      zh: '组件收到第一条消息后必须回复 {"pid": …}',
    },
    hint: suggest(
      {
        en: "run `{0}` in the folder that contains the topology file",
        zh: "请在 topology 文件所在的文件夹中运行 `{0}`",
      },
      `storm-lab doctor multilang ${quoteTypedArg(getScriptPath(name))}`,
    ),
  }),
});

export const wrongMessageError = defineError({
  code: "SL-MULTILANG-MESSAGE",
  meaning: {
    en: "A component subprocess sent an invalid message, such as an ack for an unknown tuple.",
    zh: "组件的进程发来一条无效的消息，例如 ack 了一个它没有收到的 tuple。",
  },
  hint: {
    en: "Ack or fail each tuple once, and anchor only to tuples that have not been acked yet.",
    zh: "每个 tuple 只 ack 或 fail 一次；只锚定到还没有 ack 的 tuple。",
  },
  exitCode: exitCodes.refused,
  describe: (name: ProcessName, what: Text) => ({
    what: { en: `${formatSubprocess(name)} ${what.en}`, zh: `${formatSubprocess(name)} ${what.zh}` },
    why: {
      en: "a component must ack or fail each tuple once, and can anchor only to tuples that have not been acked or failed yet",
      zh: "组件对每个 tuple 只能 ack 或 fail 一次，并且只能锚定到还没有 ack 或 fail 的 tuple",
    },
    hint: {
      en: 'fix the component; see "Multi-Language Protocol" in the Storm documentation',
      zh: "请修复该组件；协议详见 Storm 文档中的“Multi-Language Protocol”",
    },
  }),
});

export const unknownSerializerError = defineError({
  code: "SL-MULTILANG-SERIALIZER",
  meaning: {
    en: "`topology.multilang.serializer` specifies a serializer that storm-lab does not support.",
    zh: "`topology.multilang.serializer` 指定了不支持的序列化方式。",
  },
  hint: {
    en: "remove topology.multilang.serializer from the configuration and use JSON in the script",
    zh: "请从配置中删除 topology.multilang.serializer，并在脚本中使用 JSON",
  },
  exitCode: exitCodes.usage,
  describe: (className: string) => ({
    what: {
      en: `topology.multilang.serializer is set to ${className}, which storm-lab does not support`,
      zh: `storm-lab 不支持 topology.multilang.serializer 指定的类 ${className}`,
    },
    why: {
      en: "storm-lab supports JSON (the default) and any class named MessagePackSerializer",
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
