/** The codes of this module's errors, and those of the launcher and the scripts, which run before any module does. */
import type { ErrorCodes } from "../platform/base/index.ts";

export const cliErrorCodes: ErrorCodes = {
  "SL-USAGE": {
    meaning:
      "The words after storm-lab are not a command that it knows, or an argument or option is missing, unknown or not allowed.",
    hint: "`storm-lab help --all` lists the commands. `storm-lab help COMMAND` shows the arguments and options of one.",
    zh: {
      meaning: "命令不存在、缺少参数，或选项有误。",
      hint: "storm-lab help --all 或 storm-lab help COMMAND 会显示用法。",
    },
  },
  "SL-EXPLAIN-UNKNOWN": {
    meaning: "No error has the code that you gave to explain.",
    hint: "`storm-lab explain` lists all codes.",
    zh: { meaning: "没有这个错误码。", hint: "不带错误码运行 storm-lab explain 会列出全部。" },
  },
  "SL-COMPONENT-ALONE": {
    meaning:
      "storm-lab component was started by a person. It takes its orders from a worker of Storm, over standard input.",
    hint: "To run a topology: storm-lab local FILE.",
    zh: {
      meaning: "storm-lab component 不能手动运行：它由 Storm 的 worker 启动，并从标准输入接收指令。",
      hint: "运行 topology 请用 storm-lab local FILE。",
    },
  },
  "SL-PATH-FILE": {
    meaning: "`storm-lab path` could not read or write the script storm-lab, or your shell's startup file.",
    hint: "Check the permissions of the file that the error names, and the free space of its disk.",
    zh: {
      meaning: "storm-lab path 无法读写 storm-lab 脚本，或者你的 shell 启动文件。",
      hint: "检查错误里提到的文件的权限，以及磁盘的剩余空间。",
    },
  },
  "SL-CONFIRM": {
    meaning: "The command removes data, and you have not agreed.",
    hint: "Answer with y, or give --yes; --keep-data keeps the data.",
    zh: { meaning: "这条命令会删除数据，而你还没有确认。", hint: "回答 y，或加上 --yes；--keep-data 会保留数据。" },
  },
  "SL-CLUSTER-EXISTS": {
    meaning: "Another cluster already has the name that you gave to init.",
    hint: "Choose another --name. `storm-lab clusters` lists the names that are taken.",
    zh: {
      meaning: "init 要规划的集群与已有的集群同名。",
      hint: "用 --name 换一个名字；storm-lab clusters 列出已有的集群。",
    },
  },
  "SL-INIT-ANSWER": {
    meaning: "init needs an answer that has no default here, and cannot ask for it without a terminal.",
    hint: "Add the option that the error names.",
    zh: { meaning: "init 缺少一项没有默认值的设置，而当前没有终端可以提问。", hint: "加上错误信息里指出的选项。" },
  },
  "SL-INIT-EDIT": {
    meaning:
      "init --edit cannot change a file that uses YAML anchors (& and *): one change would affect several lines.",
    hint: "Change it in an editor, then storm-lab up --file FILE.",
    zh: {
      meaning: "文件里有几行共用同一个值（YAML 的 & 和 *），init --edit 修改它会丢失内容。",
      hint: "用编辑器修改它，然后运行 storm-lab up --file FILE。",
    },
  },
  "SL-PROMETHEUS-MISSING": {
    meaning: "cluster.yaml asks for a Prometheus server, but Prometheus is not installed on this machine.",
    hint: "Install it, or write `prometheus: file` in cluster.yaml.",
    zh: {
      meaning: "集群要运行 Prometheus，但本机没有安装。",
      hint: "安装它，或在 cluster.yaml 里写 prometheus: file。",
    },
  },
  "SL-FILE-EXISTS": {
    meaning: "The file that the command should write exists already.",
    hint: "Name another file, or move that one away.",
    zh: { meaning: "命令要写入的文件已经存在。", hint: "换一个文件名，或移走那个文件。" },
  },
  "SL-QUICKSTART": {
    meaning: "The file of quickstart has no topology, or its topology did not finish.",
    hint: "Bring a cluster up with storm-lab up, submit the topology, and read the logs of its workers.",
    zh: {
      meaning: "quickstart 使用的文件里没有 topology，或这个 topology 没有运行结束。",
      hint: "用 storm-lab up 启动集群，提交这个 topology，再看 worker 的日志。",
    },
  },
  "SL-COMMAND-VALUE": {
    meaning: "An option of a command has a value that it cannot have.",
    hint: "`storm-lab help COMMAND` shows what each option takes.",
    zh: { meaning: "某个选项的值不合法。", hint: "storm-lab help COMMAND 会说明每个选项接受什么。" },
  },
  "SL-MONITOR-COMPONENT": {
    meaning: "The topology does not run the component that you want to monitor.",
    hint: "`storm-lab monitor NAME` lists the components.",
    zh: { meaning: "要观察的组件不在这个 topology 里。", hint: "storm-lab monitor NAME 会列出它的组件。" },
  },
  "SL-CONF-KEY": {
    meaning: "A key is neither one of Storm's nor set in the configuration that was read.",
    hint: "`storm-lab docs storm-yaml` lists the keys; --config names another file.",
    zh: {
      meaning: "Storm 没有这个配置项，读取的配置文件里也没有设置它。",
      hint: "storm-lab docs storm-yaml 列出所有配置项；--config 可以指定别的文件。",
    },
  },
  "SL-FILE-DENIED": {
    meaning: "The system does not let the command read or write a file. Often the current folder is read-only.",
    hint: "Run the command in a folder of your own, or correct the permissions.",
    zh: {
      meaning: "系统不允许命令读写某个文件。通常是因为当前文件夹是只读的。",
      hint: "请在你自己的文件夹里运行命令，或改正权限。",
    },
  },
  "SL-BUG": {
    meaning: "Something happened that storm-lab does not expect; the fault is its own, not yours.",
    hint: "Run the command again with --verbose, and report what it prints together with the command.",
    zh: {
      meaning: "storm-lab 遇到了意外情况。这是 storm-lab 的 bug，不是你的操作有误。",
      hint: "加上 --verbose 再运行一次，把命令和输出一起报告给我们。",
    },
  },
  "SL-WORKER-ALONE": {
    meaning: "A worker was started by hand; only storm-lab local can start and control it.",
    hint: "storm-lab local FILE --workers 2",
    zh: {
      meaning: "这个 worker 不能手动启动，只能由 storm-lab local 启动和控制。",
      hint: "storm-lab local FILE --workers 2",
    },
  },
  "SL-NODE-TOO-OLD": {
    meaning:
      "storm-lab needs Node 24 or newer. Under Node 20 or newer it uses the Node 24 that npm installs beside it on Linux (glibc) " +
      "and macOS. That Node is missing: optional packages were left out, or there is none for this platform.",
    hint: "Install again with npm ci --include=optional, or install Node 24 or newer.",
    zh: {
      meaning:
        "storm-lab 可以由 Node 20 及以上启动，但要在 Node 24 或更新的版本上运行；在 Linux（glibc）和 macOS 上 npm 会把它一起装上。" +
        "现在找不到它：安装时跳过了可选依赖，或没有适合本平台的包。",
      hint: "用 npm ci --include=optional 重新安装，或自行安装 Node 24 或更新的版本。",
    },
  },
  "SL-NOT-BUILT": {
    meaning: "The program in dist/ has not been built in this checkout.",
    hint: "npm run build, or npm start, which builds by itself.",
    zh: { meaning: "这份源码还没有构建，dist/ 里没有程序。", hint: "npm run build，或 npm start（会自动构建）。" },
  },
  "SL-INSTALL-FAILED": {
    meaning:
      "npm could not install the packages; npm's own message comes first. Without a network it needs a filled cache.",
    hint: "npm ci --ignore-scripts",
    zh: {
      meaning: "npm 安装依赖失败，原因见上面 npm 的输出。离线安装需要事先准备好 npm 缓存。",
      hint: "npm ci --ignore-scripts",
    },
  },
  "SL-BUILD-FAILED": {
    meaning: "The sources could not be bundled into dist/; the file and line are shown above the error.",
    hint: "Repair the named source, then npm run build.",
    zh: { meaning: "源码没能打包到 dist/；出错的位置写在错误上方。", hint: "改正出错的源文件，再运行 npm run build。" },
  },
};
