/**
 * The keys `topology.*` that `src/topology` does not declare itself. In storm.yaml they are the defaults of all topologies. Source: Storm's
 * defaults.yaml and Config, 2.8.
 */
import { type Conf, topologyDefaults, topologyRules } from "../../topology/index.ts";
import { blobMap } from "../blob-map.ts";
import {
  atLeastOne,
  count,
  flag,
  forJava,
  honoured,
  type Keys,
  mapping,
  orNothing,
  positive,
  text,
  textOrTexts,
  without,
} from "../key.ts";

const noJvm = "only workers of Java topologies are Java processes";
const noThreads = "executors take turns in their thread, and rings join the threads";

const own: Readonly<Record<string, string>> = {
  "storm-lab.task.execute.max.in.flight": "storm-lab only: how many tuples a task may work on at once",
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
    const rule = topologyRules[key] ?? { wants: "a value", holds: () => true };
    return [key, honoured(value, value === null ? orNothing(rule) : rule, meanings(key))];
  }),
);

export const topologyKeys: Keys = {
  ...known,
  "topology.eventlogger.rotation.size.mb": honoured(100, positive, "at this size, in MB, a new events.log begins"),
  "topology.eventlogger.max.retained.files": honoured(5, count, "how many old events.log files are kept"),
  "topology.builtin.metrics.bucket.size.secs": without(
    60,
    positive,
    "how often built-in metrics are reported",
    "set executor.metrics.frequency.secs instead",
  ),
  "topology.transfer.buffer.size": without(
    1000,
    atLeastOne,
    "how many tuples may wait to be sent to other workers",
    "storm-lab limits the bytes that wait, not the tuples",
  ),
  "topology.transfer.batch.size": without(
    1,
    atLeastOne,
    "how many tuples are sent to another worker at once",
    "storm-lab sends together all that is ready",
  ),
  "topology.producer.batch.size": without(1, atLeastOne, "how many tuples are put into a queue at once", noThreads),
  "topology.batch.flush.interval.millis": without(
    1,
    positive,
    "how many ms a batch waits for more tuples",
    "storm-lab sends batches without waiting",
  ),
  "topology.executor.overflow.limit": without(
    0,
    count,
    "how many tuples may wait beside a full queue",
    "a full queue stops those who send to it",
  ),
  "topology.spout.wait.strategy": without(
    "org.apache.storm.policy.WaitStrategyProgressive",
    text,
    "how a spout waits when it has nothing to emit",
    noThreads,
  ),
  "topology.bolt.wait.strategy": without(
    "org.apache.storm.policy.WaitStrategyProgressive",
    text,
    "how a bolt waits when its queue is empty",
    noThreads,
  ),
  "topology.backpressure.wait.strategy": without(
    "org.apache.storm.policy.WaitStrategyProgressive",
    text,
    "how a component waits when the next queue is full",
    noThreads,
  ),
  "topology.worker.childopts": without(null, orNothing(textOrTexts), "options of the Java process", noJvm),
  "topology.classpath": without(null, orNothing(textOrTexts), "Java's class path", noJvm),
  "topology.environment": honoured(null, orNothing(mapping), "environment variables of the workers"),
  "topology.worker.timeout.secs": honoured(
    null,
    orNothing(positive),
    "after this time without a heartbeat, the supervisor restarts a worker; at most worker.max.timeout.secs",
  ),
  "topology.fall.back.on.java.serialization": without(
    false,
    flag,
    "true: Java serializes classes that Kryo does not know",
    "storm-lab has its own format for tuples",
  ),
  "topology.kryo.register": without(
    null,
    { wants: "a list, or null", holds: (value) => value === null || Array.isArray(value) },
    "classes that Kryo serializes",
    "storm-lab has its own format for tuples",
  ),
  "topology.metrics.reporters": honoured(
    null,
    orNothing({ wants: 'a list such as [{"class": "NAME"}]', holds: Array.isArray }),
    "reporters of the workers' metrics; workers that are not Java know only PrometheusStormReporter, see docs/monitoring.md",
  ),
  "topology.tracing.tracer": honoured(
    null,
    orNothing(text),
    "Storm 3.2: the class that traces tuples; workers that are not Java know only OpenTelemetryTupleTracer, see docs/monitoring.md",
  ),
  "topology.blobstore.map": forJava(blobMap, "blobs that the workers need"),
  "topology.auto-credentials": forJava({ wants: "a list", holds: Array.isArray }, "classes that fetch credentials"),
  "topology.metrics.consumer.register": forJava(
    {
      wants: 'a list such as [{"class": "NAME", "parallelism.hint": 1}]',
      holds: (value) => Array.isArray(value) && value.every(isConsumer),
    },
    "classes that get the topology's metrics",
  ),
};

function isConsumer(consumer: Conf | null): boolean {
  return text.holds(consumer?.class) && atLeastOne.holds(consumer?.["parallelism.hint"] ?? 1);
}

/** Explains a key in a few words. docs/topologies.md tells more. */
function meanings(key: string): string {
  return own[key] ?? "see docs/topologies.md";
}
