/** Detects whether a cluster runs Apache Storm or storm-lab, because each needs topologies in a different format. */
import {
  hostsWithoutJavaKey,
  keepsProgressKey,
  newestOlderJavaKey,
  nodeSystemsKey,
  noJavaReasonKey,
  oldestJavaKey,
  ownNimbusKey,
  workerKindKey,
} from "../../network/rpc/index.ts";
import type { Conf } from "../topology/index.ts";
import type { NimbusCalls } from "./nimbus-client.ts";

export type Engine = "storm-lab" | "apache-storm";

/** Returns nimbus's configuration, which has the defaults of every topology. */
export async function fetchClusterConf(calls: NimbusCalls): Promise<Conf> {
  return JSON.parse(await calls.getNimbusConf()) as Conf;
}

export async function detectEngine(calls: NimbusCalls): Promise<Engine> {
  return (await fetchJavaEngineInfo(calls)).engine;
}

/** Returns true if nimbus's configuration is that of a storm-lab whose workers don't load snapshots of states. */
export function isOutdatedCluster(conf: Conf): boolean {
  return ownNimbusKey in conf && !(keepsProgressKey in conf);
}

/** Fetches the cluster information that is needed to submit a jar. */
export async function fetchJavaEngineInfo(calls: NimbusCalls) {
  const conf = (await fetchClusterConf(calls)) as Readonly<Record<string, string | null>>;
  return {
    engine: Object.hasOwn(conf, ownNimbusKey) ? "storm-lab" : "apache-storm",
    /** If no node can run Java topologies, a text that lists each node's Java version. Otherwise null. */
    whyNoJava: conf[noJavaReasonKey] ?? null,
    hostsWithoutJava: [conf[hostsWithoutJavaKey] ?? []].flat(),
    oldestJava: Number(conf[oldestJavaKey]) || null,
    newestOlderJava: Number(conf[newestOlderJavaKey]) || null,
    stormVersion: conf["storm-lab.java.storm.version"] ?? null,
    callBytesMax: Number(conf["nimbus.thrift.max_buffer_size"]),
  } as const;
}

/** Returns the platforms of the cluster's nodes, such as `linux-x64`. Apache Storm does not report them. */
export async function fetchNodeSystems(calls: NimbusCalls): Promise<readonly string[]> {
  return ((await fetchClusterConf(calls))[nodeSystemsKey] ?? []) as string[];
}

/**
 * Returns true if a topology's workers are Java processes, which is always the case on Apache Storm. `conf` is the
 * topology's configuration as nimbus reports it.
 */
export function hasJavaWorkers(conf: Readonly<Record<string, unknown>>): boolean {
  return conf[workerKindKey] !== "Node";
}
