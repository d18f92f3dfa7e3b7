/**
 * Apache Storm reads a subprocess's long fractions, lists and objects into classes that it does not register with Kryo.
 * Such a value cannot leave its worker then. Only streams of programs in other languages have them;
 * the others travel encoded. This code is pure.
 */
import { type Conf, isProgram, type TopologyDescription } from "../topology/index.ts";

const registerKey = "topology.kryo.register";
const skipKey = "topology.skip.missing.kryo.registrations";

/** A version of Storm has only one of the two parsers, so missing classes must be skipped. */
const jsonClasses: readonly unknown[] = [
  "java.math.BigDecimal",
  "org.apache.storm.shade.net.minidev.json.JSONArray",
  "org.apache.storm.shade.net.minidev.json.JSONObject",
  "org.apache.storm.shade.org.json.simple.JSONArray",
  "org.apache.storm.shade.org.json.simple.JSONObject",
];

/**
 * Returns the topology's conf for Apache Storm. A topology's list replaces the cluster's, so that one is the default.
 */
export function registerJsonClasses({ components }: TopologyDescription, conf: Conf, cluster: Conf): Conf {
  if (!components.some(isProgram)) return conf;
  const given = (conf[registerKey] ?? cluster[registerKey] ?? []) as readonly unknown[];
  // The last entry of a class counts, so a user's own serializer stays.
  return { ...conf, [registerKey]: [...new Set([...jsonClasses, ...given])], [skipKey]: true };
}

/** Undoes `registerJsonClasses`. */
export function unregisterJsonClasses(conf: Conf): Conf {
  const { [registerKey]: classes, [skipKey]: _skips, ...rest } = conf;
  if (!Array.isArray(classes) || !jsonClasses.every((name) => classes.includes(name))) return conf;
  const others = classes.filter((name) => !jsonClasses.includes(name));
  return others.length === 0 ? rest : { ...rest, [registerKey]: others };
}
