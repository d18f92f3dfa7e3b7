/**
 * Tells an interval of Trident's batches that the user has set from Storm's default, also if both are 500 ms.
 * Only the default gives way to the pace of a source.
 */
import { type Conf, topologyDefaults } from "./config.ts";

export const emitIntervalKey = "topology.trident.batch.emit.interval.millis";
const isSetKey = "storm-lab.trident.batch.emit.interval.set";

/** Call it before the defaults are added. */
export function markEmitInterval(conf: Conf): Conf {
  return hasDefault(conf) ? { ...conf, [isSetKey]: true } : conf;
}

/** A daemon's conf has all defaults, although nobody has set them. */
export function omitDefaultEmitInterval(daemonConf: Conf): Conf {
  const { [emitIntervalKey]: _interval, ...others } = daemonConf;
  return hasDefault(daemonConf) ? others : daemonConf;
}

/** `conf` is that of a task. */
export function isEmitIntervalSet(conf: Conf): boolean {
  return conf[isSetKey] === true || !hasDefault(conf);
}

function hasDefault(conf: Conf): boolean {
  return conf[emitIntervalKey] === topologyDefaults[emitIntervalKey];
}
