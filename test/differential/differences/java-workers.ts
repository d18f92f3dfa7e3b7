/** How Storm's own worker differs when storm-lab starts it. These differences do not affect results. */
import type { DifferenceGroup } from "./difference.ts";

const polling = { en: "Polling keeps a laptop's CPU busy.", zh: "轮询会让笔记本的处理器一直忙碌。" };

export const javaWorkerDifferences: DifferenceGroup = {
  title: { en: "Java workers", zh: "Java worker" },
  rows: [
    {
      id: "java-bolt-wait",
      when: { en: "The queue of a bolt or an acker is empty.", zh: "bolt 或 acker 的队列为空。" },
      storm: { en: "It polls 1,000 times, and then once a millisecond.", zh: "先轮询 1,000 次，之后每毫秒一次。" },
      stormLab: {
        en:
          "It blocks until a tuple arrives and a patched `JCQueue` wakes it. A tuple that another thread of the bolt " +
          "emits into a full queue may wait 100 ms longer. If the topology sets `topology.bolt.wait.strategy` or changes " +
          "`topology.bolt.wait.progressive.*`, those settings take precedence.",
        zh:
          "阻塞到有 tuple 到来，由修改过的 `JCQueue` 唤醒。bolt 的其他线程向已满的队列发出的 tuple 可能多等 100 ms。" +
          "如果 topology 设置了 `topology.bolt.wait.strategy`，或改了 `topology.bolt.wait.progressive.*`，以你的设置为准。",
      },
      reason: polling,
    },
    {
      id: "java-bursts",
      when: {
        en: "A bolt gets a few tuples at a time, at least every 5 ms.",
        zh: "bolt 每次只收到几个 tuple，且间隔不超过 5 ms。",
      },
      storm: {
        en: "The bolt finds them at its next poll. An acker runs only on its own thread.",
        zh: "bolt 在下一次轮询时取到它们。acker 只在自己的线程上运行。",
      },
      stormLab: {
        en:
          "A sender that usually finishes within 1 ms wakes the bolt once, when it has finished. If it blocks after an emit " +
          "instead, that tuple waits for up to 5 ms, and the following ones don't wait. On a cluster, the sender also does " +
          "the acker's work, unless the topology has task hooks or Storm's own batch sizes. An ack before such a block waits for " +
          "up to 25 ms.",
        zh:
          "通常在 1 ms 内完成工作的发送方，会在完成后才唤醒 bolt 一次。如果它在发出之后阻塞，这个 tuple 最多等待 5 ms，" +
          "后续的 tuple 则不再等待。在集群上，发送方还会代为完成 acker 的工作，除非 topology 使用了 task hook 或 Storm 自带的批量设置。" +
          "在这种阻塞之前发出的 ack 最多等待 25 ms。",
      },
      reason: {
        en: "At classroom rates, waking a thread costs more than its tuples do.",
        zh: "在课堂常见的速率下，唤醒线程的开销比处理 tuple 还大。",
      },
    },
    {
      id: "java-spout-wait",
      when: { en: "`nextTuple` emits nothing for a while.", zh: "`nextTuple` 一段时间内未发出任何 tuple。" },
      storm: { en: "It pauses for 1 ms after each call.", zh: "每次调用后暂停 1 ms。" },
      stormLab: {
        en:
          "It batches the pauses: up to 25 calls, followed by a 25 ms pause that an ack or fail cuts short. As with bolts, " +
          "your `topology.spout.wait.*` settings take precedence.",
        zh: "把暂停合并：最多连续调用 25 次，再暂停 25 ms。ack 或 fail 会结束这种暂停。和 bolt 一样，以你的 `topology.spout.wait.*` 为准。",
      },
      reason: polling,
    },
    {
      id: "java-back-pressure-wait",
      when: {
        en: "A component emits into a full queue, in a topology with one worker on a cluster.",
        zh: "在集群上只有一个 worker 的 topology 中，组件向已满的队列发出 tuple。",
      },
      storm: { en: "It retries 1,000 times, and then once a millisecond.", zh: "先重试 1,000 次，之后每毫秒一次。" },
      stormLab: {
        en: "It retries once a millisecond, unless you make the queues smaller or set `topology.backpressure.wait.*`.",
        zh: "每毫秒重试一次，除非你调小了队列或设置了 `topology.backpressure.wait.*`。",
      },
      reason: {
        en: "The retries take CPU time from the bolt that is behind.",
        zh: "频繁重试会占用落后的 bolt 所需的处理器时间。",
      },
    },
    {
      id: "java-system-wait",
      when: {
        en: "The transfer thread or the `__system` bolt is idle.",
        zh: "传输线程或 `__system` bolt 空闲。",
      },
      storm: { en: "They poll every 1 ms and every 5 ms, respectively.", zh: "分别每 1 ms 和每 5 ms 轮询一次。" },
      stormLab: {
        en: "They block, using patched copies of `WorkerTransfer` and `BoltExecutor`.",
        zh: "阻塞等待，用的是 `WorkerTransfer` 和 `BoltExecutor` 的修改版。",
      },
      reason: { en: "Storm has no setting that controls them.", zh: "Storm 没有能改变它们的设置。" },
    },
    {
      id: "java-ack-batches",
      when: {
        en: "A task on a cluster sends more than about 6,000 messages a second to ackers, or an acker to spouts.",
        zh: "集群上的某个 task 每秒发给 acker（或 acker 发给 spout）的消息超过约 6,000 条。",
      },
      storm: { en: "Each message is sent at once.", zh: "每条消息都立即发送。" },
      stormLab: {
        en: `Up to 64 travel as one batch, which waits until the task is idle, or about 5 ms. This can shift the complete \
latency by as much, and a killed worker loses those acks, so their tuples are replayed. Counts and order stay the same, but \
the metrics of Netty and a queue's arrival rate count a batch as one message. The worker's log says when a task begins \
to batch. There are no batches under \`topology.debug\`, with Storm's own batch sizes, or to a worker that is older or untuned.`,
        zh:
          "最多 64 条合成一批，等到 task 空闲时发送，最多等约 5 ms。complete latency 可能因此偏差几毫秒；worker 被杀掉时这些 ack 会丢失，" +
          "对应的 tuple 会重发。计数和顺序不变，但 Netty 的指标和队列的到达速率把一批算作一条消息。task 开始批量发送时，worker 的日志会有记录。" +
          "开启 `topology.debug`、设置了 Storm 自己的批大小，或者对方 worker 版本较旧或未调优时，不会批量发送。",
      },
      reason: {
        en: "Half of all messages in a tracked word count are of this kind.",
        zh: "在启用 ack 的单词计数中，这类消息占了一半。",
      },
    },
    {
      id: "java-late-init",
      when: {
        en: "A bolt fails a tuple and then acks it, or acks it twice, before the spout's message reaches the acker.",
        zh: "在 spout 的消息到达 acker 之前，bolt 先 fail 再 ack 同一个 tuple，或者 ack 了两次。",
      },
      storm: {
        en: "In this rare order, the first tuple counts as acked, and the second one times out.",
        zh: "这种顺序很少见：前一种情况下 tuple 算作已 ack，后一种情况下 tuple 会超时。",
      },
      stormLab: {
        en: "On a cluster, the outcome is that of the usual order: the first fails, and the second is acked.",
        zh: "在集群上，结果与通常的顺序相同：前者 fail，后者 ack。",
      },
      reason: { en: "Batches would make the rare order common.", zh: "批量发送会让这种少见的顺序变得常见。" },
    },
    {
      id: "java-transfer-pause",
      when: {
        en: "A worker sends more than 50,000 tuples a second to other workers.",
        zh: "worker 每秒发给其他 worker 的 tuple 超过 50,000 个。",
      },
      storm: {
        en: "The transfer thread pauses for 1 ms when its queue is empty.",
        zh: "队列为空时，传输线程暂停 1 ms。",
      },
      stormLab: {
        en: "It pauses after each small write too, until 512 tuples are waiting or 1 ms has passed.",
        zh: "每次写出少量 tuple 后也会暂停，直到积累 512 个 tuple 或过了 1 ms。",
      },
      reason: { en: "Larger writes need less CPU time.", zh: "一次写得越多，占用的处理器时间越少。" },
    },
    {
      id: "java-direct-transport",
      when: { en: "Workers exchange tuples.", zh: "worker 之间传递 tuple。" },
      storm: { en: "Netty's threads write and read them.", zh: "由 Netty 的线程写出和读取。" },
      stormLab: {
        en:
          "The threads `Worker-Transfer` and `Worker-Receiver` write and read the same bytes themselves. Netty handles the " +
          "login, TLS and large messages, and reads everything if you set `storm.messaging.netty.server_worker_threads` " +
          "or `topology.producer.batch.size` above 1.",
        zh:
          "线程 `Worker-Transfer` 和 `Worker-Receiver` 直接写出和读取，字节内容不变。登录、TLS 和大消息仍由 Netty 处理；" +
          "如果把 `storm.messaging.netty.server_worker_threads` 或 `topology.producer.batch.size` " +
          "设为大于 1，则全部由 Netty 读取。",
      },
      reason: {
        en: "At classroom rates, Netty's buffers and handlers cost more than the tuples do.",
        zh: "在课堂常见的速率下，Netty 的缓冲区和 handler 的开销比处理 tuple 还大。",
      },
    },
    {
      id: "java-idle-timers",
      when: { en: "A worker on a cluster is running.", zh: "集群上的 worker 正在运行。" },
      storm: {
        en:
          "It connects to its supervisor for each heartbeat, and keeps the last 60 on disk. It checks for the end of back " +
          "pressure every 50 ms.",
        zh: "每次心跳都重新连接 supervisor，并在磁盘上保留最近 60 次心跳。每 50 ms 检查一次背压是否已解除。",
      },
      stormLab: {
        en: "It keeps the connection and four heartbeats, and checks only during back pressure and for a second afterwards.",
        zh: "复用连接，只保留 4 次心跳，并且只在背压期间及其后一秒内检查。",
      },
      reason: { en: "An idle worker needs less CPU time.", zh: "空闲的 worker 少占处理器时间。" },
    },
    {
      id: "java-huge-pages",
      when: {
        en: "Linux provides transparent huge pages on request (`madvise`).",
        zh: "Linux 的透明大页设置为按需提供（`madvise`）。",
      },
      storm: { en: "A worker does not request them.", zh: "worker 不申请大页。" },
      stormLab: {
        en: "It does, and uses about 15 MB more memory. `-XX:-UseTransparentHugePages` among your options turns that off.",
        zh: "worker 会申请大页，因此多占约 15 MB 内存。在你的选项中加上 `-XX:-UseTransparentHugePages` 即可关闭。",
      },
      reason: { en: "Each tuple needs less CPU time.", zh: "每个 tuple 占用的处理器时间更少。" },
    },
    {
      id: "java-capacity-gauge",
      when: { en: "A bolt on a cluster executes a sampled tuple.", zh: "集群上的 bolt 处理一个被采样的 tuple。" },
      storm: { en: "It recomputes the metric `__capacity`.", zh: "重新计算指标 `__capacity`。" },
      stormLab: {
        en: "It does so three times a second, so the metric may lack the last second. The UI's capacity is unaffected.",
        zh: "每秒只计算三次，所以该指标可能不含最后一秒。UI 显示的 capacity 不受影响。",
      },
      reason: { en: "The calculation slows down a fast bolt.", zh: "这项计算会拖慢处理得快的 bolt。" },
    },
    {
      id: "java-heap",
      when: { en: "A worker's heap limit is between 256 MB and 1 GB.", zh: "worker 的堆上限在 256 MB 到 1 GB 之间。" },
      storm: {
        en: "Java chooses the garbage collector and the initial heap size.",
        zh: "由 Java 选择垃圾收集器和初始堆大小。",
      },
      stormLab: {
        en:
          "It uses the serial collector, a small initial heap and a young generation of up to 64 MB, unless your options " +
          "specify a collector or one of these sizes.",
        zh: "使用串行收集器、较小的初始堆和最多 64 MB 的新生代，除非你的选项指定了收集器或这类大小。",
      },
      reason: { en: "Students' virtual machines have little memory.", zh: "学生的虚拟机内存很少。" },
    },
    {
      id: "java-heap-key",
      when: { en: "You set `worker.heap.memory.mb`.", zh: "你设置了 `worker.heap.memory.mb`。" },
      storm: {
        en: "The memory that nimbus scheduled takes precedence (128 MB per executor by default).",
        zh: "以 nimbus 规划的内存为准：默认每个 executor 128 MB。",
      },
      stormLab: {
        en: `Your value takes precedence, with or without tuning. A value set on the topology also overrides a smaller \
\`-Xmx\`, and \`local -c\` accepts it.`,
        zh: "以你的值为准，与是否调优无关。topology 的值还会取代更小的 `-Xmx`，`local -c` 也接受它。",
      },
      reason: {
        en: "A single setting fixes a full heap in every language.",
        zh: "无论哪种语言，堆不够时都只需改这一项。",
      },
    },
    {
      id: "java-lab-heap",
      when: { en: "You submit from a lab folder.", zh: "你从实验的文件夹提交 topology。" },
      storm: {
        en: "A worker's heap limit is 128 MB per executor.",
        zh: "worker 的堆上限是每个 executor 128 MB。",
      },
      stormLab: {
        en: "The limit is `worker.heap.memory.mb` (768 MB by default), unless a component requests more than 128 MB.",
        zh: "堆上限是 `worker.heap.memory.mb`（默认 768 MB），除非某个组件申请了超过 128 MB 的内存。",
      },
      reason: {
        en: "A standby JVM can then still be used after a student changes the parallelism.",
        zh: "这样，学生修改并行度之后，备用 JVM 仍然可用。",
      },
    },
    {
      id: "java-compilers",
      when: { en: "A worker starts.", zh: "worker 启动。" },
      storm: { en: "Java uses its default compiler thresholds.", zh: "Java 使用默认的编译阈值。" },
      stormLab: {
        en: "The thresholds are higher unless your options set one. Log4j does not register with JMX.",
        zh: "阈值更高，除非你的选项指定了阈值。Log4j 不向 JMX 注册。",
      },
      reason: { en: "The compilers account for half of the startup time.", zh: "启动时一半的处理器时间花在编译器上。" },
    },
    {
      id: "java-quick-start",
      when: { en: "A worker creates its clients and executors.", zh: "worker 创建客户端和 executor。" },
      storm: {
        en: "It parses its YAML files for each executor and loads Java's TLS and Flight Recorder classes.",
        zh: "每个 executor 都重新解析 YAML 文件，还会加载 Java 的 TLS 和 Flight Recorder。",
      },
      stormLab: {
        en: `Patched copies of \`LocalAssignmentsBackendFactory\` and \`X509Util\` skip that work. Netty does not record \
Flight Recorder events.`,
        zh: "`LocalAssignmentsBackendFactory` 和 `X509Util` 的修改版会跳过这些工作。Netty 不记录 Flight Recorder 事件。",
      },
      reason: { en: "The worker needs less CPU time to start.", zh: "worker 启动时少占处理器时间。" },
    },
    {
      id: "java-prompt-activation",
      when: { en: "A worker on a cluster has loaded its executors.", zh: "集群上的 worker 加载完了 executor。" },
      storm: {
        en: "Its timers check for new events once a second, and it checks its connections once a second.",
        zh: "定时器每秒才查看一次新事件，连接也是每秒检查一次。",
      },
      stormLab: {
        en:
          "A new event wakes the timer, and the connections are checked every 20 ms at first. " +
          "The counters are reported seven more times in the first two seconds.",
        zh: "新事件会唤醒定时器，连接起初每 20 ms 检查一次。头两秒内还会额外上报七次计数。",
      },
      reason: {
        en: "The first tuples and their counters appear seconds sooner.",
        zh: "第一批 tuple 及其计数可以早几秒出现。",
      },
    },
    {
      id: "java-cleanup-after-execute",
      when: { en: "A topology is killed while a bolt is busy.", zh: "topology 被终止时，某个 bolt 正在处理 tuple。" },
      storm: {
        en: "It calls `cleanup` after 100 ms, while the bolt keeps executing its queue.",
        zh: "100 ms 后调用 `cleanup`，而 bolt 还在继续处理队列里的 tuple。",
      },
      stormLab: {
        en: "The bolt stops after its current tuple. `cleanup` waits for that, for up to 8 seconds, or 2 on a cluster.",
        zh: "bolt 处理完当前的 tuple 就停止。`cleanup` 会等它停止，最多 8 秒，在集群上最多 2 秒。",
      },
      reason: {
        en: "As in Storm 1, the totals that `cleanup` prints are final.",
        zh: "和 Storm 1 一样，`cleanup` 打印的总数就是最终结果。",
      },
      isTrap: true,
    },
    {
      id: "java-drained-spouts",
      when: {
        en: "A topology on a cluster is deactivated while tuples are pending.",
        zh: "集群上的 topology 被停用时，还有 tuple 没处理完。",
      },
      storm: {
        en: "It calls each spout's `deactivate` at once, and checkpoints stop. Storm 1's Kafka spouts commit no offsets after that.",
        zh: "立即调用每个 spout 的 `deactivate`，checkpoint 也随之停止。Storm 1 的 Kafka spout 此后不再提交 offset。",
      },
      stormLab: {
        en: "The `deactivate` of Apache's Kafka spouts waits for their last ack, and checkpoints continue.",
        zh: "Apache 的 Kafka spout 收到最后一个 ack 后才调用 `deactivate`，checkpoint 继续进行。",
      },
      reason: {
        en: "The next worker would otherwise process those tuples again, although nothing has failed.",
        zh: "否则即使没有任何故障，下一个 worker 也会再处理一遍这些 tuple。",
      },
      isTrap: true,
    },
    {
      id: "java-prompt-shutdown",
      when: { en: "A worker on a cluster shuts down.", zh: "集群上的 worker 关闭。" },
      storm: {
        en: "Netty waits for two seconds or more. If a thread fails in the meantime, the worker may hang until it is halted.",
        zh: "Netty 要等两秒以上。如果这时有线程出错，worker 可能一直卡到被强制结束。",
      },
      stormLab: {
        en: "It exits as soon as its components and connections are closed.",
        zh: "组件和连接一关闭就退出。",
      },
      reason: { en: "Old and new workers would otherwise compete for memory.", zh: "否则新旧 worker 会争抢内存。" },
    },
    {
      id: "java-local-sleeps",
      when: { en: "A topology runs in local mode.", zh: "topology 在本地模式下运行。" },
      storm: {
        en: "Timers and daemons poll for work once a second. A ZooKeeper client sleeps for 100 ms when it is closed.",
        zh: "定时器和守护进程每秒检查一次有没有工作。ZooKeeper 客户端关闭后休眠 100 ms。",
      },
      stormLab: { en: "These intervals are 50 ms and 1 ms, respectively.", zh: "这两个时间分别是 50 ms 和 1 ms。" },
      reason: { en: "The run starts seconds sooner.", zh: "运行可以早几秒开始。" },
    },
  ],
};
