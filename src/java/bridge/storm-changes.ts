/**
 * Lists the APIs that newer Storm versions removed, and their replacements. docs/java-programs.md has the same list.
 * Source: the jars on Maven Central.
 */
import type { Text } from "../../platform/i18n/index.ts";
import type { LinkProblem } from "./link-problems.ts";

export interface StormChange {
  /** Matches `class.member` of a problem's target, with dots. */
  readonly pattern: RegExp;
  /** The last Storm version with the old API. */
  readonly lastVersion: string;
  readonly advice: Text;
}

const write = (now: string, before: string): Text => ({
  en: `replace ${before} with ${now}`,
  zh: `把 ${before} 改成 ${now}`,
});
const useLibrary = (artifact: string, name: string): Text => ({
  en: `add ${artifact} to pom.xml and import ${name}`,
  zh: `在 pom.xml 里加上 ${artifact}，并 import ${name}`,
});

const changes: readonly StormChange[] = [
  {
    pattern: /\.shade\.org\.joda\./,
    lastVersion: "1.2",
    advice: write("java.time", "org.apache.storm.shade.org.joda.time"),
  },
  {
    pattern: /\.storm\.transactional\.|\.Base\w*Transactional(Spout|Bolt)\./,
    lastVersion: "1.2",
    advice: write("TridentTopology", "TransactionalTopologyBuilder"),
  },
  {
    pattern: /\.NimbusClient\.<init>$/,
    lastVersion: "2.5",
    advice: write("new NimbusClient(conf, host, port, null)", "new NimbusClient(conf, host, port)"),
  },
  {
    pattern: /\.LocalCluster\.<init>$/,
    lastVersion: "1.2",
    advice: write("new LocalCluster.Builder().withDaemonConf(conf).build()", "new LocalCluster(conf)"),
  },
  {
    pattern: /\.shade\.org\.json\.simple\./,
    lastVersion: "2.5",
    advice: useLibrary("com.googlecode.json-simple:json-simple:1.1.1", "org.json.simple"),
  },
  {
    pattern: /\.IWorkerHook\.start$/,
    lastVersion: "2.8.0",
    advice: write("start(Map, WorkerUserContext)", "start(Map, WorkerTopologyContext)"),
  },
];

/** Returns the known Storm change that causes a problem, or undefined. */
export function findChange({ target }: LinkProblem): StormChange | undefined {
  const name = `${target.owner.replaceAll(/[/$]/g, ".")}.${target.name}`;
  return changes.find(({ pattern }) => pattern.test(name));
}
