/** The texts of the steps of a migration. */
import { type Catalogue, fillText, type Text, type ValueArgs } from "../../src/platform/i18n/index.ts";

const texts = {
  summary: { en: "migrate the cluster {name} to {engine}", zh: "把集群 {name} 迁移到 {engine}" },
  goOnSummary: {
    en: "continue the migration of the cluster {name} to {engine}",
    zh: "继续把集群 {name} 迁移到 {engine}",
  },
  keep: {
    en: "keep {names}: code, configuration, number of executors",
    zh: "保存 {names}：代码、配置、executor 数",
  },
  savepoint: {
    en: "save the states and positions of {names} in a savepoint",
    zh: "把 {names} 的状态和位置保存到 savepoint",
  },
  noSavepoint: {
    en: "take no savepoint of {names}: its states in memory are lost, and the others stay where they are",
    zh: "不给 {names} 做 savepoint：它在内存里的状态会丢失，其他状态留在原处",
  },
  moveState: {
    en: "move the state of {names} from {file} on {host} to {database}; the file stays",
    zh: "把 {names} 的状态从 {host} 上的 {file} 移到 {database}；文件会保留",
  },
  stop: {
    en: "stop {names}: the spouts first, then wait for pending tuples",
    zh: "停止 {names}：先停 spout，再留时间处理完在途的 tuple",
  },
  daemons: {
    en: "stop nimbus and the supervisors, and remove their engine-specific data",
    zh: "停止 nimbus 和 supervisor，删除只有它们能读的状态",
  },
  file: {
    en: "change {file}: engine {engine}, ZooKeeper {zookeeper}",
    zh: "修改 {file}：engine {engine}，ZooKeeper {zookeeper}",
  },
  start: {
    en: "start {engine}; the ZooKeeper servers keep their data",
    zh: "启动 {engine}；ZooKeeper 服务器保留数据",
  },
  submit: { en: "submit {names} again", zh: "重新提交 {names}" },
  submitBlobs: { en: "store the blobs again", zh: "重新存入 blob" },
  broken: {
    en: "nothing is lost: storm-lab migrate {to} continues, storm-lab migrate {from} goes back",
    zh: "没有丢失任何东西：storm-lab migrate {to} 会继续，storm-lab migrate {from} 会退回",
  },
} as const satisfies Catalogue;

/** Returns a text in both languages, for steps. */
export function getMigrateText<Key extends keyof typeof texts>(
  key: Key,
  ...values: ValueArgs<(typeof texts)[Key]>
): Text {
  return fillText(texts[key], ...values);
}
