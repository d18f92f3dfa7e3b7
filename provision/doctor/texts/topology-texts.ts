/** The texts of findings about topologies. */
import { failedInputHint } from "../../../src/platform/base/index.ts";
import type { DoctorText } from "./doctor-text.ts";

export const topologyTexts = {
  "SL-DOCTOR-SLOTS": {
    what: {
      en: "{topology} has {workers} of the {wanted} workers that it wants; {free|slot is|slots are} free",
      zh: "{topology} 要 {wanted} 个 worker，只有 {workers} 个；空闲 slot 有 {free} 个",
    },
    why: {
      en: "there are too few slots, or some supervisors send no heartbeats; Storm then uses fewer workers, or lets the topology wait",
      zh: "slot 不够所有 topology 用，或有 supervisor 没有心跳；Storm 会把 executor 挤在一起，或让 topology 等待",
    },
    hint: {
      en: "storm-lab scale supervisor=+1, or kill a topology",
      zh: "storm-lab scale supervisor=+1，或终止一个 topology",
    },
  },
  "SL-DOCTOR-TOPOLOGY-HOST": {
    what: {
      en: "{topology} may run only on {host}, which offers it no slot; hosts with free slots: {hosts}",
      zh: "{topology} 只能在 {host} 上运行，而那里没有 slot 可用；有空闲 slot 的主机：{hosts}",
    },
    why: {
      en: "storm-lab.topology.host names that host: you have set it, or the topology's files are there",
      zh: "storm-lab.topology.host 指定了那台主机：可能是你设置的，也可能 topology 的文件在那里",
    },
    hint: {
      en: "start the supervisor there or free a slot; if the name is wrong, kill the topology and submit it with the right one",
      zh: "启动那里的 supervisor，或腾出一个 slot；如果名字写错了，终止 topology，用正确的名字重新提交",
    },
  },
  "SL-DOCTOR-STATE-UNREACHABLE": {
    what: {
      en: "the state of {topology} in {file} is unreachable while no supervisor runs on {host}",
      zh: "{host} 上没有 supervisor 在运行，所以无法访问 {topology} 在 {file} 里的状态",
    },
    why: {
      en: `the topology waits for that host; if it is gone for good, the state is lost: \
--fresh begins anew, and --from restores a savepoint`,
      zh: "topology 在等那台主机；如果它不会再回来，状态就丢失了：--fresh 从头开始，--from 恢复一个 savepoint",
    },
    hint: {
      en: "bring the host back; or submit with --replace and --fresh or --from FILE, and name another host in storm-lab.topology.host",
      zh: "恢复那台主机；或者提交时加上 --replace 以及 --fresh 或 --from FILE，并用 storm-lab.topology.host 指定另一台主机",
    },
  },
  "SL-DOCTOR-STATE-LOST": {
    what: {
      en: "the state of {topology} is lost, because {file} was deleted with {host}",
      zh: "{topology} 的状态已丢失，因为 {file} 已随 {host} 一起删除",
    },
    why: {
      en: "the topology cannot go on without its state: --fresh begins anew, and --from restores a savepoint",
      zh: "没有状态，topology 无法继续：--fresh 从头开始，--from 恢复一个 savepoint",
    },
    hint: {
      en: "submit with --replace and --fresh or --from FILE, and name another host in storm-lab.topology.host",
      zh: "提交时加上 --replace 以及 --fresh 或 --from FILE，并用 storm-lab.topology.host 指定另一台主机",
    },
  },
  "SL-DOCTOR-NO-SLOTS": {
    what: {
      en: "the supervisor on {host} offers no slots: {problem}",
      zh: "{host} 上的 supervisor 不提供 slot：{problem}",
    },
    why: {
      en: "a worker cannot run on a node whose disk takes no writes, or whose health check fails",
      zh: "节点的磁盘无法写入，或健康检查没有通过，worker 就无法在上面运行",
    },
    hint: {
      en: "make space on that disk, or mend what the check reports; the supervisor then offers its slots again",
      zh: "在那块磁盘上腾出空间，或解决健康检查报告的问题；之后 supervisor 会重新提供 slot",
    },
  },
  "SL-DOCTOR-WORKER-LOOP": {
    what: {
      en: "workers on {slot} ended {count} times within ten minutes: {error}",
      zh: "{slot} 上的 worker 十分钟内退出了 {count} 次：{error}",
    },
    why: {
      en: "an error ends the worker, and its supervisor starts it again each time",
      zh: "worker 因错误退出，supervisor 每次都重新启动它",
    },
    hint: {
      en: "correct what the error names; if it is the topology's code, kill the topology and submit it again",
      zh: "解决错误所说的问题；如果是 topology 的代码，终止 topology 后重新提交",
    },
  },
  "SL-DOCTOR-WORKER-MEMORY": {
    what: {
      en: "a worker of {topology} on {host} was short of memory {seconds} s ago: {error}",
      zh: "{topology} 在 {host} 上的 worker 在 {seconds} 秒前内存不足：{error}",
    },
    why: {
      en: "a state or another object grows beyond the worker's memory; the worker then ends, and its states in memory begin empty",
      zh: "某个状态或其他对象超出了 worker 的内存；这时 worker 会退出，内存里的状态从空开始",
    },
    hint: {
      en: "keep fewer keys, keep them in a database, or spread them over more workers and machines",
      zh: "少保存一些 key，把它们放进数据库，或分散到更多 worker 和机器上",
    },
  },
  "SL-DOCTOR-WORKER-START": {
    what: {
      en: "a worker of {topology} on {host} ended while it started: {error}",
      zh: "{topology} 在 {host} 上的 worker 启动时退出了：{error}",
    },
    why: { en: "no spout or bolt of this topology runs", zh: "这个 topology 没有任何 spout 或 bolt 在运行" },
    hint: {
      en: "correct what the error names; if it is the topology's code or conf, kill the topology and submit it again",
      zh: "解决错误所说的问题；如果是 topology 的代码或配置，终止 topology 后重新提交",
    },
  },
  "SL-DOCTOR-FILE-MISSING": {
    what: {
      en: "{component} of {topology} misses a file on {host}: {error}",
      zh: "{topology} 的 {component} 在 {host} 上找不到文件：{error}",
    },
    why: {
      en: "a component opens its files, and starts its programs, on the node where it runs: every supervisor's node needs them",
      zh: "组件在它运行的节点上打开文件、启动程序：每个 supervisor 节点都要有它们",
    },
    hint: {
      en: "put the file or the program on every node; for containers, see containers.mounts and containers.image in cluster.yaml",
      zh: "把这个文件或程序放到每个节点上；使用容器时，请看 cluster.yaml 的 containers.mounts 和 containers.image",
    },
  },
  "SL-DOCTOR-COMPONENT-ERROR": {
    what: {
      en: "{component} of {topology} failed on {host} {seconds} s ago: {error}",
      zh: "{topology} 的 {component} 在 {host} 上 {seconds} 秒前出错：{error}",
    },
    why: {
      en: "the topology's code threw an error; its tuple fails, or its worker ends",
      zh: "topology 的代码抛出了错误；它的 tuple 会失败，或 worker 会退出",
    },
    hint: {
      en: "storm-lab get-errors TOPOLOGY   or   storm-lab logs TOPOLOGY   shows the whole error",
      zh: "storm-lab get-errors TOPOLOGY 或 storm-lab logs TOPOLOGY 会显示完整的错误",
    },
  },
  "SL-DOCTOR-BATCH-ERROR": {
    what: {
      en: "{component} of {topology} failed a batch on {host} {seconds} s ago: {error}",
      zh: "{topology} 的 {component} 在 {host} 上 {seconds} 秒前使一个批次失败：{error}",
    },
    why: {
      en: "an operation of a Trident stream threw an error; all later batches wait for this one",
      zh: "Trident stream 的一个操作抛出了错误；之后的批次都要等这一个",
    },
    hint: failedInputHint,
  },
  "SL-DOCTOR-BATCHES-FAILED": {
    what: {
      en: "batches of {topology} ({component}) failed {failed|time} within ten minutes",
      zh: "{topology}（{component}）的批次在十分钟内失败了 {failed} 次",
    },
    why: {
      en: "an operation or a state threw an error, a worker died, or a batch took longer than topology.message.timeout.secs",
      zh: "有操作或状态抛出了错误、有 worker 崩溃，或者一个批次的处理时间超过 topology.message.timeout.secs",
    },
    hint: {
      en: "storm-lab get-errors TOPOLOGY   shows the errors; if there are none, make the batches smaller or raise the time-out",
      zh: "storm-lab get-errors TOPOLOGY 会显示错误；如果没有错误，请减小批次或调大超时",
    },
  },
  "SL-DOCTOR-TUPLES-DROPPED": {
    what: {
      en: "the windows of {topology} ({component}) have dropped {count|late tuple}, so the results are incomplete",
      zh: "{topology}（{component}）的窗口丢弃了 {count} 个迟到的 tuple，所以结果不完整",
    },
    why: {
      en: "tuples came after the watermark had passed their time",
      zh: "tuple 到达时，水位线已经越过了它们的时间",
    },
    hint: {
      en: "raise the lag (in Trident: allowedLateness), or read the stream of late tuples; a submit with --replace clears the count",
      zh: "调大 lag（Trident 里是 allowedLateness），或者读取迟到 tuple 的 stream；用 --replace 重新提交会清零这个计数",
    },
  },
  "SL-DOCTOR-RECORDS-DELETED": {
    what: {
      en: "Kafka has deleted {count|record} that {component} of {topology} had not read, so the results are incomplete",
      zh: "Kafka 删除了 {topology} 的 {component} 还没读取的 {count} 条记录，所以结果不完整",
    },
    why: {
      en: "the topic's retention has run out, or somebody has deleted records",
      zh: "超过了 topic 的保留期限，或者有人删除了记录",
    },
    hint: {
      en: "raise the topic's retention.ms and retention.bytes; a submit with --replace clears the count",
      zh: "调大 topic 的 retention.ms 和 retention.bytes；用 --replace 重新提交会清零这个计数",
    },
  },
  "SL-DOCTOR-TUPLES-FAILED": {
    what: {
      en: "{failed} tuples of {component} in {topology} failed within ten minutes",
      zh: "{topology} 中 {component} 的 {failed} 个 tuple 在十分钟内失败",
    },
    why: {
      en: "a bolt does not ack, fails tuples, or is slower than topology.message.timeout.secs",
      zh: "有 bolt 忘了 ack、主动 fail，或处理时间超过 topology.message.timeout.secs",
    },
    hint: {
      en: "ack every tuple, lower topology.max.spout.pending, or raise the time-out",
      zh: "每个 tuple 都要 ack；降低 topology.max.spout.pending，或调大超时",
    },
  },
  "SL-DOCTOR-TUPLES-LATE": {
    what: {
      en: "tuples of {component} in {topology} take {completeMs} ms until they are acked; after {messageSecs} s they fail",
      zh: "{topology} 中 {component} 的 tuple 要 {completeMs} ms 才被 ack；超过 {messageSecs} 秒就算失败",
    },
    why: {
      en: "a bolt is slow, or too many tuples wait in its queue; those that come too late are sent again",
      zh: "有 bolt 太慢，或它的队列里积压了太多 tuple；超时的会被重发",
    },
    hint: {
      en: "give the slow bolt more executors, lower topology.max.spout.pending, or raise topology.message.timeout.secs",
      zh: "给慢的 bolt 增加 executor，降低 topology.max.spout.pending，或调大 topology.message.timeout.secs",
    },
  },
} as const satisfies Readonly<Record<string, DoctorText>>;
