/** `storm-lab zookeeper ensemble` runs the tutorial's three servers with one command. */

import type { ArgumentSpec, OptionSpec } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import { integer } from "../shared/option-values.ts";

/** Duplicates the limit in `provision`, which is too large to load for the help. The type keeps both equal. */
const serversMax: typeof import("../../../../provision/index.ts").serversMax = 9;

const dir = {
  flags: "--dir <folder>",
  summary: { en: "the folder that holds zk-cluster and zk-data", zh: "存放 zk-cluster 和 zk-data 的文件夹" },
  default: ".",
} as const satisfies OptionSpec;
const one = {
  name: "[server]",
  type: integer(1, serversMax),
  summary: { en: "server number (default: all servers)", zh: "服务器编号；省略时为全部" },
} as const satisfies ArgumentSpec;

export const ensembleCommand = defineCommand({
  name: "ensemble",
  examples: [
    ["zookeeper ensemble", { en: "run three servers on this machine", zh: "在本机运行三台服务器" }],
    [
      "zookeeper ensemble --servers 5 --port-base 16000 --background",
      { en: "run five servers on ports starting at 16001", zh: "运行五台服务器，端口从 16001 开始" },
    ],
  ],
  summary: {
    en: "configure and run several ZooKeeper servers on this machine",
    zh: "在本机配置并运行多台 ZooKeeper 服务器",
  },
  description: {
    en:
      "Creates zk-cluster/8001, 8002, … (conf/zoo.cfg, bin/zkServer.sh) and zk-data/8001, 8002, … (data with myid, " +
      "log), starts one process per server, shows the leader, and runs until you press Ctrl-C. Running it again reuses " +
      "the files and starts only the stopped servers.",
    zh:
      "生成 zk-cluster/8001、8002……（conf/zoo.cfg、bin/zkServer.sh）和 zk-data/8001、8002……（数据、myid、日志），为每台服务器启动一个进程，显示 leader，" +
      "并在前台运行直到按下 Ctrl-C。再次运行时会沿用已有的文件，只启动已停止的服务器。",
  },
  options: [
    {
      flags: "--servers <count>",
      type: integer(1, serversMax),
      summary: { en: "number of servers, from 1 to 9", zh: "服务器数，1 到 9" },
      default: 3,
    },
    dir,
    {
      flags: "--port-base <port>",
      type: integer(1023, 65_500),
      summary: {
        en: "use P+1… for clients, P+11… for the quorum and P+21… for elections (default: 2181…, 8001…, 9001… if available)",
        zh: "从这个端口 P 开始：P+1…… 客户端，P+11…… quorum，P+21…… 选举；默认为 2181……、8001……、9001……，被占用时改用空闲端口",
      },
    },
    {
      flags: "--tick-time <milliseconds>",
      type: integer(10, 60_000),
      summary: { en: "tickTime for the servers", zh: "服务器的 tickTime" },
      default: 2000,
    },
    {
      flags: "--background",
      summary: { en: "return as soon as a majority is serving clients", zh: "多数服务器开始服务后就返回" },
    },
  ],
  subcommands: [
    defineCommand({
      name: "start",
      examples: [["zookeeper ensemble start 2", { en: "start server 2 again", zh: "重新启动第二台" }]],
      summary: { en: "start one server or all stopped servers", zh: "启动指定的服务器，或所有已停止的服务器" },
      args: [one],
      options: [dir],
    }),
    defineCommand({
      name: "stop",
      examples: [
        ["zookeeper ensemble stop 2", { en: "stop one server", zh: "停止一台服务器" }],
        ["zookeeper ensemble stop", { en: "stop all servers", zh: "停止所有服务器" }],
      ],
      summary: { en: "stop one server or all servers", zh: "停止指定的服务器，或所有服务器" },
      args: [one],
      options: [dir],
    }),
    defineCommand({
      name: "status",
      examples: [["zookeeper ensemble status", { en: "show the leader", zh: "查看 leader" }]],
      summary: {
        en: "show whether each server is the leader, a follower or stopped",
        zh: "显示各服务器是 leader、follower 还是已停止",
      },
      options: [dir],
    }),
  ],
});
