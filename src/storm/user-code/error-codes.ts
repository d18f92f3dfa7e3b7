/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const codeErrorCodes: ErrorCodes = {
  "SL-FILE-MISSING": {
    meaning: "There is no file at the given path.",
    hint: "Check the path; a relative one starts at the current folder.",
    zh: { meaning: "指定的文件不存在。", hint: "检查路径；相对路径从当前文件夹算起。" },
  },
  "SL-FILE-DIRECTORY": {
    meaning: "The path is a folder where a file is wanted.",
    hint: "Give the path of a file.",
    zh: { meaning: "这个路径是文件夹，而这里需要一个文件。", hint: "指定文件的路径。" },
  },
  "SL-FILE-UNREADABLE": {
    meaning: "The file is there but cannot be read.",
    hint: "Check its permissions with ls -l, or with icacls on Windows.",
    zh: { meaning: "文件存在，但读不了。", hint: "用 ls -l 检查它的权限；Windows 上用 icacls。" },
  },
  "SL-TOPOLOGY-PARSE": {
    meaning:
      "The topology's file, or one that it imports, is not valid TypeScript or JavaScript. Types are only removed: " +
      "enums, parameter properties, namespaces and decorators cannot be used.",
    hint: "Correct the line that the error names, or the one before it.",
    zh: {
      meaning:
        "topology 的文件，或它 import 的文件，不是合法的 TypeScript 或 JavaScript。运行时只擦除类型、不做编译，所以不能使用 enum、参数属性、namespace 和装饰器。",
      hint: "改正出错的那一行，或它的上一行。",
    },
  },
  "SL-TOPOLOGY-LOAD": {
    meaning:
      "The topology's file threw while it was loaded or while its function made the topology, or an import is missing.",
    hint: "Correct the file, or what it imports.",
    zh: {
      meaning: "加载 topology 文件或由它生成 topology 时抛出了错误，或缺少某个 import。",
      hint: "改正这个文件，或它 import 的文件。",
    },
  },
  "SL-TOPOLOGY-EXPORT": {
    meaning: "The file has no default export that returns { name, conf, topology }.",
    hint: "export default (args) => ({ name, conf, topology: builder.createTopology() })",
    zh: {
      meaning: "文件的默认导出必须是返回 { name, conf, topology } 的函数。",
      hint: "export default (args) => ({ name, conf, topology: builder.createTopology() })",
    },
  },
  "SL-PROGRAM-RAN-ITSELF": {
    meaning: "A program ran its topologies in a LocalCluster of its own and submitted none to the cluster.",
    hint: "Give it the arguments that make it submit, or run it with `storm-lab local FILE`.",
    zh: {
      meaning: "程序在自己的 LocalCluster 里运行了 topology，没有向集群提交。",
      hint: "加上让它提交的参数，或用 storm-lab local FILE 运行它。",
    },
  },
  "SL-PROGRAM-SILENT": {
    meaning:
      "A program names StormSubmitter but submitted nothing when it was loaded. A worker loads it again, and takes the " +
      "topology that it gives to StormSubmitter.submitTopology.",
    hint: "Call submitTopology whenever the file is loaded, not only under import.meta.main. Do not wait for input first.",
    zh: {
      meaning:
        "程序用到了 StormSubmitter，但加载时没有提交任何东西。worker 会重新加载它，使用它交给 StormSubmitter.submitTopology 的 topology。",
      hint: "每次运行文件都要调用它，不要只在 import.meta.main 时调用，也不要等待用户输入。",
    },
  },
  "SL-PROGRAM-ALONE": {
    meaning: "The code that calls StormSubmitter is not in a file, as with `node -e`, so workers cannot load it again.",
    hint: "Write it into a file: `node driver.ts`, or `storm-lab submit driver.ts`.",
    zh: {
      meaning: "调用 StormSubmitter 的代码不在文件里（例如来自 node -e），worker 无法重新加载它。",
      hint: "写到文件里：node driver.ts，或 storm-lab submit driver.ts。",
    },
  },
  "SL-PROGRAM-SUBMIT": {
    meaning: "A program that you started directly called `storm-lab submit`, which failed and printed the reason.",
    hint: "Correct what the message names. To run without a cluster: `storm-lab local FILE`.",
    zh: {
      meaning: "直接运行的程序调用了 storm-lab submit，但提交失败，原因见它的输出。",
      hint: "解决它指出的问题；没有集群时：storm-lab local FILE。",
    },
  },
  "SL-TOPOLOGY-FOREIGN": {
    meaning:
      "A topology without Java components uses a grouping written in Java, or a command that cannot read Java topologies got one.",
    hint: "Use another grouping, or do the same with Java's own tools.",
    zh: {
      meaning:
        "没有 Java 组件的 topology 使用了 Java 对象作为 grouping；或者把 Java topology 交给了需要读取组件的命令。",
      hint: "换一种 grouping，或用 Java 自己的工具来做。",
    },
  },
  "SL-ENGINE-LACKS": {
    meaning: "The topology uses something that Apache Storm cannot run.",
    hint: "Do without it, or submit the topology to a cluster that `storm-lab up` made; `storm-lab docs engines` lists what works where.",
    zh: {
      meaning: "这个 topology 用到了 Apache Storm 不支持的功能。",
      hint: "去掉这个功能，或把 topology 提交到 storm-lab up 建立的集群；各引擎支持的功能见 storm-lab docs engines。",
    },
  },
  "SL-CONF-JSON": {
    meaning:
      "A conf has a value that JSON cannot carry: a function, a number that is not finite, an object of a class.",
    hint: "Use strings, finite numbers, true, false, null, lists and plain objects; make the rest in open or prepare.",
    zh: {
      meaning: "配置里有 JSON 无法表示的值：函数、NaN 或 Infinity、类的实例。",
      hint: "只用字符串、有限的数字、true、false、null、列表和普通对象；其余的在 open 或 prepare 里创建。",
    },
  },
  "SL-CODE-TOO-LARGE": {
    meaning: "A topology's module and what it imports are larger than an archive may be.",
    hint: "Import less of a large package; keep large data on the nodes and read it by its path.",
    zh: {
      meaning: "topology 模块连同它 import 的文件超过了代码包的大小上限。",
      hint: "少 import 大的包；把大数据放在各节点上，只写它的路径。",
    },
  },
  "SL-CODE-RESERVED": {
    meaning: "A file of the topology has a name that is reserved in its archive.",
    hint: "Rename it.",
    zh: { meaning: "topology 的某个文件使用了代码包保留的文件名。", hint: "给它换个名字。" },
  },
  "SL-CODE-ARCHIVE": {
    meaning: "A topology's archive is damaged, is too large, or has paths that lead out of it.",
    hint: "Submit the topology again.",
    zh: {
      meaning: "topology 的代码包已损坏、太大，或含有指向包外的路径。",
      hint: "重新提交这个 topology。",
    },
  },
  "SL-CODE-VERSION": {
    meaning: "A topology's archive was packed by another version of storm-lab, in a form that this one does not know.",
    hint: "Run the same version on all nodes, and submit the topology again.",
    zh: {
      meaning: "topology 的代码包由另一个版本的 storm-lab 生成，当前版本不支持它的格式。",
      hint: "所有节点使用同一个版本，然后重新提交 topology。",
    },
  },
  "SL-CODE-DIFFERS": {
    meaning:
      "A module made a different topology when it was loaded again. Each worker rebuilds the submitted topology " +
      "from the same code and arguments.",
    hint: "Make it depend only on its arguments: not on the time, random numbers, the environment or files that may change.",
    zh: {
      meaning: "同一个模块重新加载后生成的 topology 与提交的不同。worker 会用同样的代码和参数重新生成它。",
      hint: "让它只取决于参数，而不取决于时间、随机数、环境变量或可能改变的文件。",
    },
  },
};
