/** The texts of the steps of a migration. */
import { type Catalogue, fillText, type Text, type ValueArgs } from "../../src/platform/i18n/index.ts";

export const migrationTexts = {
  summary: { en: 'migrate cluster "{name}" to {engine}', zh: "将集群“{name}”迁移到 {engine}" },
  goOnSummary: {
    en: 'resume migrating cluster "{name}" to {engine}',
    zh: "继续将集群“{name}”迁移到 {engine}",
  },
  keep: {
    en: "back up {names}: code, configuration and executor counts",
    zh: "保存 {names}：代码、配置、executor 数",
  },
  savepoint: {
    en: "save the state and source positions of {names} to a savepoint",
    zh: "把 {names} 的状态和位置保存到 savepoint",
  },
  noSavepoint: {
    en: "skip the savepoint for {names}: in-memory state is lost, and other state stays where it is",
    zh: "不为 {names} 创建 savepoint：内存中的状态会丢失，其他状态留在原处",
  },
  moveState: {
    en: "move the state of {names} from {file} on {host} to {database}; the file is kept",
    zh: "把 {names} 的状态从 {host} 上的 {file} 移到 {database}；文件会保留",
  },
  stop: {
    en: "stop {names}: stop the spouts first, then wait for pending tuples",
    zh: "停止 {names}：先停 spout，再留时间处理完在途的 tuple",
  },
  daemons: {
    en: "stop nimbus and the supervisors, and remove their engine-specific data",
    zh: "停止 nimbus 和 supervisor，并删除引擎专用的数据",
  },
  file: {
    en: "change {file}: engine {engine}, ZooKeeper {zookeeper}",
    zh: "修改 {file}：engine {engine}，ZooKeeper {zookeeper}",
  },
  start: {
    en: "start {engine}; the ZooKeeper servers keep their data",
    zh: "启动 {engine}；ZooKeeper 服务器保留数据",
  },
  submit: { en: "resubmit {names}", zh: "重新提交 {names}" },
  submitBlobs: { en: "upload the blobs again", zh: "重新上传 blob" },
  broken: {
    en: "nothing was lost: run `storm-lab migrate {to}` to continue, or `storm-lab migrate {from}` to revert",
    zh: "数据没有丢失：运行 `storm-lab migrate {to}` 可继续，运行 `storm-lab migrate {from}` 可回退",
  },
} as const satisfies Catalogue;

/** Returns a text in both languages, for steps. */
export function getMigrateText<Key extends keyof typeof migrationTexts>(
  key: Key,
  ...values: ValueArgs<(typeof migrationTexts)[Key]>
): Text {
  return fillText(migrationTexts[key], ...values);
}
