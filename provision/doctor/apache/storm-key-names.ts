/**
 * Finds the keys of a storm.yaml that only older versions of Storm read, and files that are not Storm's.
 * This code is pure.
 */
import { knownKeys } from "../../../src/storm/conf/index.ts";
import { type Cause, createCause, findTemplateVariable } from "./cause.ts";
import { stormKeyRules } from "./storm-key-rules.ts";

type Values = Readonly<Record<string, unknown>>;

/** Keys that appear in the defaults.yaml of Storm 0.9 and 1, but not in the sources of Storm 2.8.3. */
const removedKeys: ReadonlySet<string> = new Set(
  `backpressure.disruptor.high.watermark backpressure.disruptor.low.watermark pacemaker.host resource.aware.scheduler.eviction.strategy
  storm.messaging.netty.max_retries task.backpressure.poll.secs topology.bolts.outgoing.overflow.buffer.enable
  topology.disruptor.batch.size topology.disruptor.batch.timeout.millis topology.disruptor.wait.timeout.millis
  topology.executor.send.buffer.size zmq.hwm zmq.linger.millis zmq.threads`.split(/\s+/),
);

export function checkKeyNames(values: Values, findLine: (key: string) => number): Cause[] {
  const keys = Object.keys(values);
  const isOfStorm = (key: string) => stormKeyRules.has(key) || Object.hasOwn(knownKeys, key) || removedKeys.has(key);
  if (keys.length > 0 && !keys.some(isOfStorm)) return [createCause("mistake", "no-storm-keys", null)];
  const causes = "nimbus.host" in values ? [explainNimbusHost(values, findLine("nimbus.host"))] : [];
  const removed = keys.filter((key) => removedKeys.has(key));
  const [first] = removed;
  if (first !== undefined)
    causes.push(createCause("mistake", "old-keys", findLine(first), { keys: removed.join(", ") }));
  return causes;
}

function explainNimbusHost(values: Values, line: number): Cause {
  if ("nimbus.seeds" in values) return createCause("mistake", "old-keys", line, { keys: "nimbus.host" });
  const value = String(values["nimbus.host"]);
  const variable = findTemplateVariable(value);
  if (variable !== null) return createCause("mistake", "nimbus-host-variable", line, { variable });
  return createCause("mistake", "nimbus-host", line, { value });
}
