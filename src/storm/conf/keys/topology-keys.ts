/**
 * The keys `topology.*` that `src/storm/topology` does not declare itself. In storm.yaml they are the defaults of all topologies. Source:
 * Storm's defaults.yaml and Config, 2.8.
 */
import { type Conf, topologyDefaults, topologyRules } from "../../topology/index.ts";
import { blobMap } from "../blob-map.ts";
import {
  atLeastOne,
  boolean,
  count,
  ignored,
  javaOnly,
  type Keys,
  mapping,
  nullable,
  positive,
  submitOnly,
  supported,
  text,
  textOrTexts,
} from "../key.ts";

const noJvm = "only workers of Java topologies are Java processes";
const noThreads = "executors take turns in their thread, and rings join the threads";

const own: Readonly<Record<string, string>> = {
  "storm-lab.task.execute.max.in.flight": "storm-lab only: how many tuples a task may work on at once",
  "storm-lab.state.changelog": "storm-lab only: stateful bolts save their states as changelogs, not as rows",
  "storm-lab.state.database":
    "storm-lab only: this database, such as a Redis, takes the place of each SQLite file of a state",
  "storm-lab.subprocess.memory.max.mb": "storm-lab only: a multilang process that uses more memory than this is killed",
  "storm-lab.worker.threads":
    "storm-lab only: the threads of each worker; without a value, bolts that compute get the cores",
  "storm-lab.worker.thread.memory.max.mb":
    "storm-lab only: a further thread whose objects need more memory ends its worker",
  "storm-lab.executor.hang.secs": "storm-lab only: a call of a component that lasts this long ends its worker",
  "storm-lab.topology.host":
    "storm-lab only: all workers run on this host; it is set by itself when a task finds its files there",
};

const known: Keys = Object.fromEntries(
  Object.entries(topologyDefaults satisfies Conf).map(([key, value]) => {
    const rule = topologyRules[key] ?? { wants: "a value", isValid: () => true };
    return [key, supported(value, value === null ? nullable(rule) : rule, describeKey(key))];
  }),
);

export const topologyKeys: Keys = {
  ...known,
  "topology.debug": ignored(
    false,
    boolean,
    "whether workers log every tuple",
    "only Apache Storm's workers, which also run Java topologies, do so; see Debugging in docs/topologies.md",
  ),
  "topology.eventlogger.rotation.size.mb": supported(100, positive, "at this size, in MB, a new events.log begins"),
  "topology.eventlogger.max.retained.files": supported(5, count, "how many old events.log files are kept"),
  "topology.builtin.metrics.bucket.size.secs": ignored(
    60,
    positive,
    "how often built-in metrics are reported",
    "set executor.metrics.frequency.secs instead",
  ),
  "topology.transfer.buffer.size": ignored(
    1000,
    atLeastOne,
    "how many tuples may wait to be sent to other workers",
    "storm-lab limits the bytes that wait, not the tuples",
  ),
  "topology.transfer.batch.size": ignored(
    1,
    atLeastOne,
    "how many tuples are sent to another worker at once",
    "storm-lab sends together all that is ready",
  ),
  "topology.producer.batch.size": ignored(1, atLeastOne, "how many tuples are put into a queue at once", noThreads),
  "topology.batch.flush.interval.millis": ignored(
    1,
    positive,
    "how many ms a batch waits for more tuples",
    "storm-lab sends batches without waiting",
  ),
  "topology.executor.overflow.limit": ignored(
    0,
    count,
    "how many tuples may wait beside a full queue",
    "a full queue stops those who send to it",
  ),
  "topology.spout.wait.strategy": ignored(
    "org.apache.storm.policy.WaitStrategyProgressive",
    text,
    "how a spout waits when it has nothing to emit",
    noThreads,
  ),
  "topology.bolt.wait.strategy": ignored(
    "org.apache.storm.policy.WaitStrategyProgressive",
    text,
    "how a bolt waits when its queue is empty",
    noThreads,
  ),
  "topology.backpressure.wait.strategy": ignored(
    "org.apache.storm.policy.WaitStrategyProgressive",
    text,
    "how a component waits when the next queue is full",
    noThreads,
  ),
  "topology.worker.childopts": ignored(null, nullable(textOrTexts), "options of the Java process", noJvm),
  "topology.classpath": ignored(null, nullable(textOrTexts), "Java's class path", noJvm),
  "topology.environment": supported(null, nullable(mapping), "environment variables of the workers"),
  "topology.worker.timeout.secs": supported(
    null,
    nullable(positive),
    "after this time without a heartbeat, the supervisor restarts a worker; at most worker.max.timeout.secs",
  ),
  "topology.fall.back.on.java.serialization": ignored(
    false,
    boolean,
    "true: Java serializes classes that Kryo does not know",
    "storm-lab has its own format for tuples",
  ),
  "topology.kryo.register": ignored(
    null,
    { wants: "a list, or null", isValid: (value) => value === null || Array.isArray(value) },
    "classes that Kryo serializes",
    "storm-lab has its own format for tuples",
  ),
  "topology.metrics.reporters": supported(
    null,
    nullable({ wants: 'a list such as [{"class": "NAME"}]', isValid: Array.isArray }),
    "reporters of the workers' metrics; workers that are not Java know only PrometheusStormReporter, see docs/monitoring.md",
  ),
  "topology.tracing.tracer": supported(
    null,
    nullable(text),
    "Storm 3.2: the class that traces tuples; workers that are not Java know only OpenTelemetryTupleTracer, see docs/monitoring.md",
  ),
  "topology.blobstore.map": submitOnly(blobMap, "blobs that the workers need"),
  "topology.auto-credentials": javaOnly({ wants: "a list", isValid: Array.isArray }, "classes that fetch credentials"),
  "topology.metrics.consumer.register": javaOnly(
    {
      wants: 'a list such as [{"class": "NAME", "parallelism.hint": 1}]',
      isValid: (value) => Array.isArray(value) && value.every(isConsumer),
    },
    "classes that get the topology's metrics",
  ),
};

function isConsumer(consumer: Conf | null): boolean {
  return text.isValid(consumer?.class) && atLeastOne.isValid(consumer?.["parallelism.hint"] ?? 1);
}

/** Explains a key in a few words. docs/topologies.md tells more. */
function describeKey(key: string): string {
  return own[key] ?? "see docs/topologies.md";
}
