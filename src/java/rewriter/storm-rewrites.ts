/**
 * Lists the Apache Storm classes that storm-lab patches, in each case because no Storm setting has the same effect.
 * docs/design/java.md and docs/design/security.md say why. This code is pure.
 */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import type { ClassFile, Reference } from "../bridge/class-file.ts";
import { formatCall, hasCall, hasConversion, type RewriteJob } from "./rewrite-classes.ts";
import { netty, redirectMethod, type StormRewrite, storm, toReference } from "./storm-rewrite.ts";
import { throughputRewrites } from "./throughput-rewrites.ts";

/** The version whose classes the table describes. */
export const rewrittenStormVersion = "2.8.3";
/** The address on which LoopbackAddress.java listens. */
export const localAddress = "127.0.0.1";

const queue = `${storm}/utils/JCQueue`;
const timer = `${storm}/StormTimer`;
const backPressureTracker = `${storm}/daemon/worker/BackPressureTracker`;
const windowManager = `${storm}/windowing/WindowManager`;
const zooKeeperTls = "shade/org/apache/zookeeper/common/X509Util";
const loopback = { "java/net/InetSocketAddress": "stormlab/localcluster/LoopbackAddress" };
const checkedAccept = redirectMethod(
  "java/nio/channels/ServerSocketChannel.accept",
  "()Ljava/nio/channels/SocketChannel;",
  "accounts/Accounts.accept",
);

const zooKeeper = `${storm}/shade/org/apache/zookeeper`;
const plainCreate = redirectMethod(
  `${zooKeeper}/ZooKeeper.create`,
  `(Ljava/lang/String;[BLjava/util/List;L${zooKeeper}/CreateMode;L${zooKeeper}/data/Stat;J)Ljava/lang/String;`,
  "compat/PlainCreate.create",
);

const outgoingTasks = `${storm}/daemon/Task.getOutgoingTasks`;
const emitSignature = "Ljava/lang/String;Ljava/util/List;)Ljava/util/List;";
const statsType = `L${storm}/generated/ExecutorStats;`;
const addEvidence: Reference = {
  owner: "stormlab/evidence/Hooks",
  name: "addEvidence",
  descriptor: `(${statsType}L${storm}/stats/CommonStats;)${statsType}`,
};

type RewriteGroup =
  | "waits"
  | "quick-start"
  | "cluster-worker"
  | keyof typeof throughputRewrites
  | "compat"
  | "short-sleeps"
  | "shutdown"
  | "windows"
  | "evidence"
  | "local-evidence"
  | "loopback"
  | "accounts";

export const stormRewrites: Readonly<Record<RewriteGroup, readonly StormRewrite[]>> = {
  /** Makes a worker's threads block until they have work. */
  waits: [
    {
      jar: "storm-client",
      path: "utils/JCQueue",
      changesFields: true,
      names: {
        [`${storm}/shade/org/jctools/queues/MpscArrayQueue`]: "stormlab/waits/WakingQueue",
        [`${storm}/shade/org/jctools/queues/MpscUnboundedArrayQueue`]: "stormlab/waits/WakingQueue$Overflow",
      },
    },
    {
      jar: "storm-client",
      path: "daemon/worker/WorkerTransfer",
      calls: [redirectMethod(`${queue}.consume`, `(L${queue}$Consumer;)I`, "waits/TransferWait.consume")],
    },
    // The bolt `__system` ignores the configured wait strategy, and polls 200 times a second.
    {
      jar: "storm-client",
      path: "executor/bolt/BoltExecutor",
      names: { [`${storm}/policy/WaitStrategyPark`]: "stormlab/waits/BoltWait" },
    },
  ],
  /** Speeds up a worker's startup: it no longer parses the configuration for each executor, and loads TLS lazily. */
  "quick-start": [
    {
      jar: "storm-client",
      path: "assignments/LocalAssignmentsBackendFactory",
      calls: [redirectToQuickStart("utils/ConfigUtils", "readStormConfig", "()Ljava/util/Map;")],
    },
    {
      jar: "storm-shaded-deps",
      path: zooKeeperTls,
      calls: [
        redirectToQuickStart(zooKeeperTls, "defaultTlsProtocol", "()Ljava/lang/String;"),
        redirectToQuickStart(zooKeeperTls, "getSupportedCiphers", "([[Ljava/lang/String;)[Ljava/lang/String;"),
      ],
    },
  ],
  /** For a worker that has a process of its own: drains its spouts, starts and ends promptly, and idles cheaply. */
  "cluster-worker": [
    {
      jar: "storm-client",
      path: "executor/spout/SpoutExecutor$2",
      calls: [redirectMethod(`${storm}/executor/spout/SpoutExecutor.inactiveExecute`, "()V", "waits/SpoutDrain.idle")],
    },
    {
      jar: "storm-client",
      path: "StormTimer$StormTimerTask",
      calls: [redirectSleep("waits/TimerWait.sleep")],
    },
    {
      jar: "storm-client",
      path: "StormTimer",
      calls: [redirectMethod(`${timer}$StormTimerTask.add`, `(L${timer}$QueueEntry;)V`, "waits/TimerWait.add")],
    },
    {
      jar: "storm-client",
      path: "daemon/worker/WorkerState",
      calls: [
        redirectMethod(`${timer}.schedule`, "(ILjava/lang/Runnable;ZI)V", "waits/Activation.checkAgain"),
        redirectMethod("java/util/concurrent/CountDownLatch.countDown", "()V", "waits/Activation.activate"),
        redirectMethod(
          `${backPressureTracker}.recordBackPressure`,
          `(L${backPressureTracker}$BackpressureState;)Z`,
          "waits/BackPressureCheck.record",
        ),
        redirectMethod(
          `${storm}/messaging/IConnection.sendBackPressureStatus`,
          `(L${storm}/messaging/netty/BackPressureStatus;)V`,
          "waits/BackPressureCheck.send",
        ),
      ],
    },
    {
      jar: "storm-client",
      path: "daemon/worker/Worker",
      calls: [
        redirectMethod(`${timer}.scheduleRecurring`, "(IILjava/lang/Runnable;)V", "waits/Activation.scheduleRecurring"),
        redirectMethod(
          `${timer}.scheduleRecurringWithJitter`,
          "(IIILjava/lang/Runnable;)V",
          "waits/Activation.scheduleLoadReports",
        ),
        redirectMethod(`${timer}.scheduleRecurringMs`, "(JJLjava/lang/Runnable;)V", "waits/BackPressureCheck.schedule"),
        redirectMethod(`${storm}/utils/LocalState.cleanup`, "(I)V", "waits/Heartbeats.cleanUp"),
        redirectMethod("java/util/function/Supplier.get", "()Ljava/lang/Object;", "waits/Heartbeats.connect"),
        redirectMethod(
          `${storm}/generated/Supervisor$Iface.sendSupervisorWorkerHeartbeat`,
          `(L${storm}/generated/SupervisorWorkerHeartbeat;)V`,
          "waits/Heartbeats.send",
        ),
      ],
    },
    ...["Server", "Context"].map((name) => ({
      jar: "storm-client",
      path: `messaging/netty/${name}`,
      calls: [
        redirectMethod(
          `${netty}/channel/EventLoopGroup.shutdownGracefully`,
          `()L${netty}/util/concurrent/Future;`,
          "waits/Shutdown.stopEventLoops",
        ),
      ],
    })),
    {
      jar: "storm-client",
      path: "utils/Utils",
      calls: [redirectMethod("java/lang/Runtime.exit", "(I)V", "waits/Shutdown.exit")],
    },
  ],
  ...throughputRewrites,
  /** Makes a worker fit the tutorial's versions. */
  compat: [
    // ZooKeeper 3.4 closes the connection when it gets `create2`.
    {
      jar: "storm-shaded-deps",
      path: "shade/org/apache/curator/framework/imps/CreateBuilderImpl$18",
      calls: [plainCreate],
    },
    // A topology for Storm 1 prints its tuples as it did there. Any code may call `toString`, even the JDK's.
    {
      jar: "storm-client",
      path: "tuple/TupleImpl",
      // Storm's message for a missing field does not say that the tuple is a tick, or comes from another stream.
      calls: [
        redirectMethod(
          `${storm}/tuple/TupleImpl.fieldIndex`,
          "(Ljava/lang/String;)I",
          "compat/MissingField.fieldIndex",
        ),
      ],
      conversions: [
        {
          methods: /^toString:/,
          kind: "result",
          target: {
            owner: "stormlab/compat/TupleText",
            name: "adapt",
            descriptor: `(Ljava/lang/String;L${storm}/tuple/TupleImpl;)Ljava/lang/String;`,
          },
        },
      ],
    },
  ],
  /** Speeds up local mode, where Storm's loops poll once a second and each closed ZooKeeper client sleeps 100 ms. */
  "short-sleeps": [
    {
      jar: "storm-client",
      path: "StormTimer$StormTimerTask",
      calls: [redirectSleep("local/ShortSleeps.sleepInTimer")],
    },
    { jar: "storm-server", path: "daemon/supervisor/Slot", calls: [redirectSleep("local/ShortSleeps.sleepInSlot")] },
    {
      jar: "storm-server",
      path: "nimbus/AssignmentDistributionService",
      calls: [redirectSleep("local/ShortSleeps.sleepInNimbus")],
    },
    {
      jar: "storm-shaded-deps",
      path: "shade/org/apache/zookeeper/ClientCnxnSocketNIO",
      calls: [redirectSleep("local/ShortSleeps.sleepAfterClose", "java/lang/Thread")],
    },
  ],
  /** Makes a worker's shutdown orderly: executors stop before `cleanup`, and a timer's race cannot end the JVM. */
  shutdown: [
    {
      jar: "storm-client",
      path: "executor/ExecutorShutdown",
      calls: [
        redirectMethod(`${storm}/utils/Utils$SmartThread.interrupt`, "()V", "waits/ExecutorStop.interrupt"),
        redirectMethod(`${storm}/utils/Utils$SmartThread.join`, "(J)V", "waits/ExecutorStop.join"),
      ],
    },
    {
      jar: "storm-client",
      path: "executor/bolt/BoltExecutor$1",
      calls: [
        redirectMethod(
          `${queue}.consume`,
          `(L${queue}$Consumer;L${queue}$ExitCondition;)I`,
          "waits/ExecutorStop.consume",
        ),
      ],
    },
    {
      jar: "storm-client",
      path: "utils/Utils$1",
      calls: [
        [
          toReference("java/lang/Thread.interrupted", "()Z"),
          toReference("stormlab/waits/ExecutorStop.interrupted", "()Z"),
        ],
      ],
    },
    {
      jar: "storm-client",
      path: "StormTimer$2",
      calls: [redirectMethod(`${timer}.scheduleMs`, "(JLjava/lang/Runnable;ZI)V", "waits/Shutdown.reschedule")],
    },
  ],
  /** Keeps the tuples of an open window from timing out. */
  windows: [
    {
      jar: "storm-client",
      path: "topology/WindowedBoltExecutor",
      calls: [
        redirectMethod(
          `${storm}/topology/WindowedBoltExecutor.initWindowManager`,
          `(L${storm}/windowing/WindowLifecycleListener;Ljava/util/Map;L${storm}/task/TopologyContext;` +
            `Ljava/util/Collection;Z)L${windowManager};`,
          "waits/OpenWindows.open",
        ),
        redirectMethod(`${windowManager}.shutdown`, "()V", "waits/OpenWindows.close"),
      ],
    },
  ],
  /** Collects the evidence of mistakes that throw nothing, and adds it to each executor's statistics. */
  evidence: [
    ...["spout/SpoutOutputCollectorImpl", "bolt/BoltOutputCollectorImpl"].map((name) => ({
      jar: "storm-client",
      path: `executor/${name}`,
      calls: [
        redirectMethod(outgoingTasks, `(${emitSignature}`, "evidence/Hooks.route"),
        redirectMethod(outgoingTasks, `(Ljava/lang/Integer;${emitSignature}`, "evidence/Hooks.routeDirect"),
      ],
    })),
    {
      jar: "storm-client",
      path: "executor/spout/SpoutExecutor$2",
      calls: [redirectMethod(`${storm}/spout/ISpout.nextTuple`, "()V", "evidence/Hooks.poll")],
    },
    {
      jar: "storm-client",
      path: "topology/WindowedBoltExecutor",
      calls: [
        redirectMethod(
          `${storm}/topology/IWindowedBolt.execute`,
          `(L${storm}/windowing/TupleWindow;)V`,
          "evidence/Hooks.deliverWindow",
        ),
      ],
    },
    ...["SpoutExecutorStats", "BoltExecutorStats"].map((name) => ({
      jar: "storm-client",
      path: `stats/${name}`,
      conversions: [{ methods: /^renderStats:/, kind: "result" as const, target: addEvidence }],
    })),
  ],
  /** A local run can afford to look at each delivery, too. */
  "local-evidence": [
    {
      jar: "storm-client",
      path: "executor/bolt/BoltExecutor",
      calls: [redirectMethod(`${storm}/task/IBolt.execute`, `(L${storm}/tuple/Tuple;)V`, "evidence/Hooks.deliver")],
    },
    {
      jar: "storm-client",
      path: "spout/SpoutOutputCollector",
      calls: [
        redirectMethod(
          `${storm}/spout/ISpoutOutputCollector.emit`,
          "(Ljava/lang/String;Ljava/util/List;Ljava/lang/Object;)Ljava/util/List;",
          "evidence/Hooks.emit",
        ),
      ],
    },
    {
      jar: "storm-client",
      path: "topology/WindowedBoltExecutor",
      calls: [
        redirectMethod(
          `${storm}/windowing/WaterMarkEventGenerator.track`,
          `(L${storm}/generated/GlobalStreamId;J)Z`,
          "evidence/Hooks.track",
        ),
      ],
    },
  ],
  /**
   * Makes Storm's own LocalCluster listen only on loopback. loopback-jar.ts tries these rows on other versions, too.
   */
  loopback: [
    { jar: "storm-server", path: "zookeeper/Zookeeper", names: loopback },
    {
      jar: "storm-shaded-deps",
      path: "thrift/transport/TServerTransport$AbstractServerTransportArgs",
      names: loopback,
    },
    // If `localhost` also resolves to ::1, ZooKeeper's clients would try that address, and wait up to a second.
    { jar: "storm-server", path: "LocalCluster", names: { localhost: localAddress } },
  ],
  /** Makes the ZooKeeper server and the nimbus of Storm's own LocalCluster refuse other accounts. */
  accounts: [
    {
      jar: "storm-shaded-deps",
      path: "shade/org/apache/zookeeper/server/NIOServerCnxnFactory$AcceptThread",
      calls: [checkedAccept],
    },
    { jar: "storm-shaded-deps", path: "thrift/transport/TNonblockingServerSocket", calls: [checkedAccept] },
  ],
};

/**
 * Plans the rewrite of one class. `original` is null if the jar lacks it. Throws SL-JAVA-REWRITE if the class, a name,
 * a call or a method is missing.
 */
export function planRewrite(
  { names = {}, calls = [], conversions = [], changesFields = false, path }: StormRewrite,
  jar: string,
  original: ClassFile | null,
): RewriteJob {
  if (original === null) throw missingTargetError(jar, `${storm}/${path}`);
  const texts = original.listTexts();
  const redirects = calls.map(([call, target]) => [formatCall(call), target] as const);
  const missing =
    Object.keys(names).find((name) => !texts.includes(name)) ??
    redirects.find((redirect) => !hasCall(original, new Map([redirect])))?.[0] ??
    conversions.find((conversion) => !hasConversion(original, [conversion]))?.methods.source;
  if (missing !== undefined) throw missingTargetError(jar, `${missing} (${path})`);
  const replacements = Object.entries(names).map(([from, to]) => ({
    pattern: new RegExp(changesFields ? `(?<=^L?)${from}(?=$|[;<])` : `^${from}$`),
    to: to.replaceAll("$", "\\$"),
  }));
  return { classes: [original], replacements, redirects: new Map(redirects), conversions };
}

export const missingTargetError = defineError({
  code: "SL-JAVA-REWRITE",
  meaning: {
    en: "storm-lab runs patched copies of a few Apache Storm classes, but a Storm jar does not contain the code to be patched.",
    zh: "storm-lab 会运行 Apache Storm 少数几个类的修改版。Storm 的某个 jar 里缺少要修改的代码。",
  },
  hint: {
    en: "replace the jar with the original from Apache or, if storm-lab downloaded this copy of Storm, delete its folder",
    zh: "把这个 jar 换成 Apache 的原版；如果这个 Storm 是 storm-lab 下载的，也可以删除它的文件夹",
  },
  exitCode: exitCodes.preflight,
  describe: (jar: string, target: string) => ({
    what: { en: `${jar} does not contain ${target}`, zh: `${jar} 里缺少 ${target}` },
    why: {
      en: "the jar is damaged or is not the official Apache release",
      zh: "这个 jar 已损坏，或者不是 Apache 发布的原版",
    },
  }),
});

/** `target` is `package/Class.method`, below `stormlab`. */
function redirectSleep(target: string, owner = `${storm}/utils/Time`): [Reference, Reference] {
  return [toReference(`${owner}.sleep`, "(J)V"), toReference(`stormlab/${target}`, "(J)V")];
}

function redirectToQuickStart(path: string, name: string, descriptor: string): [Reference, Reference] {
  return [
    { owner: `${storm}/${path}`, name, descriptor },
    { owner: "stormlab/waits/QuickStart", name, descriptor },
  ];
}
