/** The codes of this room's errors, and those of the launcher and the scripts, which run before any room does. */
import type { ErrorCodes } from "../base/index.ts";

export const cliErrorCodes: ErrorCodes = {
  "SL-USAGE": {
    meaning:
      "The words after storm-lab are not a command that it knows, or an argument or option is missing, unknown or not allowed.",
    hint: "`storm-lab help` lists the commands. `storm-lab help COMMAND` shows the arguments and options of one.",
    zh: {
      meaning: "命令不存在、缺少参数，或选项有误。",
      hint: "storm-lab help 或 storm-lab help COMMAND 会显示用法。",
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
  "SL-CONFIRM": {
    meaning: "The command removes data, and you have not agreed.",
    hint: "Answer with y, or give --yes; --keep-data keeps the data.",
    zh: { meaning: "这条命令会删除数据，而你还没有确认。", hint: "回答 y，或加上 --yes；--keep-data 会保留数据。" },
  },
  "SL-CLASS-NONE": {
    meaning: "The command needs a class, but this machine neither serves one nor has joined one.",
    hint: "Teachers: storm-lab class serve. Students: storm-lab class join WORD.",
    zh: {
      meaning: "这条命令需要一个课堂，但本机既没有开放课堂，也没有加入课堂。",
      hint: "老师：storm-lab class serve。学生：storm-lab class join WORD。",
    },
  },
  "SL-CLASS-PORT": {
    meaning: "class serve cannot listen on the port that the students connect to.",
    hint: "End the other class serve or program, or give --port; students then join again with the new word.",
    zh: {
      meaning: "class serve 无法在学生连接的端口上监听。",
      hint: "结束另一个 class serve 或占用端口的程序，或用 --port 换一个端口，学生再用新口令加入。",
    },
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
  "SL-TOPOLOGY-NAME-TAKEN": {
    meaning: "A topology of this name runs on the cluster, or the name has characters that Storm does not allow.",
    hint: "Submit under another name with --name; or kill the old one, if it is yours.",
    zh: {
      meaning: "集群上已经有同名的 topology 在运行，或名字里有 Storm 不允许的字符。",
      hint: "用 --name 换个名字提交；如果旧的 topology 是你的，也可以先终止它。",
    },
  },
  "SL-JAR-CLASS": {
    meaning: "The command names no class that submits the topology, or the jar does not have that class.",
    hint: "Write the class's full name after the jar: storm-lab submit APP.jar org.example.WordCountTopology.",
    zh: {
      meaning: "没有指定提交 topology 的主类，或 jar 里没有这个类。",
      hint: "在 jar 后面写出完整的类名：storm-lab submit APP.jar org.example.WordCountTopology。",
    },
  },
  "SL-JAR-STORM": {
    meaning: "A jar contains Apache Storm's own classes. Workers have them already, and two copies conflict.",
    hint: "Set Storm's scope to `provided` in pom.xml, and build the jar again.",
    zh: {
      meaning: "jar 里包含 Apache Storm 自己的类。worker 已有这些类，两份会冲突。",
      hint: "在 pom.xml 里把 Storm 的 scope 写成 provided，再重新构建 jar。",
    },
  },
  "SL-JAR-JAVA": {
    meaning: "A jar was compiled for a newer Java than this machine or a node has.",
    hint: "Set maven.compiler.release in pom.xml to the older Java and build the jar again, or install the newer Java.",
    zh: {
      meaning: "编译 jar 所用的 Java 版本比本机或节点上的新。",
      hint: "把 pom.xml 里的 maven.compiler.release 设为较旧的版本并重新构建 jar，或安装较新的 Java。",
    },
  },
  "SL-JAR-FAILED": {
    meaning: "A Java program ended with an error. The message of Java tells why.",
    hint: "Correct the program, or write its arguments after its class.",
    zh: {
      meaning: "Java 程序出错退出了，原因见 Java 的输出。",
      hint: "改正程序，或在类名后面写上它需要的参数。",
    },
  },
  "SL-PLOT-NOTHING": {
    meaning: "The ui daemon has no curves of this topology. It keeps them for an hour, in its memory.",
    hint: "Check the name with `storm-lab list`. A new topology needs some seconds until its workers report numbers.",
    zh: {
      meaning: "UI 守护进程没有这个 topology 的曲线。它只在内存里保留一小时。",
      hint: "用 storm-lab list 核对名字。新的 topology 要过几秒，worker 才会报告数字。",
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
    hint: "docs/storm-yaml.md lists the keys; --config names another file.",
    zh: {
      meaning: "Storm 没有这个配置项，读取的配置文件里也没有设置它。",
      hint: "docs/storm-yaml.md 列出所有配置项；--config 可以指定别的文件。",
    },
  },
  "SL-BUNDLE-DAMAGED": {
    meaning:
      "A bundle was cut off or changed on its way, holds something that export does not write, or cannot be read.",
    hint: "Copy it once more, and compare the sizes.",
    zh: {
      meaning: "离线包无法读取、在传输中被截断或改动，或含有不是 export 写入的内容。",
      hint: "重新复制一次，并比较文件大小。",
    },
  },
  "SL-BUNDLE-EXISTS": {
    meaning: "The file or folder for a bundle exists already.",
    hint: "Name another place, or move away what is there.",
    zh: { meaning: "离线包的目标文件或目标文件夹已经存在。", hint: "换一个位置，或移走那里的东西。" },
  },
  "SL-BUNDLE-INCOMPLETE": {
    meaning:
      "A package or a built file that the program needs is not installed here, so a bundle of it would not work.",
    hint: "npm ci && npm run build",
    zh: {
      meaning: "本机缺少程序依赖的包或构建产物，这样生成的离线包无法使用。",
      hint: "npm ci && npm run build",
    },
  },
  "SL-BUNDLE-NEEDLESS": {
    meaning: "The single executable needs no bundle: it is one file that needs nothing else.",
    hint: "Copy the file.",
    zh: {
      meaning: "单文件版的 storm-lab 不依赖其他文件，不需要再打包。",
      hint: "直接复制这个文件。",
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
  "SL-APACHE-JAVA": {
    meaning:
      "Apache's servers and topologies in a jar need Java, but this machine or the cluster has no suitable Java.",
    hint: "Install Java 17, or set JAVA_HOME.",
    zh: {
      meaning: "Apache 自己的服务器和 jar 里的程序需要 Java，而这台机器或集群上没有可用的 Java。",
      hint: "安装 Java 17，或设置 JAVA_HOME。",
    },
  },
  "SL-MIGRATE-INTERRUPTED": {
    meaning: "storm-lab migrate was interrupted. What it has saved so far stays in the cluster's folder.",
    hint: "Run the same command again to go on, or name the old engine to go back.",
    zh: {
      meaning: "storm-lab migrate 被中断。已经保存的内容还在集群的文件夹里。",
      hint: "再运行同一条命令可以继续；改用原来引擎的名字则会迁回。",
    },
  },
  "SL-MIGRATE-LACKS": {
    meaning: "The new engine cannot run one of the cluster's topologies. Nothing was changed.",
    hint: "Change the topology, or kill it first; docs/engines.md tells what works where.",
    zh: {
      meaning: "目标引擎无法运行集群里的某个 topology。没有做任何改动。",
      hint: "修改这个 topology，或先终止它；各引擎支持的功能见 docs/engines.md。",
    },
  },
  "SL-MIGRATE-LATE": {
    meaning: "A topology that was stopped for a migration did not end in time.",
    hint: "Look into nimbus' log, and run the same command again.",
    zh: { meaning: "为迁移而停止的 topology 没有按时结束。", hint: "查看 nimbus 的日志，再运行同一条命令。" },
  },
  "SL-MIGRATE-LEFT": {
    meaning: "The cluster still has topologies or blobs that the migration has not saved.",
    hint: "Start the cluster, and run the same command again.",
    zh: { meaning: "集群里还有迁移时未保存的 topology 或 blob。", hint: "启动集群，再运行同一条命令。" },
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
    meaning: "The sources could not be bundled into dist/; the place is named above the error.",
    hint: "Repair the named source, then npm run build.",
    zh: { meaning: "源码没能打包到 dist/；出错的位置写在错误上方。", hint: "改正出错的源文件，再运行 npm run build。" },
  },
};
