/** Errors shared by modules that do not import each other. */
import { defineError } from "./define-error.ts";
import { exitCodes } from "./errors.ts";

export const clusterTargetError = defineError({
  code: "SL-CLUSTER-TARGET",
  meaning: {
    en: "The cluster has no node, role or process of this name.",
    zh: "集群里没有叫这个名字的节点、角色或进程。",
  },
  hint: {
    en: "`storm-lab ps` shows every process with its node and role.",
    zh: "storm-lab ps 列出每个进程及其节点和角色。",
  },
  exitCode: exitCodes.usage,
});

export const hostFileError = defineError({
  code: "SL-HOST-FILE",
  meaning: {
    en: "A file or folder cannot be written on a host: permissions, a full disk, or a damaged transfer.",
    zh: "主机上无法写入文件或文件夹：没有权限、磁盘满了，或传输中损坏。",
  },
  hint: {
    en: "Fix the reported problem. Files that were already transferred are not sent again.",
    zh: "解决错误信息里指出的问题；已经传过去的部分不会再传。",
  },
  exitCode: exitCodes.preflight,
});

export const wouldLoseStateError = defineError({
  code: "SL-STATE-LOSS",
  meaning: {
    en: "The command would or may lose the state of a running topology, or leave it behind on a host. Nothing was changed.",
    zh: "这条命令会丢失运行中的 topology 的状态，或把它留在某台主机上；也可能是无法查明这一点。没有做任何改动。",
  },
  hint: {
    en: "Save the state with `storm-lab savepoint NAME`. Then add --accept-state-loss to the command.",
    zh: "用 `storm-lab savepoint NAME` 保存状态，然后在命令后加上 --accept-state-loss。",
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
    en: "`storm-lab help --all` lists the commands. `storm-lab help COMMAND` shows the arguments and options of one.",
    zh: "storm-lab help --all 或 storm-lab help COMMAND 会显示用法。",
  },
  exitCode: exitCodes.usage,
});

export const pathFileError = defineError({
  code: "SL-PATH-FILE",
  meaning: {
    en: "`storm-lab path` could not read or write the script storm-lab, or your shell's startup file.",
    zh: "storm-lab path 无法读写 storm-lab 脚本，或者你的 shell 启动文件。",
  },
  hint: {
    en: "Check the permissions of the file that the error names, and the free space of its disk.",
    zh: "检查错误里提到的文件的权限，以及磁盘的剩余空间。",
  },
  exitCode: exitCodes.preflight,
});

export const commandValueError = defineError({
  code: "SL-COMMAND-VALUE",
  meaning: { en: "An option of a command has an invalid value.", zh: "某个选项的值不合法。" },
  hint: {
    en: "`storm-lab help COMMAND` shows what each option takes.",
    zh: "storm-lab help COMMAND 会说明每个选项接受什么。",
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
    en: "run it again with --verbose and report what it prints",
    zh: "加上 --verbose 再运行一次，把输出报告给我们",
  },
});

export const emitValuesError = defineError({
  code: "SL-EMIT-VALUES",
  meaning: {
    en:
      "A component must emit a list with one value for each declared field. It emitted no list, " +
      "too few or too many values, or undefined.",
    zh: "组件发出的值与声明的字段不匹配：不是列表、个数不对，或含有 undefined。",
  },
  hint: {
    en: "Emit one value for each field; null is a value, undefined is not.",
    zh: "每个字段对应一个值；可以是 null，不能是 undefined。",
  },
  exitCode: exitCodes.refused,
});

export const workerDiedError = defineError({
  code: "SL-WORKER-DIED",
  meaning: {
    en: "A worker process of a local run exited before the run finished.",
    zh: "本地运行还没有结束，一个 worker 进程就退出了。",
  },
  hint: {
    en: "Look at what it printed; on a cluster its supervisor would start it again.",
    zh: "看它打印了什么；在集群上，supervisor 会重新启动它。",
  },
  exitCode: exitCodes.refused,
});

export const incompatibleStateError = defineError({
  code: "SL-STATE-MISMATCH",
  canHeal: false,
  meaning: {
    en: "A state does not match the position of its sources, so the totals would be wrong. A submit with this error changes nothing.",
    zh: "状态与数据源的位置不对应，统计结果会出错。报告这个错误的 submit 没有做任何改动。",
  },
  hint: {
    en: "Submit the topology as it ran before. Or restore a savepoint with --from FILE, or start over with --fresh.",
    zh: "按原来的方式提交 topology。或者用 --from FILE 恢复 savepoint，或用 --fresh 从头开始。",
  },
});

export const windowError = defineError({
  code: "SL-WINDOW",
  meaning: {
    en: "A windowed bolt has no window, or its window's length or slide is not a whole number above 0.",
    zh: "窗口 bolt 没有窗口，或者窗口的长度、滑动间隔不是大于 0 的整数。",
  },
  hint: {
    en: "Set the window's length: .withWindow(Duration.seconds(10), Duration.seconds(5)).",
    zh: "设置窗口长度：.withWindow(Duration.seconds(10), Duration.seconds(5))。",
  },
  exitCode: exitCodes.usage,
});

export const componentUnknownError = defineError({
  code: "SL-COMPONENT-UNKNOWN",
  meaning: {
    en: "A grouping or a call names a component that the topology does not have.",
    zh: "某个 grouping 或调用引用了 topology 里没有的组件。",
  },
  hint: { en: "correct the id", zh: "改正 id" },
});

export const confValueError = defineError({
  code: "SL-CONF-VALUE",
  meaning: { en: "A Storm configuration key has an invalid value.", zh: "Storm 的某个配置项的值不合法。" },
  hint: { en: "Use a value of the type that the error names.", zh: "改用错误信息要求的那种值。" },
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
  meaning: { en: "There is no file at the given path.", zh: "指定的文件不存在。" },
  hint: {
    en: "Check the path; a relative one starts at the current folder.",
    zh: "检查路径；相对路径从当前文件夹算起。",
  },
  exitCode: exitCodes.usage,
});

export const fileDirectoryError = defineError({
  code: "SL-FILE-DIRECTORY",
  meaning: { en: "The path is a folder, but a file is required.", zh: "这个路径是文件夹，而这里需要一个文件。" },
  hint: { en: "Give the path of a file.", zh: "指定文件的路径。" },
  exitCode: exitCodes.usage,
});

export const stepRecordError = defineError({
  code: "SL-STEP-RECORD",
  meaning: {
    en: "The file does not hold saved steps, or it holds the steps of another scene.",
    zh: "指定的文件不是步骤记录，或记录的是另一个场景的步骤。",
  },
  hint: {
    en: "Name a file that an earlier run with --steps has written, or a new file.",
    zh: "换成之前用 --steps 写出的文件，或者一个还不存在的文件名。",
  },
  exitCode: exitCodes.usage,
});

export const apacheHomeError = defineError({
  code: "SL-APACHE-HOME",
  meaning: {
    en: "The folder that cluster.yaml names holds none of Apache's programs.",
    zh: "cluster.yaml 指定的文件夹里没有 Apache 的程序。",
  },
  hint: {
    en: "Name a version, an archive, or the folder of an unpacked archive. That folder must contain lib/.",
    zh: "改成版本号、压缩包，或解压后的文件夹（里面有 lib）。",
  },
  exitCode: exitCodes.preflight,
});

export const apacheMavenError = defineError({
  code: "SL-APACHE-MAVEN",
  meaning: {
    en: "Apache's programs could not be downloaded from Maven Central.",
    zh: "无法从 Maven Central 获取 Apache 的程序。",
  },
  hint: {
    en: "Check the network and the mirror in ~/.m2/settings.xml, or name an archive under apache: in cluster.yaml.",
    zh: "检查网络和 ~/.m2/settings.xml 里的镜像；或在 cluster.yaml 的 apache: 下写压缩包的路径。",
  },
  exitCode: exitCodes.preflight,
});

export const hostExecutableError = defineError({
  code: "SL-HOST-EXECUTABLE",
  meaning: {
    en: "Hosts need storm-lab as a single executable, and this storm-lab is not one.",
    zh: "部署到主机需要单文件版的 storm-lab，当前运行的不是单文件版。",
  },
  hint: {
    en: "Build it with npm run build:binary, or give its path in STORM_LAB_EXECUTABLE.",
    zh: "用 npm run build:binary 生成，或用 STORM_LAB_EXECUTABLE 指明。",
  },
  exitCode: exitCodes.preflight,
});
