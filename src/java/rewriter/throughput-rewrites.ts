/** The part of storm-rewrites.ts that raises the throughput of a cluster's worker. This code is pure. */
import { netty, redirectMethod, type StormRewrite, storm, toReference } from "./storm-rewrite.ts";

const anchors = { "java/util/HashMap": "stormlab/throughput/Anchors" };
const transferType = `L${storm}/executor/ExecutorTransfer;`;
const sendToAcker = redirectMethod(
  `${storm}/daemon/Task.sendUnanchored`,
  `(Ljava/lang/String;Ljava/util/List;${transferType}Ljava/util/Queue;)V`,
  "acks/AckHooks.send",
);

export const throughputRewrites: Readonly<Record<"throughput" | "ack-batches", readonly StormRewrite[]>> = {
  /** Removes work that a cluster's worker would do for each tuple. */
  throughput: [
    {
      jar: "storm-client",
      path: "executor/bolt/BoltExecutor",
      calls: [
        redirectMethod(
          `${storm}/stats/BoltExecutorStats.boltExecuteTuple`,
          `(Ljava/lang/String;Ljava/lang/String;JJL${storm}/daemon/Task;)V`,
          "throughput/Capacity.record",
        ),
      ],
    },
    {
      jar: "storm-client",
      path: "executor/bolt/BoltOutputCollectorImpl",
      names: anchors,
      calls: [
        redirectMethod(`${storm}/tuple/MessageId.getAnchorsToIds`, "()Ljava/util/Map;", "throughput/Anchors.read"),
      ],
    },
    {
      jar: "storm-client",
      path: "tuple/MessageId",
      names: anchors,
      conversions: [
        {
          methods: /^getAnchorsToIds:/,
          kind: "result",
          target: toReference(
            "stormlab/throughput/Anchors.expose",
            `(Ljava/util/Map;L${storm}/tuple/MessageId;)Ljava/util/Map;`,
          ),
        },
      ],
    },
    {
      jar: "storm-client",
      path: "messaging/DeserializingConnectionCallback",
      calls: [
        redirectMethod(
          `${storm}/daemon/worker/WorkerState$ILocalTransferCallback.transfer`,
          "(Ljava/util/ArrayList;)V",
          "waits/Burst.transfer",
        ),
      ],
    },
    {
      jar: "storm-client",
      path: "daemon/worker/WorkerTransfer",
      changesFields: true,
      names: { [`${storm}/utils/TransferDrainer`]: "stormlab/throughput/Drainer" },
    },
    {
      jar: "storm-client",
      path: "messaging/netty/StormServerPipelineFactory",
      names: { [`${storm}/messaging/netty/MessageDecoder`]: "stormlab/throughput/DirectReads" },
    },
  ],
  /** Lets busy tasks send their inits, acks and replies in batches. Only the queues of `waits` can unpack them. */
  "ack-batches": [
    { jar: "storm-client", path: "executor/spout/SpoutOutputCollectorImpl", calls: [sendToAcker] },
    {
      jar: "storm-client",
      path: "executor/bolt/BoltOutputCollectorImpl",
      calls: [
        sendToAcker,
        redirectMethod(
          `${storm}/executor/ExecutorTransfer.tryTransfer`,
          `(L${storm}/tuple/AddressedTuple;Ljava/util/Queue;)Z`,
          "acks/AckHooks.emit",
        ),
      ],
    },
    ...["spout/SpoutExecutor$2", "bolt/BoltExecutor$1"].map((name) => ({
      jar: "storm-client",
      path: `executor/${name}`,
      calls: [redirectMethod(`${storm}/policy/IWaitStrategy.idle`, "(I)I", "acks/AckHooks.idle")],
    })),
    {
      jar: "storm-client",
      path: "daemon/StormCommon",
      names: { [`${storm}/daemon/Acker`]: "stormlab/acks/InitFirstAcker" },
    },
    {
      jar: "storm-client",
      path: "daemon/worker/WorkerState",
      calls: [
        redirectMethod(
          `${storm}/daemon/worker/BackPressureTracker.getCurrStatus`,
          `()L${storm}/messaging/netty/BackPressureStatus;`,
          "acks/Peers.markStatus",
        ),
      ],
    },
    {
      jar: "storm-client",
      path: "messaging/netty/StormClientPipelineFactory",
      calls: [
        redirectMethod(
          `${netty}/channel/ChannelPipeline.addLast`,
          `(Ljava/lang/String;L${netty}/channel/ChannelHandler;)L${netty}/channel/ChannelPipeline;`,
          "acks/Peers.addHandler",
        ),
      ],
    },
  ],
};
