/**
 * Distinguishes a user-set Trident batch interval from Storm's default, even if both are 500 ms. A source may choose
 * its own interval only if the user has not set one.
 */
import { type Conf, topologyDefaults } from "./config.ts";

export const emitIntervalKey = "topology.trident.batch.emit.interval.millis";
const isSetKey = "storm-lab.trident.batch.emit.interval.set";

/** Records whether the user set the interval. Call it before the defaults are merged in. */
export function markEmitInterval(conf: Conf): Conf {
  return hasDefault(conf) ? { ...conf, [isSetKey]: true } : conf;
}

/** Removes the default interval from a daemon's conf, so that it is not mistaken for a user setting. */
export function omitDefaultEmitInterval(daemonConf: Conf): Conf {
  const { [emitIntervalKey]: _interval, ...others } = daemonConf;
  return hasDefault(daemonConf) ? others : daemonConf;
}

/** `conf` is a task's conf. */
export function isEmitIntervalSet(conf: Conf): boolean {
  return conf[isSetKey] === true || !hasDefault(conf);
}

function hasDefault(conf: Conf): boolean {
  return conf[emitIntervalKey] === topologyDefaults[emitIntervalKey];
}
