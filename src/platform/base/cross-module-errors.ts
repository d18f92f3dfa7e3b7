/** Errors shared by modules that do not import each other. */
import { defineError } from "./define-error.ts";
import { exitCodes, getErrorMessage, isStormLabError, type StormLabError } from "./errors.ts";

export const clusterTargetError = defineError({
  code: "SL-CLUSTER-TARGET",
  meaning: {
    en: "The cluster has no node, role or process with this name.",
    zh: "集群中不存在该名称的节点、角色或进程。",
  },
  hint: {
    en: "Run `storm-lab ps` to list every process with its node and role.",
    zh: "运行 `storm-lab ps` 查看所有进程及其节点和角色。",
  },
  exitCode: exitCodes.usage,
});

export const hostFileError = defineError({
  code: "SL-HOST-FILE",
  meaning: {
    en: "A file or folder cannot be written on a host because of missing permissions, a full disk or a corrupted transfer.",
    zh: "无法在主机上写入文件或文件夹：权限不足、磁盘已满，或文件在传输中损坏。",
  },
  hint: {
    en: "Fix the reported problem. Files that were already transferred are not sent again.",
    zh: "请解决所报告的问题。已传输的文件不会重复传输。",
  },
  exitCode: exitCodes.preflight,
});

export const wouldLoseStateError = defineError({
  code: "SL-STATE-LOSS",
  meaning: {
    en: "The command would lose stored data, or write to an outside store again, which was not confirmed. Nothing was changed.",
    zh: "该命令会丢失已存储的数据，或再次写入外部存储，而这一点未经确认。未做任何更改。",
  },
  hint: {
    en: "Follow the hint in the error message, or run the command in a terminal and answer its question.",
    zh: "按错误信息的提示操作，或在终端中运行该命令并回答提问。",
  },
  exitCode: exitCodes.usage,
});

export const wrongUsageError = defineError({
  code: "SL-USAGE",
  meaning: {
    en: "The command is unknown, or an argument or option is missing, unknown or not allowed.",
    zh: "命令不存在、缺少参数，或选项有误。",
  },
  hint: {
    en: "Run `storm-lab help --all` to list the commands, or `storm-lab help COMMAND` to see a command's arguments and options.",
    zh: "运行 `storm-lab help --all` 查看命令列表，或运行 `storm-lab help COMMAND` 查看某条命令的参数和选项。",
  },
  exitCode: exitCodes.usage,
});

export const pathFileError = defineError({
  code: "SL-PATH-FILE",
  meaning: {
    en: "`storm-lab path` could not read or write the storm-lab script or your shell's startup file.",
    zh: "storm-lab path 无法读写 storm-lab 脚本，或者你的 shell 启动文件。",
  },
  hint: {
    en: "Check the permissions of the reported file and the free space on its disk.",
    zh: "检查错误里提到的文件的权限，以及磁盘的剩余空间。",
  },
  exitCode: exitCodes.preflight,
});

export const commandValueError = defineError({
  code: "SL-COMMAND-VALUE",
  meaning: { en: "A command option has an invalid value.", zh: "某个选项的值不合法。" },
  hint: {
    en: "Run `storm-lab help COMMAND` to see which values each option accepts.",
    zh: "运行 `storm-lab help COMMAND` 查看各选项的可用取值。",
  },
  exitCode: exitCodes.usage,
});

export const bugError = defineError({
  code: "SL-BUG",
  meaning: {
    en: "An unexpected error occurred. This is a bug in storm-lab, not your mistake.",
    zh: "storm-lab 遇到了意外情况。这是 storm-lab 的 bug，不是你的操作有误。",
  },
  hint: {
    en: "run the command again with --verbose and include the output in a bug report",
    zh: "请加上 --verbose 重新运行，并在报告 bug 时附上输出",
  },
});

/** Reports an unexpected exception. `host` is the machine on which it was thrown, if that is not this one. */
export function toBugError(error: unknown, host?: string): StormLabError {
  const message = getErrorMessage(error);
  return bugError({
    what: host === undefined ? { en: message, zh: message } : { en: `${host}: ${message}`, zh: `${host}：${message}` },
    why: {
      en: "this is a bug in storm-lab, not something you did wrong",
      zh: "这是 storm-lab 的 bug，不是你的操作有误",
    },
    cause: error,
  });
}

/** True if only a mistake in storm-lab's own code explains this error. `fetch` gives its TypeErrors a cause. */
export function isBug(error: unknown): boolean {
  if (isStormLabError(error)) return error.code === "SL-BUG";
  return error instanceof Error && /^(Reference|Type)Error$/.test(error.name) && error.cause === undefined;
}

export const emitValuesError = defineError({
  code: "SL-EMIT-VALUES",
  meaning: {
    en:
      "A component must emit a list with one value for each declared field, but it emitted something other than a " +
      "list, the wrong number of values, or undefined.",
    zh: "组件发出的值与声明的字段不匹配：不是列表、个数不对，或含有 undefined。",
  },
  hint: {
    en: "Emit one value for each field. null is allowed, but undefined is not.",
    zh: "每个字段对应一个值；可以是 null，不能是 undefined。",
  },
  exitCode: exitCodes.refused,
});

export const workerDiedError = defineError({
  code: "SL-WORKER-DIED",
  meaning: {
    en: "A worker process exited before the local run finished.",
    zh: "本地运行还没有结束，一个 worker 进程就退出了。",
  },
  hint: {
    en: "Check the worker's output. On a cluster, the supervisor would restart it.",
    zh: "请查看该 worker 的输出。在集群上，supervisor 会将其重启。",
  },
  exitCode: exitCodes.refused,
});

export const incompatibleStateError = defineError({
  code: "SL-STATE-MISMATCH",
  canHeal: false,
  meaning: {
    en: `A state does not match the position of its sources, so the totals would be wrong. If a submit fails with this \
error, nothing is changed.`,
    zh: "状态与数据源的位置不对应，统计结果会出错。报告这个错误的 submit 没有做任何改动。",
  },
  hint: {
    en: "Submit the topology as it was before, restore a savepoint with --from FILE, or start over with --fresh.",
    zh: "按原来的方式提交 topology。或者用 --from FILE 恢复 savepoint，或用 --fresh 从头开始。",
  },
});

export const windowError = defineError({
  code: "SL-WINDOW",
  meaning: {
    en: "A windowed bolt has no window, or its window length or sliding interval is not a positive integer.",
    zh: "窗口 bolt 没有窗口，或者窗口的长度、滑动间隔不是大于 0 的整数。",
  },
  hint: {
    en: "Set the window length: .withWindow(Duration.seconds(10), Duration.seconds(5)).",
    zh: "设置窗口长度：.withWindow(Duration.seconds(10), Duration.seconds(5))。",
  },
  exitCode: exitCodes.usage,
});

export const componentUnknownError = defineError({
  code: "SL-COMPONENT-UNKNOWN",
  meaning: {
    en: "A grouping or a call refers to a component that does not exist in the topology.",
    zh: "某个 grouping 或调用引用了 topology 里没有的组件。",
  },
  hint: { en: "correct the id", zh: "请更正 id" },
});

export const confValueError = defineError({
  code: "SL-CONF-VALUE",
  meaning: { en: "A Storm configuration key has an invalid value.", zh: "Storm 的某个配置项的值不合法。" },
  hint: { en: "Use a value of the type stated in the error message.", zh: "请改用错误信息中要求的类型。" },
  exitCode: exitCodes.usage,
});

export const tupleTypeError = defineError({
  code: "SL-TUPLE-TYPE",
  meaning: {
    en: "A typed getter, such as getString, found a value of a different type.",
    zh: "字段的值与 getString 等方法要求的类型不符。",
  },
  hint: {
    en: "use getValue, or emit a value of the type that the getter expects",
    zh: "改用 getValue，或按读取时的类型发出这个值",
  },
  exitCode: exitCodes.refused,
});

export const fileMissingError = defineError({
  code: "SL-FILE-MISSING",
  meaning: { en: "The specified file does not exist.", zh: "指定的文件不存在。" },
  hint: {
    en: "Check the path. Relative paths are resolved from the current folder.",
    zh: "检查路径；相对路径从当前文件夹算起。",
  },
  exitCode: exitCodes.usage,
});

export const fileDirectoryError = defineError({
  code: "SL-FILE-DIRECTORY",
  meaning: { en: "The path is a folder, but a file is required.", zh: "这个路径是文件夹，而这里需要一个文件。" },
  hint: { en: "Specify the path to a file.", zh: "指定文件的路径。" },
  exitCode: exitCodes.usage,
});

export const stepRecordError = defineError({
  code: "SL-STEP-RECORD",
  meaning: {
    en: "The file does not contain saved steps, or it contains the steps of a different scene.",
    zh: "指定的文件不是步骤记录，或记录的是另一个场景的步骤。",
  },
  hint: {
    en: "Specify a file written by an earlier run with --steps, or a new file.",
    zh: "请指定之前用 --steps 生成的文件，或一个尚不存在的文件。",
  },
  exitCode: exitCodes.usage,
});

export const apacheHomeError = defineError({
  code: "SL-APACHE-HOME",
  meaning: {
    en: "The folder specified in cluster.yaml does not contain the Apache software.",
    zh: "cluster.yaml 指定的文件夹里没有 Apache 的程序。",
  },
  hint: {
    en: "Specify a version, an archive, or the folder of an unpacked archive. The folder must contain lib/.",
    zh: "改成版本号、压缩包，或解压后的文件夹（里面有 lib）。",
  },
  exitCode: exitCodes.preflight,
});

export const apacheMavenError = defineError({
  code: "SL-APACHE-MAVEN",
  meaning: {
    en: "The Apache software could not be downloaded from Maven Central.",
    zh: "无法从 Maven Central 获取 Apache 的程序。",
  },
  hint: {
    en: "Check the network and the mirror in ~/.m2/settings.xml, or specify an archive under `apache:` in cluster.yaml.",
    zh: "检查网络和 ~/.m2/settings.xml 里的镜像；或在 cluster.yaml 的 apache: 下写压缩包的路径。",
  },
  exitCode: exitCodes.preflight,
});

export const hostExecutableError = defineError({
  code: "SL-HOST-EXECUTABLE",
  meaning: {
    en: "Deploying to hosts requires the single-executable build of storm-lab, which is not the build that you are running.",
    zh: "部署到主机需要单文件版的 storm-lab，当前运行的不是单文件版。",
  },
  hint: {
    en: "Build it with `npm run build:binary`, or set STORM_LAB_EXECUTABLE to its path.",
    zh: "请运行 `npm run build:binary` 构建，或通过 STORM_LAB_EXECUTABLE 指定其路径。",
  },
  exitCode: exitCodes.preflight,
});
