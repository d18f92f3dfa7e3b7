/** The Java variant of the DRPC lab. */
import { addJavaLines, type JavaParts, javaEdit } from "storm-lab/lab";
import { createClientCheck } from "./client-check.ts";
import { places, revert } from "./edits.ts";
import { createHelloCheck } from "./hello-check.ts";
import { checkOutlivesWorkers } from "./kill-check.ts";
import { mistakes } from "./mistakes.ts";

const exclamation = [".", "Exclamation", "exclamation-drpc"];
const reach = [".", "ReachTopology"];
const slow = [...reach, "slow"];
const winner = [".", "WinnerTopology"];
const submit = (args: readonly string[]) => ["submit", ...args, "--replace"];

const here = javaEdit("ExclaimBolt", "tuple.getString(1)", 'tuple.getString(1) + "!"');
const batch = [
  addJavaLines(
    "PartialUniquer",
    places.fields,
    "    private final Set<Integer> followers = new HashSet<>();",
    "    private transient BatchOutputCollector collector;",
    "    private transient Object id;",
  ),
  addJavaLines("PartialUniquer", places.prepare, "        this.collector = collector;", "        this.id = id;"),
  addJavaLines("PartialUniquer", places.execute, "        followers.add(tuple.getInteger(1));"),
  addJavaLines("PartialUniquer", places.finish, "        collector.emit(new Values(id, followers.size()));"),
  addJavaLines("ReachTopology", places.bolts, "        builder.addBolt(new PartialUniquer()).shuffleGrouping();"),
];
const client = javaEdit(
  "Ask",
  'return "?";',
  `try (DRPCClient client = DRPCClient.getConfiguredClient(Utils.readStormConfig())) {
            return client.execute("reach", url);
        }`,
);
const shared = [
  javaEdit("PartialUniquer", "private final Set", "private static final Set"),
  addJavaLines("PartialUniquer", "followers.size()));", "        followers.clear();"),
];
const parts = [
  ...shared.map(revert),
  javaEdit("ReachTopology", "PartialUniquer())", "PartialUniquer(), 4)"),
  addJavaLines(
    "ReachTopology",
    "PartialUniquer(), 4).shuffleGrouping();",
    '        builder.addBolt(new CountAggregator()).fieldsGrouping(new Fields("id"));',
  ),
];
const once = javaEdit(
  "ReachTopology",
  "PartialUniquer(), 4).shuffleGrouping()",
  'PartialUniquer(), 4).fieldsGrouping(new Fields("id", "follower"))',
);
const noGrouping = javaEdit("ReachTopology", "Uniquer()).shuffleGrouping()", "Uniquer())");

export const inJava: JavaParts = {
  submissions: [
    { steps: ["answer"], topology: "exclamation-drpc", args: exclamation },
    { steps: ["batch", "once"], topology: "reach-drpc", args: reach },
    { steps: ["shared", "parts"], topology: "reach-drpc", args: slow },
    { steps: ["exercise"], topology: "winner-drpc", args: winner },
  ],
  edits: [here, ...batch, client, ...shared, ...parts, once],
  mistakes: {
    batch: [
      {
        name: "does not set a grouping",
        actions: [...batch, noGrouping, [...submit(reach), "--no-wait"]],
        fails: { reason: "missing-grouping", values: [3] },
      },
    ],
    kill: mistakes.kill ?? [],
  },
  solutions: {
    here: [here],
    answer: [submit(exclamation)],
    batch: [...batch, submit(reach)],
    client: [client],
    shared: [...shared, submit(slow)],
    parts: [...parts, submit(slow)],
    once: [once, submit(reach)],
    exercise: [{ install: "java/exercise" }, submit(winner)],
  },
  steps: {
    here: { check: createHelloCheck(".", "Exclamation") },
    client: { check: createClientCheck(".", "Ask") },
    kill: { check: (context) => checkOutlivesWorkers(context, "lost") },
  },
};
