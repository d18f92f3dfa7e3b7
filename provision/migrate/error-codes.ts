/** The error codes of migrations. */
import type { ErrorCodes } from "../../src/platform/base/index.ts";

export const migrateErrorCodes: ErrorCodes = {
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
    hint: "Change the topology, or kill it first; `storm-lab docs engines` lists what works where.",
    zh: {
      meaning: "目标引擎无法运行集群里的某个 topology。没有做任何改动。",
      hint: "修改这个 topology，或先终止它；各引擎支持的功能见 storm-lab docs engines。",
    },
  },
  "SL-MIGRATE-STATE": {
    meaning:
      "A topology has a state in SQLite that the migration would leave behind, or cannot move. Nothing was changed.",
    hint: "On several hosts, name a Redis with --state. The topology must be active, and its states need names of their own.",
    zh: {
      meaning: "某个 topology 有保存在 SQLite 里的状态，迁移会把它落下，或者无法移动它。没有做任何改动。",
      hint: "在多台主机上，请用 --state 指定一个 Redis。topology 必须是活动的，而且它的状态要有各自的名字。",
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
};
