/**
 * A cluster's daemons and clients authenticate to ZooKeeper with Storm's own keys and a password that the
 * cluster makes. Each storm.yaml contains it. The servers know its digest, and let its owner change every node.
 */
import { createHash } from "node:crypto";
import type { Random } from "../../src/runtime/index.ts";
import { computeDigestId } from "../../src/zookeeper/index.ts";
import type { ClusterLayout } from "./layout.ts";

const payloadKey = "storm.zookeeper.auth.payload";

/**
 * Values in cluster.yaml come first, and an existing secret stays.
 * `clientYaml`: the text of the cluster's storm.yaml, if it exists. This function is pure except for random numbers.
 */
export function withSecret(layout: ClusterLayout, clientYaml: string | null, random: Random): ClusterLayout {
  const own = layout.spec.storm[payloadKey];
  const generateSecret = () => `storm:${Buffer.from(random.bytes(secretBytes)).toString("hex")}`;
  const secret = typeof own === "string" ? own : (readSecret(clientYaml) ?? generateSecret());
  return { ...layout, secret, ensemble: { ...layout.ensemble, superDigest: computeDigestId(secret) } };
}

/** Returns the `user:password` in a storm.yaml that `up` has written. Null means that it has none. */
export function readSecret(yaml: string | null): string | null {
  return /^storm\.zookeeper\.auth\.payload: "([^"\\]+)"$/m.exec(yaml ?? "")?.[1] ?? null;
}

/**
 * Apache's nimbus lets nobody else read the root node, but a worker checks that it exists. So workers use the cluster's
 * own password, and own the nodes that they make. Source: AclEnforcement and ZKStateStorage of Storm 2.8.
 */
function buildApacheWorkerAuthConf(secret: string): Readonly<Record<string, string>> {
  return {
    "storm.zookeeper.superACL": `digest:${computeDigestId(secret)}`,
    "storm.zookeeper.topology.auth.scheme": "digest",
    "storm.zookeeper.topology.auth.payload": secret,
  };
}

const secretBytes = 16;
const idCharacters = 16;

/** The id is public. It follows from the secret, so every machine that adopts the cluster gets the same one. */
export function computeClusterId(secret: string): string {
  return createHash("sha256").update(`cluster id ${secret}`).digest("hex").slice(0, idCharacters);
}

export function buildAuthConf({ spec, secret }: ClusterLayout): Readonly<Record<string, string>> {
  if (secret === null) return {};
  return {
    "storm.zookeeper.auth.scheme": "digest",
    [payloadKey]: secret,
    ...(spec.engine === "apache-storm" ? buildApacheWorkerAuthConf(secret) : {}),
  };
}
