/** The messages of `storm-lab doctor`, other than the findings themselves. */
import type { Catalogue, Translator } from "../../../../platform/i18n/index.ts";

export const doctorMessages = {
  noFirewall: { en: "No firewall was found between the hosts.", zh: "没有发现主机之间有防火墙阻隔。" },
  well: { en: "No problems found.", zh: "未发现问题。" },
  summary: { en: "errors: {errors}, warnings: {warnings}", zh: "错误 {errors} 个，警告 {warnings} 个" },
  starts: { en: "{file}: {program} will start with this file.", zh: "{file}：{program} 可以使用此文件启动。" },
  fails: { en: "{file}: {program} will not start with this file.", zh: "{file}：{program} 无法使用此文件启动。" },
  template: {
    en: "{file}: this file is a template, and {program} will not start until it is filled in.",
    zh: "{file}：此文件是模板，填写完整后 {program} 才能启动。",
  },
  "starts-if": {
    en: "{file}: {program} will start with this file, provided that {conditions}.",
    zh: "{file}：{program} 可以使用此文件启动，前提是：{conditions}。",
  },
  "if-folder": { en: "it has permission to create {value}", zh: "有权限创建 {value}" },
  "if-myid": { en: "{file} contains the server ID", zh: "{file} 中包含服务器编号" },
  "if-zookeeper-hosts": { en: "it can connect to ZooKeeper ({value})", zh: "能够连接 ZooKeeper（{value}）" },
  and: { en: " and ", zh: "，并且" },
  depends: {
    en: "{file}: whether {program} starts with this file depends on the conditions below.",
    zh: "{file}：{program} 能否用这个文件启动，取决于下面指出的内容。",
  },
  "no-clients": {
    en: "{file}: {program} will start with this file, but will not serve clients.",
    zh: "{file}：{program} 可以使用此文件启动，但不会为客户端提供服务。",
  },
  why: { en: "why ", zh: "原因" },
  seen: { en: "seen", zh: "位置" },
  fix: { en: "fix ", zh: "办法" },
  plan: { en: "--fix will do the following:", zh: "--fix 将执行以下操作：" },
  "remove-pid-file": { en: "remove {path}", zh: "删除 {path}" },
  "write-file": { en: "write {path}", zh: "写入 {path}" },
  "copy-file": { en: "copy {from} to {path}", zh: "将 {from} 复制到 {path}" },
  start: { en: 'start {process} in cluster "{cluster}"', zh: "启动集群“{cluster}”的 {process}" },
  "start-all": { en: `start the stopped daemons of cluster "{cluster}"`, zh: "启动集群 {cluster} 中已停止的守护进程" },
  resume: { en: 'resume {process} in cluster "{cluster}"', zh: "恢复集群“{cluster}”的 {process}" },
  "restore-code": {
    en: 'restore the code, library jars and blobs of topology "{topology}" from {node}',
    zh: '从 {node} 恢复 topology "{topology}" 的代码、依赖的 jar 和 blob',
  },
  "forget-topology": {
    en: 'discard topology "{topology}" so that you can resubmit it; its state is kept',
    zh: "丢弃 topology“{topology}”以便重新提交，其状态会保留",
  },
  ask: { en: "Apply these fixes?", zh: "是否执行这些修复？" },
  done: { en: "done", zh: "完成" },
  incomplete: { en: "incomplete", zh: "未完成" },
  submitAgain: {
    en: 'To run topology "{topology}" again, repeat the submit command that started it.',
    zh: '要再次运行 topology "{topology}"，请重新执行当初提交它的 submit 命令。',
  },
  nothingSafe: { en: "No safe automatic fix is available.", zh: "没有可以安全自动修复的项目。" },
  node: { en: "node", zh: "节点" },
  host: { en: "host", zh: "主机" },
  memory: { en: "memory", zh: "可用内存" },
  disk: { en: "disk", zh: "可用磁盘" },
  clock: { en: "clock", zh: "时钟" },
  system: { en: "system", zh: "系统" },
  notReached: { en: "unreachable", zh: "无法连接" },
  talked: {
    en: "Component type: {role}. Tuples emitted: {count}{tuples}",
    zh: "组件类型：{role}。发出的 tuple 数：{count}{tuples}",
  },
  wrote: { en: "wrote {file}", zh: "已写入 {file}" },
} as const satisfies Catalogue;

export type DoctorTranslator = Translator<typeof doctorMessages>;
