/** The messages of `storm-lab doctor`, other than the findings themselves. */
import type { Catalogue, Translator } from "../../../../platform/i18n/index.ts";

export const doctorMessages = {
  noFirewall: { en: "No firewall was found between the hosts.", zh: "没有发现主机之间有防火墙阻隔。" },
  well: { en: "Nothing is wrong.", zh: "一切正常。" },
  summary: { en: "errors: {errors}, warnings: {warnings}", zh: "错误 {errors} 个，警告 {warnings} 个" },
  starts: { en: "{file}: {program} starts with this file.", zh: "{file}：{program} 能用这个文件启动。" },
  fails: { en: "{file}: {program} does not start with this file.", zh: "{file}：{program} 用这个文件启动不了。" },
  template: {
    en: "{file}: {program} does not start with this file as it stands: it is a template.",
    zh: "{file}：这个文件是模板，不填好 {program} 就启动不了。",
  },
  "starts-if": {
    en: "{file}: {program} starts with this file, provided that {conditions}.",
    zh: "{file}：{program} 能用这个文件启动，前提是：{conditions}。",
  },
  "if-folder": { en: "it may create {value}", zh: "它有权限创建 {value}" },
  "if-myid": { en: "{file} holds the server's number", zh: "{file} 里写着服务器的编号" },
  "if-zookeeper-hosts": { en: "it reaches ZooKeeper ({value})", zh: "它连得上 ZooKeeper（{value}）" },
  and: { en: " and ", zh: "，并且" },
  depends: {
    en: "{file}: whether {program} starts with this file depends on the conditions below.",
    zh: "{file}：{program} 能否用这个文件启动，取决于下面指出的内容。",
  },
  "no-clients": {
    en: "{file}: {program} starts with this file, but serves no clients.",
    zh: "{file}：{program} 能用这个文件启动，但不为客户端提供服务。",
  },
  why: { en: "why ", zh: "原因" },
  seen: { en: "seen", zh: "位置" },
  fix: { en: "fix ", zh: "办法" },
  plan: { en: "What --fix does:", zh: "--fix 会做的事：" },
  "remove-pid-file": { en: "remove {path}", zh: "删除 {path}" },
  "write-file": { en: "write {path}", zh: "写入 {path}" },
  "copy-file": { en: "copy {from} to {path}", zh: "把 {from} 复制成 {path}" },
  start: { en: "start {process} of {cluster}", zh: "启动 {cluster} 的 {process}" },
  "start-all": { en: `start the stopped daemons of cluster "{cluster}"`, zh: "启动集群 {cluster} 中已停止的守护进程" },
  resume: { en: "resume {process} of {cluster}", zh: "让 {cluster} 的 {process} 继续运行" },
  "restore-code": {
    en: 'restore the code, library jars and blobs of topology "{topology}" from {node}',
    zh: '从 {node} 恢复 topology "{topology}" 的代码、依赖的 jar 和 blob',
  },
  "forget-topology": {
    en: "forget the topology {topology}, so that you can submit it again; its states are kept",
    zh: "放弃 topology {topology}，以便重新提交；它的状态会保留",
  },
  ask: { en: "Apply these fixes?", zh: "现在执行吗？" },
  done: { en: "done", zh: "完成" },
  incomplete: { en: "incomplete", zh: "未完成" },
  submitAgain: {
    en: 'To run topology "{topology}" again, repeat the submit command that started it.',
    zh: '要再次运行 topology "{topology}"，请重新执行当初提交它的 submit 命令。',
  },
  nothingSafe: { en: "The doctor has no safe repair for this.", zh: "没有可以安全自动修复的项目。" },
  node: { en: "node", zh: "节点" },
  host: { en: "host", zh: "主机" },
  memory: { en: "memory", zh: "可用内存" },
  disk: { en: "disk", zh: "可用磁盘" },
  clock: { en: "clock", zh: "时钟" },
  system: { en: "system", zh: "系统" },
  notReached: { en: "unreachable", zh: "连不上" },
  talked: {
    en: "It is a {role}. Tuples emitted: {count}{tuples}",
    zh: "它是一个 {role}，发出了 {count} 个 tuple{tuples}",
  },
  wrote: { en: "wrote {file}", zh: "已写入 {file}" },
} as const satisfies Catalogue;

export type DoctorTranslator = Translator<typeof doctorMessages>;
