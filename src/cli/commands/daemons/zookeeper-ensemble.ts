/** `storm-lab zookeeper ensemble` runs the tutorial's three servers with one command. */

import type { ArgumentSpec, OptionSpec } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import { integer } from "../shared/option-values.ts";

/** Duplicates the limit in `provision`, which is too large to load for the help. The type keeps both equal. */
const serversMax: typeof import("../../../../provision/index.ts").serversMax = 9;

const dir = {
  flags: "--dir <folder>",
  summary: { en: "the folder that holds zk-cluster and zk-data", zh: "zk-cluster 和 zk-data 放在哪里" },
  default: ".",
} as const satisfies OptionSpec;
const one = {
  name: "[server]",
  type: integer(1, serversMax),
  summary: { en: "the server's number. Default: all servers", zh: "服务器编号；省略时为全部" },
} as const satisfies ArgumentSpec;

export const ensembleCommand = defineCommand({
  name: "ensemble",
  examples: [
    ["zookeeper ensemble", { en: "three servers on this machine", zh: "本机上的三台服务器" }],
    [
      "zookeeper ensemble --servers 5 --port-base 16000 --background",
      { en: "five servers, on ports from 16001", zh: "五台，端口从 16001 开始" },
    ],
  ],
  summary: {
    en: "write and run several ZooKeeper servers on this machine",
    zh: "在本机配置并运行多台 ZooKeeper 服务器",
  },
  description: {
    en:
      "Writes zk-cluster/8001, 8002, … (conf/zoo.cfg, bin/zkServer.sh) and zk-data/8001, 8002, … (data with myid, log), " +
      "starts one process for each server, shows the leader, and keeps running until Ctrl-C. A second run reuses " +
      "the files and starts only the stopped servers.",
    zh:
      "写出 zk-cluster/8001、8002……（conf/zoo.cfg、bin/zkServer.sh）和 zk-data/8001、8002……（数据、myid、日志），每台服务器一个进程，" +
      "告诉你谁是 leader，并留在前台直到 Ctrl-C。再次运行时，会沿用已写好的文件，启动没有在运行的服务器。",
  },
  options: [
    {
      flags: "--servers <count>",
      type: integer(1, serversMax),
      summary: { en: "how many servers, 1 to 9", zh: "服务器数，1 到 9" },
      default: 3,
    },
    dir,
    {
      flags: "--port-base <port>",
      type: integer(1023, 65_500),
      summary: {
        en: "use P+1… for clients, P+11… for the quorum and P+21… for elections. Default: 2181…, 8001…, 9001… if they are free",
        zh: "从这个端口 P 开始：P+1…… 客户端，P+11…… quorum，P+21…… 选举；默认为 2181……、8001……、9001……，被占用时改用空闲端口",
      },
    },
    {
      flags: "--tick-time <milliseconds>",
      type: integer(10, 60_000),
      summary: { en: "tickTime of the servers", zh: "服务器的 tickTime" },
      default: 2000,
    },
    {
      flags: "--background",
      summary: { en: "return as soon as a majority is serving clients", zh: "多数服务器开始服务后就返回" },
    },
  ],
  run: async (context, input): Promise<void> =>
    (await import("./zookeeper-ensemble-run.ts")).runEnsemble(context, input),
  subcommands: [
    defineCommand({
      name: "start",
      examples: [["zookeeper ensemble start 2", { en: "start server 2 again", zh: "重新启动第二台" }]],
      summary: { en: "start all stopped servers, or one of them", zh: "启动没有在运行的服务器，或其中一台" },
      args: [one],
      options: [dir],
      run: async (context, input): Promise<void> =>
        (await import("./zookeeper-ensemble-run.ts")).runEnsembleStart(context, input),
    }),
    defineCommand({
      name: "stop",
      examples: [
        ["zookeeper ensemble stop 2", { en: "stop one server", zh: "停掉一台服务器" }],
        ["zookeeper ensemble stop", { en: "all of them", zh: "全部" }],
      ],
      summary: { en: "stop the servers, or one of them", zh: "停止服务器，或其中一台" },
      args: [one],
      options: [dir],
      run: async (context, input): Promise<void> =>
        (await import("./zookeeper-ensemble-run.ts")).runEnsembleStop(context, input),
    }),
    defineCommand({
      name: "status",
      examples: [["zookeeper ensemble status", { en: "show the leader", zh: "谁是 leader" }]],
      summary: {
        en: "show whether each server is the leader, a follower or stopped",
        zh: "谁是 leader，谁是 follower，谁停了",
      },
      options: [dir],
      run: async (context, input): Promise<void> =>
        (await import("./zookeeper-ensemble-run.ts")).runEnsembleStatus(context, input),
    }),
  ],
});
