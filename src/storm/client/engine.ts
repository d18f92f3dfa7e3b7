/**
 * Finds out whether a cluster is Apache Storm's or storm-lab's, since a topology is submitted in another form to each.
 */
import {
  hostsWithoutJavaKey,
  nodeSystemsKey,
  noJavaReasonKey,
  oldestJavaKey,
  ownNimbusKey,
  workerKindKey,
} from "../../network/rpc/index.ts";
import type { NimbusCalls } from "./nimbus-client.ts";

export type Engine = "storm-lab" | "apache-storm";

export async function detectEngine(calls: NimbusCalls): Promise<Engine> {
  return (await fetchJavaEngineInfo(calls)).engine;
}

/** Returns what the submit of a jar must know about a cluster. */
export async function fetchJavaEngineInfo(calls: NimbusCalls) {
  const conf = JSON.parse(await calls.getNimbusConf()) as Readonly<Record<string, string | null>>;
  return {
    engine: Object.hasOwn(conf, ownNimbusKey) ? "storm-lab" : "apache-storm",
    /** Says which Java the nodes have, if none of them runs Java topologies. */
    whyNoJava: conf[noJavaReasonKey] ?? null,
    hostsWithoutJava: [conf[hostsWithoutJavaKey] ?? []].flat(),
    oldestJava: Number(conf[oldestJavaKey]) || null,
    stormVersion: conf["storm-lab.java.storm.version"] ?? null,
    callBytesMax: Number(conf["nimbus.thrift.max_buffer_size"]),
  } as const;
}

/** Returns the systems of the cluster's nodes, such as `linux-x64`. Apache Storm names none. */
export async function fetchNodeSystems(calls: NimbusCalls): Promise<readonly string[]> {
  return (JSON.parse(await calls.getNimbusConf()) as { readonly [nodeSystemsKey]?: string[] })[nodeSystemsKey] ?? [];
}

/** `conf`: the topology's, from its page at nimbus. All of Apache Storm's own workers are Java processes. */
export function hasJavaWorkers(conf: Readonly<Record<string, unknown>>): boolean {
  return conf[workerKindKey] !== "Node";
}
