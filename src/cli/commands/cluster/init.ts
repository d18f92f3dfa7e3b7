/** `storm-lab init` plans a cluster, with questions on a terminal or with flags. */
import { defineCommand } from "../../define-command.ts";
import { paceOption, portsOption } from "./provision-context.ts";

export const initCommand = defineCommand({
  name: "init",
  examples: [
    ["init", { en: "ask questions, then write cluster.yaml here", zh: "在终端上提问，把 cluster.yaml 写到当前文件夹" }],
    [
      "init --yes --ports free --up",
      { en: "the default cluster on free ports, without questions", zh: "默认规模的集群，用空闲端口，立即启动" },
    ],
    [
      "init --name lab2 --nodes 4 --file lab2.yaml",
      { en: "three supervisors, in another file", zh: "三个 supervisor，写到另一个文件" },
    ],
    [
      "init --edit --supervisors 4 --up",
      { en: "the same cluster with four supervisors", zh: "同一个集群，改为四个 supervisor" },
    ],
    ["init --hosts node1,node2,node3 --up", { en: "on three machines, over SSH", zh: "通过 SSH 在三台机器上启动" }],
    ["init --engine apache-storm --up", { en: "a real Apache Storm", zh: "真正的 Apache Storm" }],
    ["init --schema", { en: "for an editor that checks the file", zh: "供编辑器检查这个文件" }],
  ],
  summary: {
    en: "plan a cluster: write a commented cluster.yaml, and scripts that start and stop it",
    zh: "规划一个集群：写出带注释的 cluster.yaml 和一键启停脚本",
  },
  description: {
    en:
      "On a terminal it prompts for missing settings: Enter accepts the default, Esc goes back, ? shows help. Ctrl-C saves the answers " +
      "for the next time. Without a terminal, with CI set, or with --yes it asks nothing: the other answers are the defaults. " +
      "It overwrites nothing.",
    zh: "在终端上，命令行选项没有指定的设置会逐项询问：回车采用所示的值，esc 返回上一题，? 显示说明。按 Ctrl-C 会保留已有的回答，下次可以接着来。没有终端、设置了 CI 或加了 --yes 时不提问，没有指定的都用默认值。已有的文件不会被覆盖。",
  },
  options: [
    { flags: "-f, --file <file>", summary: { en: "the file to write", zh: "写到哪个文件" }, default: "cluster.yaml" },
    {
      flags: "--edit",
      summary: {
        en: "edit an existing file, keeping its comments and other keys",
        zh: "修改已有的文件：注释和其他配置项都会保留",
      },
    },
    {
      flags: "--target <target>",
      summary: {
        en: "where it runs: processes of this machine, hosts over SSH, containers",
        zh: "运行在哪里：本机的进程、通过 SSH 连接的主机、容器",
      },
      choices: ["processes", "ssh", "containers"],
    },
    {
      flags: "--engine <engine>",
      summary: {
        en: "which Storm runs the cluster; apache-storm also uses Apache's ZooKeeper, and needs Java 17",
        zh: "使用哪个 Storm 引擎；apache-storm 同时使用 Apache 的 ZooKeeper，需要 Java 17",
      },
      choices: ["storm-lab", "apache-storm"],
    },
    {
      flags: "--hosts <hosts>",
      summary: {
        en: "comma-separated hosts, each HOST or USER@HOST:PORT. This sets --target ssh and the number of supervisors",
        zh: "主机列表，用逗号分隔，每项写成 主机 或 用户@主机:端口；隐含 --target ssh，并决定 supervisor 数",
      },
    },
    {
      flags: "--home <folder>",
      summary: {
        en: "the folder for storm-lab and its clusters on each host. Default: in the user's home folder; for root, in /export/server",
        zh: "各主机上存放 storm-lab 和集群的文件夹；默认在用户的主目录下，root 则在 /export/server 下",
      },
    },
    { flags: "--name <name>", summary: { en: "the cluster's name", zh: "集群的名字" } },
    {
      flags: "--zookeeper <count>",
      summary: { en: "ZooKeeper servers: 1, 3 or 5", zh: "ZooKeeper 服务器数：1、3 或 5" },
    },
    {
      flags: "--nimbus <count>",
      summary: { en: "the number of nimbuses; one of them is the leader", zh: "nimbus 数；其中一个是 leader" },
    },
    {
      flags: "--supervisors <count>",
      summary: { en: "how many supervisors; each gets its own node", zh: "supervisor 数；每个都是一个单独的节点" },
    },
    {
      flags: "--slots <count>",
      summary: { en: "worker processes that each supervisor may run", zh: "每个 supervisor 最多运行几个 worker 进程" },
    },
    {
      flags: "--nodes <count>",
      summary: {
        en: "instead of --supervisors: node1 with nimbus, a supervisor on each of the others",
        zh: "代替 --supervisors：node1 运行 nimbus，其余每个节点一个 supervisor",
      },
    },
    paceOption,
    portsOption,
    {
      flags: "--drpc <count>",
      summary: { en: "the number of DRPC servers; it may be 0", zh: "DRPC 服务器数；0 表示没有" },
    },
    {
      flags: "--with <services>",
      summary: {
        en: "kafka, redis or mysql on node1, with commas between several; redis=HOST:PORT for your own server; or none",
        zh: "在 node1 上运行 kafka、redis 或 mysql，多个之间用逗号分隔；redis=主机:端口 表示你自己的服务器；none 表示都不要",
      },
    },
    {
      flags: "--ui <count>",
      summary: {
        en: "the number of UI servers; it may be 0",
        zh: "UI 服务器数（REST API 和网页）；0 表示没有",
      },
    },
    {
      flags: "--allow <sources>",
      summary: {
        en: "with hosts: who else may use the UI, the logs and DRPC. Names, addresses or ranges with commas, or all. Default: nobody",
        zh: "使用主机时：还有谁可以使用 UI、日志和 DRPC。用逗号隔开的主机名、地址或网段，或 all；默认 nobody",
      },
    },
    { flags: "--up", summary: { en: "start the cluster afterwards", zh: "写好后直接启动" } },
    {
      flags: "--print",
      summary: { en: "only print cluster.yaml, and write nothing", zh: "只打印 cluster.yaml，不写任何文件" },
    },
    { flags: "-y, --yes", summary: { en: "do not prompt", zh: "不提问" } },
    { flags: "--non-interactive", summary: { en: "the same as --yes", zh: "与 --yes 相同" } },
    {
      flags: "--schema",
      summary: {
        en: "print the JSON Schema of the file instead, for editors",
        zh: "改为打印该文件的 JSON Schema，供编辑器使用",
      },
    },
  ],
  run: async (context, input): Promise<number> => (await import("./init-run.ts")).runInit(context, input),
});
