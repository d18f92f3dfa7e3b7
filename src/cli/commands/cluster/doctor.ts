/** `storm-lab doctor` diagnoses problems with this machine, its clusters or given files, and suggests fixes. */
import { defineCommand } from "../../define-command.ts";
import { doctorMultilangCommand } from "./doctor/multilang.ts";
import { clusterOption } from "./provision-context.ts";

export const doctorCommand = defineCommand({
  name: "doctor",
  summary: {
    en: "diagnose problems with this machine or its clusters and suggest fixes",
    zh: "诊断本机或集群的问题，并给出解决办法",
  },
  description: {
    en:
      "Checks the machine (Node, memory, disk, ports, host names) and each cluster (ZooKeeper, daemons, workers, " +
      "topologies). If there is no cluster, checks any manual installation of Apache Storm and ZooKeeper on this " +
      "machine. Given files or folders, checks each zoo.cfg and storm.yaml in them and the servers they refer to, " +
      "including Apache's. Given a cluster.yaml, checks that its machines meet the requirements. Exits with code 3 if " +
      "a problem prevents a cluster from working, or 0 if there are only warnings or no problems.",
    zh:
      "检查本机（Node、内存、磁盘、端口、主机名）和每个集群（ZooKeeper、守护进程、worker、topology）。没有集群时，检查本机手动安装的 Apache Storm 和 ZooKeeper。指定文件或文件夹时，" +
      "检查其中的每个 zoo.cfg 和 storm.yaml 及其引用的服务器（包括 Apache 的服务器）；指定 cluster.yaml 时，检查其中的机器是否满足要求。一切正常或只有警告时退出码为 0，" +
      "存在导致集群无法工作的问题时为 3。",
  },
  examples: [
    ["doctor", { en: "check everything", zh: "全部检查" }],
    [
      "doctor conf/zoo.cfg",
      {
        en: "check your own ZooKeeper: configuration, myid and server",
        zh: "检查自建的 ZooKeeper：配置文件、myid 和服务器",
      },
    ],
    [
      "doctor zk-cluster",
      { en: "check every zoo.cfg and storm.yaml in a folder", zh: "检查文件夹中的所有 zoo.cfg 和 storm.yaml" },
    ],
    [
      "doctor cluster.yaml",
      { en: "check the machines listed in the file before running up", zh: "在 up 之前检查文件里列出的机器" },
    ],
    ["doctor --fix", { en: "also show and apply safe fixes", zh: "同时列出并执行安全的修复" }],
    [
      "doctor --report report.zip",
      {
        en: "archive configuration, logs and findings for a support request, without secrets",
        zh: "打包配置、日志和检查结果，方便求助；不含密码",
      },
    ],
  ],
  args: [
    {
      name: "[files...]",
      summary: {
        en: "zoo.cfg, storm.yaml, or folders that contain them; cluster.yaml",
        zh: "zoo.cfg、storm.yaml，或包含它们的文件夹；cluster.yaml",
      },
      completes: "file",
    },
  ],
  options: [
    {
      ...clusterOption,
      summary: {
        en: "cluster name (default: all clusters on this machine; env: STORM_LAB_CLUSTER)",
        zh: "集群名称（默认：本机的所有集群；环境变量 STORM_LAB_CLUSTER）",
      },
    },
    {
      flags: "--firewall",
      summary: {
        en: "only check whether a firewall blocks traffic between a cluster's hosts",
        zh: "只检查一个集群的主机之间是否有防火墙阻隔",
      },
    },
    {
      flags: "--fix",
      summary: {
        en: "show and apply safe fixes: start stopped processes, create missing files and restore lost code (never stops a process)",
        zh: "列出并执行安全的修复：启动已停止的进程，写入缺少的文件，恢复丢失的代码；不会结束任何进程",
      },
    },
    {
      flags: "-y, --yes",
      summary: { en: "with --fix, skip the confirmation prompt", zh: "与 --fix 一起使用时跳过确认" },
    },
    {
      flags: "--report <file>",
      summary: {
        en: "create a zip archive of configuration files, recent logs, versions and findings",
        zh: "生成 zip 文件，包含配置、最近的日志、版本和检查结果",
      },
    },
  ],
  subcommands: [doctorMultilangCommand],
});
