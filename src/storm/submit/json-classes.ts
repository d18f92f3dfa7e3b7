/**
 * Registers the classes of Storm's JSON parser with Kryo. Apache Storm parses a subprocess's long decimals, lists and
 * objects into unregistered classes, so it cannot send them to other workers. This affects only components in other
 * languages, because storm-lab's components encode their values. This code is pure.
 */
import { type Conf, isProgram, type TopologyDescription } from "../topology/index.ts";

const registerKey = "topology.kryo.register";
const skipKey = "topology.skip.missing.kryo.registrations";

/** Each Storm version has only one of these two JSON parsers, so Kryo must skip missing classes. */
const jsonClasses: readonly unknown[] = [
  "java.math.BigDecimal",
  "org.apache.storm.shade.net.minidev.json.JSONArray",
  "org.apache.storm.shade.net.minidev.json.JSONObject",
  "org.apache.storm.shade.org.json.simple.JSONArray",
  "org.apache.storm.shade.org.json.simple.JSONObject",
];

/** Returns the conf with the classes added. It starts from the cluster's list unless the topology has its own. */
export function registerJsonClasses({ components }: TopologyDescription, conf: Conf, cluster: Conf): Conf {
  if (!components.some(isProgram)) return conf;
  const given = (conf[registerKey] ?? cluster[registerKey] ?? []) as readonly unknown[];
  // The last entry for a class wins, so the user's serializers take precedence.
  return { ...conf, [registerKey]: [...new Set([...jsonClasses, ...given])], [skipKey]: true };
}

/** Undoes `registerJsonClasses`. */
export function unregisterJsonClasses(conf: Conf): Conf {
  const { [registerKey]: classes, [skipKey]: _skips, ...rest } = conf;
  if (!Array.isArray(classes) || !jsonClasses.every((name) => classes.includes(name))) return conf;
  const others = classes.filter((name) => !jsonClasses.includes(name));
  return others.length === 0 ? rest : { ...rest, [registerKey]: others };
}
