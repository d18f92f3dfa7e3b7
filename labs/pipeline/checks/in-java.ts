/** The Java variant of this lab. */
import { type JavaParts, javaEdit } from "storm-lab/lab";
import { killExact, killSales, submit, trialTimeoutMs } from "./actions.ts";
import { sendsWithoutKill } from "./mistakes.ts";

const writeSales = [
  javaEdit(
    "Sales",
    '// 1. The spout "orders". 名为 orders 的 spout。',
    `KafkaSpoutConfig<String, String> kafka = KafkaSpoutConfig.builder("127.0.0.1:9092", "orders")
            .setProp("group.id", key)
            .setOffsetCommitPeriodMs(500)
            .build();
        builder.setSpout("orders", new KafkaSpout<>(kafka));`,
  ),
  javaEdit(
    "Sales",
    '// 2. The bolts "count" and "store". 名为 count 和 store 的两个 bolt。',
    `builder.setBolt("count", new CountBolt(), 2).fieldsGrouping("parse", new Fields("city"));
        builder.setBolt("store", new RedisStoreBolt(redis, new TotalsMapper(key))).shuffleGrouping("count");`,
  ),
  javaEdit(
    "CountBolt",
    "// Add the cups, and emit the city with its total. 累加杯数，发出城市和它的总数。",
    "collector.emit(new Values(city, totals.merge(city, cups, Long::sum)));",
  ),
];
const writeExact = javaEdit(
  "Exact",
  "// Group the orders, and sum them into a state in Redis. 把订单分组，累加到 Redis 里的状态中。",
  `StateFactory state = RedisMapState.opaque(redis, hash);
        orders.groupBy(new Fields("city"))
            .persistentAggregate(state, new Fields("cups"), new Sum(), new Fields("total"));`,
);
const commitEarly = [
  javaEdit("Slowest", "build(key, redis));", "buildWithBolts(key));"),
  javaEdit(
    "Slowest",
    "import org.apache.storm.tuple.Fields;",
    `import org.apache.storm.kafka.spout.*;
import org.apache.storm.topology.*;
import org.apache.storm.tuple.*;
import redis.clients.jedis.Jedis;`,
  ),
  javaEdit(
    "Slowest",
    "    static class Max ",
    `    static StormTopology buildWithBolts(String key) {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("deliveries", new KafkaSpout<>(KafkaSpoutConfig.builder("127.0.0.1:9092", "deliveries")
            .setProp("group.id", key)
            .setOffsetCommitPeriodMs(500)
            .setProcessingGuarantee(KafkaSpoutConfig.ProcessingGuarantee.NO_GUARANTEE)
            .build()));
        builder.setBolt("parse", new ParseBolt()).shuffleGrouping("deliveries");
        builder.setBolt("max", new ParseBolt() {
            @Override
            public void execute(Tuple tuple, BasicOutputCollector collector) {
                try (Jedis jedis = new Jedis("127.0.0.1", 6379)) {
                    String old = jedis.hget(key, tuple.getString(0));
                    long minutes = Math.max(old == null ? 0 : Long.parseLong(old), tuple.getLong(1));
                    jedis.hset(key, tuple.getString(0), String.valueOf(minutes));
                }
            }
        }).shuffleGrouping("parse");
        return builder.createTopology();
    }

    static class Max `,
  ),
];

export const inJava: JavaParts = {
  submissions: [
    { steps: ["count"], topology: "sales", args: [".", "Sales"], needsRunNumber: true },
    { steps: ["exact"], topology: "exact", args: [".", "Exact"], needsRunNumber: true },
    { steps: ["exercise"], topology: "slowest", args: [".", "Slowest"], needsRunNumber: true },
  ],
  files: ["monday.txt", "tuesday.txt"],
  edits: [...writeSales, writeExact],
  mistakes: {
    kill: [sendsWithoutKill],
    exact: [
      {
        name: "uses a transactional state",
        actions: [writeExact, javaEdit("Exact", "State.opaque", "State.transactional"), submit(".", "Exact", "11")],
        fails: "not-opaque",
      },
    ],
    exercise: [
      {
        name: "commits a delivery before it is saved in Redis",
        actions: [{ install: "java/exercise" }, ...commitEarly, submit(".", "Slowest", "12")],
        fails: { reason: ["after-kill", "in-flight-lost"] },
      },
    ],
  },
  solutions: {
    count: [...writeSales, submit(".", "Sales", "1")],
    exact: [killSales, writeExact, submit(".", "Exact", "1")],
  },
  steps: {
    exercise: {
      test: {
        starter: [killExact],
        fails: { reason: "not-running", values: ["slowest"] },
        timeoutMs: trialTimeoutMs,
        solution: [{ install: "java/exercise" }, submit(".", "Slowest", "1")],
      },
    },
  },
};
