/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const javaErrorCodes: ErrorCodes = {
  "SL-JAR": {
    meaning: "The file is not a jar, or it is damaged.",
    hint: "Build it again, for example with `mvn package`, and give the path of the jar.",
    zh: {
      meaning: "指定的文件不是 jar，或已经损坏。",
      hint: "重新构建它（例如 mvn package），再指定 jar 的路径。",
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
  "SL-JAR-LINK": {
    meaning: "A jar was built for another Storm, and uses something that the running Storm no longer has or calls.",
    hint: "Write what the error says, and build the jar for the running Storm. If that code never runs, set STORM_LAB_LINK_CHECK=warn.",
    zh: {
      meaning: "jar 是为另一个版本的 Storm 构建的，用到了当前 Storm 已删除或不再调用的东西。",
      hint: "按错误信息修改代码，再用当前的 Storm 重新构建 jar。如果那段代码不会运行，可设置 STORM_LAB_LINK_CHECK=warn。",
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
    meaning: "A Java program ended with an error. Java's message shows why.",
    hint: "Correct the program, or write its arguments after its class.",
    zh: {
      meaning: "Java 程序出错退出了，原因见 Java 的输出。",
      hint: "改正程序，或在类名后面写上它需要的参数。",
    },
  },
  "SL-JAR-NO-TUPLES": {
    meaning:
      "A Java topology ran in local mode, but no spout emitted a tuple. The error shows the first warning of the log.",
    hint: "Check that the spout's source, such as a file or Kafka, is there and has data.",
    zh: {
      meaning: "Java topology 在本地模式下运行了，但没有任何 spout 发出 tuple。错误里有日志中的第一条警告。",
      hint: "确认 spout 的数据源（例如文件或 Kafka）存在并且有数据。",
    },
  },
  "SL-JAVA-COMPILE": {
    meaning: "Java sources do not compile. The error shows the first message of javac or Maven.",
    hint: "Correct the line that the message names, and run the command again.",
    zh: {
      meaning: "Java 源文件无法编译。错误里有 javac 或 Maven 的第一条消息。",
      hint: "改正消息指出的那一行，再运行一次。",
    },
  },
  "SL-APACHE-JAVA": {
    meaning:
      "Apache's servers and topologies in a jar need Java, but this machine or the cluster has no suitable Java.",
    hint: "Install JDK 17 with the command that the error shows, or set JAVA_HOME.",
    zh: {
      meaning: "Apache 自己的服务器和 jar 里的程序需要 Java，而这台机器或集群上没有可用的 Java。",
      hint: "用错误里给出的命令安装 JDK 17，或设置 JAVA_HOME。",
    },
  },
};
