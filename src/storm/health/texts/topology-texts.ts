/** The messages for health problems of topologies. */
import { failedInputHint } from "../../../platform/base/index.ts";
import type { ProblemText } from "./problem-text.ts";

const componentFailed = {
  en: 'component "{component}" of topology "{topology}" had an error on {host} {seconds} s ago: {error}',
  zh: "topology“{topology}”的组件“{component}”{seconds} 秒前在 {host} 上出错：{error}",
} as const;

export const topologyTexts = {
  "SL-DOCTOR-SLOTS": {
    what: {
      en: 'topology "{topology}" has {workers} of {wanted} requested workers; {free|slot is|slots are} free',
      zh: "topology“{topology}”请求了 {wanted} 个 worker，实际只有 {workers} 个；空闲 slot 有 {free} 个",
    },
    why: {
      en: `there are too few slots, or some supervisors are not sending heartbeats, so Storm uses fewer workers or keeps \
the topology waiting`,
      zh: "slot 不足，或部分 supervisor 没有心跳；Storm 会减少 worker 数，或让 topology 等待",
    },
    hint: {
      en: "kill other topologies, start the supervisors that are down, or add slots",
      zh: "终止其他 topology，启动已停止的 supervisor，或者增加 slot",
    },
  },
  "SL-DOCTOR-TOPOLOGY-HOST": {
    what: {
      en: 'topology "{topology}" can only run on {host}, which has no slot available; hosts with free slots: {hosts}',
      zh: "topology“{topology}”只能在 {host} 上运行，但该主机没有可用的 slot；有空闲 slot 的主机：{hosts}",
    },
    why: {
      en: "storm-lab.topology.host pins the topology to this host, either because you set it or because the topology's files are there",
      zh: "storm-lab.topology.host 将 topology 固定在该主机上：可能由你设置，也可能因为 topology 的文件位于该主机",
    },
    hint: {
      en: `start the supervisor on that host or free a slot; if the host name is wrong, kill the topology and resubmit it \
with the correct one`,
      zh: "请启动该主机上的 supervisor 或释放一个 slot；如果主机名有误，请终止 topology 并用正确的主机名重新提交",
    },
  },
  "SL-DOCTOR-REDIRECTED": {
    what: {
      en: 'topology "{topology}" was redirected from {title} at {address} to {service}',
      zh: "{topology} 到 {address} 上 {title} 的连接已重定向到 {service}",
    },
    why: {
      en: "the cluster provides this service, but the Java program specifies a different address for it",
      zh: "集群提供了该服务，而 Java 程序指定的是另一个地址",
    },
    hint: {
      en: "if that address is your own server, submit again with --replace and --allow-host HOST",
      zh: "如果那个地址是你自己的服务器，请加上 --replace 和 --allow-host HOST 重新提交",
    },
  },
  "SL-DOCTOR-SERVER-ADDRESS": {
    what: {
      en: 'topology "{topology}" may be using the wrong server: {warning}',
      zh: "topology“{topology}”可能连接了错误的服务器：{warning}",
    },
    why: {
      en: `a cluster has one instance of each service, and a Java program is redirected to it unless another server \
responds at the address it specifies`,
      zh: "每种服务在集群中只有一个实例；除非 Java 程序指定的地址上有其他服务器响应，否则连接都会被重定向到该实例",
    },
    hint: {
      en: `ignore this if they are nodes of one Kafka or ZooKeeper cluster; otherwise, give the program each server's real \
address and use --allow-host HOST`,
      zh: "如果它们是同一个 Kafka 或 ZooKeeper 集群的节点，就没有问题；否则请在程序里写上每台服务器的真实地址，并加上 --allow-host HOST",
    },
  },
  "SL-DOCTOR-STATE-UNREACHABLE": {
    what: {
      en: 'the state of topology "{topology}" in {file} is unavailable because no supervisor is running on {host}',
      zh: "{host} 上没有 supervisor 在运行，所以无法访问 {topology} 在 {file} 里的状态",
    },
    why: {
      en: `the topology is waiting for that host; if the host is gone for good, the state is lost: --fresh starts from \
scratch, and --from restores a savepoint`,
      zh: "topology 正在等待该主机；如果主机无法恢复，状态即已丢失：--fresh 可从头开始，--from 可从 savepoint 恢复",
    },
    hint: {
      en: `bring the host back, or submit with --replace and either --fresh or --from FILE, and set \
storm-lab.topology.host to another host`,
      zh: "恢复那台主机；或者提交时加上 --replace 以及 --fresh 或 --from FILE，并用 storm-lab.topology.host 指定另一台主机",
    },
  },
  "SL-DOCTOR-STATE-LOST": {
    what: {
      en: 'the state of topology "{topology}" was lost because {file} was deleted along with {host}',
      zh: "{topology} 的状态已丢失，因为 {file} 已随 {host} 一起删除",
    },
    why: {
      en: "the topology cannot continue without its state: --fresh starts from scratch, and --from restores a savepoint",
      zh: "没有状态，topology 无法继续：--fresh 从头开始，--from 恢复一个 savepoint",
    },
    hint: {
      en: "submit with --replace and either --fresh or --from FILE, and set storm-lab.topology.host to another host",
      zh: "提交时加上 --replace 以及 --fresh 或 --from FILE，并用 storm-lab.topology.host 指定另一台主机",
    },
  },
  "SL-DOCTOR-WORKER-MEMORY": {
    what: {
      en: 'a worker of topology "{topology}" on {host} ran low on memory {seconds} s ago: {error}',
      zh: "{topology} 在 {host} 上的 worker 在 {seconds} 秒前内存不足：{error}",
    },
    why: {
      en: "when state or another object outgrows the worker's memory, the worker exits and its in-memory state is lost",
      zh: "状态或其他对象超出 worker 的内存时，worker 会退出，内存中的状态随之丢失",
    },
    hint: {
      en: "keep fewer keys, keep them in a database, or spread them over more workers and machines",
      zh: "请减少保存的 key、将其存入数据库，或分散到更多的 worker 和机器上",
    },
  },
  "SL-DOCTOR-WORKER-START": {
    what: {
      en: 'a worker of topology "{topology}" on {host} exited during startup: {error}',
      zh: "{topology} 在 {host} 上的 worker 启动时退出了：{error}",
    },
    why: {
      en: "none of this topology's spouts or bolts are running",
      zh: "这个 topology 没有任何 spout 或 bolt 在运行",
    },
    hint: {
      en: "fix the reported error; if it is in the topology's code or configuration, kill the topology and resubmit it",
      zh: "请解决上述错误；如果问题出在 topology 的代码或配置中，请终止 topology 后重新提交",
    },
  },
  "SL-DOCTOR-FILE-MISSING": {
    what: {
      en: 'component "{component}" of topology "{topology}" cannot find a file on {host}: {error}',
      zh: "{topology} 的 {component} 在 {host} 上找不到文件：{error}",
    },
    why: {
      en: "a component opens files and starts programs on the node where it runs, so they must exist on every supervisor node",
      zh: "组件在其所在的节点上打开文件、启动程序，因此每个 supervisor 节点上都必须有这些文件和程序",
    },
    hint: {
      en: "copy the file or program to every node; for containers, see containers.mounts and containers.image in cluster.yaml",
      zh: "把这个文件或程序放到每个节点上；使用容器时，请看 cluster.yaml 的 containers.mounts 和 containers.image",
    },
  },
  "SL-DOCTOR-STATIC-FIELD": {
    what: componentFailed,
    why: {
      en: "a static field or Spring context is null, because workers run in separate processes and do not have what main set up",
      zh: "某个静态字段或 Spring 容器为 null；worker 是独立的进程，不包含 main 中初始化的对象",
    },
    hint: {
      en: `objects set up in main are not available in workers, so initialize them in open or prepare; or, if main is safe \
to run again, submit with --replace --main-in-worker`,
      zh: "worker 中没有 main 初始化的对象，请改在 open 或 prepare 中初始化；如果 main 可以安全地重复运行，也可以加上 --replace --main-in-worker 重新提交",
    },
  },
  "SL-DOCTOR-COMPONENT-ERROR": {
    what: componentFailed,
    why: {
      en: "the topology's code called reportError, or threw an error, which fails the tuple or crashes the worker",
      zh: "topology 的代码调用了 reportError，或者抛出了错误；抛出的错误会导致 tuple 失败或 worker 退出",
    },
    hint: {
      en: "run `storm-lab get-errors TOPOLOGY` or `storm-lab logs TOPOLOGY` to see the full error",
      zh: "运行 `storm-lab get-errors TOPOLOGY` 或 `storm-lab logs TOPOLOGY` 查看完整的错误",
    },
  },
  "SL-DOCTOR-TUPLES-STUCK": {
    what: {
      en: 'tuples in topology "{topology}" are stuck at component "{component}" on {host}: {call}',
      zh: "{topology} 的 tuple 卡在了 {host} 上的 {component}：{call}",
    },
    why: {
      en: "an executor can only receive new tuples, or send those held back by a full queue, between calls to its component",
      zh: "executor 只在组件的两次调用之间接收新的 tuple，并发送因队列已满而积压的 tuple",
    },
    hint: { en: "make nextTuple and execute return quickly", zh: "让 nextTuple 和 execute 尽快返回" },
  },
  "SL-DOCTOR-SUBPROCESS": {
    what: {
      en: 'the subprocess of component "{component}" in topology "{topology}" exited on {host} {seconds} s ago: {error}',
      zh: "{topology} 中 {component} 的子进程 {seconds} 秒前在 {host} 上退出了：{error}",
    },
    why: {
      en: "the component's script failed, and its worker restarts each time this happens",
      zh: "组件的脚本运行出错；每次出错都会导致 worker 重启",
    },
    hint: { en: "fix the script and resubmit the topology", zh: "请修改脚本后重新提交 topology" },
  },
  "SL-DOCTOR-BATCH-ERROR": {
    what: {
      en: 'component "{component}" of topology "{topology}" failed a batch on {host} {seconds} s ago: {error}',
      zh: "{topology} 的 {component} 在 {host} 上 {seconds} 秒前使一个批次失败：{error}",
    },
    why: {
      en: "an operation in a Trident stream threw an error, and all later batches are waiting for this one",
      zh: "Trident stream 中的某个操作抛出了错误，后续批次都在等待该批次",
    },
    hint: failedInputHint,
  },
  "SL-DOCTOR-BATCHES-FAILED": {
    what: {
      en: '{percent}% of the batches in topology "{topology}" failed ({failed} {period})',
      zh: "{topology} 有 {percent}% 的批次失败（{period} {failed} 次）",
    },
    why: {
      en: "an operation or a state threw an error, a worker died, or a batch took longer than topology.message.timeout.secs",
      zh: "有操作或状态抛出了错误、有 worker 崩溃，或者一个批次的处理时间超过 topology.message.timeout.secs",
    },
    hint: {
      en: "run `storm-lab get-errors TOPOLOGY` to see the errors; if there are none, use smaller batches or increase the timeout",
      zh: "运行 `storm-lab get-errors TOPOLOGY` 查看错误；如果没有错误，请减小批次或调大超时",
    },
  },
  "SL-DOCTOR-TUPLES-FAILED": {
    what: {
      en: '{percent}% of the tuples from "{component}" in topology "{topology}" failed ({failed} {period}): {cause}',
      zh: "{topology} 中 {component} 有 {percent}% 的 tuple 失败（{period} {failed} 个）：{cause}",
    },
    why: {
      en: "a bolt is not acking tuples, is failing them, or takes longer than topology.message.timeout.secs",
      zh: "某个 bolt 未 ack、主动 fail，或处理时间超过 topology.message.timeout.secs",
    },
    hint: {
      en: "ack every tuple, lower topology.max.spout.pending, or raise the timeout",
      zh: "每个 tuple 都要 ack；降低 topology.max.spout.pending，或调大超时",
    },
  },
  "SL-DOCTOR-TUPLES-UNACKED": {
    what: {
      en: `bolt "{bolt}" in topology "{topology}" has executed {executed|tuple} but acked none{sampling}; spout "{spout}" \
has received no acks`,
      zh: "{topology} 中的 {bolt} 处理了 {executed} 个 tuple，一个也没有 ack{sampling}；{spout} 还没有收到任何 ack",
    },
    why: {
      en: "a bolt has not acked any tuples yet; unless it acks them later, they will fail after topology.message.timeout.secs",
      zh: "有 bolt 还没有 ack 过任何 tuple；如果它之后也不 ack，这些 tuple 会在 topology.message.timeout.secs 之后失败",
    },
    hint: {
      en: "unless the bolt delays its acks on purpose, call collector.ack(tuple) at the end of execute, or extend BaseBasicBolt",
      zh: "如果这个 bolt 不是有意稍后再 ack，请在 execute 的最后调用 collector.ack(tuple)，或者改为继承 BaseBasicBolt",
    },
  },
  "SL-DOCTOR-TUPLES-LATE": {
    what: {
      en: `tuples from "{component}" in topology "{topology}" have taken {completeMs} ms on average to be acked, and \
time out after {messageSecs} s`,
      zh: "{topology} 中 {component} 的 tuple 此前平均需要 {completeMs} ms 才被 ack，超过 {messageSecs} 秒即会失败",
    },
    why: {
      en: "a bolt is slow, or too many tuples are waiting in its queue; tuples that time out are replayed",
      zh: "某个 bolt 处理太慢，或其队列中积压了过多 tuple；超时的 tuple 会被重发",
    },
    hint: {
      en: "give the slow bolt more executors, lower topology.max.spout.pending, or raise topology.message.timeout.secs",
      zh: "给慢的 bolt 增加 executor，降低 topology.max.spout.pending，或调大 topology.message.timeout.secs",
    },
  },
  "SL-DOCTOR-BLOB-LOST": {
    what: {
      en: `nimbus is missing {count|blob} that topology "{topology}" needs to start workers, including {key}`,
      zh: `nimbus 上缺少 topology "{topology}" 启动 worker 所需的 {count} 个 blob，包括 {key}`,
    },
    why: {
      en: `files are missing from the nimbus disk, for example after restoring a snapshot; a node without its own copy \
cannot start a worker`,
      zh: "nimbus 的磁盘上缺少文件（例如恢复快照之后）；没有本地副本的节点无法启动 worker",
    },
    hint: {
      en: "upload your own blobs again with `storm-lab blobstore create KEY -f FILE`; for any others, submit again with --replace",
      zh: "自行上传的 blob 请用 `storm-lab blobstore create KEY -f FILE` 重新上传；其他 blob 请加上 --replace 重新提交",
    },
  },
  "SL-DOCTOR-DOWNLOAD": {
    what: {
      en: `topology "{topology}" has no worker on {host}. {error}`,
      zh: "topology“{topology}”在 {host} 上没有 worker，因为 supervisor 下载失败（{error}）",
    },
    why: {
      en: "a supervisor downloads a topology's code, library jars and blobs from nimbus before it starts a worker",
      zh: "supervisor 要先从 nimbus 下载 topology 的代码、依赖的 jar 和 blob，才能启动 worker",
    },
    hint: {
      en: "the supervisor keeps retrying; if this persists, check its log",
      zh: "supervisor 会继续重试；如果问题持续存在，请查看其日志",
    },
  },
  "SL-DOCTOR-WORKER-SILENT": {
    what: {
      en: 'topology "{topology}" has no running worker on {slots}',
      zh: "{topology} 在 {slots} 上没有正在运行的 worker",
    },
    why: {
      en: "the worker has exited, is frozen or cannot start; its supervisor will restart it, or nimbus will reassign it",
      zh: "worker 已退出、被冻结或无法启动；supervisor 会将其重启，或由 nimbus 重新分配",
    },
    hint: { en: "if this persists, check the worker log", zh: "如果问题持续存在，请查看 worker 日志" },
  },
  "SL-DOCTOR-DRPC-UNSERVED": {
    what: {
      en: 'topology "{topology}" is not fetching calls to "{name}" from the DRPC server on {servers}',
      zh: "topology“{topology}”未从 {servers} 上的 DRPC 服务器获取对“{name}”的调用",
    },
    why: {
      en: "its workers do not have that server in drpc.servers, or cannot reach its invocations port, so calls to it time out",
      zh: "worker 的 drpc.servers 中没有该服务器，或无法连接其 invocations 端口，因此发往该服务器的调用会超时",
    },
    hint: {
      en: "check whether the topology sets its own drpc.servers, and whether a firewall blocks drpc.invocations.port",
      zh: "请检查 topology 是否单独设置了 drpc.servers，以及防火墙是否拦截了 drpc.invocations.port",
    },
  },
  "SL-DOCTOR-WORKER-OUTDATED": {
    what: {
      en: '{process} of topology "{topology}" is running with outdated settings: {keys}',
      zh: "topology“{topology}”的 {process} 还在使用过时的配置：{keys}",
    },
    why: {
      en: "a worker reads storm.yaml only when it starts, and the file has changed since",
      zh: "worker 只在启动时读取 storm.yaml，而该文件在此之后已被修改",
    },
    hint: { en: "restart the worker", zh: "重启这个 worker" },
  },
  "SL-DOCTOR-WORKER-DIED": {
    what: {
      en: 'a worker of topology "{topology}" on {host} died {seconds} s ago: {error}',
      zh: "{topology} 在 {host} 上的 worker 在 {seconds} 秒前崩溃：{error}",
    },
    why: {
      en: "the worker exited with an error and has not been restarted yet",
      zh: "worker 因错误退出，尚未重新启动",
    },
    hint: { en: "fix the reported error", zh: "请解决上述错误" },
  },
  "SL-DOCTOR-UNSCHEDULED": {
    what: {
      en: 'topology "{topology}" has no workers even though slots are free; the scheduler reports: {reason}',
      zh: "虽然有空闲的 slot，{topology} 却没有 worker；调度器的说明：{reason}",
    },
    why: {
      en: "no free slot meets the topology's requirements, or the scheduler is not assigning them",
      zh: "空闲的 slot 都不满足 topology 的要求，或者调度器没有把它们分配出来",
    },
    hint: {
      en: "provide the resources that the scheduler requires, or check the nimbus log",
      zh: "请提供调度器要求的资源，或查看 nimbus 日志",
    },
  },
  "SL-DOCTOR-RECOVERED": {
    what: {
      en: 'component "{component}" of topology "{topology}" had its last recorded error {seconds} s ago: {error}',
      zh: "{topology} 的 {component} 最近一次记录的错误在 {seconds} 秒前：{error}",
    },
    why: { en: "the error has not recurred, and the topology is running", zh: "这个错误没有再出现，topology 仍在运行" },
    hint: { en: "no action is needed", zh: "无需处理" },
  },
  "SL-DOCTOR-RESULTS": {
    what: {
      en: 'the results of topology "{topology}" may be wrong: {error}',
      zh: "{topology} 的结果可能有误：{error}",
    },
    why: {
      en: "data was lost or may have been counted twice, and the topology cannot correct this automatically",
      zh: "有数据丢失或可能被重复计算，topology 无法自动纠正",
    },
    hint: {
      en: `check the results, then run \`storm-lab get-errors TOPOLOGY --acknowledge\`; or reset the state by submitting \
with --replace --fresh`,
      zh: "请先核对结果，再运行 `storm-lab get-errors TOPOLOGY --acknowledge`；或用 --replace --fresh 重新提交以重置状态",
    },
  },
  "SL-DOCTOR-UNREAD": {
    what: {
      en: 'could not check topology "{topology}" because {daemon} did not respond in time',
      zh: "{daemon} 未及时响应，无法检查 topology“{topology}”",
    },
    why: { en: "the daemon is busy, or this machine cannot reach it", zh: "守护进程正忙，或本机无法连接" },
    hint: { en: "check again in a few seconds", zh: "请在几秒后再次检查" },
  },
} as const satisfies Readonly<Record<string, ProblemText>>;
