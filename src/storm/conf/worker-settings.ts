/**
 * Finds the settings that a running worker has read from storm.yaml and that have changed since. A worker reads the
 * file only when it starts. This code is pure.
 */
import { createHash } from "node:crypto";
import { writeJson } from "../../platform/base/index.ts";
import type { Conf } from "../topology/index.ts";
import { knownKeys } from "./known-keys.ts";

/** What decides which keys a worker reads. */
export interface WorkerTraits {
  readonly isJava: boolean;
  /** True if its topology has a DRPCSpout. */
  readonly servesDrpc: boolean;
  /** The keys that its topology sets, which override those of storm.yaml. */
  readonly overridden: readonly string[];
}

/** The settings with which a worker was launched. */
export interface WorkerSettings extends WorkerTraits {
  /** A digest of each value that is not the default. The values are left out, because a user's own may be secret. */
  readonly digests: Readonly<Record<string, string>>;
  /** The `hashText` of storm.yaml. While it is the same, nobody needs to parse the file to compare the values. */
  readonly fileHash?: number | undefined;
}

/** The file in a worker's folder that holds its `WorkerSettings` as JSON. */
export const workerSettingsFile = "settings.json";

/** The keys that locate the other daemons. A worker reads them from storm.yaml, whatever its topology sets. */
const addressKeys =
  /^(storm\.zookeeper\.(servers|port|root)|nimbus\.(seeds|thrift\.port)|supervisor\.thrift\.port|storm\.local\.hostname)$/;
/** The keys `topology.*` are missing on purpose: nimbus stores them with a topology when it is submitted. */
const commonKeys = [
  /^(storm\.zookeeper\.(session|connection)|storm\.(nimbus|thrift)|transactional|task|executor|num\.stat)\./,
  /^(worker\.(heartbeat|heap|log)|supervisor\.worker\.shutdown|storm-lab\.(worker|executor|task|subprocess))\./,
];
const javaKeys = /^(worker\.(gc\.)?childopts$|storm\.messaging\.|storm-lab\.java\.)/;
const drpcKeys = /^drpc\.(servers|invocations\.port|max_buffer_size)$/;

/** `conf` has the values of the node's storm.yaml. */
export function recordWorkerSettings(conf: Conf, traits: WorkerTraits): WorkerSettings {
  const { isJava, servesDrpc, overridden } = traits;
  const digests = Object.entries(conf)
    .filter(([key]) => isReadByWorker(key, traits))
    .map(([key, value]) => [key, computeDigest(value)] as const)
    .filter(([key, digest]) => digest !== computeDigest(knownKeys[key]?.default));
  return { isJava, servesDrpc, overridden, digests: Object.fromEntries(digests) };
}

/** Returns the keys, sorted, for which a worker that starts with `conf` would get other values. */
export function listOutdatedKeys(settings: WorkerSettings, conf: Conf): string[] {
  const before = settings.digests;
  const now = recordWorkerSettings(conf, settings).digests;
  // A DRPCSpout cannot open without a server, so a restart would take the rest of its topology down too.
  const hasNoDrpc = [conf["drpc.servers"] ?? []].flat().length === 0;
  return Object.keys({ ...before, ...now })
    .filter((key) => before[key] !== now[key] && !(hasNoDrpc && drpcKeys.test(key)))
    .sort();
}

function isReadByWorker(key: string, { isJava, servesDrpc, overridden }: WorkerTraits): boolean {
  if (addressKeys.test(key)) return true;
  if (overridden.includes(key) || key.startsWith("topology.")) return false;
  // An unknown key is the user's own, which any spout or bolt may read.
  if (!Object.hasOwn(knownKeys, key) || commonKeys.some((keys) => keys.test(key))) return true;
  return (isJava && javaKeys.test(key)) || (servesDrpc && drpcKeys.test(key));
}

function computeDigest(value: unknown): string {
  return createHash("sha256")
    .update(writeJson(value ?? null))
    .digest("base64url");
}
